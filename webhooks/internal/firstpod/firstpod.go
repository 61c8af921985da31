// Package firstpod builds the first Pod that Gangway would create from a template, so that admission can validate it.
package firstpod

import (
	"cmp"
	"strings"

	corev1 "k8s.io/api/core/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/plugins"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// someCommit is a placeholder for the weights' commit hash, which is not known until the download.
var someCommit = strings.Repeat("0", 40)

// OfRole returns a role's entry Pod if index is 0, and a worker Pod otherwise. The templates in ms must already be
// expanded by engineplugin.Expand.
func OfRole(ms *workloadv1alpha1.ModelServing, role *workloadv1alpha1.Role, index int) *corev1.Pod {
	template := revision.Template{
		SchedulerName: ms.Spec.SchedulerName,
		Roles:         append([]workloadv1alpha1.Role{*role}, ms.Spec.Template.Roles...), // The other roles determine which role needs the weights.
		Plugins:       plugins.Effective(ms.Spec.Plugins),
		Weights:       ms.Spec.Weights,
		Commit:        someCommit,
		RoleHashes:    map[string]string{role.Name: ""},
	}
	return children.Pod(ms, template, "", children.PodID{Role: role.Name, Index: index})
}

// OfVLLMService returns the spec of a VLLMService's Pods, including the volumes and init containers for its weights.
func OfVLLMService(written *aiinfrav1alpha1.VLLMService) *corev1.PodSpec {
	v, s := new(*written), &written.Spec
	if s.Weights == nil {
		return &vllm.Deployment(v).Spec.Template.Spec
	}
	weights := *s.Weights
	weights.Model = cmp.Or(weights.Model, s.ModelPath)
	v.Spec.ModelPath = weightsmount.ModelPath(&weights, someCommit)
	pod := &vllm.Deployment(v).Spec.Template.Spec
	initcontainer.AddWeights(pod, weightsmount.Files{Spec: &weights, Namespace: v.Namespace, Commit: someCommit}, s.Image)
	return pod
}
