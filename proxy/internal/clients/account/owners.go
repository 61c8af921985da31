package account

import (
	"slices"

	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// Owners maps the hash of each API key to the namespaces whose policies define that key.
type Owners map[string][]string

// Add records that a policy in namespace defines the given keys.
func (o Owners) Add(namespace string, keys tokenpolicy.Keys) {
	for hash := range keys {
		if !slices.Contains(o[hash], namespace) {
			o[hash] = append(o[hash], namespace)
		}
	}
}

// Foreign reports whether some policy defines an API key, while at least one of the given namespaces has no policy that
// defines it. Such a key must not be forwarded to backends in those namespaces.
func (o Owners) Foreign(hash string, namespaces []string) bool { return isForeign(o[hash], namespaces) }

func isForeign(owners, namespaces []string) bool {
	return len(owners) > 0 && slices.ContainsFunc(namespaces, func(n string) bool { return !slices.Contains(owners, n) })
}
