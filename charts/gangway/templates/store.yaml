{{- /* After `helm upgrade --reuse-values` from a release without the store, its values have no defaults. Those of config/ apply. */}}
{{- $store := .Values.gateway.store | default dict }}
{{- if $store.enabled }}
{{- if not .Values.gateway.enabled }}
{{- fail "gateway.store.enabled: Valkey is only used by Gangway's own Gateway; also set gateway.enabled=true" }}
{{- end }}
{{- include "gangway.objects" (list . "gateway-store/service.yaml") }}

{{- $claim := fromYaml (include "gangway.file" (list . "gateway-store/claim.yaml")) }}
{{- with $store.size }}{{ $_ := set $claim.spec.resources.requests "storage" . }}{{ end }}
{{- with $store.storageClassName }}{{ $_ := set $claim.spec "storageClassName" . }}{{ end }}
{{- include "gangway.object" (list . $claim) }}

{{- $set := fromYaml (include "gangway.file" (list . "gateway-store/statefulset.yaml")) }}
{{- $pod := $set.spec.template.spec }}
{{- if .Capabilities.APIVersions.Has "security.openshift.io/v1" }}
{{- $_ := set $pod "securityContext" (omit $pod.securityContext "runAsUser" "runAsGroup" "fsGroup") }}
{{- end }}
{{- include "gangway.placePods" (list . $set) }}
{{- $container := index $pod.containers 0 }}
{{- with $store.image }}{{ $_ := set $container "image" . }}{{ end }}
{{- with $store.resources }}{{ $_ := set $container "resources" . }}{{ end }}
{{- include "gangway.object" (list . $set) }}
{{- end }}
