package advicetest

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"
	"google.golang.org/protobuf/proto"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/xds"
	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// models returns the keys of those that exist.
func (w *world) models() []string {
	return slices.DeleteFunc([]string{"model", "other"}, func(key string) bool { return w.document[key] == nil })
}

// translate runs the control plane. The snapshot is nil for a Gateway of another implementation.
func (w *world) translate() (*translate.Result, *ir.Snapshot) {
	g := get[*gatewayv1.Gateway](w, "gateway")
	r := &input.Resources{GatewayClasses: []*gatewayv1.GatewayClass{get[*gatewayv1.GatewayClass](w, "class")}, Gateways: []*gatewayv1.Gateway{g}}
	r.HTTPRoutes = appendSet(r.HTTPRoutes, get[*gatewayv1.HTTPRoute](w, "route"))
	for _, key := range w.models() {
		d := w.deploy(key)
		switch model := d.model.(type) {
		case *workloadv1alpha1.ModelServing:
			r.ModelServings = append(r.ModelServings, model)
		case *aiinfrav1alpha1.VLLMService:
			r.VLLMServices = append(r.VLLMServices, model)
		}
		r.Pods, r.Revisions = append(r.Pods, d.pods...), append(r.Revisions, d.forecast.End.Revisions...)
		r.Services, r.HTTPRoutes = appendSet(r.Services, d.route.Service), appendSet(r.HTTPRoutes, d.route.HTTPRoute)
	}
	for _, key := range []string{"policy", "otherPolicy"} {
		if policy := w.object(key); policy != nil && get[*gangwayv1alpha1.ModelAutoscaler](w, key) == nil {
			r.Policies = append(r.Policies, policy)
		}
	}
	r.Parameters = map[client.ObjectKey]map[string]string{client.ObjectKeyFromObject(g): w.settings().Parameters}
	r.Secrets = []*corev1.Secret{{Namespace: namespace, Name: "api-keys", Data: map[string][]byte{"alice": []byte("sk-alice")}}}
	result := translate.New(translate.Options{ControllerName: names.GatewayController}).Translate(r)
	return result, result.Snapshots[client.ObjectKeyFromObject(g)]
}

func appendSet[T any](list []*T, item *T) []*T {
	if item == nil {
		return list
	}
	return append(list, item)
}

// request is a POST to the host and the listener that a model names.
type request struct{ to, path, model string }

// delivery is what the Gateway does with a request.
type delivery struct {
	// route is the name of the HTTPRoute, and so of its model.
	route string
	rules routerules.Rules
}

func (w *world) send(r request) (delivery, error) {
	d := w.deploy(r.to)
	status := meta.FindStatusCondition(d.conditions, workloadv1alpha1.ConditionRouteReady)
	if d.route.HTTPRoute == nil {
		return delivery{}, fmt.Errorf("there is no HTTPRoute: %s: %s", status.Reason, status.Message)
	}
	if err := w.dryRun(d.route.HTTPRoute).err; err != nil {
		return delivery{}, err
	}
	if w.value("class.spec.controllerName") != names.GatewayController {
		return w.sendThroughOtherGateway(r)
	}
	_, snapshot := w.translate()
	post := &http.Request{Method: http.MethodPost, Host: d.route.Ref.Host, URL: &url.URL{Path: r.path}, Header: http.Header{}}
	modelrouting.Select(post, r.model)
	listeners := d.route.Gateway.Spec.Listeners
	port := listeners[slices.IndexFunc(listeners, func(l gatewayv1.Listener) bool { return string(l.Name) == d.route.Ref.SectionName })].Port
	matched := w.routesAt(snapshot, port).Match(post, r.path)
	if matched == nil {
		return delivery{}, fmt.Errorf("the Gateway answers 404, and RouteReady has the reason %s", status.Reason)
	}
	result := delivery{route: strings.Split(matched.Name, "/")[1]}
	for _, ref := range matched.Filters {
		if rules, isReach := routerules.Decode(ref.ID); isReach {
			result.rules = rules
		}
	}
	if refusal := result.rules.Refusal(post.Method, r.path); refusal != "" {
		return result, errors.New(refusal)
	}
	return result, nil
}

