package life_test

import (
	"cmp"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"
	"google.golang.org/protobuf/proto"
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/xds"
	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/modelrenames"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// dataPlane holds the proxy's view of the models: the control plane's last snapshot, which lists the servers, and the
// routes that the real proxy code compiles from it.
type dataPlane struct {
	snapshot *ir.Snapshot
	routes   *routing.Routes
}

func (d *dataPlane) configure(s *ir.Snapshot) {
	hasSameRoutes := d.snapshot != nil && reflect.DeepEqual(d.snapshot.Tables, s.Tables)
	d.snapshot = s
	if hasSameRoutes {
		return
	}
	built, r := must(xds.Build(s)), &routing.Resources{}
	decode(built.Sets[resource.ListenerType], &r.Listeners)
	decode(built.Sets[resource.RouteType], &r.Routes)
	decode(built.Sets[resource.VirtualHostType], &r.VirtualHosts)
	for _, l := range must(routing.Compile(r, nil)).Listeners { // There is only one listener.
		d.routes = l.Chain("").Routes
	}
}

func decode[M proto.Message](set *xds.Set, into *[]M) {
	for _, r := range set.Resources {
		*into = append(*into, must(r.GetResource().UnmarshalNew()).(M))
	}
}

// destination describes how one model's route handles a chat request.
type destination struct {
	// backend is nil if the route does not forward the request.
	backend *ir.Backend
	rules   routerules.Rules
	// isFirst is false if the other model's route takes precedence over this route.
	isFirst bool
}

func (w *world) match(model string) (to destination) {
	const path = "/v1/chat/completions"
	if w.route() == nil {
		return to
	}
	d := w.dataPlane
	chat := &http.Request{Method: http.MethodPost, Host: string(w.route().Spec.Hostnames[0]), URL: &url.URL{Path: path}, Header: http.Header{}}
	modelrouting.Select(chat, model)
	matching := []*routing.Route{d.routes.Match(chat, path)}
	offered, _ := d.routes.Models(chat, path)
	for _, m := range offered {
		if m.Name == model && m.Matches(chat, path) {
			matching = append(matching, m.Route)
		}
	}
	own := slices.IndexFunc(matching, func(r *routing.Route) bool { return r != nil && strings.HasPrefix(r.Name, namespace+"/"+w.name+"/") })
	if own < 0 || matching[own].Forward == nil {
		return to
	}
	for _, ref := range matching[own].Filters {
		if rules, isReach := routerules.Decode(ref.ID); isReach {
			to.rules = rules
		}
	}
	i := slices.IndexFunc(d.snapshot.Backends, func(b ir.Backend) bool { return b.Name == matching[own].Forward.Destination().Cluster })
	to.backend, to.isFirst = &d.snapshot.Backends[i], own == 0
	return to
}

// scaleToZeroSettings returns the model's scale-to-zero settings that the last translation sent to the proxy Pods, or
// the zero value if there are none.
func (w *world) scaleToZeroSettings() demand.Settings {
	for i := range w.dataPlane.snapshot.Backends {
		if s := w.dataPlane.snapshot.Backends[i].ScaleToZero; strings.HasSuffix(s.Model, "/"+w.name) {
			return s
		}
	}
	return demand.Settings{}
}

func versionsOf(b *ir.Backend) *balancing.Versions {
	if b.Balancing == nil || b.Balancing.Versions == nil {
		return &balancing.Versions{}
	}
	return b.Balancing.Versions
}

// serversOf returns the servers of a backend. It clears Draining for the servers of a failed version, because the
// control plane sets that only for Envoy.
func (d *dataPlane) serversOf(b *ir.Backend) []balancing.Server {
	list := slices.Clone(d.endpointsOf(b))
	for i, s := range list {
		list[i].Draining = s.Draining && versionsOf(b).Of(s.Address) != balancing.FailedVersion
	}
	return list
}

// endpointsOf returns the endpoints of a backend as servers. They have a role only if the backend uses prefill/decode
// disaggregation.
func (d *dataPlane) endpointsOf(b *ir.Backend) (list []balancing.Server) {
	if b.Balancing != nil && b.Balancing.PrefillDecode != nil {
		return b.Balancing.PrefillDecode.Servers
	}
	for _, endpoints := range d.snapshot.Endpoints {
		for _, e := range endpoints.Addresses {
			if endpoints.Backend == b.Name {
				list = append(list, balancing.Server{Address: net.JoinHostPort(e.Address, strconv.Itoa(int(e.Port))), Draining: e.Draining})
			}
		}
	}
	return list
}

// outcome describes what would happen to requests for one model name.
type outcome struct {
	// failure describes the error that a request could get. It is empty if every server that a request can reach serves
	// the name.
	failure string
	// activates is true if the model has no server at all and a request triggers a cold start.
	activates bool
	// pods holds the Pods that can get a request and serve it.
	pods []*corev1.Pod
	// restrictedTo is the model name that limits the requests to a subset of the servers, or "" if there is no such
	// limit.
	restrictedTo string
	versions     *balancing.Versions
	versionOf    map[*corev1.Pod]balancing.Version
}

// ask returns what would happen to a request for a model name. It uses only this model's own route, so that neither a
// shared alias nor a fallback hides a failure.
func (w *world) ask(model string) outcome {
	to := w.match(model)
	backend, name := to.backend, modelrenames.Name{Model: model}
	if to.rules.Alias != "" {
		name = modelrenames.Name{Model: to.rules.Model, Alias: to.rules.Alias}
	}
	if backend == nil {
		return outcome{failure: "404 model_not_found"}
	}
	servers := w.dataPlane.serversOf(backend)
	var directory *modelrenames.Directory
	if backend.Balancing != nil {
		directory = modelrenames.New(backend.Balancing.Names, func(subset *modelrenames.Subset) bool {
			return slices.ContainsFunc(servers, func(s balancing.Server) bool {
				return !s.Draining && s.Role != balancing.Prefill && subset.Has(s.Address)
			})
		})
	}
	got := outcome{versions: versionsOf(backend), versionOf: map[*corev1.Pod]balancing.Version{}}
	subset := directory.Servers(name)
	if subset != nil {
		got.restrictedTo = name.Model
	}
	candidates := slices.DeleteFunc(slices.Clone(servers), func(s balancing.Server) bool { return !subset.Has(s.Address) })
	isMain := func(s balancing.Server) bool { return s.Role != balancing.Prefill }
	if slices.ContainsFunc(candidates, func(s balancing.Server) bool { return isMain(s) && !s.Draining }) {
		candidates = slices.DeleteFunc(candidates, func(s balancing.Server) bool { return s.Draining })
	}
	if !slices.ContainsFunc(candidates, isMain) {
		got.failure, got.activates = "503, no server has the name", backend.ScaleToZero.Model != "" && !slices.ContainsFunc(servers, isMain)
		return got
	}
	for _, s := range candidates {
		pod, e := w.engineAt(s.Address)
		own, isCertain := directory.Substitute(s.Address, name)
		switch {
		case pod == nil:
			got.failure = "502, nothing listens on " + s.Address
		case own != "" && e.knows(own), !isCertain && e.knows(name.Model):
			if isMain(s) {
				got.pods, got.versionOf[pod] = append(got.pods, pod), got.versions.Of(s.Address)
			}
		default:
			got.failure = fmt.Sprintf("404 from Pod %s, which knows %v", pod.Name, e.names)
		}
	}
	return got
}

// engineAt returns the Pod and engine that listen at an address. The Pod is nil if there is none.
func (w *world) engineAt(address string) (*corev1.Pod, engine) {
	ip, port, _ := net.SplitHostPort(address)
	for _, p := range w.pods() {
		if len(p.Status.PodIPs) == 0 || p.Status.PodIPs[0].IP != ip {
			continue
		}
		if e := engineOf(&p.Spec); e.port == port {
			return p, e
		}
	}
	return nil, engine{}
}

// engine is the configuration that a real engine would derive from its container's command line. The simulation parses
// the command line itself, independently of Gangway's code.
type engine struct {
	// names holds the names of the model and of its LoRA adapters, and adapters holds only the latter.
	names, adapters []string
	port            string
	// checksNames is true only for vLLM, which rejects unknown model names. If loadsAdapters is true, the engine finds
	// an adapter on its volume for every name with adapterPrefix.
	checksNames, loadsAdapters bool
	model, contextLength       string
}

const adapterPrefix = "lora-"

func (e engine) knows(name string) bool {
	return !e.checksNames || slices.Contains(e.names, name) || e.loadsAdapters && strings.HasPrefix(name, adapterPrefix)
}

func engineOf(pod *corev1.PodSpec) engine {
	c := &pod.Containers[0]
	values, flag := map[string][]string{}, ""
	for _, word := range slices.Concat(c.Command, c.Args) {
		if strings.HasPrefix(word, "--") {
			flag, word, _ = strings.Cut(word, "=")
			values[flag] = nil
		}
		if word != "" && word != "vllm" && word != "sglang" && word != "serve" {
			values[flag] = append(values[flag], word)
		}
	}
	value := func(flag string) string { return strings.Join(values[flag], " ") }
	e := engine{
		model: cmp.Or(value("--model"), value("")), contextLength: value("--max-model-len") + value("--context-length"), port: value("--port"),
		names: values["--served-model-name"], checksNames: strings.HasPrefix(c.Image, "vllm/"),
		loadsAdapters: slices.ContainsFunc(c.Env, func(v corev1.EnvVar) bool { return v.Name == "VLLM_ALLOW_RUNTIME_LORA_UPDATING" }),
	}
	if e.names == nil {
		e.names = []string{e.model}
	}
	for _, module := range values["--lora-modules"] {
		name, _, _ := strings.Cut(module, "=")
		e.names, e.adapters = append(e.names, name), append(e.adapters, name)
	}
	if e.port == "" && len(c.Ports) > 0 {
		e.port = strconv.Itoa(int(c.Ports[0].ContainerPort))
	}
	e.port = cmp.Or(e.port, "8000")
	return e
}
