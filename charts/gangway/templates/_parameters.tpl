{{/* gangway.gatewayParameters returns gateway.parameters and the address of the store as the data of a ConfigMap, in JSON. It fails for an unknown key. */}}
{{- define "gangway.gatewayParameters" -}}
{{- $known := fromYamlArray (.Files.Get "gateway-parameters.yaml") -}}
{{- $data := dict -}}
{{- range $key, $value := .Values.gateway.parameters -}}
  {{- if kindIs "invalid" $value -}}
    {{- /* null removes a parameter, also a misspelled one of an earlier installation. */ -}}
  {{- else if not (has $key $known) -}}
    {{- fail (printf "gateway.parameters.%s: is not a parameter; use %s" $key (join ", " $known)) -}}
  {{- else -}}
    {{- $_ := set $data $key (include "gangway.parameterText" $value) -}}
  {{- end -}}
{{- end -}}
{{- if (.Values.gateway.store | default dict).enabled -}}
  {{- $url := (fromYaml (include "gangway.file" (list . "gateway-store/parameters.yaml"))).data.rateLimitStore -}}
  {{- $_ := set $data "rateLimitStore" ($data.rateLimitStore | default $url) -}}
  {{- if ne (splitList "?" $data.rateLimitStore | first) $url -}}
    {{- fail "gateway.parameters.rateLimitStore: points to a different server than the Valkey that gateway.store.enabled installs; remove one of them" -}}
  {{- else if eq (toString $data.proxy) "envoy" -}}
    {{- fail "gateway.store.enabled: the envoy proxy does not use Valkey; remove this value or gateway.parameters.proxy" -}}
  {{- end -}}
{{- end -}}
{{- toJson $data -}}
{{- end }}

{{/*
gangway.parameterText returns a value as the control plane reads it. A list of names or addresses has commas. Anything else
but a string becomes JSON, which is also YAML, and which does not write 10000000 as 1e+07.
*/}}
{{- define "gangway.parameterText" -}}
{{- if kindIs "string" . -}}
  {{- . -}}
{{- else if and (kindIs "slice" .) (not (kindIs "map" (first .))) -}}
  {{- join ", " . -}}
{{- else -}}
  {{- toJson . -}}
{{- end -}}
{{- end }}
