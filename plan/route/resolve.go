package route

import (
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/hostpattern"
)

// These are the results of Resolve.
const (
	// Resolved means that an HTTPRoute can be created. The Gateway controller decides whether to accept it.
	Resolved Reason = "Resolved"
	// IncompleteRef means that name, sectionName or host is missing. Admission rejects such a gatewayRef.
	IncompleteRef Reason = workloadv1alpha1.ReasonInvalidSpec
	// GatewayAPINotInstalled means that the cluster does not serve the Gateway and HTTPRoute kinds.
	GatewayAPINotInstalled Reason = workloadv1alpha1.ReasonGatewayAPINotInstalled
	// GatewayNotFound means that the Gateway does not exist.
	GatewayNotFound Reason = workloadv1alpha1.ReasonGatewayNotFound
	// ListenerNotFound means that the Gateway has no listener with the name in sectionName.
	ListenerNotFound Reason = workloadv1alpha1.ReasonListenerNotFound
	// ListenerProtocolNotHTTP means that the listener's protocol is neither HTTP nor HTTPS.
	ListenerProtocolNotHTTP Reason = workloadv1alpha1.ReasonListenerProtocolNotHTTP
	// NotAllowedByListener means that the listener's allowedRoutes does not include the namespace or the HTTPRoute
	// kind.
	NotAllowedByListener Reason = workloadv1alpha1.ReasonNotAllowedByListener
	// HostnameMismatch means that the host does not match the listener's hostname.
	HostnameMismatch Reason = workloadv1alpha1.ReasonHostnameMismatch
)

// notInstalled returns the Resolution of any gatewayRef on a cluster without the Gateway API.
func notInstalled() Resolution {
	return Resolution{
		Reason: GatewayAPINotInstalled,
		Message: "the Gateway and HTTPRoute CRDs (gateway.networking.k8s.io/v1) are not installed; " +
			"install the Gateway API, or remove gatewayRef",
	}
}

// Resolve checks ref against the Gateway that it names, for an HTTPRoute in routeNamespace, whose labels are
// namespaceLabels. gateway is nil if it does not exist. The result describes the first problem found.
func Resolve(ref Ref, gateway *gatewayv1.Gateway, routeNamespace string, namespaceLabels map[string]string) Resolution {
	if missing := missingFields(ref); missing != "" {
		return Resolution{Reason: IncompleteRef, Message: "gatewayRef must set " + missing}
	}
	if gateway == nil {
		return Resolution{
			Reason: GatewayNotFound,
			Message: fmt.Sprintf("Gateway %s/%s does not exist; create it, or correct gatewayRef.name and gatewayRef.namespace",
				ref.Namespace, ref.Name),
		}
	}
	listener := findListener(gateway, ref.SectionName)
	if listener == nil {
		return Resolution{
			Reason: ListenerNotFound,
			Message: fmt.Sprintf("Gateway %s/%s has no listener %q; %s",
				ref.Namespace, ref.Name, ref.SectionName, describeListeners(gateway)),
		}
	}
	r := Resolution{Reason: Resolved, Listener: listener}
	switch {
	case !isHTTP(listener):
		r.Reason = ListenerProtocolNotHTTP
		r.Message = fmt.Sprintf("listener %q of Gateway %s/%s has protocol %s; an HTTPRoute needs HTTP or HTTPS",
			listener.Name, ref.Namespace, ref.Name, listener.Protocol)
	case !allowsHTTPRoutes(listener):
		r.Reason = NotAllowedByListener
		r.Message = fmt.Sprintf("allowedRoutes.kinds of listener %q of Gateway %s/%s does not include HTTPRoute",
			listener.Name, ref.Namespace, ref.Name)
	default:
		if why := NamespaceNotAllowed(listener, ref.Namespace, routeNamespace, namespaceLabels); why != "" {
			r.Reason = NotAllowedByListener
			r.Message = fmt.Sprintf("allowedRoutes.namespaces of listener %q of Gateway %s/%s does not include namespace %q: %s",
				listener.Name, ref.Namespace, ref.Name, routeNamespace, why)
		} else if pattern := listenerHostname(listener); !hostpattern.Overlap(pattern, ref.Host) {
			r.Reason = HostnameMismatch
			r.Message = fmt.Sprintf("host %q does not match hostname %q of listener %q of Gateway %s/%s",
				ref.Host, pattern, listener.Name, ref.Namespace, ref.Name)
		}
	}
	return r
}

func missingFields(ref Ref) string {
	var missing []string
	for _, f := range []struct{ name, value string }{
		{"name", ref.Name}, {"sectionName", ref.SectionName}, {"host", ref.Host},
	} {
		if f.value == "" {
			missing = append(missing, f.name)
		}
	}
	return strings.Join(missing, ", ")
}

func findListener(gateway *gatewayv1.Gateway, name string) *gatewayv1.Listener {
	for i := range gateway.Spec.Listeners {
		if string(gateway.Spec.Listeners[i].Name) == name {
			return &gateway.Spec.Listeners[i]
		}
	}
	return nil
}

func describeListeners(gateway *gatewayv1.Gateway) string {
	if len(gateway.Spec.Listeners) == 0 {
		return "it has no listeners"
	}
	described := make([]string, 0, len(gateway.Spec.Listeners))
	for _, l := range gateway.Spec.Listeners {
		described = append(described, fmt.Sprintf("%q (%s, port %d)", l.Name, l.Protocol, l.Port))
	}
	return "it has " + strings.Join(described, ", ")
}

func isHTTP(l *gatewayv1.Listener) bool {
	return l.Protocol == gatewayv1.HTTPProtocolType || l.Protocol == gatewayv1.HTTPSProtocolType
}

func allowsHTTPRoutes(l *gatewayv1.Listener) bool {
	if l.AllowedRoutes == nil || len(l.AllowedRoutes.Kinds) == 0 {
		return true // The default for HTTP and HTTPS listeners includes HTTPRoute.
	}
	for _, k := range l.AllowedRoutes.Kinds {
		if k.Kind == kindHTTPRoute && (k.Group == nil || *k.Group == gatewayv1.GroupName) {
			return true
		}
	}
	return false
}

// NamespaceNotAllowed returns why a listener's allowedRoutes does not include a namespace, or "" if it does.
func NamespaceNotAllowed(l *gatewayv1.Listener, gatewayNamespace, namespace string, namespaceLabels map[string]string) string {
	from := gatewayv1.NamespacesFromSame // This is the Gateway API's default.
	var selector *metav1.LabelSelector
	if l.AllowedRoutes != nil && l.AllowedRoutes.Namespaces != nil {
		if f := l.AllowedRoutes.Namespaces.From; f != nil {
			from = *f
		}
		selector = l.AllowedRoutes.Namespaces.Selector
	}
	switch from {
	case gatewayv1.NamespacesFromAll:
		return ""
	case gatewayv1.NamespacesFromSame:
		if namespace == gatewayNamespace {
			return ""
		}
		return fmt.Sprintf("only the namespace %q is allowed", gatewayNamespace)
	case gatewayv1.NamespacesFromSelector:
		s, err := metav1.LabelSelectorAsSelector(selector)
		if err != nil {
			return fmt.Sprintf("the selector is invalid: %v", err)
		}
		if s.Matches(labels.Set(namespaceLabels)) {
			return ""
		}
		return fmt.Sprintf("the selector %q does not match the namespace's labels", metav1.FormatLabelSelector(selector))
	default:
		return fmt.Sprintf("from is %q", from)
	}
}

func listenerHostname(l *gatewayv1.Listener) string {
	if l.Hostname == nil {
		return ""
	}
	return string(*l.Hostname)
}
