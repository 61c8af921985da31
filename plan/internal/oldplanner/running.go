package oldplanner

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// Running is a role replica that has recently become whole. No object shows whether that has been reported, so several
// plans can have it.
type Running struct {
	// Event reports it.
	Event action.Event
	// Entry and Since distinguish it from earlier starts under the same name.
	Entry types.UID
	Since time.Time
}

const (
	// runningWindow is how much later than others a Pod may be observed as Ready, the clocks of the nodes included.
	runningWindow = time.Minute
	// maxRunningEvents is the highest number of replicas for which a role reports each. More Events would take the API
	// server's time from the Pods.
	maxRunningEvents = 100
)

// findRunning sets Plan.Running for the roles that have more whole replicas than the status says.
func (c *computation) findRunning() {
	for i := range c.ms.Spec.Template.Roles {
		role := &c.ms.Spec.Template.Roles[i]
		if c.replicas*int(ptr.Deref(role.Replicas, 1)) > maxRunningEvents {
			continue
		}
		added := 0
		for _, g := range c.view.Groups {
			added += g.WholeReplicas(role.Name, nil)
		}
		for _, reported := range c.ms.Status.Roles {
			if reported.Name == role.Name {
				added -= int(reported.ReadyReplicas)
			}
		}
		if added > 0 {
			c.plan.Running = append(c.plan.Running, c.latestRunning(role.Name, added)...)
		}
	}
}

// latestRunning returns the n replicas of a role that became whole last, and those within runningWindow of them.
func (c *computation) latestRunning(role string, n int) []Running {
	var all []Running
	for _, g := range c.view.Groups {
		for _, r := range g.OfRole(role) {
			if !r.Available {
				continue
			}
			last := slices.MaxFunc(r.Pods, func(a, b *state.Pod) int { return a.ReadySince().Compare(b.ReadySince()) })
			all = append(all, Running{Entry: r.Pods[0].UID, Since: last.ReadySince().UTC(), Event: action.Event{
				Type: corev1.EventTypeNormal, Reason: workloadv1alpha1.EventRoleRunning, Field: names.UnitField(g.Name, r.ID),
				Message: describeUnit(g.Name, r.ID) + " is Ready",
			}})
		}
	}
	slices.SortStableFunc(all, func(a, b Running) int { return a.Since.Compare(b.Since) })
	from := all[max(0, len(all)-n)].Since.Add(-runningWindow)
	return slices.DeleteFunc(all, func(r Running) bool { return r.Since.Before(from) })
}
