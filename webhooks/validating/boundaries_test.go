package validating_test

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	. "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// TestLimits checks the highest or lowest valid value of each limit, and the next value, which is invalid.
func TestLimits(t *testing.T) {
	empty := func(replicas int32) *workloadv1alpha1.ModelServing {
		return MakeModelServing("sample").Replicas(replicas).Role(MakeRole("a").Replicas(0).Obj()).Obj()
	}
	gpus := func(each string) *workloadv1alpha1.ModelServing {
		w := MakeModelServing("sample").Replicas(2).Role(MakeRole("a").Replicas(2).Obj())
		w.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Resources.Limits = corev1.ResourceList{
			"nvidia.com/gpu": resource.MustParse(each),
		}
		return w.Obj()
	}
	role := func(name string) *workloadv1alpha1.ModelServing {
		return MakeModelServing("sample").Replicas(2).Role(MakeRole(name).Replicas(2).Obj()).Obj()
	}
	for _, tc := range []struct {
		name           string
		valid, invalid *workloadv1alpha1.ModelServing
		rule           string
	}{
		{
			"minRoleReplicas", valid("sample").MinRoleReplicas("prefill", 2).MinRoleReplicas("decode", 0).Obj(),
			valid("sample").MinRoleReplicas("prefill", 3).MinRoleReplicas("decode", 0).Obj(),
			"gang-above-replicas spec.template.gangPolicy.minRoleReplicas[prefill]",
		},
		{
			"minRoleReplicas 0", valid("sample").MinRoleReplicas("prefill", 0).MinRoleReplicas("decode", 1).Obj(),
			valid("sample").MinRoleReplicas("prefill", -1).MinRoleReplicas("decode", 1).Obj(),
			"gang-negative spec.template.gangPolicy.minRoleReplicas[prefill]",
		},
		{
			"partition in percent", valid("sample").Partition("100%").Obj(), valid("sample").Partition("101%").Obj(),
			"percent-above-100 spec.rolloutStrategy.rollingUpdateConfiguration.partition",
		},
		{
			"number of Pods", valid("sample").Replicas(25_000).Obj(), valid("sample").Replicas(25_001).Obj(),
			"size spec.replicas",
		},
		{
			"number of groups without Pods", empty(150_000), empty(150_001), "size spec.replicas",
		},
		{
			"requests of a group", gpus("4611686018427387"), gpus("4611686018427388"), "requests spec.template.roles",
		},
		{
			"length of names", valid(strings.Repeat("a", 49)).Obj(), valid(strings.Repeat("a", 50)).Obj(),
			"name-length metadata.name",
		},
		{
			"ordinals of replacements", valid(strings.Repeat("a", 49)).Replicas(5).Obj(), valid(strings.Repeat("a", 49)).Replicas(6).Obj(),
			"replacement-name-length metadata.name",
		},
		{
			"length of a role name", role(strings.Repeat("a", 12)), role(strings.Repeat("a", 13)),
			"role-name spec.template.roles[0].name",
		},
		{
			"progress deadline", valid("sample").ProgressDeadlineSeconds(1).Obj(), valid("sample").ProgressDeadlineSeconds(0).Obj(),
			"progress-deadline spec.template.progressDeadlineSeconds",
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			errs, warnings := validating.ModelServing(tc.valid, installed)
			expectResult(t, errs, warnings, nil, nil)
			errs, warnings = validating.ModelServing(tc.invalid, installed)
			expectResult(t, errs, warnings, []string{tc.rule}, nil)
		})
	}
}
