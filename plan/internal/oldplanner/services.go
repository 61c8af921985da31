package oldplanner

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// reconcileServices writes the headless Services of a role replica. Pods that drain keep theirs.
func (c *computation) reconcileServices(s *stages, g *group, r *replica) {
	var entry, discovery *corev1.Service
	if r.observed != nil {
		entry, discovery = r.observed.Service, r.observed.DiscoveryService
	}
	wantsEntry, wantsDiscovery := children.HeadlessServices(c.ms, r.target.Template, r.role)
	if !wantsEntry || !c.isServiceInSync(entry, g, r, true) {
		s.reconcileService(entry, wantsEntry || entry != nil && len(g.draining) > 0, func() *corev1.Service {
			return children.EntryService(c.ms, r.role, g.Ordinal, r.ordinal)
		})
	}
	if !wantsDiscovery || !c.isServiceInSync(discovery, g, r, false) {
		s.reconcileService(discovery, wantsDiscovery || discovery != nil && len(g.draining) > 0, func() *corev1.Service {
			return children.DiscoveryService(c.ms, r.role, g.Ordinal, r.ordinal)
		})
	}
}

func (s *stages) reconcileService(current *corev1.Service, wanted bool, desired func() *corev1.Service) {
	switch {
	case !wanted && current != nil:
		s.delete(current, reasonUnwanted)
	case !wanted, current != nil && current.DeletionTimestamp != nil:
	case current == nil:
		s.services = append(s.services, action.Action{Verb: action.Create, Object: desired(), Reason: reasonCreate})
	default:
		if updated, changed := children.ReconcileService(current, desired()); changed {
			s.services = append(s.services, action.Action{Verb: action.Update, Object: updated, Reason: reasonDrift})
		}
	}
}

func (s *stages) deleteServices(r *state.Replica, reason string) {
	for _, service := range [...]*corev1.Service{r.Service, r.DiscoveryService} {
		if service != nil {
			s.delete(service, reason)
		}
	}
}

// isServiceInSync is a cheap check of the fields that Gangway sets. It avoids building the desired
// Service when nothing has changed.
func (c *computation) isServiceInSync(current *corev1.Service, g *group, r *replica, entry bool) bool {
	if current == nil || current.Labels[names.LabelManagedBy] != names.ManagedByGangway || !current.Spec.PublishNotReadyAddresses {
		return false
	}
	selector, labels := current.Spec.Selector, current.Labels
	for _, want := range [...][2]string{
		{names.LabelModelServing, c.ms.Name}, {names.LabelGroup, g.Name}, {names.LabelRole, r.role}, {names.LabelRoleID, r.id},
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
