package plan

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// Running is a role replica whose Pods have recently all become Ready. No object records whether its Event was already
// emitted, so several plans can list the same replica.
type Running struct {
	// Event reports that the role replica is Ready.
	Event action.Event
	// Entry is the entry Pod's UID, and Since is when the replica became Ready. They distinguish this startup from
	// earlier startups under the same name.
	Entry types.UID
	Since time.Time
}

const (
	// runningWindow is how far out of order Pods may be observed as Ready, including the clock skew between nodes.
	runningWindow = time.Minute
	// maxRunningEvents is the largest number of replicas that a role can have and still get an Event for each replica.
	// More Events would compete with Pod writes for the API server's time.
	maxRunningEvents = 100
)

// findRunning returns the value of Plan.Running. It covers the roles that have more available replicas than the status
// reports.
func findRunning(m *target.Model) (running []Running) {
	for i := range m.Spec.Template.Roles {
		role := &m.Spec.Template.Roles[i]
		if m.Pool.Wanted*int(ptr.Deref(role.Replicas, 1)) > maxRunningEvents {
			continue
		}
		added := 0
		for _, g := range m.View.Groups {
			added += g.WholeReplicas(role.Name, nil)
		}
		for _, reported := range m.Status.Roles {
			if reported.Name == role.Name {
				added -= int(reported.ReadyReplicas)
			}
		}
		if added > 0 {
			running = append(running, latestRunning(m.View, role.Name, added)...)
		}
	}
	return running
}

// latestRunning returns the n replicas of a role that became available most recently, plus any that became available up
// to runningWindow before them.
func latestRunning(v *state.View, role string, n int) []Running {
	var all []Running
	for _, g := range v.Groups {
		for _, r := range g.OfRole(role) {
			if !r.Available {
				continue
			}
			last := slices.MaxFunc(r.Pods, func(a, b *state.Pod) int { return a.ReadySince().Compare(b.ReadySince()) })
			all = append(all, Running{Entry: r.Pods[0].UID, Since: last.ReadySince().UTC(), Event: action.Event{
				Type: corev1.EventTypeNormal, Reason: workloadv1alpha1.EventRoleRunning, Field: names.UnitField(g.Name, r.ID),
				Message: facts.DescribeUnit(g.Name, r.ID) + " is Ready",
			}})
		}
	}
	slices.SortStableFunc(all, func(a, b Running) int { return a.Since.Compare(b.Since) })
	from := all[max(0, len(all)-n)].Since.Add(-runningWindow)
	return slices.DeleteFunc(all, func(r Running) bool { return r.Since.Before(from) })
}
