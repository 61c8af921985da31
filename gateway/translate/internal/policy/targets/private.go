package targets

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/gateway/translate/internal/listeners"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
)

// reasonNoAuthentication is the reason in the Accepted condition of a policy with allowedClients if no policy
// authenticates the clients.
const reasonNoAuthentication = "NoAuthentication"

func describeNoAuthentication(l *listeners.AttachPoint) string {
	return fmt.Sprintf("allowedClients requires a policy that identifies the client, but on the listener %q of %s %s, neither this policy nor a higher-level one has apiKeys or jwt; "+
		"add one of them to this policy or to the Gateway's TokenPolicy", l.Name, l.Parent.Kind, l.Parent.NamespacedName)
}

// listenerWithoutAuthentication returns a listener on which requests reach a target before any policy has authenticated
// their client, or nil. It is used only for the status, which cannot read the effects of other policies. ForRule makes
// the rules on such listeners fail closed.
func (j *analyzer) listenerWithoutAuthentication(kind string, t target, gateway types.NamespacedName) *listeners.AttachPoint {
	authenticates := func(level target) bool {
		contenders := j.contenders.Get(kindOnTarget{kind, level})
		if len(contenders) == 0 {
			return false
		}
		winner := objectindex.Ref{Kind: kind, NamespacedName: objectindex.NameOf(contenders[0])}
		return j.resultOf(objectOnGateway{gateway, winner}).Authenticates
	}
	for _, l := range j.listenersOf(t) {
		levels := levelsOf(l, t.Ref, t.section)
		upToTarget := levels[:slices.Index(levels, t)+1]
		if l.Gateway == gateway && l.IsHTTP() && !slices.ContainsFunc(upToTarget, authenticates) {
			return l
		}
	}
	return nil
}

// listenersOf returns the listeners through which requests reach a target.
func (j *analyzer) listenersOf(t target) (all []*listeners.AttachPoint) {
	if a := j.Attachments.Routes.Get(t.Ref); a != nil {
		for _, binding := range a.Bindings {
			all = append(all, binding.AttachPoint)
		}
	}
	if parent := j.parentNamed(t.Ref); parent != nil {
		for _, l := range parent.Listeners {
			if t.section == "" || t.section == l.Name {
				all = append(all, l.AttachPoint)
			}
		}
	}
	return all
}
