package translate

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// rollout is a model with its own route, and with a route of a user that has the model itself as its backend.
type rollout struct {
	*input.Resources
	t          *testing.T
	kind       string
	translator *Translator
	edits      int64
}

func eachKindOfRollout(t *testing.T, test func(*rollout)) {
	for _, kind := range []string{workloadv1alpha1.ModelServingKind, aiinfrav1alpha1.VLLMServiceKind} {
		t.Run(kind, func(t *testing.T) { test(newRollout(t, kind)) })
	}
}

func newRollout(t *testing.T, kind string) *rollout {
	r := &rollout{Resources: readResources(t, "testdata/cluster.yaml", "testdata/prefill-and-decode.in.yaml"), t: t, kind: kind}
	r.translator, r.Pods, r.ModelServings, r.Policies = New(Options{ControllerName: controllerName}), nil, nil, nil
	r.edit("first", 8000)
	r.writeService()
	r.writeRoutes()
	return r
}

func (r *rollout) parse(manifest string, into any) {
	r.t.Helper()
	if err := yaml.UnmarshalStrict([]byte(manifest), into); err != nil {
		r.t.Fatal(err)
	}
}

// edit changes the spec. The manager has not seen that yet.
func (r *rollout) edit(name string, port int, flags ...string) {
	r.edits++
	object := metav1.ObjectMeta{Namespace: "demo", Name: "llm", UID: "llm", Generation: r.edits}
	const ref = "gatewayRef: {name: gateway, sectionName: http, host: llm.example.com}"
	if r.kind == aiinfrav1alpha1.VLLMServiceKind {
		v := &aiinfrav1alpha1.VLLMService{ObjectMeta: object}
		r.parse(fmt.Sprintf("{%s, image: vllm/vllm-openai, modelPath: org/m, modelName: %s, port: %d, extraArgs: [%s]}", ref, name, port, strings.Join(flags, ", ")), &v.Spec)
		r.VLLMServices = []*aiinfrav1alpha1.VLLMService{v}
		return
	}
	ms := &workloadv1alpha1.ModelServing{ObjectMeta: object}
	if len(r.ModelServings) > 0 {
		ms.Status = r.ModelServings[0].Status
	}
	r.parse(fmt.Sprintf(`{%s, replicas: 9, template: {roles: [{name: server, entryTemplate: {spec: {containers: [{name: vllm, image: vllm/vllm-openai,
		args: [org/m, --served-model-name=%s, --port=%d, %s], ports: [{containerPort: %[3]d}]}]}}}]}}`, ref, name, port, strings.Join(flags, ", ")), &ms.Spec)
	r.ModelServings = []*workloadv1alpha1.ModelServing{ms}
}

func (r *rollout) input() route.Input {
	if r.kind == aiinfrav1alpha1.VLLMServiceKind {
		return route.ForVLLMService(r.VLLMServices[0])
	}
	return route.ForModelServing(r.ModelServings[0])
}

func (r *rollout) writeService() { r.Services = []*corev1.Service{route.Service(r.input())} }

func (r *rollout) writeRoutes() {
	in, direct := r.input(), &gatewayv1.HTTPRoute{Namespace: "demo", Name: "direct"}
	group, _, _ := strings.Cut(in.Owner.APIVersion, "/")
	r.parse(fmt.Sprintf("{parentRefs: [{name: gateway}], hostnames: [direct.example.com], rules: [{backendRefs: [{group: %s, kind: %s, name: llm}]}]}", group, r.kind), &direct.Spec)
	r.HTTPRoutes = []*gatewayv1.HTTPRoute{route.HTTPRoute(in), direct}
}

// start adds a Pod of the spec, as the cache keeps it. It serves at the next of the addresses 10.0.0.1, 10.0.0.2 and so on.
func (r *rollout) start() *corev1.Pod {
	var pod *corev1.Pod
	if r.kind == aiinfrav1alpha1.VLLMServiceKind {
		template := vllm.Deployment(r.VLLMServices[0]).Spec.Template
		pod = &corev1.Pod{Namespace: "demo", Name: fmt.Sprint("llm-", len(r.Pods)), Labels: template.Labels, Spec: template.Spec}
	} else {
		ms := r.observe()
		pod = children.Pod(ms, revision.TemplateOf(ms), ms.Status.UpdateRevision, children.PodID{Group: len(r.Pods), Role: "server"})
		pod.Labels[names.LabelServing] = names.EntryValue
	}
	return r.run(pod)
}

// observe gives the spec of a ModelServing its revision, as the manager does.
func (r *rollout) observe() *workloadv1alpha1.ModelServing {
	ms := r.ModelServings[0].DeepCopy()
	update, create, _, err := revision.Resolve(ms, r.Revisions)
	if err != nil {
		r.t.Fatal(err)
	}
	if create {
		r.Revisions = append(slices.Clone(r.Revisions), update)
	}
	ms.Status.UpdateRevision, ms.Status.ObservedGeneration = names.RevisionHash(ms.Name, update.Name), ms.Generation
	r.ModelServings = []*workloadv1alpha1.ModelServing{ms}
	return ms
}

