package validating_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	. "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// TestValidModelServing checks that valid objects are accepted without warnings.
func TestValidModelServing(t *testing.T) {
	wide := gateway(DefaultNamespace, listener("http", gatewayv1.HTTPProtocolType, "*.example.com"))
	selecting := listener("http", gatewayv1.HTTPSProtocolType, "")
	selecting.AllowedRoutes = &gatewayv1.AllowedRoutes{Namespaces: &gatewayv1.RouteNamespaces{
		From:     ptr.To(gatewayv1.NamespacesFromSelector),
		Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"team": "llm"}},
	}}
	labelled := behind(gateway("infra", selecting))
	labelled.NamespaceLabels = map[string]string{"team": "llm"}
	hidden := installed
	hidden.GatewayHidden = true

	for _, tc := range []struct {
		name string
		ms   *workloadv1alpha1.ModelServing
		s    validating.ClusterState
	}{
		{"two roles, of which one has workers", valid("sample").Obj(), installed},
		{"0 replicas with percentages", valid("sample").Replicas(0).MaxUnavailable("25%").MaxSurge("20%").Partition("50%").Obj(), installed},
		{"20% of 3", valid("sample").Replicas(3).MaxUnavailable("20%").Obj(), installed},
		{"0 replicas of a role with RoleRollingUpdate", valid("sample").Rollout(workloadv1alpha1.RoleRollingUpdate).
			Role(MakeRole("decode").Replicas(0).Obj()).Obj(), installed},
		{
			"default of maxUnavailable with RoleRollingUpdate",
			valid("sample").Rollout(workloadv1alpha1.RoleRollingUpdate).MaxUnavailable("1").Obj(), installed,
		},
		{"default values of the group settings with RoleRollingUpdate", valid("sample").
			Rollout(workloadv1alpha1.RoleRollingUpdate).MaxUnavailable("1").MaxSurge("0").Partition("0").Obj(), installed},
		{"default values of the role settings with ServingGroupRollingUpdate", valid("sample").
			Role(MakeRole("decode").Replicas(2).MaxUnavailable("1").Partition("0").Obj()).Obj(), installed},
		{"partition and maxUnavailable of a role with RoleRollingUpdate", valid("sample").Rollout(workloadv1alpha1.RoleRollingUpdate).
			Role(MakeRole("decode").Replicas(2).MaxUnavailable("50%").Partition("7").Obj()).Obj(), installed},
		{"partition above replicas", valid("sample").Partition("9").Obj(), installed},
		{"partition of 100%", valid("sample").Partition("100%").Obj(), installed},
		{"maxUnavailable 0 with maxSurge", valid("sample").MaxUnavailable("0").MaxSurge("1").Obj(), installed},
		{"maxUnavailable 0 with maxSurge in percent", valid("sample").Replicas(0).MaxUnavailable("0").MaxSurge("10%").Obj(), installed},
		{"maxUnavailable 0%, which is rounded up to 1", valid("sample").MaxUnavailable("0%").Obj(), installed},
		{"fewer replicas than maxUnavailable", valid("sample").Replicas(2).MaxUnavailable("5").Partition("1").Obj(), installed},
		{"maxSurge above 100%", valid("sample").MaxSurge("200%").Obj(), installed},
		{"single replica with maxSurge", valid("sample").Replicas(1).MaxSurge("1").MaxUnavailable("0").Obj(), installed},
		{"single replica below the partition", valid("sample").Replicas(1).Partition("1").Obj(), installed},
		{"gang of all replicas", valid("sample").MinRoleReplicas("prefill", 2).MinRoleReplicas("decode", 2).Obj(), installed},
		{
			"another scheduler, and Volcano is not installed", valid("sample").SchedulerName("default-scheduler").Obj(),
			validating.ClusterState{Volcano: validating.Absent},
		},
		{"name of the maximum length", valid(strings.Repeat("a", 49)).Obj(), installed},
		{"wildcard host on a listener with a wildcard", routed("*.models.example.com").Obj(), behind(wide)},
		{
			"host on a listener without a hostname", routed("anything.at.all").Obj(),
			behind(gateway(DefaultNamespace, listener("http", gatewayv1.HTTPProtocolType, ""))),
		},
		{
			"HTTPS listener in another namespace that allows this one by a selector",
			inNamespace(routed("llm.example.com"), "infra"), labelled,
		},
		{"listener without allowedRoutes in the same namespace", routed("llm.example.com").Obj(), behind(wide)},
		{
			"missing Gateway that the requester is not allowed to get",
			inNamespace(routed("llm.example.com"), "infra"), required(hidden),
		},
		{"default port of a role without ports", withGatewayPort(8000), behind(wide)},
	} {
		t.Run(tc.name, func(t *testing.T) {
			errs, warnings := validating.ModelServing(tc.ms, tc.s)
			expectResult(t, errs, warnings, nil, nil)
		})
	}
}

