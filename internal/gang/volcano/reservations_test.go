package volcano_test

import (
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	"github.com/gangway-serving/gangway/internal/gang/volcano"
)

func gpus(n int64) corev1.ResourceList {
	return corev1.ResourceList{"nvidia.com/gpu": *resource.NewQuantity(n, resource.DecimalSI)}
}

// waitingGang returns the gang of a model, for which Volcano has found no nodes. It also needs one CPU.
func waitingGang(namespace, model, queue string, phase schedulingv1beta1.PodGroupPhase, gpuCount int64) *volcano.PodGroup {
	needs := cpus("1")
	if gpuCount > 0 {
		needs["nvidia.com/gpu"] = gpus(gpuCount)["nvidia.com/gpu"]
	}
	return &volcano.PodGroup{
		Namespace: namespace, Name: model + "-0", OwnerReferences: []metav1.OwnerReference{{Kind: "ModelServing", Name: model, Controller: new(true)}},
		Spec: schedulingv1beta1.PodGroupSpec{Queue: queue, MinResources: &needs},
		Status: schedulingv1beta1.PodGroupStatus{Phase: phase, Conditions: []schedulingv1beta1.PodGroupCondition{{
			Type: schedulingv1beta1.PodGroupUnschedulableType, Status: corev1.ConditionTrue, Message: "1/1 tasks in gang unschedulable",
		}}},
	}
}

func TestWhatHoldsAQueue(t *testing.T) {
	admitted := func(namespace, model, queue string, gpuCount int64) *volcano.PodGroup {
		return waitingGang(namespace, model, queue, "Inqueue", gpuCount)
	}
	job, sibling, untried := admitted("a", "job", "q", 10), admitted("a", "small", "q", 10), admitted("a", "new", "q", 10)
	job.OwnerReferences, sibling.Name, untried.Status.Conditions = nil, "small-1", nil
	limit := func(queue string, allocated int64) []volcano.Limit {
		return []volcano.Limit{{Queue: queue, Capability: gpus(12), Allocated: gpus(allocated)}}
	}
	type gangs = []*volcano.PodGroup
	const maybe = `queue "q" has not admitted the gang, and may be held by `
	for name, tc := range map[string]struct {
		limits []volcano.Limit
		others gangs
		want   string
	}{
		"a model": {limit("q", 0), gangs{admitted("a", "big", "q", 10)}, `queue "q" is held by ModelServing "big": Volcano reserves nvidia.com/gpu for such gangs ` +
			`while they wait for nodes, and this one needs 4 of the capability of 12; shrink or delete what waits there, or raise the capability`},
		"another workload":          {limit("q", 0), gangs{job}, `queue "q" is held by PodGroup "job-0":`},
		"another group of its own":  {limit("q", 0), gangs{sibling}, `queue "q" is held by ModelServing "small":`},
		"another namespace":         {limit("q", 0), gangs{admitted("secret", "secret", "q", 10)}, `queue "q" is held by a PodGroup in another namespace:`},
		"several together":          {limit("q", 0), gangs{admitted("secret", "x", "q", 3), admitted("a", "c", "q", 3), admitted("a", "b", "q", 3)}, `held by ModelServing "b" and ModelServing "c" and a PodGroup in another namespace:`},
		"with what is allocated":    {limit("q", 8), gangs{admitted("a", "big", "q", 1)}, `queue "q" is held by ModelServing "big":`},
		"the limit of a parent":     {limit("parent", 0), gangs{admitted("a", "big", "q", 10)}, `queue "parent" is held by ModelServing "big":`},
		"the capability is enough":  {limit("q", 0), gangs{admitted("a", "big", "q", 8)}, maybe + `ModelServing "big": Volcano reserves nvidia.com/gpu of the cluster`},
		"no capability":             {nil, gangs{admitted("a", "big", "q", 30)}, maybe + `ModelServing "big":`},
		"another queue":             {limit("q", 0), gangs{admitted("secret", "secret", "secret", 30)}, maybe + `a PodGroup in another namespace:`},
		"its own groups wait, too":  {nil, gangs{sibling}, ""},
		"itself, a moment later":    {limit("q", 8), gangs{admitted("a", "small", "q", 4)}, ""},
		"a gang without GPUs":       {limit("q", 0), gangs{admitted("a", "big", "q", 0)}, ""},
		"a gang that has just come": {limit("q", 0), gangs{untried}, ""},
		"gangs that are not held":   {limit("q", 0), gangs{waitingGang("a", "b", "q", "Pending", 10), waitingGang("a", "c", "q", "Running", 10)}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			s := &volcano.Scheduler{Queue: volcano.Queue{Name: "q", Limits: tc.limits}}
			for _, pg := range tc.others {
				if r := volcano.ReservationOf(volcano.KeepWaiting(pg)); r != nil {
					s.Queue.Reservations = append(s.Queue.Reservations, *r)
				}
			}
			diagnose := func(s *volcano.Scheduler, phase schedulingv1beta1.PodGroupPhase) string {
				_, obstacles := s.Diagnose(waitingGang("a", "small", "q", phase, 4), nil)
				return strings.Join(obstacles.Messages(), "; ")
			}
			got := diagnose(s, "Pending")
			if !strings.Contains(got, tc.want) || (got == "") != (tc.want == "") || strings.Contains(got, "secret") {
				t.Errorf("got %q, want %q and nothing of the namespace secret", got, tc.want)
			}
			_, classified := s.Diagnose(waitingGang("a", "small", "q", "Pending", 4), nil)
			if advice := volcano.Advice(classified.MostSpecific()); (advice == "") != (got == "") {
				t.Errorf("the advice for %q is %q", got, advice)
			}
			user := &volcano.Scheduler{Queue: volcano.Queue{Name: "q"}}
			user.RecallBlocker([]metav1.Condition{{}, {Message: "no nodes; " + got + "; more"}, {}})
			if recalled := diagnose(user, "Pending"); recalled != got {
				t.Errorf("recalled %q, want %q", recalled, got)
			}
			if _, recalled := user.Diagnose(waitingGang("a", "small", "q", "Pending", 4), nil); !slices.Equal(recalled, classified) {
				t.Errorf("recalled the obstacles %v, want %v", recalled, classified)
			}
			explained := s.PodObstacles(&corev1.Pod{}, waitingGang("a", "small", "q", "Pending", 4)).AppendTo("not ready")
			recalled := recallPod([]metav1.Condition{{}, {Message: explained}}).AppendTo("not ready")
			if want := strings.TrimSuffix("not ready; "+got, "; "); explained != want || recalled != want {
				t.Errorf("the Pod of a Deployment gets %q, and %q is recalled; want %q", explained, recalled, want)
			}
			if got := diagnose(s, "Inqueue") + diagnose(user, "Inqueue"); got != "" {
				t.Errorf("a gang that is admitted gets %q", got)
			}
		})
	}
}
