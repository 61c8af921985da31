package write

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/modelnames"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// A Service has one port, but while a rollout moves the engine to another port, the Pods use two. Gangway's own Gateway
// calls each Pod on that Pod's port. Any other Gateway reaches only the Pods that listen on the Service's port.

// choosePort sets the port of the model's Service and HTTPRoute. It chooses the spec's port as soon as one of the
// targets uses it. Until then it keeps the old Pods' port, because a download or a pause can delay the new Pods for
// days.
func (s *Selection) choosePort(o *arbiter.Outcome, targets []*state.Replica) {
	ofSpec, isForeign := o.View.Route.Backend.Port, hasOtherGateway(o)
	if prefilldecode.Of(o.ModelServing).Protocol != "" && !isForeign {
		return // The Gateway identifies a prefill/decode pair by the spec's port.
	}
	byRevision, anyHasIt := map[string]int32{}, false
	for _, r := range targets {
		rev := o.Revisions.Get(r.Revision)
		if rev == nil {
			continue
		}
		if byRevision[r.Revision] == 0 {
			byRevision[r.Revision] = portOf(o, rev, r.Role)
		}
		if !anyHasIt {
			s.port = byRevision[r.Revision]
			anyHasIt = s.port == ofSpec
		}
	}
	if isForeign && len(byRevision) > 1 {
		s.reached = map[*state.Group]bool{}
		for _, r := range targets {
			port, isKnown := byRevision[r.Revision]
			s.reached[r.Group] = s.reached[r.Group] || !isKnown || port == s.port
		}
	}
}

// Reaches reports whether the Gateway can reach a group. It returns false if all of the group's servers listen on a
// different port than the Gateway calls.
func (s *Selection) Reaches(g *state.Group) bool {
	isReached, wasChecked := s.reached[g]
	return isReached || !wasChecked
}

// hasOtherGateway reports whether the Gateway is known not to be Gangway's own. The controller name alone cannot tell,
// because Gangway's controller can have any name. However, no other controller reports on servers.
func hasOtherGateway(o *arbiter.Outcome) bool {
	domain, _, _ := strings.Cut(names.GatewayController, "/")
	controller := string(o.View.Route.ControllerName)
	return controller != "" && !strings.HasPrefix(controller, domain+"/") && o.Servers == nil
}

// portOf returns the port on which a role's entry Pods accept requests in the given revision.
func portOf(o *arbiter.Outcome, rev *state.Revision, role string) int32 {
	in := &o.View.Route
	own, newest := modelnames.Entry(o.ModelServing, rev.Template, role), modelnames.Entry(o.ModelServing, o.Update.Template, o.View.RequestRole)
	declares := func(number int32) bool {
		return own.DeclaresPort(func(p corev1.ContainerPort) bool { return p.ContainerPort == number })
	}
	hasPortsOfSpec := slices.Equal(declaredPorts(own.Template().Spec.Containers), in.Backend.ContainerPorts)
	switch {
	case hasPortsOfSpec && own.ListenPort() == newest.ListenPort(), declares(in.Backend.Port):
		return in.Backend.Port
	case in.Service != nil && len(in.Service.Spec.Ports) > 0 && declares(in.Service.Spec.Ports[0].Port):
		// A revision does not record which of its ports the gatewayRef chose, but the Service does.
		return in.Service.Spec.Ports[0].Port
	case rev == o.Update:
		// The revision comes from an earlier release, which ignored the plugin that gives the spec its port.
		return own.RequestPort(names.DefaultPort, nil)
	default:
		return own.RequestPort(in.Backend.Port, newest)
	}
}

func declaredPorts(containers []corev1.Container) (numbers []int32) {
	for i := range containers {
		for _, p := range containers[i].Ports {
			numbers = append(numbers, p.ContainerPort)
		}
	}
	return numbers
}
