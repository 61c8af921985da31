package initcontainer

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/commandline"
)

// EnginePod returns the Pod template that most likely runs the engine. A download takes its image and node placement
// from that template. The first role would be a poor choice, because it is often a router, which has no Hugging Face
// client in its image and runs on different nodes than the engines.
func EnginePod(roles []workloadv1alpha1.Role) *corev1.PodSpec {
	var pods []*corev1.PodSpec
	for i := range roles {
		pods = append(pods, podsOf(&roles[i])...)
	}
	return engine.LikeliestPod(pods)
}

// RolesWithoutFiles returns the names of the roles that do not need to download the weights, such as a router in front
// of the engines. If no role visibly loads the weights, then any role might load them, so the result is empty.
func RolesWithoutFiles(roles []workloadv1alpha1.Role, spec *workloadv1alpha1.WeightsSpec) (names []string) {
	for i := range roles {
		if !slices.ContainsFunc(podsOf(&roles[i]), engine.MayLoadWeights) {
			names = append(names, roles[i].Name)
		}
	}
	if len(names) == len(roles) {
		return nil
	}
	for i := range roles {
		if namesAdditional(&roles[i], spec) {
			names = slices.DeleteFunc(names, func(name string) bool { return name == roles[i].Name })
		}
	}
	return names
}

// namesAdditional reports whether a role's flags refer to a repository in weights.additional, as a router's flags do
// for its tokenizer.
func namesAdditional(role *workloadv1alpha1.Role, spec *workloadv1alpha1.WeightsSpec) bool {
	if len(spec.Additional) == 0 {
		return false
	}
	var named []string
	for _, pod := range podsOf(role) {
		for i := range pod.Containers {
			for _, command := range commandline.All(&pod.Containers[i]) {
				named = append(named, engine.OtherRepositories(command)...)
			}
		}
	}
	return slices.ContainsFunc(spec.Additional, func(a workloadv1alpha1.AdditionalWeights) bool { return slices.Contains(named, a.Model) })
}

func podsOf(role *workloadv1alpha1.Role) []*corev1.PodSpec {
	pods := []*corev1.PodSpec{&role.EntryTemplate.Spec}
	if role.WorkerTemplate != nil {
		pods = append(pods, &role.WorkerTemplate.Spec)
	}
	return pods
}
