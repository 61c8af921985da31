package infra

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1validation "k8s.io/apimachinery/pkg/apis/meta/v1/validation"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
	"sigs.k8s.io/yaml"
)

// The parameters in this file become fields of the proxy Pods. The parsers catch common mistakes before any object is
// changed. The API server catches other mistakes, and its message then appears in the Gateway's status.

func parseImagePullSecrets(p *Parameters, value string) string {
	const rule = "must be a list of Secret names in the Gateway's namespace, for example registry, mirror"
	var secrets []corev1.LocalObjectReference
	var names []string
	if yaml.UnmarshalStrict([]byte(value), &secrets) == nil { // the format of a Pod's imagePullSecrets
		for _, s := range secrets {
			names = append(names, s.Name)
		}
	} else if yaml.UnmarshalStrict([]byte(value), &names) != nil {
		names = split(value)
	}
	p.ImagePullSecrets = nil
	slices.Sort(names)
	for _, name := range slices.Compact(names) { // Server-side apply rejects duplicates.
		if len(validation.IsDNS1123Subdomain(name)) > 0 {
			return rule
		}
		p.ImagePullSecrets = append(p.ImagePullSecrets, corev1.LocalObjectReference{Name: name})
	}
	return ""
}

func parsePriorityClassName(p *Parameters, value string) string {
	if p.PriorityClassName = value; value != "" && len(validation.IsDNS1123Subdomain(value)) > 0 {
		return "must be the name of a PriorityClass; see kubectl get priorityclasses"
	}
	return ""
}

func parseNodeSelector(p *Parameters, value string) string {
	return parseYAML(&p.NodeSelector, value, "must be node labels in YAML, for example {pool: edge}", func(labels map[string]string) field.ErrorList {
		return metav1validation.ValidateLabels(labels, field.NewPath("nodeSelector"))
	})
}

func parseTolerations(p *Parameters, value string) string {
	return parseYAML(&p.Tolerations, value, "must be Pod tolerations in YAML, for example [{key: edge, operator: Exists}]", validateTolerations)
}

func parseAffinity(p *Parameters, value string) string {
	return parseYAML(&p.Affinity, value, "must be a Pod affinity in YAML; see kubectl explain pod.spec.affinity", validateAffinity)
}

// parseYAML decodes and validates text, and replaces *into with the result. Decoding directly into *into would merge
// the result with the GatewayClass's value.
func parseYAML[T any](into *T, text, rule string, validate func(T) field.ErrorList) string {
	var value T
	if err := yaml.UnmarshalStrict([]byte(text), &value); err != nil {
		return rule + ": " + err.Error()
	}
	if errs := validate(value); len(errs) > 0 {
		// Sort the errors: a map's errors come in random order, and each different message would cause another status
		// write.
		slices.SortFunc(errs, func(a, b *field.Error) int { return strings.Compare(a.Error(), b.Error()) })
		return rule + ": " + errs[0].Error()
	}
	*into = value
	return ""
}

func validateTolerations(tolerations []corev1.Toleration) field.ErrorList {
	operators := []corev1.TolerationOperator{corev1.TolerationOpEqual, corev1.TolerationOpExists, corev1.TolerationOpLt, corev1.TolerationOpGt}
	effects := []corev1.TaintEffect{corev1.TaintEffectNoSchedule, corev1.TaintEffectPreferNoSchedule, corev1.TaintEffectNoExecute}
	var errs field.ErrorList
	for i, t := range tolerations {
		path, exists := field.NewPath("tolerations").Index(i), t.Operator == corev1.TolerationOpExists
		switch {
		case t.Operator != "" && !slices.Contains(operators, t.Operator):
			errs = append(errs, field.NotSupported(path.Child("operator"), t.Operator, operators))
		case t.Effect != "" && !slices.Contains(effects, t.Effect):
			errs = append(errs, field.NotSupported(path.Child("effect"), t.Effect, effects))
		case exists && t.Value != "":
			errs = append(errs, field.Invalid(path.Child("value"), t.Value, "must be empty with the operator Exists"))
		case t.TolerationSeconds != nil && t.Effect != corev1.TaintEffectNoExecute:
			errs = append(errs, field.Invalid(path.Child("effect"), t.Effect, "must be NoExecute with tolerationSeconds"))
		case t.Key != "" || !exists:
			errs = append(errs, metav1validation.ValidateLabelName(t.Key, path.Child("key"))...)
		}
	}
	return errs
}

func validateAffinity(a *corev1.Affinity) field.ErrorList {
	if a == nil || a.NodeAffinity == nil {
		return nil
	}
	_, err := nodeaffinity.NewPreferredSchedulingTerms(a.NodeAffinity.PreferredDuringSchedulingIgnoredDuringExecution)
	if required := a.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution; err == nil && required != nil {
		_, err = nodeaffinity.NewNodeSelector(required)
	}
	if err != nil {
		return field.ErrorList{field.Invalid(field.NewPath("nodeAffinity"), field.OmitValueType{}, err.Error())}
	}
	return nil
}
