package translate

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

func (m *splitModel) setQueue(q gangwayv1alpha1.BackendQueue) {
	policy := m.Policies[0].(*gangwayv1alpha1.BackendLBPolicy).DeepCopy()
	policy.Spec.Queue = &q
	m.Policies = []metav1.Object{policy}
}

// settings returns those of the model's Service.
func (m *splitModel) settings() *balancing.Settings {
	backends := m.translator.Translate(new(*m.Resources)).Snapshots[splitGateway].Backends
	return backends[len(backends)-1].Balancing
}

func TestEachServerHasTheSizeOfItsRoleAndRevision(t *testing.T) {
	m := newSplitModel(t)
	m.setQueue(gangwayv1alpha1.BackendQueue{})
	if q := m.settings().Queue; !q.FollowsEngines || q.RequestsPerServer != demand.Guess.Slots {
		t.Errorf("without Pods, the queue is %+v", q)
	}
	m.server(0).Args = []string{"--max-num-seqs=2"}
	m.server(1).Args = []string{"--max-num-seqs=8"}
	m.start(0, "prefill")
	m.start(0, "decode")
	m.server(1).Args = []string{"--max-num-seqs=32"}
	m.start(1, "decode")
	if q := m.settings().Queue; q.RequestsPerServer != 20 {
		t.Errorf("the queue is %+v, want the mean of the decode servers", q)
	}
	m.start(2, "decode")
	got := map[string]int{}
	for address, size := range m.settings().Sizing.Flags {
		got[address] = size.Slots
	}
	if diff := cmp.Diff(map[string]int{"10.0.0.1:8100": 2, "10.0.0.2:8000": 8, "10.0.0.3:8000": 32, "10.0.0.4:8000": 32}, got); diff != "" {
		t.Errorf("sizes (-want +got):\n%s", diff)
	}
}

func TestAFixedNumberOfSlotsStays(t *testing.T) {
	m := newSplitModel(t)
	m.setQueue(gangwayv1alpha1.BackendQueue{RequestsPerServer: 4})
	m.server(1).Args = []string{"--max-num-seqs=8"}
	m.start(0, "decode")
	// The engines are watched all the same, for the window of prompts.
	for _, autoscaled := range []sets.Set[string]{nil, sets.New("ModelServing/demo/llm")} {
		m.AutoscaledModels = autoscaled
		if s := m.settings(); s.Sizing == nil || s.Queue.FollowsEngines || s.Queue.RequestsPerServer != 4 {
			t.Errorf("with the autoscalers %v, the settings are %+v", autoscaled, s)
		}
	}
}

func TestThePickGetsTheSlotsOfAModelWithoutAQueue(t *testing.T) {
	r := newLayout(t, "", "server")
	stated := func(s *balancing.Settings) (all []string) {
		if s.Sizing != nil {
			t.Error("the engines are watched, although only their flags are needed")
		}
		if size := s.Flag("10.0.0.1:8000"); size.IsKnown() {
			all = append(all, string(size.Origin))
		}
		return all
	}
	r.expectSettings("without Pods", "", stated)
	r.startReplica(0, "server")
	r.expectSettings("with a Pod", "--max-num-seqs", stated)
}
