// Package dra finds GPUs that Dynamic Resource Allocation offers. No node lists such GPUs among its resources, so a cluster
// that has only these seems to have none.
package dra

import (
	"context"
	"fmt"
	"strings"

	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const page = "https://github.com/gangway-serving/gangway/blob/main/docs/gpus.md#dra"

// Explain returns a sentence on how to use the GPUs that DRA offers, or "" if it finds no such GPUs. It ignores errors, since the
// sentence only improves a message.
func Explain(ctx context.Context, c client.Reader) string {
	for _, slice := range listSlices(ctx, c) {
		// The vendors call their drivers gpu.nvidia.com, gpu.amd.com and gpu.intel.com.
		driver, _, _ := unstructured.NestedString(slice.Object, "spec", "driver")
		if strings.HasPrefix(driver, "gpu.") {
			return fmt.Sprintf("the GPUs are allocated through DRA (%s), and Gangway does not count DRA devices; use the manifest at %s with its resource claim",
				driver, page)
		}
	}
	return ""
}

func listSlices(ctx context.Context, c client.Reader) []unstructured.Unstructured {
	for _, version := range []string{"v1", "v1beta1"} { // Kubernetes has v1 from 1.34 on.
		var list unstructured.UnstructuredList
		list.SetGroupVersionKind(schema.GroupVersionKind{Group: resourcev1.GroupName, Version: version, Kind: "ResourceSliceList"})
		err := c.List(ctx, &list)
		if !meta.IsNoMatchError(err) {
			return list.Items
		}
	}
	return nil
}
