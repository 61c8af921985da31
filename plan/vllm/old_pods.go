package vllm

import (
	"cmp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/modelnames"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

// During a rollout, old Pods can have another name and another port than the spec. They get requests until they are drained.

// withLineup tells the route which names the Pods know. Each Pod counts as one of an earlier revision, because it does not show
// whether its Deployment is about to replace it.
func withLineup(s Snapshot) Snapshot {
	if len(s.models()) == 0 {
		return s
	}
	// Until the rollout ends, an old Pod that is down or has ended stands for the successor that its ReplicaSet creates.
	isRolledOut := s.ownsDeployment() && hasRecovered(s)
	var replicas []modelnames.Replica[*corev1.PodSpec]
	templates := map[string]*corev1.PodSpec{}
	for _, p := range s.Pods {
		if isAvailable := state.IsReady(p) && p.DeletionTimestamp == nil; isAvailable || !isRolledOut {
			hash := cmp.Or(p.Labels[appsv1.DefaultDeploymentUniqueLabelKey], p.Name)
			templates[hash] = cmp.Or(templates[hash], &p.Spec)
			replicas = append(replicas, modelnames.Replica[*corev1.PodSpec]{Revision: templates[hash], IsAvailable: isAvailable})
		}
	}
	*modelnames.ServedRevisionsIn(&s.Route) = modelnames.NewServedRevisions(new(podSpec(s.VLLMService, latestDefaults)), replicas, namesOf)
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

// checkNames fails if the engine refuses a name of gatewayRef.models. It has no condition of its own: Ready reports it.
func checkNames(s Snapshot) result {
	if refusal := modelnames.ServedRevisionsIn(&s.Route).FindRefused(s.models()...); refusal != "" {
		return pending(v1alpha1.ReasonNameNotServed, refusal)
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
