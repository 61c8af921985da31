// Package teams_test follows the requests of teams that share a Gateway: through the planners of both kinds and the
// translation to the table of a data plane.
package teams_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"
	"google.golang.org/protobuf/proto"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/xds"
	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/vllm"
	"github.com/gangway-serving/gangway/proxy/routing"
)

const controller = "gangway.dev/own"

// world is a cluster with the Gateway infra/llm. Its objects are replaced, never changed, as those of a cache.
type world struct {
	t   *testing.T
	rng *rand.Rand
	// now stands still unless a test moves it, so that all timestamps are equal.
	now     time.Time
	gateway *gatewayv1.Gateway
	models  []*model
	// written are the HTTPRoutes of users.
	written    []*gatewayv1.HTTPRoute
	policies   []metav1.Object
	secrets    []*corev1.Secret
	translator *translate.Translator
	result     *translate.Result
	routes     *routing.Routes
	// log has the steps so far, for a failure.
	log []string
	// afterPass is called when the manager has planned one model.
	afterPass func()
}

// model is a ModelServing, or a VLLMService if its name ends with an even digit.
type model struct {
	id      string
	ms      *workloadv1alpha1.ModelServing
	v       *aiinfrav1alpha1.VLLMService
	service *corev1.Service
	route   *gatewayv1.HTTPRoute
}

func parse[T any](t *testing.T, format string, args ...any) *T {
	t.Helper()
	object := new(T)
	if err := yaml.UnmarshalStrict(fmt.Appendf(nil, format, args...), object); err != nil {
		t.Fatal(err)
	}
	return object
}

// newWorld has the listener http with a hostname, which can be empty.
func newWorld(t *testing.T, seed uint64, hostname string) *world {
	w := &world{t: t, rng: rand.New(rand.NewPCG(seed, 0)), now: time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC), afterPass: func() {}}
	w.translator = translate.New(translate.Options{ControllerName: controller})
	w.gateway = parse[gatewayv1.Gateway](t, `{metadata: {namespace: infra, name: llm}, spec: {gatewayClassName: own,
		listeners: [{name: http, port: 80, protocol: HTTP, allowedRoutes: {namespaces: {from: All}}}]}}`)
	if hostname != "" {
		w.gateway.Spec.Listeners[0].Hostname = new(gatewayv1.Hostname(hostname))
	}
	return w
}

func (w *world) failf(format string, args ...any) {
	w.t.Helper()
	w.t.Fatalf("%s, after:\n%s", fmt.Sprintf(format, args...), strings.Join(w.log, "\n"))
}

func (w *world) find(id string) *model {
	if i := slices.IndexFunc(w.models, func(m *model) bool { return m.id == id }); i >= 0 {
		return w.models[i]
	}
	return nil
}

// apply creates or changes NAMESPACE/NAME as its team can: it sets the host and further fields of the gatewayRef.
func (w *world) apply(id, host, fields string) {
	w.log = append(w.log, fmt.Sprintf("%s apply %s on %s {%s}", w.now.Format(time.TimeOnly), id, host, fields))
	m := w.find(id)
	if m == nil {
		m = &model{id: id}
		w.models = append(w.models, m)
		namespace, name, _ := strings.Cut(id, "/")
		created := metav1.ObjectMeta{Namespace: namespace, Name: name, UID: types.UID(fmt.Sprint(id, "/", len(w.log))), CreationTimestamp: metav1.NewTime(w.now)}
		if strings.ContainsAny(name[len(name)-1:], "02468") {
			m.v = &aiinfrav1alpha1.VLLMService{ObjectMeta: created}
		} else {
			m.ms = gangwaytesting.Sample().Replicas(0).Obj()
			m.ms.ObjectMeta = created
		}
	}
	ref := fmt.Sprintf(`{name: llm, namespace: infra, sectionName: http, host: %q, %s}`, host, fields)
	if m.ms, m.v = m.ms.DeepCopy(), m.v.DeepCopy(); m.ms != nil {
		m.ms.Generation, m.ms.Spec.GatewayRef = m.ms.Generation+1, parse[workloadv1alpha1.GatewayReference](w.t, "%s", ref)
	} else {
		m.v.Generation, m.v.Spec.GatewayRef = m.v.Generation+1, parse[aiinfrav1alpha1.GatewayReference](w.t, "%s", ref)
	}
}

