package arbiter

import (
	"cmp"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/plan/internal/compilecache"
	"github.com/gangway-serving/gangway/plan/state"
)

// groupObstacle returns why a group cannot be updated in place, or "" if it can.
func groupObstacle(revisions *state.Revisions, g *Group) (first string) {
	switch {
	case g.Target() == nil:
		return "its revision is unknown"
	case len(g.Target().Template.Roles) != len(revisions.Update.Template.Roles):
		return "a role is added or removed"
	case g.isBlocked():
		return "it has failed"
	}
	for _, role := range g.Roles {
		if why := templateObstacle(revisions, g.Target(), role.Role); why != "" {
			return why
		}
	}
	for _, r := range g.Replicas {
		why := replicaObstacle(revisions, g, r)
		if why == "" {
			return ""
		}
		first = cmp.Or(first, why)
	}
	return first
}

func templateObstacle(revisions *state.Revisions, from *state.Revision, role string) string {
	if from.Template.DiffersOnlyInImages(revisions.Update.Template, role) {
		return ""
	}
	return fmt.Sprintf("the change to role %s affects more than container images", role)
}

// replicaObstacle returns why a role replica cannot be updated in place, or "" if it can.
func replicaObstacle(revisions *state.Revisions, g *Group, r *state.Replica) string {
	own := revisions.Get(r.Revision)
	switch {
	case !r.Complete || g.Gone(r):
		return "Pods are missing or being deleted"
	case own == nil:
		return "its revision is unknown"
	}
	why := templateObstacle(revisions, own, r.Role)
	for _, p := range r.Pods {
		why = cmp.Or(why, podObstacle(p, own.Images(r.Role, p.Index)), compilecache.UpdateObstacle(p.Pod, revisions.Update.Images(r.Role, p.Index)))
	}
	return why
}

// podObstacle returns why a Pod cannot be updated in place, or "" if it can. images maps container names to the images
// in the Pod's template.
func podObstacle(p *state.Pod, images map[string]string) string {
	restarts, unchanged := cmp.Or(p.Spec.RestartPolicy, corev1.RestartPolicyAlways) == corev1.RestartPolicyAlways, 0
	for i := range p.Spec.Containers {
		c := &p.Spec.Containers[i]
		restarts = restarts && ptr.Deref(c.RestartPolicy, corev1.ContainerRestartPolicyAlways) == corev1.ContainerRestartPolicyAlways
		if c.Image == images[c.Name] {
			unchanged++
		}
	}
	switch _, stopping := p.RunsOldImage(); {
	case p.Status.Phase != corev1.PodRunning:
		return fmt.Sprintf("Pod %q is not running", p.Name)
	case !restarts:
		return fmt.Sprintf("Pod %q has a restartPolicy other than Always", p.Name)
	case stopping:
		// After a second image change, the kubelet might restart the container for both changes, for only one, or not
		// at all.
		return fmt.Sprintf("Pod %q has not restarted for the previous update yet", p.Name)
	case unchanged < len(images) && !p.AwaitsImages:
		return fmt.Sprintf("a webhook or another client changed the images of Pod %q", p.Name)
	}
	return ""
}
