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
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/modelnames"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

// During a rollout, old Pods can serve a different model name, on a different port, than the spec says. They receive
// requests until they are drained.

// withServedRevisions tells the route which model names the Pods serve. Every Pod is counted as belonging to an earlier
// revision, because a Pod does not show whether its Deployment is about to replace it.
func withServedRevisions(s Snapshot) Snapshot {
	if len(s.models()) == 0 {
		return s
	}
	// Until the rollout ends, an old Pod that is down or has terminated still counts, because its ReplicaSet will
	// create a successor with the same template.
	isRolledOut := s.ownsDeployment() && hasRecovered(s)
	var replicas []modelnames.Replica[*corev1.PodSpec]
	templates := map[string]*corev1.PodSpec{}
	for _, p := range s.Pods {
		if isAvailable := podstate.IsReady(p) && p.DeletionTimestamp == nil; isAvailable || !isRolledOut {
			hash := cmp.Or(p.Labels[appsv1.DefaultDeploymentUniqueLabelKey], p.Name)
			templates[hash] = cmp.Or(templates[hash], &p.Spec)
			replicas = append(replicas, modelnames.Replica[*corev1.PodSpec]{Revision: templates[hash], IsAvailable: isAvailable})
		}
	}
	s.Route.ServedRevisions = modelnames.NewServedRevisions(&s.template.Template.Spec, replicas, namesOf)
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

// checkNames fails if the engine rejects one of the names in gatewayRef.models. This check has no condition of its own,
// so Ready reports it.
func checkNames(s Snapshot) result {
	if refusal := s.Route.ServedRevisions.FindRefused(s.models()...); refusal != "" {
		return pending(v1alpha1.ReasonNameNotServed, refusal)
	}
	return passed("", "")
}

// livePods returns the Pods that are not in phase Failed or Succeeded.
func (s Snapshot) livePods() []*corev1.Pod {
	return slices.DeleteFunc(slices.Clone(s.Pods), func(p *corev1.Pod) bool {
		return p.Status.Phase == corev1.PodFailed || p.Status.Phase == corev1.PodSucceeded
	})
}

// serviceActions returns the Service's writes, like route.ServiceActions. While some Pod listens on a different port
// than the Service, it sets the target port by name, so that Kubernetes looks up the number in each Pod.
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

// portOfPod returns the port on which a Pod serves requests, or 0 if another client has removed that port.
func portOfPod(pod *corev1.PodSpec) int32 {
	if c := serverOf(pod); c != nil && len(c.Ports) > 0 {
		return c.Ports[0].ContainerPort
	}
	return 0
}
