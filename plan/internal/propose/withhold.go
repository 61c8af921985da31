package propose

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/state"
)

// withhold returns the proposals that keep a role replica from getting Pods and delete its pending Pods. If r is nil,
// they apply to the whole group.
func withhold(g *arbiter.Group, r *target.Replica) []proposal {
	replicas, hasGang, isDeleted := g.Replicas, len(g.Gangs) > 0, !g.IsKept()
	if r != nil {
		replicas, hasGang, isDeleted = []*state.Replica{r.Replica}, false, isDeleted || g.Gone(r.Replica)
	}
	all := []proposal{{Verb: arbiter.Withhold, Reason: arbiter.ReasonWithheld, Group: g, Replica: r}}
	pending := firstActivePod(replicas)
	if !isDeleted && (pending != nil || hasGang) {
		all = append(all, proposal{Verb: arbiter.Delete, Reason: arbiter.ReasonWithheld, Group: g, Replica: r, Pod: pending})
	}
	return all
}

func firstActivePod(replicas []*state.Replica) *corev1.Pod {
	for _, r := range replicas {
		for _, p := range r.Pods {
			if !p.IsTerminating() {
				return p.Pod
			}
		}
	}
	return nil
}
