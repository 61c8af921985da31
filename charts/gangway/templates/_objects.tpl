{{/*
The chart contains a copy of config/, which `make generate` writes. Its templates read objects from there and
change only what depends on values, so that an installation with Helm equals one with kustomize.
*/}}

{{/* gangway.file returns a file of config/ with the namespace of the release. Arguments: context, path. */}}
{{- define "gangway.file" -}}
{{- $context := index . 0 -}}
{{- $namespace := $context.Release.Namespace -}}
{{- /* With quotes, a name such as 123 stays a string. */ -}}
{{- $context.Files.Get (printf "config/%s" (index . 1)) | replace " gangway-system" (printf " %q" $namespace) | replace "gangway-system" $namespace -}}
{{- end }}

{{/* gangway.object prints an object with the common labels and annotations. Arguments: context, object. */}}
{{- define "gangway.object" -}}
{{- $values := (index . 0).Values -}}
{{- $object := index . 1 -}}
{{- with merge (dict) ($object.metadata.labels | default dict) $values.commonLabels }}
{{- $_ := set $object.metadata "labels" . }}
{{- end }}
{{- with merge (dict) ($object.metadata.annotations | default dict) $values.commonAnnotations }}
{{- $_ := set $object.metadata "annotations" . }}
{{- end }}
---
{{ toYaml $object }}
{{- end }}

{{/* gangway.objects prints all objects of a file of config/. Arguments: context, path. */}}
{{- define "gangway.objects" -}}
{{- $context := index . 0 -}}
{{- range splitList "\n---\n" (include "gangway.file" .) }}
{{- include "gangway.object" (list $context (fromYaml .)) }}
{{- end }}
{{- end }}

{{/* gangway.dashboard prints a ConfigMap with the dashboard in a folder of config/. Arguments: context, name, folder. */}}
{{- define "gangway.dashboard" -}}
{{- $context := index . 0 -}}
{{- $labels := dict "app.kubernetes.io/name" "gangway" "grafana_dashboard" "1" -}}
{{- $metadata := dict "name" (printf "%s-dashboard" (index . 1)) "namespace" $context.Release.Namespace "labels" $labels -}}
{{- $data := dict (printf "%s.json" (index . 1)) ($context.Files.Get (printf "config/%s/dashboard.json" (index . 2))) -}}
{{- include "gangway.object" (list $context (dict "apiVersion" "v1" "kind" "ConfigMap" "metadata" $metadata "data" $data)) }}
{{- end }}

{{/* gangway.webhookPort returns the port of the webhooks, or nothing for the default. After --reuse-values, the value can be absent. */}}
{{- define "gangway.webhookPort" -}}
{{- $port := int (.Values.webhooks).port -}}
{{- if has $port (list 8080 8081) -}}
{{- fail (printf "webhooks.port is %d, which serves the metrics or the probes: use another port, such as 9443" $port) -}}
{{- else if and (.Values.webhooks).hostNetwork (eq $port 10250) -}}
{{- fail "webhooks.port is 10250, which the kubelet uses in the host network: use another port, or remove webhooks.hostNetwork" -}}
{{- else if not (has $port (list 0 9443)) -}}
{{- $port -}}
{{- end -}}
{{- end }}

{{/* gangway.certificateMode returns the value of --cert-mode. */}}
{{- define "gangway.certificateMode" -}}
{{- if ne .Values.certificates.mode "auto" -}}
{{- .Values.certificates.mode -}}
{{- else if .Capabilities.APIVersions.Has "cert-manager.io/v1" -}}
cert-manager
{{- else -}}
self-managed
{{- end -}}
{{- end }}

{{/*
gangway.image returns the image of all programs. A published chart names its image in an annotation, as NAME@DIGEST.
As a default value, that digest would override a user's tag, and `helm upgrade --reuse-values` would keep the old image.
*/}}
{{- define "gangway.image" -}}
{{- $image := .Values.image -}}
{{- $name := list $image.registry $image.repository | compact | join "/" -}}
{{- $version := printf ":%s" .Chart.AppVersion -}}
{{- $published := index .Chart.Annotations "gangway.dev/image" -}}
{{- if and $published (eq $name "gangway") -}}
{{- $name = splitList "@" $published | first -}}
{{- $version = trimPrefix $name $published -}}
{{- end -}}
{{- with $image.tag }}{{ $version = printf ":%s" . }}{{ end -}}
{{- with $image.digest }}{{ $version = printf "@%s" . }}{{ end -}}
{{- $name }}{{ $version -}}
{{- end }}

{{/* gangway.configurePods applies the values for Gangway's own programs to a Deployment, and prints nothing. Arguments: context, Deployment. */}}
{{- define "gangway.configurePods" -}}
{{- $context := index . 0 -}}
{{- $values := $context.Values -}}
{{- $container := index (index . 1).spec.template.spec.containers 0 -}}
{{- $_ := set $container "image" (include "gangway.image" $context) -}}
{{- if ne (toString $values.logLevel) "info" }}{{ $_ := set $container "args" (append $container.args (printf "--log-level=%v" $values.logLevel)) }}{{ end -}}
{{- include "gangway.placePods" . -}}
{{- end }}

{{/* gangway.placePods applies the values for all Pods, whatever their program, and prints nothing. Arguments: context, Deployment or StatefulSet. */}}
{{- define "gangway.placePods" -}}
{{- $values := (index . 0).Values -}}
{{- $template := (index . 1).spec.template -}}
{{- $pod := $template.spec -}}
{{- $container := index $pod.containers 0 -}}
{{- with $values.image -}}
{{- if .pullPolicy }}{{ $_ := set $container "imagePullPolicy" .pullPolicy }}{{ end -}}
{{- range .pullSecrets -}}
{{- $_ := set $pod "imagePullSecrets" (append ($pod.imagePullSecrets | default list) (dict "name" .)) -}}
{{- end -}}
{{- end -}}
{{- range $field := list "nodeSelector" "tolerations" "affinity" -}}
{{- with get $values $field }}{{ $_ := set $pod $field . }}{{ end -}}
{{- end -}}
{{- range $field, $value := $values.podSecurityContext }}{{ $_ := set $pod.securityContext $field $value }}{{ end -}}
{{- $_ := set $template.metadata "labels" (merge (dict) $template.metadata.labels $values.podLabels $values.commonLabels) -}}
{{- with merge (dict) ($template.metadata.annotations | default dict) $values.podAnnotations }}{{ $_ := set $template.metadata "annotations" . }}{{ end -}}
{{- end }}