// routesAt returns the routes of one port as a data plane compiles them.
func (w *world) routesAt(snapshot *ir.Snapshot, port int32) *routing.Routes {
	one := *snapshot
	one.Listeners = slices.DeleteFunc(slices.Clone(one.Listeners), func(l ir.Listener) bool { return l.Port != port })
	built, err := xds.Build(&one)
	if err != nil {
		w.t.Fatal(err)
	}
	table, err := routing.Compile(&routing.Resources{
		Listeners:    decodeSet(w, built.Sets[resource.ListenerType], routing.Resources{}.Listeners),
		Routes:       decodeSet(w, built.Sets[resource.RouteType], routing.Resources{}.Routes),
		VirtualHosts: decodeSet(w, built.Sets[resource.VirtualHostType], routing.Resources{}.VirtualHosts),
	}, nil)
	if err != nil {
		w.t.Fatal(err)
	}
	var routes *routing.Routes
	for _, l := range table.Listeners {
		routes = l.Chain("").Routes
	}
	return routes
}

func decodeSet[M proto.Message](w *world, set *xds.Set, list []M) []M {
	for _, r := range set.Resources {
		m, err := r.GetResource().UnmarshalNew()
		if err != nil {
			w.t.Fatal(err)
		}
		list = append(list, m.(M))
	}
	return list
}

// sendThroughOtherGateway has only the rules of the Gateway API: the longest path wins, and then the match with a header.
func (w *world) sendThroughOtherGateway(r request) (best delivery, err error) {
	settings, bestRank := w.settings(), -1
	for _, key := range w.models() {
		route := w.deploy(key).route.HTTPRoute
		for _, rule := range route.Spec.Rules {
			for _, match := range rule.Matches {
				prefix := strings.TrimSuffix(*match.Path.Value, "/")
				hasModel := len(match.Headers) == 0 || (settings.GatewayReadsBodies || settings.ClientsSendHeader) && match.Headers[0].Value == r.model
				if rank := 2*len(prefix) + len(match.Headers); hasModel && strings.HasPrefix(r.path+"/", prefix+"/") && rank > bestRank {
					best, bestRank = delivery{route: route.Name}, rank
				}
			}
		}
	}
	if bestRank < 0 {
		return best, errors.New("the Gateway answers 404")
	}
	return best, nil
}

// ask sends a request, which the engine of its model must answer.
func (w *world) ask(r request) error {
	d := w.deploy(r.to)
	got, err := w.send(r)
	if err != nil {
		return err
	}
	if got.route != d.model.GetName() {
		return fmt.Errorf("the request goes to %s", got.route)
	}
	service := d.route.Service.Spec
	i := slices.IndexFunc(d.pods, func(pod *corev1.Pod) bool {
		return labels.SelectorFromSet(service.Selector).Matches(labels.Set(pod.Labels))
	})
	if i < 0 {
		return errors.New("the Service has no Pod")
	}
	engine, err := w.start(d.pods[i])
	switch name := cmp.Or(got.rules.Model, r.model); {
	case err != nil:
		return err
	case engine == nil || !engine.listensOnPodIP() || engine.port() != int(service.Ports[0].Port):
		return fmt.Errorf("no engine listens on port %d", service.Ports[0].Port)
	case !engine.knows(name):
		return fmt.Errorf("the engine answers 404 for the model %q", name)
	}
	return nil
}

const chatPath = "/v1/chat/completions"

// requestFails returns the harm that a chat gets no answer. Without names, clients ask for those in the gatewayRef, or for qwen.
func requestFails(models ...string) harm { return requestToFails("model", models...) }

func requestToFails(key string, models ...string) harm {
	return func(w *world) error {
		asked := models
		if asked == nil {
			asked = w.routeInput(w.object(key)).Models
		}
		if len(asked) == 0 {
			asked = []string{"qwen"}
		}
		for _, model := range asked {
			if err := w.ask(request{key, chatPath, model}); err != nil {
				return fmt.Errorf("for %s: %w", model, err)
			}
		}
		return nil
	}
}

