package vllm

import (
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/internal/loadquery"
)

func (s *Snapshot) report(r *podreport.Report) {
	meta.SetStatusCondition(&s.Route.HTTPRoute.Status.Parents[0].Conditions, r.Condition())
}

// carryOut stores the status, the Deployment and the annotations of Pods, and returns the names of what was written.
func (s *Snapshot) carryOut(at time.Time) string {
	var written []string
	p := Compute(*s, at)
	for _, sequence := range p.Sequences {
		for _, a := range slices.Concat(sequence.Stages...) {
			switch o := a.Object.(type) {
			case *appsv1.Deployment:
				s.Deployment, written = o, append(written, "Deployment")
			case *corev1.Pod:
				i := slices.IndexFunc(s.Pods, func(pod *corev1.Pod) bool { return pod.Name == o.Name })
				s.Pods[i].Annotations, written = o.Annotations, append(written, o.Name)
			}
		}
	}
	s.VLLMService.Status = p.Status
	return strings.Join(written, " ")
}

// shrinking returns a model that goes from the Pods a, b and c to two replicas, and has asked the Gateway. Pod a costs most.
func shrinking(t *testing.T) *Snapshot {
	s := new(readySnapshot())
	s.Deployment.Spec.Replicas, s.VLLMService.Spec.Replicas, s.Pods = new(int32(3)), new(int32(2)), nil
	for _, name := range []string{"a", "b", "c"} {
		s.Pods = append(s.Pods, ownPod(name, time.Hour).Ready(now.Add(-time.Minute)).Obj())
	}
	s.Pods[0].Annotations = map[string]string{corev1.PodDeletionCost: "7"}
	s.report(&podreport.Report{})
	if written := s.carryOut(now); written != "" {
		t.Fatalf("it writes %s before the Gateway has answered", written)
	}
	return s
}

func (s *Snapshot) answer(states ...demand.ServerState) {
	answer := &demand.Survey{Asked: podreport.LoadQueryTime(s.VLLMService.Status.Conditions)}
	for i, state := range states {
		answer.Add(podreport.Key(s.Pods[i]), state)
	}
	s.report(&podreport.Report{LoadQueryResult: answer})
}

func TestScaleDownMarksThePodsToRemove(t *testing.T) {
	for name, c := range map[string]struct {
		states []demand.ServerState
		want   string
	}{
		"all idle":               {nil, "Deployment"},
		"cost, then least work":  {[]demand.ServerState{{}, {Work: 3}, {Work: 2}}, "c Deployment"},
		"no answer before these": {[]demand.ServerState{{Unresponsive: true, Work: 9}}, "a Deployment"},
	} {
		s := shrinking(t)
		s.answer(c.states...)
		if got := s.carryOut(now); got != c.want {
			t.Errorf("%s: it writes %q, want %q", name, got, c.want)
		}
		if got := s.carryOut(now); got != "" || !podreport.LoadQueryTime(s.VLLMService.Status.Conditions).IsZero() {
			t.Errorf("%s: the next plan writes %q, with the conditions %v", name, got, s.VLLMService.Status.Conditions)
		}
	}
}

func TestScaleDownInARolloutMarksPodsOfEachReplicaSet(t *testing.T) {
	s := shrinking(t)
	costly := s.Pods[0]
	costly.Labels[appsv1.DefaultDeploymentUniqueLabelKey] += "2"
	costly.OwnerReferences[0].Name += "2"
	s.answer(demand.ServerState{}, demand.ServerState{Work: 1})
	if got, want := s.carryOut(now), "a c Deployment"; got != want {
		t.Errorf("it writes %q, want %q", got, want)
	}
	s.Pods = s.Pods[:2]
	s.carryOut(now)
	if len(costly.Annotations) != 1 || costly.Annotations[corev1.PodDeletionCost] != "7" {
		t.Errorf("the Pod that has survived has the annotations %v, want its own cost", costly.Annotations)
	}
}

func TestScaleDownGoesOnWithoutAnAnswer(t *testing.T) {
	if got := shrinking(t).carryOut(now.Add(loadquery.Timeout)); got != "Deployment" {
		t.Errorf("it writes %q", got)
	}
}
