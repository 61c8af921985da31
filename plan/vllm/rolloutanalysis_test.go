package vllm

import (
	"fmt"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
)

// judgedStep is a state of a Deployment. A letter stands for a template, and its Pods are as old as its place in the alphabet.
type judgedStep struct {
	template    rune
	pods        string
	contradicts bool
	// want has the letter of each entry, with "!" for a failure, and then " fails" if the condition Ready says so.
	want string
}

func (step judgedStep) apply(s *Snapshot) {
	s.Deployment.Spec.Template.Annotations = map[string]string{"version": string(step.template)}
	s.Pods, s.Deployment.Status.Replicas, s.Deployment.Status.UpdatedReplicas = nil, int32(len(step.pods)), 0
	for i, hash := range step.pods {
		pod := podOf(fmt.Sprintf("qwen-%c-%d", hash, i), corev1.PodCondition{Type: corev1.PodReady, Status: corev1.ConditionTrue})
		pod.CreationTimestamp.Time = time.Unix(int64(hash), 0)
		pod.Labels = map[string]string{appsv1.DefaultDeploymentUniqueLabelKey: string(hash)}
		pod.OwnerReferences = []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "ReplicaSet", Name: "qwen-" + string(hash), Controller: new(true)}}
		s.Pods = append(s.Pods, pod)
		if hash == step.template {
			s.Deployment.Status.UpdatedReplicas++
		}
	}
	report := &podreport.Report{}
	if entries := s.VLLMService.Status.JudgedRevisions; step.contradicts {
		report.Failure = &podreport.Failure{Comparison: podreport.ComparisonKey(&entries[len(entries)-1])}
	}
	meta.SetStatusCondition(&s.Route.HTTPRoute.Status.Parents[0].Conditions, report.Condition())
}

func TestVersionsAreJudged(t *testing.T) {
	begin, fail := judgedStep{'b', "ab", false, "b"}, judgedStep{'b', "ab", true, "b! fails"}
	for name, steps := range map[string][]judgedStep{
		"a good version":                  {{'a', "aa", false, ""}, {'b', "aa", false, ""}, {'b', "aab", false, "b"}, {'b', "bb", false, ""}},
		"the report outlasts the rollout": {begin, fail, {'b', "b", false, "b! fails"}, {'b', "", false, "b! fails"}},
		"evidence after the last old Pod": {begin, {'b', "b", true, "b! fails"}},
		"the earlier manifest":            {begin, fail, {'a', "ab", false, "b!"}, {'a', "a", false, ""}},
		"another edit":                    {begin, fail, {'c', "ab", false, "b!"}, {'c', "abc", false, "b!c"}, {'c', "abc", true, "b!c! fails"}},
		"a return in mid-rollout":         {begin, {'a', "ab", false, "a"}},
	} {
		s := readySnapshot()
		for i, step := range steps {
			step.apply(&s)
			st, got := Compute(s, woke.Add(time.Duration(i)*time.Minute)).Status, ""
			for _, e := range st.JudgedRevisions {
				got += e.PodSelector[len("pod-template-hash="):]
				if e.Failure != nil {
					got += "!"
				}
			}
			if meta.FindStatusCondition(st.Conditions, workloadv1alpha1.ConditionReady).Reason == workloadv1alpha1.ReasonNewRevisionFails {
				got += " fails"
			}
			if got != step.want {
				t.Errorf("%s, step %d: got %q, want %q", name, i, got, step.want)
			}
			s.VLLMService.Status = st
		}
	}
}

func TestHoldRolloutOnReplacesNoPod(t *testing.T) {
	s := readySnapshot()
	s.VLLMService.Spec.GatewayRef.HoldRolloutOn = workloadv1alpha1.HoldOnAllErrors
	if got := writes(Compute(s, woke)); len(got) > 0 {
		t.Errorf("writes: %v", got)
	}
}
