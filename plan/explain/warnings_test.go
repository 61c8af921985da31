package explain_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/fixture"
	"github.com/gangway-serving/gangway/plan/explain"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/vllm"
)

const loading = "long time to load"

// allAnswers explains a Pod and its model, for both kinds of model.
func allAnswers(f *fixture.Fixture, o explain.Observed, pod string) []string {
	v := &aiinfrav1alpha1.VLLMService{Name: "qwen"}
	s := vllm.Snapshot{VLLMService: v, Route: route.ForVLLMService(v), Deployment: vllm.Deployment(v), Pods: f.Pods, Nodes: f.Nodes}
	ofPod, _ := explain.Pod(f.Snapshot, o, pod)
	ofDeploymentPod, _ := explain.VLLMServicePod(s, o, pod)
	ofPod.History, ofDeploymentPod.History = nil, nil
	return []string{format(explain.ModelServing(f.Snapshot, o)), format(ofPod), format(explain.VLLMService(s, o)), format(ofDeploymentPod)}
}

func stopBeforeContainers(p *gangwaytesting.PodWrapper) {
	creating := corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ContainerCreating"}}
	p.Status = corev1.PodStatus{Phase: corev1.PodPending, ContainerStatuses: []corev1.ContainerStatus{{Name: p.Spec.Containers[0].Name, State: creating}}}
}

func kubeletEvent(pod *corev1.Pod, at time.Time, kind, reason, message string) corev1.Event {
	return corev1.Event{
		Namespace: pod.Namespace, Name: fmt.Sprint(pod.Name, reason, at.Unix()),
		InvolvedObject: corev1.ObjectReference{Kind: "Pod", Name: pod.Name, UID: pod.UID}, Source: corev1.EventSource{Component: "kubelet"},
		Type: kind, Reason: reason, Message: message, LastTimestamp: metav1.NewTime(at),
	}
}

func TestTheKubeletsWarningsAreQuoted(t *testing.T) {
	type event struct {
		age                   time.Duration
		kind, reason, message string
	}
	const warning, normal = corev1.EventTypeWarning, corev1.EventTypeNormal
	unknown := event{time.Minute, warning, "FailedSomethingNew", "the flux capacitor is cold"}
	for name, tc := range map[string]struct {
		change       func(*gangwaytesting.PodWrapper, time.Time)
		events       []event
		want, absent []string
	}{
		"no Events":  {want: []string{"the kubelet to start the containers"}, absent: []string{loading}},
		"unknown":    {events: []event{unknown}, want: []string{"FailedSomethingNew 60s ago: the flux capacitor is cold"}, absent: []string{loading}},
		"old":        {events: []event{{50 * time.Minute, warning, "FailedMount", "timed out"}}, want: []string{"timed out"}},
		"DRA driver": {events: []event{{0, warning, "FailedPrepareDynamicResources", "Failed to prepare dynamic resources: not registered"}}, want: []string{"not registered", "DRA driver's Pod"}},
		"followed by a harmless warning": {
			events: []event{unknown, {0, warning, "DNSConfigForming", "too many nameservers"}}, want: []string{"flux", "nameservers"},
		},
		"replaced by another message": {
			events: []event{unknown, {0, warning, unknown.reason, "the flux capacitor is hot"}}, want: []string{"is hot"}, absent: []string{"is cold"},
		},
		"beside a known fault": {
			events: []event{unknown, {0, warning, "FailedMount", "mkdir /mnt/x: read-only file system"}}, want: []string{"flux", "hostPath under /var"},
		},
		"control characters":   {events: []event{{0, warning, "Failed", "red\x1b[31m"}}, want: []string{"red"}, absent: []string{"\x1b"}},
		"before an image pull": {events: []event{unknown, {0, normal, "Pulling", "Pulling image"}}, want: []string{"has made progress since: the flux"}, absent: []string{"advice: fix", loading}},
		"before another attempt": {
			events: []event{unknown, {0, normal, "SandboxChanged", "Pod sandbox changed"}}, want: []string{"flux", "kubectl describe pod -n default ms-0-a-0-0"},
		},
		"an unallocated claim": {
			events: []event{{0, warning, "FailedPrepareDynamicResources", "Failed to prepare dynamic resources: pod a (1) is not allowed to use ResourceClaim b (2)"}},
			want:   []string{"DynamicResourceAllocationEnable"}, absent: []string{"DRA driver"},
		},
		"from the scheduler":   {events: []event{{0, warning, "FailedScheduling", "no nodes"}}, absent: []string{"no nodes"}},
		"about an earlier Pod": {change: func(p *gangwaytesting.PodWrapper, _ time.Time) { p.UID = "later" }, events: []event{unknown}, absent: []string{"flux"}},
		"while the engine runs": {
			change: func(p *gangwaytesting.PodWrapper, now time.Time) { p.Starting(now) }, events: []event{unknown}, want: []string{loading}, absent: []string{"flux"},
		},
		"after the node has restarted": {
			change: func(p *gangwaytesting.PodWrapper, now time.Time) {
				exit := &corev1.ContainerStateTerminated{ExitCode: 255, Reason: "Unknown", FinishedAt: metav1.NewTime(now.Add(-5 * time.Minute))}
				p.Status.Phase, p.Status.ContainerStatuses[0].State = corev1.PodRunning, corev1.ContainerState{Terminated: exit}
			},
			events: []event{unknown}, want: []string{"flux"}, absent: []string{loading},
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := fixture.New(t, model(1, 1)).Converge()
			p, o := f.Pod("ms-0-a-0-0"), explain.Observed{Now: f.Now.Add(time.Hour)}
			for _, e := range tc.events {
				o.Events = append(o.Events, kubeletEvent(p.Obj(), o.Now.Add(-e.age), e.kind, e.reason, e.message))
			}
			stopBeforeContainers(p)
			if tc.change != nil {
				tc.change(p, o.Now)
			}
			for _, got := range allAnswers(f, o, p.Name) {
				expectText(t, got, tc.want, tc.absent)
			}
		})
	}
}