// add is apply for a test that waits for the result.
func (w *world) add(id, host, fields string) {
	w.apply(id, host, fields)
	w.settle()
}

func (w *world) delete(id string) {
	w.log = append(w.log, "delete "+id)
	w.models, w.result = slices.DeleteFunc(w.models, func(m *model) bool { return m.id == id }), nil
}

// forgetRecords leaves the status as an earlier release has written it.
func (w *world) forgetRecords() {
	w.log = append(w.log, "upgrade")
	for _, m := range w.models {
		if m.ms, m.v = m.ms.DeepCopy(), m.v.DeepCopy(); m.ms != nil {
			m.ms.Status.Host = nil
		} else {
			m.v.Status.Host = nil
		}
	}
}

func (m *model) input() (in route.Input) {
	if m.ms != nil {
		in = route.ForModelServing(m.ms)
	} else {
		in = route.ForVLLMService(m.v)
	}
	in.Service, in.HTTPRoute = m.service, m.route
	return in
}

func (m *model) condition(conditionType string) *metav1.Condition {
	if m.ms != nil {
		return meta.FindStatusCondition(m.ms.Status.Conditions, conditionType)
	}
	return meta.FindStatusCondition(m.v.Status.Conditions, conditionType)
}

func (m *model) routeReady() metav1.Condition {
	return *m.condition(workloadv1alpha1.ConditionRouteReady)
}

// pass plans one model, and reports whether that has changed something. With stops, the manager restarts before it writes
// the status.
func (w *world) pass(m *model, stops bool) (changed bool) {
	in := m.input()
	in.Installed, in.Gateway, in.ControllerName = true, w.gateway, controller
	for _, other := range w.models {
		if other != m {
			in.Claims = append(in.Claims, other.input().Claim())
		}
	}
	if m.route != nil {
		in.HTTPRoute = m.route.DeepCopy()
		in.HTTPRoute.Status.Parents = w.translated().Routes[translate.RouteName{Kind: "HTTPRoute", Namespace: m.route.Namespace, Name: m.route.Name}]
	}
	var sequences []action.Sequence
	ms, v := m.ms.DeepCopy(), m.v.DeepCopy()
	if ms != nil {
		p := plan.Compute(state.Snapshot{ModelServing: m.ms, Route: in}, w.now)
		sequences, ms.Status, changed = p.Sequences, p.Status, !equality.Semantic.DeepEqual(ms.Status, p.Status)
	} else {
		p := vllm.Compute(vllm.Snapshot{VLLMService: m.v, Route: in}, w.now)
		sequences, v.Status, changed = p.Sequences, p.Status, !equality.Semantic.DeepEqual(v.Status, p.Status)
	}
	if !stops {
		m.ms, m.v = ms, v
	}
	for _, s := range sequences {
		for _, a := range slices.Concat(s.Stages...) {
			changed = w.write(m, a) || changed
		}
	}
	if changed {
		w.log = append(w.log, fmt.Sprintf("  pass of %s, stops: %t", m.id, stops))
	}
	w.afterPass()
	return changed
}

func (w *world) write(m *model, a action.Action) bool {
	switch o := a.Object.(type) {
	case *corev1.Service:
		m.service = o
	case *gatewayv1.HTTPRoute:
		if m.route = o.DeepCopy(); a.Verb == action.Create {
			m.route.CreationTimestamp = metav1.NewTime(w.now)
		}
		if m.route.Generation++; a.Verb == action.Delete {
			m.route = nil
		}
	default:
		return false
	}
	w.result = nil
	return true
}

