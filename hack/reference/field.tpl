{{- define "fieldType" -}}
{{- $names := dict "IntOrString" "integer or percentage" "Quantity" "quantity" "Time" "time" "JSON" "any value" -}}
{{- if hasKey $names .Name -}}
{{ get $names .Name }}
{{- else if eq .Kind 3 -}}
map of {{ template "fieldType" .ValueType }}{{ if eq .ValueType.Kind 1 }}s{{ end }}
{{- else if eq .Kind 4 -}}
{{ template "fieldType" .UnderlyingType }}
{{- else if eq .Kind 5 -}}
list of {{ template "fieldType" .UnderlyingType }}{{ if eq .UnderlyingType.Kind 1 }}s{{ end }}
{{- else if and (eq .Kind 0) .UnderlyingType (eq .UnderlyingType.Kind 1) -}}
{{ template "fieldType" .UnderlyingType }}
{{- else -}}
{{ markdownRenderType . }}
{{- end -}}
{{- end -}}

{{- /* The following have the same form as the descriptions in the CRDs, see hack/crds. */ -}}
{{- define "default" -}}
{{- range index . "kubebuilder:default" -}}
{{- $value := toString .Value -}}
{{- if and $value (ne (kindOf .Value) "map") }}`{{ $value }}`{{ end -}}
{{- end -}}
{{- end -}}

{{- define "example" -}}
{{- range index . "kubebuilder:example" -}}
{{- $unquoted := and (eq (kindOf .Value) "string") (not (regexMatch "^([\\d.]+|true|false)$" (toString .Value))) -}}
`{{ if $unquoted }}{{ .Value }}{{ else }}{{ toJson .Value }}{{ end }}`
{{- end -}}
{{- end -}}

{{- define "limits" -}}
{{- template "range" dict "from" (index . "kubebuilder:validation:Minimum") "to" (index . "kubebuilder:validation:Maximum") "unit" "" -}}
{{- template "range" dict "from" (index . "kubebuilder:validation:MinItems") "to" (index . "kubebuilder:validation:MaxItems") "unit" " items" -}}
{{- /* A list has the markers of its items too. */ -}}
{{- if not (index . "kubebuilder:validation:MaxItems") -}}
{{- template "range" dict "from" (index . "kubebuilder:validation:MinLength") "to" (index . "kubebuilder:validation:MaxLength") "unit" " characters" -}}
{{- range index . "kubebuilder:validation:Enum" }}{{ range $i, $value := . }}{{ if $i }}, {{ end }}`{{ $value }}`{{ end }}{{ end -}}
{{- end -}}
{{- end -}}

{{- define "range" -}}
{{- if and .from .to -}}
{{ toJson (last .from) }} to {{ toJson (last .to) }}{{ .unit }}
{{- else if .from -}}
{{ toJson (last .from) }} or more{{ .unit }}
{{- else if .to -}}
up to {{ toJson (last .to) }}{{ .unit }}
{{- end -}}
{{- end -}}
