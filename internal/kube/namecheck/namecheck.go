// Package namecheck validates user-supplied object names before they are looked up in the cluster.
package namecheck

import (
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation"
)

// CanExist reports whether key is a valid name for an object such as a Gateway or a model. A Kubernetes client rejects
// a name such as "ai/llm" with an error that looks like a cluster failure.
func CanExist(key types.NamespacedName) bool {
	return len(validation.IsDNS1123Subdomain(key.Name)) == 0 && (key.Namespace == "" || len(validation.IsDNS1123Label(key.Namespace)) == 0)
}
