// Package runasuser chooses a non-root user and group that Pods in a namespace are allowed to run as.
package runasuser

import (
	"cmp"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

const (
	// defaultUser is the user ID and group ID of Gangway's image.
	defaultUser = 65532

	// OpenShift records each namespace's allowed ranges of user IDs and group IDs in these annotations.
	annotationUserRange   = "openshift.io/sa.scc.uid-range"
	annotationGroupRanges = "openshift.io/sa.scc.supplemental-groups"
)

// User holds the user ID that a Pod runs as, and the group ID that can read its volumes.
type User struct{ ID, Group int64 }

// In returns the user for Pods in a namespace. A Pod must specify a user if its image may start as root, as the images
// of Envoy and the engines do. OpenShift admits only a user in the namespace's range, and only the first of the
// namespace's groups as fsGroup.
func In(namespace *corev1.Namespace) User {
	id := cmp.Or(firstOfRanges(namespace.Annotations[annotationUserRange]), defaultUser)
	return User{ID: id, Group: cmp.Or(firstOfRanges(namespace.Annotations[annotationGroupRanges]), id)}
}

// firstOfRanges returns the first ID in a list of ranges of the form START/SIZE or START-END, or 0 if the text is
// malformed.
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
