package write

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// reconcileServices adds the writes for a role replica's headless Services. A Service that is no longer wanted is kept
// while the group's Pods drain.
func (w *writer) reconcileServices(r *target.Replica) {
	ms, entry, discovery := w.o.ModelServing, r.Service, r.DiscoveryService
	wantsEntry, wantsDiscovery := children.HeadlessServices(ms, r.Target().Template, r.Role)
	if !wantsEntry || !w.isServiceInSync(entry, r, true) {
		w.reconcileService(entry, wantsEntry || entry != nil && len(w.Deletions) > 0, func() *corev1.Service {
			return children.EntryService(ms, r.Role, w.g.Ordinal, r.Ordinal)
		})
	}
	if !wantsDiscovery || !w.isServiceInSync(discovery, r, false) {
		w.reconcileService(discovery, wantsDiscovery || discovery != nil && len(w.Deletions) > 0, func() *corev1.Service {
			return children.DiscoveryService(ms, r.Role, w.g.Ordinal, r.Ordinal)
		})
	}
}

func (w *writer) reconcileService(current *corev1.Service, wanted bool, desired func() *corev1.Service) {
	switch {
	case !wanted && current != nil:
		w.delete(current, arbiter.ReasonUnwanted)
	case !wanted, current != nil && current.DeletionTimestamp != nil:
	case current == nil:
		w.services = append(w.services, action.Action{Verb: action.Create, Object: desired(), Reason: reasonCreate})
	default:
		if updated, changed := children.ReconcileService(current, desired()); changed {
			w.services = append(w.services, action.Action{Verb: action.Update, Object: updated, Reason: reasonDrift})
		}
	}
}

func (w *writer) deleteServices(r *state.Replica, reason string) {
	for _, service := range [...]*corev1.Service{r.Service, r.DiscoveryService} {
		if service != nil {
			w.delete(service, reason)
		}
	}
}

// isServiceInSync is a cheap check of the fields that Gangway sets. It avoids building the desired
// Service when nothing has changed.
func (w *writer) isServiceInSync(current *corev1.Service, r *target.Replica, entry bool) bool {
	if current == nil || current.Labels[names.LabelManagedBy] != names.ManagedByGangway || !current.Spec.PublishNotReadyAddresses {
		return false
	}
	selector, labels := current.Spec.Selector, current.Labels
	for _, want := range [...][2]string{
		{names.LabelModelServing, w.o.Name}, {names.LabelGroup, w.g.Name}, {names.LabelRole, r.Role}, {names.LabelRoleID, r.ID},
	} {
		if selector[want[0]] != want[1] || labels[want[0]] != want[1] {
			return false
		}
	}
	if entry {
		return len(selector) == 5 && selector[names.LabelEntry] == names.EntryValue
	}
	return len(selector) == 4
}
