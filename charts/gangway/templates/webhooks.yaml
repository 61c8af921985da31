{{- $service := fromYaml (include "gangway.file" (list . "webhook/service.yaml")) }}
{{- /* The Service names the port, so that it reaches both old and new Pods while a rollout changes the port's number. */}}
{{- if include "gangway.webhookPort" . }}{{ $_ := set (index $service.spec.ports 0) "targetPort" "webhook" }}{{ end }}
{{- include "gangway.object" (list . $service) }}
{{- include "gangway.objects" (list . "webhook/manifests.yaml") }}