func expectText(t *testing.T, got string, want, absent []string) {
	t.Helper()
	for _, text := range want {
		if !strings.Contains(got, text) {
			t.Errorf("%q is missing:\n%s", text, got)
		}
	}
	for _, text := range absent {
		if strings.Contains(got, text) {
			t.Errorf("%q is unexpected:\n%s", text, got)
		}
	}
}

func TestAWarningAboutAnyPodOfAModelIsQuoted(t *testing.T) {
	optional := gangwaytesting.MakeModelServing("ms").Role(gangwaytesting.MakeRole("a").Replicas(2).Obj()).MinRoleReplicas("a", 1)
	for pod, ms := range map[string]*gangwaytesting.ModelServingWrapper{
		"ms-0-a-0-1": gangwaytesting.MakeModelServing("ms").Role(gangwaytesting.MakeRole("a").Workers(1).Obj()),
		"ms-0-a-1-0": optional,
		"ms-7-a-0-0": model(9, 1),
	} {
		f := fixture.New(t, ms).Converge()
		for _, other := range f.Pods {
			if ms != optional {
				f.Pod(other.Name).Starting(f.Now)
			}
		}
		stopBeforeContainers(f.Pod(pod))
		f.Events = append(f.Events, kubeletEvent(f.Pod(pod).Obj(), f.Now, corev1.EventTypeWarning, "FailedMount", "timed out"))
		expectText(t, format(explain.ModelServing(f.Snapshot, f.Observed)), []string{"Pod " + pod + " had the warning FailedMount"}, nil)
	}
}

func TestTheFailedProbeOfASidecarThatIsReadyAgainIsNotQuoted(t *testing.T) {
	f := fixture.New(t, model(1, 1)).Converge()
	p := f.Pod("ms-0-a-0-0").Starting(f.Now)
	probe := kubeletEvent(p.Obj(), f.Now, corev1.EventTypeWarning, "Unhealthy", "Startup probe failed")
	probe.InvolvedObject.FieldPath = "spec.initContainers{mesh}"
	f.Events = append(f.Events, probe)
	for _, isReady := range []bool{false, true} {
		p.Status.InitContainerStatuses = []corev1.ContainerStatus{{Name: "mesh", Ready: isReady}}
		if got := format(explain.ModelServing(f.Snapshot, f.Observed)); strings.Contains(got, probe.Message) == isReady {
			t.Errorf("the sidecar is Ready: %t\n%s", isReady, got)
		}
	}
}
