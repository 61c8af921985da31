package revision

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/poddefaults"
)

// DiffersOnlyInImages reports whether the running Pods of a role turn into those of another template when the images of
// their containers change. Init containers do not run again, so their images must be equal.
func (t Template) DiffersOnlyInImages(next Template, role string) bool {
	from, had := t.Role(role)
	to, has := next.Role(role)
	if !had || !has {
		return false
	}
	patched := from.DeepCopy()
	copyImages(&patched.EntryTemplate, &to.EntryTemplate)
	if patched.WorkerTemplate != nil && to.WorkerTemplate != nil {
		copyImages(patched.WorkerTemplate, to.WorkerTemplate)
	}
	return roleHash(t, patched) == next.RoleHashes[role]
}

func copyImages(into, from *workloadv1alpha1.PodTemplateSpec) {
	for i := range min(len(into.Spec.Containers), len(from.Spec.Containers)) {
		c, next := &into.Spec.Containers[i], &from.Spec.Containers[i]
		// The default of the pull policy depends on the tag, and a Pod keeps the one it has. Always fits every tag.
		policy := cmp.Or(c.ImagePullPolicy, poddefaults.PullPolicy(c.Image))
		nextPolicy := cmp.Or(next.ImagePullPolicy, poddefaults.PullPolicy(next.Image))
		areDefaults := c.ImagePullPolicy == "" && next.ImagePullPolicy == ""
		keepsAlways := areDefaults && policy == corev1.PullAlways
		if policy == nextPolicy || keepsAlways {
			c.Image, c.ImagePullPolicy = next.Image, next.ImagePullPolicy
		}
	}
}
