package gateway

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	"github.com/gangway-serving/gangway/gateway/ir"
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
			waitReplaced(t, &before[1], reason)
			f.waitServed(t)
			for i, p := range before {
				if kept := slices.ContainsFunc(f.pods(t), func(now corev1.Pod) bool { return now.UID == p.UID }); kept != (i != 1) {
					t.Errorf("Pod %s is kept: %t", p.Name, kept)
				}
			}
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
	policy := &gangwayv1alpha1.BackendLBPolicy{ObjectMeta: metav1.ObjectMeta{Namespace: f.GetNamespace(), Name: "llm"}}
	policy.Spec.TargetRefs = []gatewayv1.LocalPolicyTargetReferenceWithSectionName{{
		LocalPolicyTargetReference: gatewayv1.LocalPolicyTargetReference{Group: gatewayv1.Group(group), Kind: gatewayv1.Kind(kind), Name: "llm"},
	}}
	policy.Spec.HealthCheck = &gangwayv1alpha1.BackendHealthCheck{Generate: true, Interval: "1s", Timeout: "2s", ReplaceAfter: "10s"}
	create(t, policy)
}

// survivesALongAnswer fills an engine for three times replaceAfter, with an answer of which no data plane knows.
func (f *fleet) survivesALongAnswer(t *testing.T, pod *corev1.Pod) {
	t.Helper()
	c, answered := clientFor(pod.Status.PodIP), make(chan error, 1)
	c.Timeout = vllmWaitLimit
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

func (f *fleet) avoidsAFrozenEngine(t *testing.T, pod *corev1.Pod) {
	t.Helper()
	signalEngine(t, pod, syscall.SIGSTOP)
	frozen := time.Now()
	f.waitChecked(t, pod, "silent", "hung")
	t.Logf("all data planes avoid the engine %s after it froze", time.Since(frozen).Round(100*time.Millisecond))
	for i := range 12 {
		// New connections go to each data plane in turn, and new prompts to each server.
		err := f.client(t).stream(t.Context(), fmt.Sprint("question ", i), 1, func(string) {})
		if err != nil {
			t.Errorf("request %d: %v", i, err)
		}
	}
}

// waitChecked waits until all data planes have one of the results for a Pod.
func (f *fleet) waitChecked(t *testing.T, pod *corev1.Pod, results ...string) {
	t.Helper()
	gangwaytesting.Eventually(t, fmt.Sprint(pod.Name, " is ", results), func(ctx context.Context) error {
		planes, err := dataPlanes(ctx, f.GetNamespace())
		for _, address := range planes {
			r, err := modelserver.Request(ctx, clientFor(address), http.MethodGet, urlOf("http", address, ir.AdminPort)+"/metrics", "")
			if err != nil || !slices.ContainsFunc(results, func(result string) bool {
				return strings.Contains(string(r.Body), fmt.Sprintf(`result=%q,server="%s:`, result, pod.Status.PodIP))
			}) {
				return cmp.Or(err, fmt.Errorf("not for data plane %s", address))
			}
		}
		return err
	})
}
