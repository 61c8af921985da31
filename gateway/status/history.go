package status

import (
	"slices"

	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/translate"
)

// maxVersions is how many versions of a Gateway's configuration are remembered. The limit is sufficient because proxy
// Pods acknowledge a version soon after it is published.
const maxVersions = 256

// history records the configuration versions that were published to proxy Pods, in order to find the versions that
// reflect the current state of a Gateway or ListenerSet.
type history struct {
	// translations counts the translations so far. It serves as the sequence number of the latest translation.
	translations int
	// gateways and listenerSets map each object to the number of the first translation that produced its current
	// conditions. The conditions include the observed generation.
	gateways, listenerSets map[types.NamespacedName]int
	versions               map[types.NamespacedName][]configuration
}

// configuration is a version of a Gateway's configuration, with the number of the last translation that produced it.
type configuration struct {
	name        string
	translation int
}

// add records the result and configuration versions of a new translation. last is the result of the previous
// translation, or nil.
func (h *history) add(last, result *translate.Result, versions map[types.NamespacedName]string) {
	h.translations++
	gateways, listenerSets := make(map[types.NamespacedName]int, len(result.Gateways)), make(map[types.NamespacedName]int, len(result.ListenerSets))
	published := make(map[types.NamespacedName][]configuration, len(result.Gateways))
	for name, status := range result.Gateways {
		gateways[name] = h.translations
		if last != nil && sameConditions(last.Gateways[name], status) {
			gateways[name] = h.gateways[name]
		}
		published[name] = h.versions[name]
		if v := versions[name]; v != "" {
			list := slices.DeleteFunc(slices.Clone(published[name]), func(o configuration) bool { return o.name == v })
			published[name] = append(list[max(0, len(list)+1-maxVersions):], configuration{v, h.translations})
		}
	}
	for name, status := range result.ListenerSets {
		listenerSets[name] = h.translations
		if last != nil && last.ListenerSets[name] != nil && sameConditions(asGatewayStatus(last.ListenerSets[name]), asGatewayStatus(status)) {
			listenerSets[name] = h.listenerSets[name]
		}
	}
	h.gateways, h.listenerSets, h.versions = gateways, listenerSets, published
}

// since returns the versions of a Gateway's configuration that the given translation or a later translation produced.
func (h *history) since(gateway types.NamespacedName, translation int) []string {
	var names []string
	for _, v := range h.versions[gateway] {
		if v.translation >= translation {
			names = append(names, v.name)
		}
	}
	return names
}

// current returns the latest version of a Gateway's configuration, or "" if no configuration could be built.
func (h *history) current(gateway types.NamespacedName) string {
	versions := h.versions[gateway]
	if len(versions) == 0 {
		return ""
	}
	return versions[len(versions)-1].name
}

func sameConditions(a, b *gatewayv1.GatewayStatus) bool {
	return a != nil && slices.Equal(a.Conditions, b.Conditions) && slices.EqualFunc(a.Listeners, b.Listeners, func(a, b gatewayv1.ListenerStatus) bool {
		return a.Name == b.Name && slices.Equal(a.Conditions, b.Conditions)
	})
}

// asGatewayStatus converts a ListenerSet's status to a GatewayStatus, which has the same conditions.
func asGatewayStatus(s *gatewayv1.ListenerSetStatus) *gatewayv1.GatewayStatus {
	result := &gatewayv1.GatewayStatus{Conditions: s.Conditions}
	for _, l := range s.Listeners {
		result.Listeners = append(result.Listeners, gatewayv1.ListenerStatus(l))
	}
	return result
}
