package change

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/revision"
)

// restoreWeights sets spec.weights to the weights that a revision stored, if they differ. It keeps the fields that
// revisions do not store: jobPod and, if the weights are on a PersistentVolumeClaim, the download's Secret and image.
func restoreWeights(ms *workloadv1alpha1.ModelServing, obj *unstructured.Unstructured, stored *workloadv1alpha1.WeightsSpec) error {
	if equality.Semantic.DeepEqual(revision.TemplateOf(ms).Weights, stored) {
		return nil
	}
	if stored == nil {
		unstructured.RemoveNestedField(obj.Object, "spec", "weights")
		return nil
	}
	restored := *stored
	if now := ms.Spec.Weights; now != nil {
		restored.JobPod = now.JobPod
		if stored.ClaimName != "" {
			restored.SecretName, restored.Image = now.SecretName, now.Image
		}
	}
	values, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&restored)
	if err != nil {
		return fmt.Errorf("convert the weights: %w", err)
	}
	return unstructured.SetNestedMap(obj.Object, values, "spec", "weights")
}

func (c *changes) compareWeights(from, to *workloadv1alpha1.WeightsSpec) {
	switch {
	case from == nil && to == nil:
	case from == nil:
		c.add("weights "+to.Model+" added", "")
	case to == nil:
		c.add("weights "+from.Model+" removed", "")
	default:
		compare := func(field, was, is string) {
			if was != is {
				c.add(fmt.Sprintf("weights.%s %s -> %s", field, cmp.Or(was, "none"), cmp.Or(is, "none")), "")
			}
		}
		compare("model", from.Model, to.Model)
		compare("revision", from.Revision, to.Revision)
		compare("claimName", from.ClaimName, to.ClaimName)
		compare("hostPath", from.HostPath, to.HostPath)
		if from.ClaimName == "" && to.ClaimName == "" {
			compare("secretName", from.SecretName, to.SecretName)
			compare("image", from.Image, to.Image)
		}
		compare("include", "["+strings.Join(from.Include, ", ")+"]", "["+strings.Join(to.Include, ", ")+"]")
		compare("additional", additionalOnlyIn(from, to), additionalOnlyIn(to, from))
	}
}

// additionalOnlyIn returns a comma-separated list of the entries in spec.Additional that have no identical entry in
// other.
func additionalOnlyIn(spec, other *workloadv1alpha1.WeightsSpec) string {
	var entries []string
	for _, a := range spec.Additional {
		if slices.ContainsFunc(other.Additional, func(b workloadv1alpha1.AdditionalWeights) bool { return equality.Semantic.DeepEqual(a, b) }) {
			continue
		}
		entry := a.Model + "@" + a.Revision
		if len(a.Include) > 0 {
			entry += " [" + strings.Join(a.Include, ", ") + "]"
		}
		entries = append(entries, entry)
	}
	return strings.Join(entries, ", ")
}
