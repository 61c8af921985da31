package translate

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

var checkedAt = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

// change replaces a Pod with a copy that has been Ready for an hour, and then changes it.
func (m *splitModel) change(i int, change func(*gangwaytesting.PodWrapper)) {
	pod := &gangwaytesting.PodWrapper{Pod: *m.Pods[i].DeepCopy()}
	pod.Status = corev1.PodStatus{PodIPs: pod.Status.PodIPs}
	change(pod.Ready(checkedAt.Add(-time.Hour)))
	m.Pods = slices.Clone(m.Pods)
	m.Pods[i] = pod.Obj()
}

func failProbe(p *gangwaytesting.PodWrapper) { p.NotReady(checkedAt) }

// expectChecked compares the checked servers of all backends, and checks that the Translator has followed the changes.
func (m *splitModel) expectChecked(want ...string) {
	m.t.Helper()
	backends := m.translator.Translate(new(*m.Resources)).Snapshots[splitGateway].Backends
	if fresh := New(Options{ControllerName: controllerName}).Translate(m.Resources).Snapshots[splitGateway].Backends; !reflect.DeepEqual(backends, fresh) {
		m.t.Errorf("a new Translator differs:\n%s", cmp.Diff(backends, fresh))
	}
	var got []string
	for _, b := range backends {
		if b.Balancing == nil || b.Balancing.Checked == nil {
			continue
		}
		line := b.Name + ":"
		for _, s := range b.Balancing.Checked.Servers {
			line += " " + strings.TrimSpace(s.Role+" "+s.Address)
		}
		got = append(got, line)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		m.t.Errorf("checked servers (-want +got):\n%s", diff)
	}
}

func TestServersThatHaveServedStayChecked(t *testing.T) {
	m := newSplitModel(t)
	m.start(0, "prefill")
	m.start(0, "decode")
	m.expectChecked()
	policy := m.Policies[0].(*gangwayv1alpha1.BackendLBPolicy).DeepCopy()
	policy.Spec.HealthCheck.Generate = true
	m.Policies = []metav1.Object{policy}
	const both = "prefill 10.0.0.1:8100 decode 10.0.0.2:8000"
	all := []string{"ModelServing/demo/llm/8000: " + both, "ModelServing/demo/llm/9090: 10.0.0.2:9090", "Service/demo/llm/8000: " + both}
	m.expectChecked(all...)

	// The prefill server fails its probe, and so the decode server loses its label.
	m.change(0, failProbe)
	m.change(1, func(p *gangwaytesting.PodWrapper) {
		delete(p.Labels, names.LabelServing)
		p.Annotations = map[string]string{names.AnnotationServedUntil: checkedAt.Format(time.RFC3339)}
	})
	m.expectChecked(all...)
	m.expect()

	// Neither a server that waits for its group, nor a worker, nor a Pod that terminates is checked.
	delete(m.start(1, "decode").Labels, names.LabelServing)
	delete(m.start(1, "decode").Labels, names.LabelEntry)
	m.change(3, failProbe)
	m.start(1, "decode")
	m.change(4, func(p *gangwaytesting.PodWrapper) { p.NotReady(checkedAt).Terminating(checkedAt) })
	m.expectChecked(all...)

	m.change(1, func(p *gangwaytesting.PodWrapper) { p.Restarted(checkedAt) })
	m.expectChecked("ModelServing/demo/llm/8000: prefill 10.0.0.1:8100", "Service/demo/llm/8000: prefill 10.0.0.1:8100")
}

func TestThePodsOfAVLLMServiceStayChecked(t *testing.T) {
	m := &splitModel{readResources(t, "testdata/cluster.yaml", "testdata/balancing-checks-engines-with-their-key.in.yaml"), t, New(Options{ControllerName: controllerName})}
	m.Pods = nil
	for i, change := range []func(*gangwaytesting.PodWrapper){
		func(*gangwaytesting.PodWrapper) {}, failProbe, func(p *gangwaytesting.PodWrapper) { p.Restarted(checkedAt) },
	} {
		pod := &corev1.Pod{Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "vllm"}}}}
		pod.Namespace, pod.Name, pod.Labels = "demo", fmt.Sprint("a-", i), map[string]string{names.LabelVLLMService: "a"}
		pod.Status.PodIPs = []corev1.PodIP{{IP: fmt.Sprint("10.0.0.", i+1)}}
		m.Pods = append(m.Pods, pod)
		m.change(i, change)
	}
	m.expectChecked("VLLMService/demo/a/8000: 10.0.0.1:8000 10.0.0.2:8000")
	if routed := m.translator.Translate(m.Resources).Snapshots[splitGateway].Endpoints[0].Addresses; len(routed) != 1 {
		t.Errorf("the endpoints are %v, want only the Ready Pod", routed)
	}
}