func withGatewayPort(port int32) *workloadv1alpha1.ModelServing {
	w := valid("sample").Role(MakeRole("prefill").Replicas(2).Obj()).GatewayRef("llm", "http", "llm.example.com")
	w.Spec.GatewayRef.Port = new(port)
	return w.Obj()
}

// TestValidVLLMService checks that valid objects are accepted without warnings.
func TestValidVLLMService(t *testing.T) {
	for _, tc := range []struct {
		name   string
		change func(*aiinfrav1alpha1.VLLMService)
	}{
		{"sample", func(*aiinfrav1alpha1.VLLMService) {}},
		{"model at the mount path", func(v *aiinfrav1alpha1.VLLMService) { v.Spec.ModelPath = "/data/models/" }},
		{"gpuMemoryUtilization 1.0", func(v *aiinfrav1alpha1.VLLMService) { v.Spec.EngineArgs.GPUMemoryUtilization = "1.0" }},
		{"gpuMemoryUtilization without a leading zero", func(v *aiinfrav1alpha1.VLLMService) { v.Spec.EngineArgs.GPUMemoryUtilization = ".85" }},
		{"flag with the value of the field", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.ExtraArgs = []string{"--dtype=auto", "--max-model-len", "4096"}
		}},
		{"flags whose fields are omitted", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.EngineArgs.Omit = &[]aiinfrav1alpha1.EngineArg{"dtype", "maxModelLen", "maxNumSeqs"}
			v.Spec.ExtraArgs = []string{"--dtype=half", "--max-model-len", "32k", "--max_num_seqs=64"}
		}},
		{"--config with fields that are omitted or chosen", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.EngineArgs.Omit, v.Spec.EngineArgs.MaxNumSeqs = &[]aiinfrav1alpha1.EngineArg{"dtype", "maxModelLen"}, 64
			v.Spec.ExtraArgs, v.Spec.ShutdownTimeoutSeconds = []string{"--config", "/etc/vllm/config.yaml"}, new(int32(60))
		}},
		{"flag whose field is not set", func(v *aiinfrav1alpha1.VLLMService) { v.Spec.ExtraArgs = []string{"--quantization", "awq"} }},
		{"vGPU resources", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.SchedulerName = "volcano"
			for _, list := range []corev1.ResourceList{v.Spec.Resources.Limits, v.Spec.Resources.Requests} {
				list["volcano.sh/vgpu-number"] = list["nvidia.com/gpu"]
			}
		}},
		{"another device for each worker", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.ExtraArgs = []string{"-tp=4"}
			v.Spec.Resources = corev1.ResourceRequirements{Limits: corev1.ResourceList{"rdma/hca": resource.MustParse("1"), "habana.ai/gaudi": resource.MustParse("4")}}
		}},
		{"interval with two units", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.Monitoring = &aiinfrav1alpha1.Monitoring{Enabled: true, Path: "/metrics", Interval: "1m30s"}
		}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			errs, warnings := validating.VLLMService(qwen(tc.change), installed)
			expectResult(t, errs, warnings, nil, nil)
		})
	}
}

// expectResult compares the errors and warnings, each in the form "rule field".
func expectResult(t *testing.T, errs field.ErrorList, warnings []validating.Warning, wantErrs, wantWarnings []string) {
	t.Helper()
	var gotErrs, gotWarnings []string
	for _, err := range errs {
		gotErrs = append(gotErrs, err.Origin+" "+err.Field)
	}
	for _, w := range warnings {
		gotWarnings = append(gotWarnings, w.Rule+" "+w.Field)
	}
	if diff := cmp.Diff(wantErrs, gotErrs); diff != "" {
		t.Errorf("errors (-want +got):\n%s%v", diff, errs)
	}
	if diff := cmp.Diff(wantWarnings, gotWarnings); diff != "" {
		t.Errorf("warnings (-want +got):\n%s%v", diff, warnings)
	}
}