func (r *rollout) run(pod *corev1.Pod) *corev1.Pod {
	pod.Spec = engine.Reduce(&pod.Spec)
	pod.Status.PodIPs = []corev1.PodIP{{IP: fmt.Sprint("10.0.0.", len(r.Pods)+1)}}
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
	r.Pods = append(slices.Clone(r.Pods), pod)
	return pod
}

// translate lists the Ready Pods that get requests at the port of the Service, as Kubernetes does.
func (r *rollout) translate() *ir.Snapshot {
	r.t.Helper()
	port := r.Services[0].Spec.Ports[0]
	slice := &discoveryv1.EndpointSlice{
		Namespace: "demo", Name: "llm", Labels: map[string]string{discoveryv1.LabelServiceName: "llm"},
		AddressType: discoveryv1.AddressTypeIPv4, Ports: []discoveryv1.EndpointPort{{Name: &port.Name, Port: &port.Port}},
	}
	for _, pod := range r.Pods {
		isSelected := r.kind == aiinfrav1alpha1.VLLMServiceKind || pod.Labels[names.LabelServing] == names.EntryValue
		if isSelected && len(pod.Status.Conditions) > 0 {
			slice.Endpoints = append(slice.Endpoints, discoveryv1.Endpoint{Addresses: []string{pod.Status.PodIPs[0].IP}})
		}
	}
	r.EndpointSlices = []*discoveryv1.EndpointSlice{slice}
	gateway := types.NamespacedName{Namespace: "demo", Name: "gateway"}
	s := r.translator.Translate(new(*r.Resources)).Snapshots[gateway]
	if fresh := New(Options{ControllerName: controllerName}).Translate(r.Resources).Snapshots[gateway]; !reflect.DeepEqual(s, fresh) {
		r.t.Errorf("a new Translator differs:\n%s", cmp.Diff(s, fresh))
	}
	if len(s.Backends) != 2 {
		r.t.Fatalf("the backends are %v, want the Service and the model", s.Backends)
	}
	return s
}

func (r *rollout) expectServers(when, want string) {
	r.t.Helper()
	for _, e := range r.translate().Endpoints {
		var got []string
		for _, server := range e.Addresses {
			got = append(got, fmt.Sprint(server.Address, ":", server.Port))
		}
		if strings.Join(got, " ") != want {
			r.t.Errorf("%s, %s has the servers %q, want %q", when, e.Backend, got, want)
		}
	}
}

// expectNames without revisions checks that the backends have no settings at all.
func (r *rollout) expectNames(when string, revisions ...string) {
	r.t.Helper()
	for _, b := range r.translate().Backends {
		var got []string
		if b.Balancing != nil && b.Balancing.Names != nil {
			for _, rev := range b.Balancing.Names.Revisions {
				got = append(got, fmt.Sprint(rev.Models, rev.Adapters, " ", rev.Others, " ", rev.Servers))
			}
		}
		if !slices.Equal(got, revisions) {
			r.t.Errorf("%s, %s has the names %q, want %q", when, b.Name, got, revisions)
		}
	}
}

func TestEachPodGetsItsRequestsOnItsOwnPort(t *testing.T) {
	eachKindOfRollout(t, func(r *rollout) {
		r.start()
		r.edit("first", 9000)
		r.expectServers("after the edit", "10.0.0.1:8000")
		r.start()
		const both = "10.0.0.1:8000 10.0.0.2:9000"
		r.expectServers("with a new Pod", both)
		r.writeService()
		r.expectServers("between the writes of the Service and the route", both)
		r.writeRoutes()
		r.expectServers("after both writes", both)
		r.expectNames("with one name")
		r.Pods = r.Pods[1:]
		r.expectServers("at the end", "10.0.0.2:9000")
	})
}

func TestPodsOfTwoPortsOnTheNetworkOfOneNode(t *testing.T) {
	eachKindOfRollout(t, func(r *rollout) {
		old := r.start()
		r.edit("first", 9000)
		next := r.start()
		next.Status.PodIPs = old.Status.PodIPs
		r.expectServers("while both serve", "10.0.0.1:8000 10.0.0.1:9000")
		r.Pods = []*corev1.Pod{old, next.DeepCopy()}
		r.Pods[1].Status.Conditions = nil
		r.expectServers("while one loads", "10.0.0.1:8000")
	})
}

// offer gives the gatewayRef its models, and the status the names that the route has.
func (r *rollout) offer(models, routed []string) {
	if r.kind == aiinfrav1alpha1.VLLMServiceKind {
		v := r.VLLMServices[0].DeepCopy()
		v.Spec.GatewayRef.Models, v.Status.Host = &models, &aiinfrav1alpha1.HostStatus{Models: routed}
		r.VLLMServices = []*aiinfrav1alpha1.VLLMService{v}
		return
	}
	ms := r.ModelServings[0].DeepCopy()
	ms.Spec.GatewayRef.Models, ms.Status.Host = &models, &workloadv1alpha1.HostStatus{Models: routed}
	r.ModelServings = []*workloadv1alpha1.ModelServing{ms}
}

