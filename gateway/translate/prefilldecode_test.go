package translate

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// splitModel is the model of a test case without its Pods.
type splitModel struct {
	*input.Resources
	t          *testing.T
	translator *Translator
}

var splitGateway = types.NamespacedName{Namespace: "demo", Name: "gateway"}

func newSplitModel(t *testing.T) *splitModel {
	m := &splitModel{readResources(t, "testdata/cluster.yaml", "testdata/prefill-and-decode.in.yaml"), t, New(Options{ControllerName: controllerName})}
	m.Pods = nil
	return m
}

func (m *splitModel) server(role int) *corev1.Container {
	m.ModelServings = []*workloadv1alpha1.ModelServing{m.ModelServings[0].DeepCopy()}
	return &m.ModelServings[0].Spec.Template.Roles[role].EntryTemplate.Spec.Containers[0]
}

// start adds a labeled Pod of the current spec. The Pods have the addresses 10.0.0.1, 10.0.0.2 and so on.
func (m *splitModel) start(group int, role string) *corev1.Pod {
	ms := m.ModelServings[0]
	update, create, _, err := revision.Resolve(ms, m.Revisions)
	if err != nil {
		m.t.Fatal(err)
	}
	if create {
		m.Revisions = append(slices.Clone(m.Revisions), update)
	}
	pod := children.Pod(ms, revision.TemplateOf(ms), names.RevisionHash(ms.Name, update.Name), children.PodID{Group: group, Role: role, Replica: len(m.Pods)})
	pod.Labels[names.LabelServing] = map[string]string{"prefill": "prefill", "decode": "true"}[role]
	pod.Status.PodIPs = []corev1.PodIP{{IP: fmt.Sprint("10.0.0.", len(m.Pods)+1)}}
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
	m.Pods = append(slices.Clone(m.Pods), pod)
	return pod
}

// servers returns those of the Service. It also checks that the Translator has followed the changes since the last call.
func (m *splitModel) servers() []balancing.Server {
	m.t.Helper()
	backends := m.translator.Translate(new(*m.Resources)).Snapshots[splitGateway].Backends
	if fresh := New(Options{ControllerName: controllerName}).Translate(m.Resources).Snapshots[splitGateway].Backends; !reflect.DeepEqual(backends, fresh) {
		m.t.Errorf("a new Translator differs:\n%s", cmp.Diff(backends, fresh))
	}
	return backends[len(backends)-1].Balancing.PrefillDecode.Servers
}

func (m *splitModel) expect(want ...string) {
	m.t.Helper()
	var got []string
	for _, s := range m.servers() {
		got = append(got, fmt.Sprint(s.Address, " ", s.Role, " ", s.Group, " ", s.BootstrapPort, " ", s.Draining))
	}
	if diff := cmp.Diff(want, got); diff != "" {
		m.t.Errorf("servers (-want +got):\n%s", diff)
	}
}

func TestServersOfBothRoles(t *testing.T) {
	m := newSplitModel(t)
	m.start(0, "prefill")
	m.expect() // Alone, it would end the wait of held requests.
	m.start(0, "decode")
	m.expect("10.0.0.1:8100 prefill llm-0 0 false", "10.0.0.2:8000 decode llm-0 0 false")

	delete(m.start(0, "prefill").Labels, names.LabelServing)
	m.start(0, "prefill").Status.Conditions = nil
	m.start(0, "prefill").DeletionTimestamp = &metav1.Time{}
	m.start(1, "decode").DeletionTimestamp = &metav1.Time{}
	replaced := m.start(0, "decode")
	replaced.DeletionTimestamp, replaced.Status.PodIPs = &metav1.Time{}, m.Pods[1].Status.PodIPs
	m.expect("10.0.0.1:8100 prefill llm-0 0 false", "10.0.0.2:8000 decode llm-0 0 false", "10.0.0.6:8000 decode llm-1 0 true")
}

func TestEachServerHasThePortsOfItsRevision(t *testing.T) {
	m := newSplitModel(t)
	m.ModelServings[0].Spec.GatewayRef.PrefillDecode = &workloadv1alpha1.PrefillDecode{Protocol: workloadv1alpha1.ProtocolSGLang}
	m.start(0, "decode")
	m.start(0, "prefill").DeletionTimestamp = &metav1.Time{}
	changed := m.server(0)
	changed.Args, changed.Ports[0].ContainerPort = []string{"--disaggregation-bootstrap-port", "9001"}, 8200
	m.start(0, "prefill")
	m.expect("10.0.0.1:8000 decode llm-0 0 false", "10.0.0.2:8100 prefill llm-0 8998 true", "10.0.0.3:8200 prefill llm-0 9001 false")
}

func TestPairsDuringARolloutByRole(t *testing.T) {
	m := newSplitModel(t)
	expectPairs := func(want ...string) {
		t.Helper()
		var got []string
		all := m.servers()
		for p, prefill := range all {
			for d, decode := range all {
				if prefill.Role == balancing.Prefill && decode.Role == balancing.Decode && prefill.Revision == decode.Revision {
					got = append(got, fmt.Sprint(p+1, "-", d+1))
				}
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("pairs of one revision: %v, want %v", got, want)
		}
	}
	m.start(0, "prefill")
	m.start(0, "decode")
	m.server(1).Image = "llm:2"
	m.start(0, "decode")
	expectPairs("1-2", "1-3") // Both revisions have this prefill template.

	m.Pods = m.Pods[:2]
	m.server(0).Image = "llm:2"
	m.start(0, "prefill")
	expectPairs("1-2")
	m.start(0, "decode")
	expectPairs("1-2", "3-4")
}

func TestPrefillServersCountTowardTheLimit(t *testing.T) {
	r := readResources(t, "testdata/cluster.yaml", "testdata/prefill-and-decode.in.yaml")
	// Two backends have both servers, and one has decode alone.
	for limit, want := range map[int]int{5: 3, 4: 0} {
		s := New(Options{ControllerName: controllerName, Limits: Limits{Endpoints: limit}}).Translate(r).Snapshots[splitGateway]
		if len(s.Backends) != want {
			t.Errorf("with a limit of %d, the Gateway has %d backends, want %d", limit, len(s.Backends), want)
		}
	}
}

func TestEnvoyGetsOnlyDecodeServers(t *testing.T) {
	r := readResources(t, "testdata/cluster.yaml", "testdata/prefill-and-decode.in.yaml")
	r.Parameters = map[types.NamespacedName]map[string]string{splitGateway: {"proxy": "envoy"}}
	s := New(Options{ControllerName: controllerName}).Translate(r).Snapshots[splitGateway]
	if len(s.Backends) != 3 {
		t.Fatalf("backends: %v", s.Backends)
	}
	for i, b := range s.Backends {
		if servers := s.Endpoints[i].Addresses; b.Balancing.PrefillDecode != nil || len(servers) != 1 || servers[0].Address != "10.0.0.2" {
			t.Errorf("%s has %v and %v", b.Name, servers, b.Balancing.PrefillDecode)
		}
	}
}
