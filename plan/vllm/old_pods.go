package vllm

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/served"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

// During a rollout, old Pods can have another name and another port than the spec. They get requests until they are drained.

// withOldNames keeps the names in the route that only old Pods serve.
func withOldNames(s Snapshot) Snapshot {
	held, models := (*workloadv1alpha1.HostStatus)(s.VLLMService.Status.Host), s.models()
	if !served.IsRenamed(&s.Route, held, models) {
		return s
	}
	// NewestServes stays false, because a Pod does not show whether its Deployment is about to replace it.
	l := served.Lineup{Newest: namesOfSpec(s)}
	// Until the rollout ends, an old Pod that is down or has ended stands for the successor that its ReplicaSet creates.
	isRolledOut := s.ownsDeployment() && hasRecovered(s)
	for _, p := range s.Pods {
		if state.IsReady(p) && p.DeletionTimestamp == nil || !isRolledOut {
			l.Earlier = append(l.Earlier, namesOf(&p.Spec))
		}
	}
	s.Route = l.KeepNames(s.Route, held, models)
	return s
}

// models returns gatewayRef.models.
func (s Snapshot) models() []string {
	if ref := s.VLLMService.Spec.GatewayRef; ref != nil && ref.Models != nil {
		return *ref.Models
	}
	return nil
}

func namesOf(pod *corev1.PodSpec) engine.Names { return engine.Read(pod).NamesAt(portOfPod(pod)) }

func namesOfSpec(s Snapshot) engine.Names {
	return namesOf(new(podSpec(s.VLLMService, latestDefaults)))
}

// checkNames fails if the engine refuses a name of gatewayRef.models. It has no condition of its own: Ready reports it.
func checkNames(s Snapshot) result {
	models := s.models()
	if len(models) == 0 {
		return passed("", "")
	}
	newest := namesOfSpec(s)
	if i := slices.IndexFunc(models, newest.Refuses); i >= 0 {
		return pending(v1alpha1.ReasonNameNotServed, served.Refusal(models[i], newest))
	}
	return passed("", "")
}

// livePods returns the Pods that have not ended.
func (s Snapshot) livePods() []*corev1.Pod {
	return slices.DeleteFunc(slices.Clone(s.Pods), func(p *corev1.Pod) bool {
		return p.Status.Phase == corev1.PodFailed || p.Status.Phase == corev1.PodSucceeded
	})
}

// serviceActions is route.ServiceActions, except that the Service calls its target port by name while a Pod has another
// port than the Service. Kubernetes then looks the number up in each Pod.
func serviceActions(s Snapshot) []action.Action {
	actions, current := route.ServiceActions(s.Route), s.Route.Service
	hasOtherPort := func(p *corev1.Pod) bool {
		port := portOfPod(&p.Spec)
		return port != 0 && port != s.Route.Backend.Port
	}
	if !slices.ContainsFunc(s.livePods(), hasOtherPort) {
		return actions
	}
	if len(actions) == 0 {
		if !s.Route.Owner.Owns(current) || current.DeletionTimestamp != nil {
			return nil
		}
		actions = []action.Action{{Verb: action.Update, Object: current.DeepCopy(), Reason: reasonDrift}}
	}
	wanted := actions[0].Object.(*corev1.Service)
	wanted.Spec.Ports[0].TargetPort = intstr.FromString(names.PortHTTP)
	if equality.Semantic.DeepEqual(wanted, current) {
		return nil
	}
	return actions
}

// portOfPod returns the port on which a Pod serves; 0 if another client has removed it.
func portOfPod(pod *corev1.PodSpec) int32 {
	for i := range pod.Containers {
		if c := &pod.Containers[i]; c.Name == containerName && len(c.Ports) > 0 {
			return c.Ports[0].ContainerPort
		}
	}
	return 0
}
