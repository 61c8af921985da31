package vllm

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/util/intstr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/served"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

// During a rollout, old Pods can have another name and another port than the spec. They get requests until they are drained.

// withOldNames keeps the names in the route that only old Pods serve.
func withOldNames(s Snapshot) Snapshot {
	s.Route = served.KeepOldNames(s.Route, (*workloadv1alpha1.HostStatus)(s.VLLMService.Status.Host), func() (newest engine.Names, pods []engine.Names) {
		for _, p := range s.livePods() {
			pods = append(pods, engine.Read(&p.Spec).NamesAt(portOfPod(&p.Spec)))
		}
		wanted := podSpec(s.VLLMService, latestDefaults)
		return engine.Read(&wanted).NamesAt(portOfPod(&wanted)), pods
	})
	return s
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
