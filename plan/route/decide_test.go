package route

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
)

func TestDecide(t *testing.T) {
	type result struct {
		Writes  [][]string
		Status  metav1.ConditionStatus
		Reason  string
		Message string
		Address string
		Route   string
		Requeue time.Duration
	}
	notFound := "Gateway infra/llm does not exist; create it, or correct gatewayRef.name and gatewayRef.namespace"
	noObjects := func(in *Input) { in.Service, in.HTTPRoute = nil, nil }
	noRef := func(in *Input) { in.Ref = nil }
	noGateway := func(in *Input) { in.Gateway = nil }
	listener := func(l gatewayv1.Listener) func(*Input) {
		return func(in *Input) { in.Gateway = gatewayOf(l) }
	}
	parents := func(p ...gatewayv1.RouteParentStatus) func(*Input) {
		return func(in *Input) { in.HTTPRoute.Status.Parents = p }
	}
	claims := func(c ...Claim) func(*Input) { return func(in *Input) { in.Claims = c } }
	routeOwner := func(by *metav1.OwnerReference) func(*Input) {
		return func(in *Input) { in.HTTPRoute.OwnerReferences = owned(by) }
	}
	serviceOwner := func(by *metav1.OwnerReference) func(*Input) {
		return func(in *Input) { in.Service.OwnerReferences = owned(by) }
	}
	accepted := result{
		Status: metav1.ConditionTrue, Reason: "RouteAccepted", Message: `accepted by Gateway controller "example.com/a"`,
		Address: "http://llm.example.com", Route: "qwen",
	}
	with := func(r result, change func(*result)) result { change(&r); return r }
	waits := func(message string, writes ...[]string) result {
		return result{Writes: writes, Status: metav1.ConditionFalse, Reason: "WaitingForGatewayController", Message: message, Route: "qwen"}
	}
	hostConflict := result{
		Writes: [][]string{{"Delete HTTPRoute/qwen"}}, Status: metav1.ConditionFalse, Reason: "HostConflict",
		Message: `host "llm.example.com" on listener "http" of Gateway infra/llm is already used by an older object in another namespace; use another host or listener`,
	}
	yesterday, tomorrow := metav1.NewTime(epoch.Add(-24*time.Hour)), metav1.NewTime(epoch.Add(24*time.Hour))

	tests := map[string]struct {
		in   Input
		want result
	}{
		"all objects are up to date: no writes": {in: readyInput(), want: accepted},
		"first pass: the Service comes before the HTTPRoute": {
			in:   readyInput(noObjects),
			want: waits("the HTTPRoute is being created; no Gateway controller has reported its status yet", []string{"Create Service/qwen"}, []string{"Create HTTPRoute/qwen"}),
		},
		"no gatewayRef and no objects: no writes": {in: readyInput(noObjects, noRef)},
		"gatewayRef removed: the HTTPRoute is deleted, then the Service": {
			in: readyInput(noRef), want: result{Writes: [][]string{{"Delete HTTPRoute/qwen"}, {"Delete Service/qwen"}}},
		},
		"gatewayRef removed from a VLLMService: the Service is kept": {
			in:   readyInput(noRef, func(in *Input) { in.Backend.Managed = false }),
			want: result{Writes: [][]string{{"Delete HTTPRoute/qwen"}}},
		},
		"gatewayRef removed: objects of other owners are kept": {in: readyInput(noRef, routeOwner(otherController), serviceOwner(nil))},
		"gatewayRef removed: terminating objects are not deleted again": {
			in: readyInput(noRef, func(in *Input) {
				in.HTTPRoute.DeletionTimestamp, in.Service.DeletionTimestamp = &epoch, &epoch
			}),
		},
		"the Gateway API is not installed: only the Service is created": {
			in: readyInput(noObjects, noGateway, func(in *Input) { in.Installed = false }),
			want: result{
				Writes: [][]string{{"Create Service/qwen"}}, Status: metav1.ConditionFalse, Reason: "GatewayAPINotInstalled",
				Message: "the Gateway and HTTPRoute CRDs (gateway.networking.k8s.io/v1) are not installed; install the Gateway API, or remove gatewayRef",
			},
		},
		"the Gateway was deleted: the HTTPRoute is deleted, and the Gateway is checked again after a minute": {
			in:   readyInput(noGateway),
			want: result{Writes: [][]string{{"Delete HTTPRoute/qwen"}}, Status: metav1.ConditionFalse, Reason: "GatewayNotFound", Message: notFound, Requeue: time.Minute},
		},
		"the Gateway never existed: only the Service is created": {
			in:   readyInput(noObjects, noGateway),
			want: result{Writes: [][]string{{"Create Service/qwen"}}, Status: metav1.ConditionFalse, Reason: "GatewayNotFound", Message: notFound, Requeue: time.Minute},
		},
		"the listener was renamed: the HTTPRoute is deleted": {
			in: readyInput(listener(listenerOf("web"))),
			want: result{
				Writes: [][]string{{"Delete HTTPRoute/qwen"}}, Status: metav1.ConditionFalse, Reason: "ListenerNotFound",
				Message: `Gateway infra/llm has no listener "http"; it has "web" (HTTP, port 80)`, Requeue: time.Minute,
			},
		},
		"the protocol was changed to TCP: the HTTPRoute is deleted, without a retry": {
			in: readyInput(listener(listenerOf("http", protocol(gatewayv1.TCPProtocolType, 9000)))),
			want: result{
				Writes: [][]string{{"Delete HTTPRoute/qwen"}}, Status: metav1.ConditionFalse, Reason: "ListenerProtocolNotHTTP",
				Message: `listener "http" of Gateway infra/llm has protocol TCP; an HTTPRoute needs HTTP or HTTPS; use another listener`,
			},
		},
		"allowedRoutes does not include the namespace: the HTTPRoute is created anyway": {
			in: readyInput(listener(listenerOf("http", from(gatewayv1.NamespacesFromSame, nil))), func(in *Input) { in.HTTPRoute = nil }),
			want: result{
				Writes: [][]string{{"Create HTTPRoute/qwen"}}, Status: metav1.ConditionFalse, Reason: "NotAllowedByListener", Route: "qwen",
				Message: `allowedRoutes.namespaces of listener "http" of Gateway infra/llm does not include namespace "team": only the namespace "infra" is allowed; change allowedRoutes, or use another listener`,
			},
		},
		"the host does not match the listener's hostname: the HTTPRoute is kept": {
			in: readyInput(listener(listenerOf("http", hostname("*.other.com")))),
			want: result{
				Status: metav1.ConditionFalse, Reason: "HostnameMismatch", Route: "qwen",
				Message: `host "llm.example.com" does not match hostname "*.other.com" of listener "http" of Gateway infra/llm; correct gatewayRef.host, or use another listener`,
			},
		},
		"a Gateway whose namespace is not watched is checked every minute": {
			in:   readyInput(func(in *Input) { in.Unwatched = true }),
			want: with(accepted, func(r *result) { r.Requeue = time.Minute }),
		},
		"a ref that admission rejects": {
			in: readyInput(func(in *Input) { in.Ref.Host = "" }),
			want: result{
				Writes: [][]string{{"Delete HTTPRoute/qwen"}}, Status: metav1.ConditionFalse, Reason: "InvalidSpec",
				Message: "gatewayRef must set host",
			},
		},

		"a role that does not exist, which admission rejects": {
			in: readyInput(gatewayRole("encode")),
			want: result{
				Writes: [][]string{{"Delete HTTPRoute/qwen"}}, Status: metav1.ConditionFalse, Reason: "InvalidSpec",
				Message: `gatewayRef.role "encode" is not a role of the ModelServing; use one of "decode", or omit it to use the first role`,
			},
		},

		"HTTPS on its default port":      {in: readyInput(listener(listenerOf("http", protocol(gatewayv1.HTTPSProtocolType, 443)))), want: with(accepted, func(r *result) { r.Address = "https://llm.example.com" })},
		"HTTPS on another port":          {in: readyInput(listener(listenerOf("http", protocol(gatewayv1.HTTPSProtocolType, 8443)))), want: with(accepted, func(r *result) { r.Address = "https://llm.example.com:8443" })},
		"HTTP on the default HTTPS port": {in: readyInput(listener(listenerOf("http", protocol(gatewayv1.HTTPProtocolType, 443)))), want: with(accepted, func(r *result) { r.Address = "http://llm.example.com:443" })},

		"an HTTPRoute of another controller is not changed, and the Service is kept": {
			in: readyInput(routeOwner(otherController)),
			want: result{
				Status: metav1.ConditionFalse, Reason: "NameConflict", Requeue: time.Minute,
				Message: `HTTPRoute "qwen" already exists and is controlled by Deployment "web"; delete it, or use another name for the ModelServing`,
			},
		},
		"an HTTPRoute without a controller is not changed": {
			in: readyInput(routeOwner(nil)),
			want: result{
				Status: metav1.ConditionFalse, Reason: "NameConflict", Requeue: time.Minute,
				Message: `HTTPRoute "qwen" already exists and has no controller; delete it, or use another name for the ModelServing`,
			},
		},
		"an HTTPRoute of an earlier ModelServing with the same name is not changed": {
			in: readyInput(routeOwner(&metav1.OwnerReference{Kind: "ModelServing", Name: "qwen", UID: "older", Controller: new(true)})),
			want: result{
				Status: metav1.ConditionFalse, Reason: "NameConflict", Requeue: time.Minute,
				Message: `HTTPRoute "qwen" already exists and is controlled by an earlier ModelServing "qwen"; delete it, or use another name for the ModelServing`,
			},
		},
		"a Service of another controller is not changed, and the HTTPRoute to it is deleted": {
			in: readyInput(serviceOwner(otherController)),
			want: result{
				Writes: [][]string{{"Delete HTTPRoute/qwen"}}, Status: metav1.ConditionFalse, Reason: "NameConflict", Requeue: time.Minute,
				Message: `Service "qwen" already exists and is controlled by Deployment "web"; delete it, or use another name for the ModelServing`,
			},
		},
		"a terminating HTTPRoute is replaced after its deletion": {
			in:   readyInput(func(in *Input) { in.HTTPRoute.DeletionTimestamp = &epoch }),
			want: waits("the previous HTTPRoute is still being deleted"),
		},

		"an HTTPRoute that a user changed is updated, and its old status is ignored": {
			in:   readyInput(func(in *Input) { in.HTTPRoute.Spec.Hostnames[0] = "evil.example.com" }),
			want: waits("the HTTPRoute is being updated; no Gateway controller has reported a status for the update yet", []string{"Update HTTPRoute/qwen"}),
		},
		"a timeout that a user added is removed": {
			in: readyInput(func(in *Input) {
				in.HTTPRoute.Spec.Rules[0].Timeouts = &gatewayv1.HTTPRouteTimeouts{Request: ptr.To(gatewayv1.Duration("1s"))}
			}),
			want: waits("the HTTPRoute is being updated; no Gateway controller has reported a status for the update yet", []string{"Update HTTPRoute/qwen"}),
		},
		"a missing label is restored, and the route stays accepted": {
			in:   readyInput(func(in *Input) { in.HTTPRoute.Labels = nil }),
			want: with(accepted, func(r *result) { r.Writes = [][]string{{"Update HTTPRoute/qwen"}} }),
		},
		"labels and annotations of other clients are kept": {
			in: readyInput(func(in *Input) {
				in.HTTPRoute.Labels["team"], in.Service.Labels["team"] = "a", "a"
				in.HTTPRoute.Annotations = map[string]string{"note": "x"}
			}),
			want: accepted,
		},
		"a Service whose selector a user changed is updated": {
			in:   readyInput(func(in *Input) { in.Service.Spec.Selector["x"] = "y" }),
			want: with(accepted, func(r *result) { r.Writes = [][]string{{"Update Service/qwen"}} }),
		},
		"a terminating Service is not updated": {
			in: readyInput(func(in *Input) {
				in.Service.DeletionTimestamp = &epoch
				in.Service.Spec.Selector["x"] = "y"
			}),
			want: accepted,
		},
		"the IP addresses of a Service are kept": {
			in: readyInput(func(in *Input) {
				in.Service.Spec.ClusterIP, in.Service.Spec.ClusterIPs = "10.0.0.1", []string{"10.0.0.1"}
				in.Service.Spec.IPFamilies = []corev1.IPFamily{corev1.IPv4Protocol}
				in.Service.Spec.IPFamilyPolicy = ptr.To(corev1.IPFamilyPolicySingleStack)
			}),
			want: accepted,
		},

		"no status": {
			in: readyInput(parents()), want: waits(`no Gateway controller has reported a status for HTTPRoute "qwen" yet`),
		},
		"a status only for another listener": {
			in: readyInput(func(in *Input) {
				in.HTTPRoute.Status.Parents[0].ParentRef.SectionName = ptr.To(gatewayv1.SectionName("https"))
			}),
			want: waits(`no Gateway controller has reported a status for HTTPRoute "qwen" yet`),
		},
		"a status only for a Gateway with the same name in the HTTPRoute's namespace": {
			in:   readyInput(func(in *Input) { in.HTTPRoute.Status.Parents[0].ParentRef.Namespace = nil }),
			want: waits(`no Gateway controller has reported a status for HTTPRoute "qwen" yet`),
		},
		"a status only for another kind of parent": {
			in: readyInput(func(in *Input) {
				in.HTTPRoute.Status.Parents[0].ParentRef.Kind = ptr.To(gatewayv1.Kind("Service"))
			}),
			want: waits(`no Gateway controller has reported a status for HTTPRoute "qwen" yet`),
		},
		"a status only for a parent of another API group": {
			in: readyInput(func(in *Input) {
				in.HTTPRoute.Status.Parents[0].ParentRef.Group = ptr.To(gatewayv1.Group("example.com"))
			}),
			want: waits(`no Gateway controller has reported a status for HTTPRoute "qwen" yet`),
		},
		"a status only for a Gateway with another name": {
			in:   readyInput(func(in *Input) { in.HTTPRoute.Status.Parents[0].ParentRef.Name = "other" }),
			want: waits(`no Gateway controller has reported a status for HTTPRoute "qwen" yet`),
		},
		"a status for an older generation": {
			in:   readyInput(parents(parentOf("example.com/a", 2, true, true))),
			want: waits(`Gateway controller "example.com/a" has reported a status for generation 2 of the HTTPRoute, but not yet for generation 3`),
		},
		"not accepted, with the controller's message": {
			in: readyInput(parents(parentOf("example.com/a", 3, false, true))),
			want: result{
				Status: metav1.ConditionFalse, Reason: "RouteNotAccepted", Route: "qwen",
				Message: `Gateway controller "example.com/a" reports Accepted=False (NoMatchingListenerHostname): details`,
			},
		},
		"backend not resolved, with the controller's message": {
			in: readyInput(parents(parentOf("example.com/a", 3, true, false))),
			want: result{
				Status: metav1.ConditionFalse, Reason: "BackendNotResolved", Route: "qwen",
				Message: `Gateway controller "example.com/a" reports ResolvedRefs=False (BackendNotFound): details`,
			},
		},
		"accepted, without the condition ResolvedRefs": {
			in: readyInput(func(in *Input) {
				in.HTTPRoute.Status.Parents[0].Conditions = in.HTTPRoute.Status.Parents[0].Conditions[:1]
			}),
			want: waits(`Gateway controller "example.com/a" has not reported the condition ResolvedRefs yet`),
		},
		"Accepted is Unknown": {
			in: readyInput(func(in *Input) {
				c := &in.HTTPRoute.Status.Parents[0].Conditions[0]
				c.Status, c.Reason = metav1.ConditionUnknown, "Pending"
			}),
			want: waits(`Gateway controller "example.com/a" reports Accepted=Unknown (Pending)`),
		},
		"two controllers and no GatewayClass: one that accepts is enough": {
			in:   readyInput(parents(parentOf("example.com/z", 3, false, true), parentOf("example.com/a", 3, true, true))),
			want: accepted,
		},
		"two controllers: only that of the GatewayClass counts": {
			in: readyInput(parents(parentOf("example.com/a", 3, true, true), parentOf("example.com/b", 3, false, true)),
				func(in *Input) { in.ControllerName = "example.com/b" }),
			want: result{
				Status: metav1.ConditionFalse, Reason: "RouteNotAccepted", Route: "qwen",
				Message: `Gateway controller "example.com/b" reports Accepted=False (NoMatchingListenerHostname): details`,
			},
		},
		"the controller of the GatewayClass has not reported a status, another one accepts": {
			in:   readyInput(func(in *Input) { in.ControllerName = "example.com/b" }),
			want: waits(`Gateway controller "example.com/b" has not reported a status for HTTPRoute "qwen" yet`),
		},
		"two controllers do not accept: the first by name is reported": {
			in: readyInput(parents(parentOf("example.com/z", 3, true, false), parentOf("example.com/b", 3, false, true))),
			want: result{
				Status: metav1.ConditionFalse, Reason: "RouteNotAccepted", Route: "qwen",
				Message: `Gateway controller "example.com/b" reports Accepted=False (NoMatchingListenerHostname): details`,
			},
		},

		"an older object uses the host: the HTTPRoute is deleted": {in: readyInput(claims(holdingClaimBy("older", yesterday))), want: hostConflict},
		"several older objects use the host: the oldest is reported": {
			in:   readyInput(claims(holdingClaimBy("middle", metav1.NewTime(epoch.Add(-time.Hour))), holdingClaimBy("older", yesterday))),
			want: hostConflict,
		},
		"a newer object uses the host": {in: readyInput(claims(holdingClaimBy("newer", tomorrow))), want: accepted},
		"same age: the first by namespace may use the host": {
			in: readyInput(claims(holdingClaimBy("older", epoch))), want: hostConflict,
		},
		"same age: the last by namespace may not": {
			in: readyInput(claims(holdingClaimBy("older", epoch, func(c *Claim) { c.Owner.Namespace = "zoo" }))), want: accepted,
		},
		"same age and namespace: the first by name may use the host": {
			in: readyInput(claims(holdingClaimBy("older", epoch, func(c *Claim) { c.Owner.Namespace = "team" }))),
			want: with(hostConflict, func(r *result) {
				r.Message = `host "llm.example.com" on listener "http" of Gateway infra/llm is already used by the older VLLMService "older"; use another host or listener`
			}),
		},
		"same age and namespace: the last by name may not": {
			in: readyInput(claims(holdingClaimBy("zoo", epoch, func(c *Claim) { c.Owner.Namespace = "team" }))), want: accepted,
		},
		"same age, namespace and name: the first by kind may use the host": {
			in: readyInput(claims(holdingClaimBy("qwen", epoch, func(c *Claim) { c.Owner.Namespace = "team" }))), want: accepted,
		},
		"an older object uses another host": {
			in: readyInput(claims(holdingClaimBy("older", yesterday, func(c *Claim) { c.Ref.Host = "x.example.com" }))), want: accepted,
		},
		"an older object uses the host on another listener": {
			in: readyInput(claims(holdingClaimBy("older", yesterday, func(c *Claim) { c.Ref.SectionName = "https" }))), want: accepted,
		},
		"an older object whose namespace the listener does not allow": {
			in: readyInput(
				listener(listenerOf("http", from(gatewayv1.NamespacesFromSelector, map[string]string{"llm": "yes"}))),
				func(in *Input) { in.NamespaceLabels = map[string]string{"llm": "yes"} },
				claims(holdingClaimBy("older", yesterday)),
			),
			want: accepted,
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			out := Decide(tc.in)
			got := result{Writes: written(out), Address: out.Address, Route: out.RouteName, Requeue: out.RequeueAfter}
			if c := out.Condition; c != nil {
				got.Status, got.Reason, got.Message = c.Status, c.Reason, c.Message
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("Decide (-want +got):\n%s", diff)
			}
		})
	}
}