func TestOldPodsKeepTheAdapterForWhichAnAliasStood(t *testing.T) {
	eachKindOfRollout(t, func(r *rollout) {
		r.edit("base", 8000, "--enable-lora", "--lora-modules", "sql=/sql")
		r.start()
		r.edit("merged", 8000)
		for when, c := range map[string]struct{ models, routed, want string }{
			"before the manager has seen the edit":    {"merged", "sql chat", "sql"},
			"while the route keeps the old name":      {"merged", "merged chat sql", "sql"},
			"if the alias stood for the model itself": {"merged", "merged chat base sql", ""},
			"if the adapter stays beside the model":   {"merged sql", "merged sql chat", ""},
		} {
			r.offer(strings.Fields(c.models), strings.Fields(c.routed))
			for _, b := range r.translate().Backends {
				if got := b.Balancing.Names.Revisions[0].StandIns["merged"]; got != c.want {
					r.t.Errorf("%s, the old Pod of %s has the stand-in %q, want %q", when, b.Name, got, c.want)
				}
			}
		}
	})
}

func TestBackendsHaveNamesOnlyWhileRevisionsDiffer(t *testing.T) {
	eachKindOfRollout(t, func(r *rollout) {
		r.expectNames("without Pods")
		r.start()
		r.expectNames("at rest")
		r.edit("first", 8000, "--max-num-seqs=3")
		r.expectNames("in a rollout that keeps the name")

		r.edit("second", 9000, "--enable-lora", "--lora-modules", "sql=/sql")
		const first = "[first] [] refuses [10.0.0.1:8000]"
		r.expectNames("after a rename", first, "[second] [sql] refuses []")
		r.start().Status.Conditions = nil
		r.expectNames("while its Pod loads", first, "[second] [sql] refuses [10.0.0.2:9000]")

		r.edit("third", 9000, "--middleware=m.M")
		r.expectNames("after a further rename", first, "[second] [sql] refuses [10.0.0.2:9000]", "[third] [] mayHave []")
		r.start()
		r.Pods = slices.Delete(slices.Clone(r.Pods), 1, 2)
		r.expectNames("when a revision has lost its Pods", first, "[third] [] mayHave [10.0.0.3:9000]")
		r.Pods = r.Pods[1:]
		r.expectNames("at the end")
	})
}

func TestAPodWhoseRevisionIsLostTellsItsNameAndPortItself(t *testing.T) {
	eachKindOfRollout(t, func(r *rollout) {
		r.start()
		r.Revisions = nil
		r.edit("second", 9000)
		r.start()
		r.expectNames("without the revision", "[first] [] refuses [10.0.0.1:8000]", "[second] [] refuses [10.0.0.2:9000]")
		r.expectServers("without the revision", "10.0.0.1:8000 10.0.0.2:9000")
	})
}

func TestNoPairCrossesAChangeOfWeights(t *testing.T) {
	m := newSplitModel(t)
	const prefill, decode = 0, 1
	setWeights := func(role int, weights string) {
		c := m.server(role)
		c.Command, c.Args = []string{"vllm", "serve"}, []string{weights, "--served-model-name=llm"}
	}
	// A data plane of any release can pair all servers of a group.
	expectPairs := func(when string, want ...string) {
		t.Helper()
		var got []string
		all := m.servers()
		for _, p := range all {
			for _, d := range all {
				if p.Role == balancing.Prefill && d.Role == balancing.Decode && p.Group == d.Group {
					got = append(got, p.Address[len("10.0.0."):][:1]+"-"+d.Address[len("10.0.0."):][:1])
				}
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s, the pairs are %v, want %v", when, got, want)
		}
	}
	setWeights(prefill, "org/old-fp8")
	setWeights(decode, "org/old")
	m.start(0, "prefill")
	m.start(0, "decode")
	expectPairs("with different weights in one spec", "1-2")
	old := m.Pods

	setWeights(prefill, "org/new-fp8")
	setWeights(decode, "org/new")
	m.start(0, "prefill")
	expectPairs("with a new prefill server", "1-2")
	m.start(0, "decode")
	m.start(0, "decode")
	expectPairs("with both", "1-2", "3-4", "3-5")
	all := m.Pods
	m.Pods = all[1:3]
	expectPairs("with new prefill and old decode")
	if servers := m.servers(); len(servers) != 1 || servers[0].Role != balancing.Decode {
		t.Errorf("without a pair, the servers are %v, want the decode server", servers)
	}

	m.Pods = old
	setWeights(decode, "org/old")
	m.start(0, "prefill")
	expectPairs("when a spec has described new prefill with old decode", "1-2", "3-2")
	setWeights(decode, "org/new")
	m.start(0, "decode")
	expectPairs("when that is not transitive", "1-2", "3-4")
}
