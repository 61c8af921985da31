// Package runasuser chooses a user other than root that a namespace admits.
package runasuser

import (
	"cmp"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

const (
	// defaultUser is the user and the group of Gangway's image.
	defaultUser = 65532

	// OpenShift gives each namespace a range of users and of groups in these annotations.
	annotationUserRange   = "openshift.io/sa.scc.uid-range"
	annotationGroupRanges = "openshift.io/sa.scc.supplemental-groups"
)

// User runs a Pod. Group can read its volumes.
type User struct{ ID, Group int64 }

// In returns the user for Pods in a namespace. Pods must name one if their image may start as root, as those of Envoy and
// the engines do. OpenShift admits only a user in the range of the namespace, and only the first of its groups as fsGroup.
func In(namespace *corev1.Namespace) User {
	id := cmp.Or(firstOfRanges(namespace.Annotations[annotationUserRange]), defaultUser)
	return User{ID: id, Group: cmp.Or(firstOfRanges(namespace.Annotations[annotationGroupRanges]), id)}
}

// firstOfRanges returns where ranges of the form START/SIZE or START-END begin, or 0 for any other text.
func firstOfRanges(ranges string) int64 {
	end := strings.IndexAny(ranges, "/-")
	if end < 0 {
		return 0
	}
	first, err := strconv.ParseInt(ranges[:end], 10, 32)
	if err != nil {
		return 0
	}
	return first
}
