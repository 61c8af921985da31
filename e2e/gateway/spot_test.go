package gateway

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
)

// deployOnSpotNodes starts two replicas on three nodes with one GPU each. It returns a Pod on which streams are open.
func deployOnSpotNodes(t *testing.T, streamTime time.Duration) (*model, *streams, *corev1.Pod) {
	t.Helper()
	m, oneGPU := newModel(t, withWorker(streamTime)), corev1.ResourceList{gpu: resource.MustParse("1")}
	m.role().WorkerReplicas, m.role().WorkerTemplate = 0, nil
	m.server().Image, m.server().Resources.Limits = "vllm/vllm-openai:v0.35.0", oneGPU
	m.Spec.Replicas, m.Spec.GatewayRef.DrainSeconds, m.Spec.RecoveryPolicy = new(int32(2)), nil, workloadv1alpha1.RecoverNone
	m.Spec.Plugins = []workloadv1alpha1.PluginSpec{{Name: "vllm"}}
	m.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{RollingUpdateConfiguration: &workloadv1alpha1.RollingUpdateConfiguration{
		MaxSurge: new(intstr.FromInt32(1)), MaxUnavailable: new(intstr.FromInt32(0)),
	}}
	for range 3 {
		addReservedNode(t, m.Namespace, oneGPU)
	}
	m.useReservedNodes()
	m.deploy(t)
	s := m.startStreams(t)
	s.waitOpenOn(t, m.servers(t)...)
	return m, s, &m.pods(t)[0]
}

// wantStandIn checks that the third Pod is created within 5 seconds of a notice.
func (m *model) wantStandIn(t *testing.T, notice time.Time) {
	t.Helper()
	var delay time.Duration
	gangwaytesting.Eventually(t, "the stand-in is created", func(context.Context) error {
		pods := m.pods(t)
		i := slices.IndexFunc(pods, func(p corev1.Pod) bool { return p.Name == "llm-2-serve-0-0" })
		if i < 0 {
			return errors.New("it does not exist")
		}
		delay = pods[i].CreationTimestamp.Sub(notice.Truncate(time.Second))
		return nil
	})
	t.Logf("the stand-in was created %s after the notice", delay)
	if delay > 5*time.Second {
		t.Error("that is too late")
	}
}

// The streams outlast the hook of 30 seconds, and end before the machine would.
func TestSpotNoticeFailsNoRequest(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	for name, announce := range map[string]func(*corev1.Node){
		"a cordon": func(n *corev1.Node) { n.Spec.Unschedulable = true },
		"a taint": func(n *corev1.Node) {
			n.Spec.Taints = append(n.Spec.Taints, corev1.Taint{Key: "karpenter.sh/disrupted", Effect: corev1.TaintEffectNoSchedule})
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m, s, pod := deployOnSpotNodes(t, 45*time.Second)
			node, notice := &corev1.Node{Name: pod.Spec.NodeName}, time.Now()
			edit(t, node, announce)
			if !node.Spec.Unschedulable {
				m.wantStandIn(t, notice)
				m.plugin(t, "why ms/"+m.Name)
			}
			eviction := &policyv1.Eviction{DeleteOptions: metav1.NewDeleteOptions(120)}
			if err := k8s.SubResource("eviction").Create(t.Context(), pod, eviction); err != nil {
				t.Fatal(err)
			}
			m.wantStandIn(t, notice)
			m.waitSettled(t)
			s.wantAllComplete(t)
		})
	}
}

// Karpenter does not evict a Pod that has the annotation karpenter.sh/do-not-disrupt, so the taint is the only signal.
func TestReplicaOnATerminatingNodeGetsNoNewRequests(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	m, s, pod := deployOnSpotNodes(t, 4*time.Second)
	node := &corev1.Node{Name: pod.Spec.NodeName}
	taint := corev1.Taint{Key: "karpenter.sh/disrupted", Effect: corev1.TaintEffectNoSchedule}
	edit(t, node, func(n *corev1.Node) { n.Spec.Taints = append(n.Spec.Taints, taint) })
	s.waitOpenOn(t, "llm-2-serve-0-0")

	isOnNode := func(r stream) bool { return r.server == pod.Name }
	gangwaytesting.Eventually(t, "the old replica finishes its streams", func(context.Context) error {
		if m.pods(t)[0].Annotations[podreport.AnnotationStandby] == "" {
			return errors.New("it is not on standby")
		}
		return gangwaytesting.Equal(0, len(s.where(func(r stream) bool { return isOnNode(r) && r.ended.IsZero() })))
	})
	served := len(s.where(isOnNode))
	for range 3 {
		s.waitOpenOn(t, "llm-1-serve-0-0", "llm-2-serve-0-0")
	}
	if n := len(s.where(isOnNode)) - served; n > 0 {
		t.Errorf("Pod %s got %d requests while its replacement served", pod.Name, n)
	}
	if out := m.plugin(t, "why ms/"+m.Name); !strings.Contains(out, "new requests no longer go to Pod "+pod.Name) {
		t.Error("why does not mention that the old replica is on standby")
	}

	edit(t, node, func(n *corev1.Node) {
		n.Spec.Taints = slices.DeleteFunc(n.Spec.Taints, func(other corev1.Taint) bool { return other.MatchTaint(&taint) })
	})
	s.waitOpenOn(t, pod.Name)
	m.waitSettled(t)
	s.wantAllComplete(t)
}

// The hook uses up all of the time, so any request that is open at the end is cut.
func TestShutdownOfAKubeletFailsNoRequest(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	m, s, pod := deployOnSpotNodes(t, 8*time.Second)
	notice := time.Now()
	if err := nodes.ShutDown(t.Context(), pod.Spec.NodeName, 30*time.Second); err != nil {
		t.Fatal(err)
	}
	m.wantStandIn(t, notice)
	m.waitSettled(t)
	s.wantAllComplete(t)
}
