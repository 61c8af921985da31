package revision

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/apiserverdefaults"
)

// DiffersOnlyInImages reports whether changing only the container images of a role's running Pods would make them match
// the Template in the next argument. Init containers do not run again, so their images must be equal.
func (t Template) DiffersOnlyInImages(next Template, role string) bool {
	from, had := t.Role(role)
	to, has := next.Role(role)
	if !had || !has {
		return false
	}
	return roleHash(t, withImages(&from, &to)) == next.RoleHashes[role]
}

// withImages returns a copy of role with the images from next that can be applied to a running Pod.
func withImages(role, next *workloadv1alpha1.Role) *workloadv1alpha1.Role {
	patched := role.DeepCopy()
	copyImages(&patched.EntryTemplate, &next.EntryTemplate)
	if patched.WorkerTemplate != nil && next.WorkerTemplate != nil {
		copyImages(patched.WorkerTemplate, next.WorkerTemplate)
	}
	return patched
}

func copyImages(into, from *workloadv1alpha1.PodTemplateSpec) {
	for i := range into.Spec.Containers {
		c := &into.Spec.Containers[i]
		j := slices.IndexFunc(from.Spec.Containers, func(other corev1.Container) bool { return other.Name == c.Name })
		if j < 0 {
			continue
		}
		next := &from.Spec.Containers[j]
		// The default pull policy depends on the image tag, and a running Pod keeps its policy. The policy Always works
		// for every tag.
		policy := cmp.Or(c.ImagePullPolicy, apiserverdefaults.PullPolicy(c.Image))
		nextPolicy := cmp.Or(next.ImagePullPolicy, apiserverdefaults.PullPolicy(next.Image))
		areDefaults := c.ImagePullPolicy == "" && next.ImagePullPolicy == ""
		keepsAlways := areDefaults && policy == corev1.PullAlways
		if policy == nextPolicy || keepsAlways {
			c.Image, c.ImagePullPolicy = next.Image, next.ImagePullPolicy
		}
	}
}
