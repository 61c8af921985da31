package preview

import (
	"fmt"

	jsonpatch "github.com/evanphx/json-patch/v5"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/jsonmergepatch"
	"k8s.io/apimachinery/pkg/util/mergepatch"
)

// clientSidePatch returns the patch that kubectl apply sends for a custom resource. Fields that are in the
// last-applied-configuration annotation, but no longer in the manifest, are removed. Fields that are in neither stay
// unchanged. As with kubectl diff, the patch does not update the annotation itself.
func clientSidePatch(local, live *unstructured.Unstructured) ([]byte, error) {
	original := []byte(live.GetAnnotations()[corev1.LastAppliedConfigAnnotation])
	manifest := local.DeepCopy()
	annotations := manifest.GetAnnotations()
	if annotations == nil {
		annotations = map[string]string{} // The last applied configuration also contains an empty map.
	}
	delete(annotations, corev1.LastAppliedConfigAnnotation)
	manifest.SetAnnotations(annotations)
	modified, err := manifest.MarshalJSON()
	if err != nil {
		return nil, err
	}
	current, err := live.MarshalJSON()
	if err != nil {
		return nil, err
	}
	patch, err := jsonmergepatch.CreateThreeWayJSONMergePatch(original, modified, current,
		mergepatch.RequireKeyUnchanged("apiVersion"), mergepatch.RequireKeyUnchanged("kind"), mergepatch.RequireMetadataKeyUnchanged("name"))
	if err != nil {
		return nil, fmt.Errorf("compare the manifest of %s %q with the stored object: %w", local.GetKind(), local.GetName(), err)
	}
	return patch, nil
}

// merge patches the live object with the local manifest as kubectl apply would, and writes the result to into. The live
// object's status is preserved.
func merge(into, local, live *unstructured.Unstructured) error {
	patch, err := clientSidePatch(local, live)
	if err != nil {
		return err
	}
	current, err := live.MarshalJSON()
	if err != nil {
		return err
	}
	merged, err := jsonpatch.MergePatch(current, patch)
	if err != nil {
		return fmt.Errorf("merge the manifest of %s %q into the stored object: %w", local.GetKind(), local.GetName(), err)
	}
	if err := into.UnmarshalJSON(merged); err != nil {
		return err
	}
	if status, ok := live.Object["status"]; ok {
		into.Object["status"] = status
	} else {
		delete(into.Object, "status")
	}
	return nil
}
