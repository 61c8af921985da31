{{- $service := fromYaml (include "gangway.file" (list . "webhook/service.yaml")) }}
{{- /* By its name, the port reaches the old Pods and the new ones while it changes. */}}
{{- if include "gangway.webhookPort" . }}{{ $_ := set (index $service.spec.ports 0) "targetPort" "webhook" }}{{ end }}
{{- include "gangway.object" (list . $service) }}
{{- include "gangway.objects" (list . "webhook/manifests.yaml") }}
