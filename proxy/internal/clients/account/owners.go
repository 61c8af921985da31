package account

import (
	"slices"

	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// Owners has, for the hash of each key, the namespaces whose policies know it.
type Owners map[string][]string

// Add notes the keys of a policy.
func (o Owners) Add(namespace string, keys tokenpolicy.Keys) {
	for hash := range keys {
		if !slices.Contains(o[hash], namespace) {
			o[hash] = append(o[hash], namespace)
		}
	}
}

// Foreign reports whether a key is known, and one of the namespaces does not have it.
func (o Owners) Foreign(hash string, namespaces []string) bool { return isBeyond(o[hash], namespaces) }

func isBeyond(owners, namespaces []string) bool {
	return len(owners) > 0 && slices.ContainsFunc(namespaces, func(n string) bool { return !slices.Contains(owners, n) })
}
