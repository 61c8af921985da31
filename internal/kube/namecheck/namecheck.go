// Package namecheck checks the names that users have written, before they are looked up.
package namecheck

import (
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation"
)

// CanExist reports whether an object, such as a Gateway or a model, can have a key. A client refuses to ask for a name such as
// "ai/llm", with an error that looks like a failure of the cluster.
func CanExist(key types.NamespacedName) bool {
	return len(validation.IsDNS1123Subdomain(key.Name)) == 0 && (key.Namespace == "" || len(validation.IsDNS1123Label(key.Namespace)) == 0)
}
