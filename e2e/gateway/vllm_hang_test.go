package gateway

import (
	"fmt"
	"net/http"
	"testing"

	corev1 "k8s.io/api/core/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestVLLMThatHangsIsReplacedAndABusyOneIsNot(t *testing.T) {
	gangwaytesting.Variant(t)
	for kind, build := range fleets {
		t.Run(kind, func(t *testing.T) {
			f, reason := build(t, 3), workloadv1alpha1.ConditionEnginesHung
			group := aiinfrav1alpha1.GroupVersion.Group
			switch model := f.Object.(type) {
			case *aiinfrav1alpha1.VLLMService:
				model.Spec.EngineArgs.MaxNumSeqs = 1
			case *workloadv1alpha1.ModelServing:
				server := &model.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0]
				server.Args, group, reason = append(server.Args, "--max-num-seqs=1"), workloadv1alpha1.GroupVersion.Group, workloadv1alpha1.EventRoleRecreating
			}
			f.deploy(t)
			f.replaceHungEngines(t, group, kind)
			before := f.pods(t)

			f.survivesALongAnswer(t, &before[0])
			f.avoidsAFrozenEngine(t, &before[1])
			f.waitOnlyReplaced(t, &before[1], before, reason)
		})
	}
}

func TestVLLMPrefillThatHangsIsReplaced(t *testing.T) {
	gangwaytesting.Variant(t)
	d := newDisaggregated(t, 1)
	d.deploy(t)
	d.replaceHungEngines(t, workloadv1alpha1.GroupVersion.Group, workloadv1alpha1.ModelServingKind)
	prefill, decode := &d.podsOf(t, prefillRole)[0], &d.podsOf(t, decodeRole)[0]
	d.waitChecked(t, prefill, "working")
	d.avoidsAFrozenEngine(t, prefill)
	d.waitChecked(t, decode, "working")
	waitReplaced(t, prefill, workloadv1alpha1.EventRoleRecreating)
}

// replaceHungEngines creates the policy for that.
func (f *fleet) replaceHungEngines(t *testing.T, group, kind string) {
	policy := &gangwayv1alpha1.BackendLBPolicy{Namespace: f.GetNamespace(), Name: "llm"}
	policy.Spec.TargetRefs = []gatewayv1.LocalPolicyTargetReferenceWithSectionName{{
		Group: gatewayv1.Group(group), Kind: gatewayv1.Kind(kind), Name: "llm",
	}}
	policy.Spec.HealthCheck = &gangwayv1alpha1.BackendHealthCheck{Generate: true, Interval: "1s", Timeout: "2s", ReplaceAfter: "10s"}
	create(t, policy)
}

// survivesALongAnswer fills an engine for three times replaceAfter, with an answer of which no data plane knows.
func (f *fleet) survivesALongAnswer(t *testing.T, pod *corev1.Pod) {
	t.Helper()
	c, answered := clientFor(pod.Status.PodIP), make(chan error, 1)
	c.Timeout = engineWaitLimit
	go func() {
		r, err := modelserver.Request(t.Context(), c, http.MethodPost, podURL(pod)+"/v1/completions", `{"prompt": "hello", "max_tokens": 300, "ignore_eos": true}`)
		if err == nil && r.Code != http.StatusOK {
			err = fmt.Errorf("status %d: %s", r.Code, r.Body)
		}
		answered <- err
	}()
	f.waitChecked(t, pod, "busy")
	if err := <-answered; err != nil {
		t.Fatal(err)
	}
}