// isOpen returns the harm that clients reach a path of the engine. They must still reach the chat.
func isOpen(path, chat string) harm {
	return func(w *world) error {
		if _, err := w.send(request{"model", path, "qwen"}); err == nil {
			return errors.New("clients reach " + path)
		}
		return w.ask(request{"model", chat, "qwen"})
	}
}

// backend returns that of the model in Gangway's data planes, or an empty one.
func (w *world) backend() ir.Backend {
	if _, snapshot := w.translate(); snapshot != nil && len(snapshot.Backends) > 0 {
		return snapshot.Backends[0]
	}
	return ir.Backend{}
}

// handoverFails is the harm that a model with prefillDecode does not pass requests from prefill to decode.
func handoverFails(w *world) error {
	if w.value("ref.prefillDecode") == nil {
		return nil
	}
	settings := w.backend().Balancing
	if settings == nil || settings.PrefillDecode == nil {
		return errors.New("the Gateway does not call prefill")
	}
	pair, backends := settings.PrefillDecode, map[string]string{}
	for _, server := range pair.Servers {
		pods := w.deploy("model").pods
		engine, err := w.start(pods[slices.IndexFunc(pods, func(pod *corev1.Pod) bool { return strings.HasPrefix(server.Address, pod.Status.PodIP+":") })])
		if err = cmp.Or(err, cannotHandOver(engine, server, pair)); err != nil {
			return fmt.Errorf("in %s: %w", server.Role, err)
		}
		backends[server.Role] = engine.flag("--disaggregation-transfer-backend")
	}
	switch {
	case len(backends) < 2:
		return errors.New("the Gateway has no pair of servers")
	case backends[balancing.Prefill] != backends[balancing.Decode]:
		return fmt.Errorf("the transfer backends differ: %v", backends)
	}
	return requestFails()(w)
}

// engineIdles is the harm that the Gateway calls the engines of one role, and nobody those of another. A router may call any.
func engineIdles(w *world) error {
	if w.value("ref.prefillDecode") != nil {
		return handoverFails(w)
	}
	d := w.deploy("model")
	var idle error
	for _, pod := range d.pods {
		engine, err := w.start(pod)
		isCalled := labels.SelectorFromSet(d.route.Service.Spec.Selector).Matches(labels.Set(pod.Labels))
		switch {
		case err != nil:
			return err
		case isCalled && engine == nil:
			return nil
		case !isCalled && engine != nil:
			idle = fmt.Errorf("no request reaches role %s", pod.Labels[names.LabelRole])
		}
	}
	return idle
}

func cannotHandOver(engine *process, server balancing.Server, pair *balancing.PrefillDecode) error {
	if engine == nil || !strings.EqualFold(engine.program, pair.Protocol) {
		return errors.New("the engine does not speak the protocol " + pair.Protocol)
	}
	isVLLM, isPrefill := engine.program == "vllm", server.Role == balancing.Prefill
	switch {
	case isVLLM && !strings.Contains(engine.flag("--kv-transfer-config"), "NixlConnector"):
		return errors.New("the engine has no connector")
	case engine.flag("--kv-offloading-size") != "":
		return errors.New("offloading has replaced the connector")
	case isVLLM && isPrefill && engine.env["VLLM_NIXL_SIDE_CHANNEL_HOST"] == "":
		return errors.New("the side channel is on localhost")
	case isVLLM:
		return nil
	case engine.flag("--disaggregation-mode") != server.Role:
		return errors.New("the engine is not in this mode")
	case isPrefill && engine.number("--disaggregation-bootstrap-port", 8998) != server.BootstrapPort:
		return fmt.Errorf("nothing listens on the bootstrap port %d", server.BootstrapPort)
	case pair.MinPromptBytes > 0:
		return errors.New("decode gets short prompts alone")
	}
	return nil
}