// settle plans the models in any order until nothing changes.
func (w *world) settle() {
	w.t.Helper()
	for range 20 {
		changed := false
		for _, i := range w.rng.Perm(len(w.models)) {
			changed = w.pass(w.models[i], false) || changed
		}
		if !changed {
			return
		}
	}
	w.failf("the plans do not come to rest")
}

var classes = []*gatewayv1.GatewayClass{{Name: "own", Spec: gatewayv1.GatewayClassSpec{ControllerName: controller}}}

func (w *world) translated() *translate.Result {
	if w.result != nil {
		return w.result
	}
	r := &input.Resources{GatewayClasses: classes, Gateways: []*gatewayv1.Gateway{w.gateway}, HTTPRoutes: slices.Clone(w.written), Policies: w.policies}
	r.Secrets = w.secrets
	for _, m := range w.models {
		r.ModelServings, r.VLLMServices = appendSet(r.ModelServings, m.ms), appendSet(r.VLLMServices, m.v)
		r.Services, r.HTTPRoutes = appendSet(r.Services, m.service), appendSet(r.HTTPRoutes, m.route)
	}
	w.result, w.routes = w.translator.Translate(r), nil
	return w.result
}

func appendSet[T any](list []*T, item *T) []*T {
	if item == nil {
		return list
	}
	return append(list, item)
}

// table returns the routes as a data plane compiles them.
func (w *world) table() *routing.Routes {
	snapshot := w.translated().Snapshots[types.NamespacedName{Namespace: "infra", Name: "llm"}]
	if w.routes != nil {
		return w.routes
	}
	built, err := xds.Build(snapshot)
	if err != nil {
		w.t.Fatal(err)
	}
	r := &routing.Resources{}
	decode(w.t, built.Sets[resource.ListenerType], &r.Listeners)
	decode(w.t, built.Sets[resource.RouteType], &r.Routes)
	decode(w.t, built.Sets[resource.VirtualHostType], &r.VirtualHosts)
	table, err := routing.Compile(r, nil)
	if err != nil {
		w.t.Fatal(err)
	}
	for _, l := range table.Listeners { // There is one.
		w.routes = l.Chain("").Routes
	}
	return w.routes
}

func decode[M proto.Message](t *testing.T, set *xds.Set, into *[]M) {
	for _, r := range set.Resources {
		m, err := r.GetResource().UnmarshalNew()
		if err != nil {
			t.Fatal(err)
		}
		*into = append(*into, m.(M))
	}
}

// request is a POST.
type request struct{ host, path, model string }

// answer is the object whose route gets a request, and the model that its server is asked for. It is zero without a route.
type answer struct{ object, model string }

func (w *world) send(r request) answer {
	post := &http.Request{Method: http.MethodPost, Host: r.host, URL: &url.URL{Path: r.path}, Header: http.Header{}}
	modelrouting.Select(post, r.model)
	matched := w.table().Match(post, r.path)
	if matched == nil {
		return answer{}
	}
	var rules routerules.Rules
	for _, ref := range matched.Filters {
		rules, _ = routerules.Decode(ref.ID)
	}
	return answer{strings.Join(strings.Split(matched.Name, "/")[:2], "/"), cmp.Or(rules.Model, r.model)}
}

const chat = "/v1/chat/completions"

// wantServed checks which object gets the chats for a model on a host.
func (w *world) wantServed(host, model, object string) {
	w.t.Helper()
	if got := w.send(request{host, chat, model}); got.object != object {
		w.failf("%s on %s goes to %q, want %q", model, host, got.object, object)
	}
}

// wantRoute checks the condition RouteReady.
func (w *world) wantRoute(id, reason, message string) {
	w.t.Helper()
	if c := w.find(id).routeReady(); c.Reason != reason || !strings.Contains(c.Message, message) {
		w.failf("%s has %s: %s, want %s: %s", id, c.Reason, c.Message, reason, message)
	}
}
