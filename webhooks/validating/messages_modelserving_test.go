package validating_test

import (
	"strings"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	. "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// installed is a cluster with Volcano and the Gateway API.
var installed = validating.ClusterState{Volcano: validating.Present, GatewayAPI: validating.Present}

// valid returns a ModelServing that is accepted without warnings.
func valid(name string) *ModelServingWrapper {
	return MakeModelServing(name).Replicas(2).
		Role(MakeRole("prefill").Replicas(2).Port(8000).Obj()).
		Role(MakeRole("decode").Replicas(2).Workers(1).Port(8000).Obj())
}

func created(name string, ms *workloadv1alpha1.ModelServing) messageCase {
	return createdIn(name, ms, installed)
}

func createdIn(name string, ms *workloadv1alpha1.ModelServing, s validating.ClusterState) messageCase {
	return messageCase{name, func() (field.ErrorList, []validating.Warning) { return validating.ModelServing(ms, s) }}
}

// with returns a valid ModelServing with a change.
func with(change func(*ModelServingWrapper)) *workloadv1alpha1.ModelServing {
	w := valid("sample")
	change(w)
	return w.Obj()
}

func coordinated(value string) messageCase {
	return created("roleCoordination: "+value, with(func(w *ModelServingWrapper) {
		w.Rollout(workloadv1alpha1.RoleRollingUpdate).Role(MakeRole("router").Obj())
		w.Spec.RolloutStrategy.RoleCoordination = &apiextensionsv1.JSON{Raw: []byte(value)}
	}))
}

func modelServingMessages() []messageCase {
	return []messageCase{
		created("a name with dots that starts with a digit", valid("3.1-llama").Obj()),
		created("a name of 50 characters", valid(strings.Repeat("a", 50)).Obj()),
		created("a name that leaves no space for replacements", valid(strings.Repeat("a", 49)).Replicas(10).Obj()),
		created("a queue that cannot exist, and an empty scheduler name", with(func(w *ModelServingWrapper) {
			w.Annotations = map[string]string{"scheduling.volcano.sh/queue-name": "Team A"}
			w.Spec.SchedulerName = ""
		})),
		created("no roles", MakeModelServing("sample").Replicas(2).Obj()),
		created("role names that are empty, in upper case, too long and not unique", with(func(w *ModelServingWrapper) {
			for _, name := range []string{"", "Prefill", "prefill-and-decode", "2-nd"} {
				w.Spec.Template.Roles = append(w.Spec.Template.Roles, MakeRole(name).Replicas(2).Obj())
			}
			w.Spec.Template.Roles = append(w.Spec.Template.Roles, MakeRole("decode").Replicas(2).Obj())
		})),
		created("negative numbers", with(func(w *ModelServingWrapper) {
			w.Replicas(-1).GraceSeconds(-5).ProgressDeadlineSeconds(0).RevisionHistoryLimit(-2)
			w.Spec.Template.Roles[0].Replicas = ptr.To[int32](-3)
			w.Spec.Template.Roles[1].WorkerReplicas = -4
		})),
		created("more groups than a cluster can hold", valid("sample").Replicas(2147483647).Obj()),
		created("more Pods in each group than a cluster can hold", with(func(w *ModelServingWrapper) {
			w.Spec.Template.Roles[0].Replicas = ptr.To[int32](2147483647)
			w.Spec.Template.Roles[1].Replicas = ptr.To[int32](2147483647)
			w.Spec.Template.Roles[1].WorkerReplicas = 2147483647
		})),
		created("requests above the maximum", with(func(w *ModelServingWrapper) {
			w.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Resources.Requests = corev1.ResourceList{
				corev1.ResourceCPU: resource.MustParse("9223372036854775807"), corev1.ResourceMemory: resource.MustParse("1Ti"),
			}
		})),
		created("workers without a template", with(func(w *ModelServingWrapper) {
			w.Spec.Template.Roles[0].WorkerReplicas = 3
		})),
		created("an unknown recovery policy", valid("sample").RecoveryPolicy("Restart").Obj()),
		created("minRoleReplicas with unknown roles, a negative number and a number above replicas",
			valid("sample").MinRoleReplicas("prefil", 1).MinRoleReplicas("router", 1).
				MinRoleReplicas("decode", -1).MinRoleReplicas("prefill", 5).Obj()),
		created("minRoleReplicas without one of the roles", valid("sample").MinRoleReplicas("prefill", 1).Obj()),
		created("minRoleReplicas of 0", valid("sample").MinRoleReplicas("prefill", 0).MinRoleReplicas("decode", 0).Obj()),
		created("a topology with an unknown mode, both tier fields, and a negative tier",
			valid("sample").Topology(
				&workloadv1alpha1.NetworkTopologySpec{Mode: "strict", HighestTierAllowed: new(1), HighestTierName: "rack"},
				&workloadv1alpha1.NetworkTopologySpec{Mode: "hard", HighestTierAllowed: new(-1)}).Obj()),
		created("malformed and negative rollout numbers",
			valid("sample").Partition("-1").MaxUnavailable("a few").MaxSurge("-20%").Obj()),
		created("numbers in quotes", with(func(w *ModelServingWrapper) {
			w.Partition("0")
			w.Spec.RolloutStrategy.RollingUpdateConfiguration.Partition = new(intstr.FromString("2"))
			w.Spec.RolloutStrategy.RollingUpdateConfiguration.MaxSurge = new(intstr.FromString("99999999999999999999%"))
		})),
		created("percentages above 100", valid("sample").Partition("101%").MaxUnavailable("200%").MaxSurge("300%").Obj()),
		created("maxUnavailable and maxSurge of 0", valid("sample").MaxUnavailable("0").MaxSurge("0%").Obj()),
		created("an unknown rollout type", valid("sample").Rollout("Recreate").Obj()),
		created("group settings with RoleRollingUpdate",
			valid("sample").Rollout(workloadv1alpha1.RoleRollingUpdate).Partition("1").MaxUnavailable("2").MaxSurge("1").
				RecoveryPolicy(workloadv1alpha1.RecoverServingGroup).Obj()),
		created("role settings with ServingGroupRollingUpdate",
			valid("sample").Role(MakeRole("decode").Replicas(2).Partition("1").MaxUnavailable("50%").Obj()).Obj()),
		created("malformed role settings", valid("sample").Rollout(workloadv1alpha1.RoleRollingUpdate).
			Role(MakeRole("decode").Replicas(2).Partition("x").MaxUnavailable("0").Obj()).Obj()),
		created("a single replica without maxSurge", valid("sample").Replicas(1).Obj()),
		created("a single replica of a role with RoleRollingUpdate", valid("sample").Replicas(1).
			Rollout(workloadv1alpha1.RoleRollingUpdate).Role(MakeRole("decode").Obj()).Obj()),
		created("an unknown container whose restarts are ignored", with(func(w *ModelServingWrapper) {
			w.Spec.Template.Roles[0].EntryTemplate.Metadata = &workloadv1alpha1.PodMetadata{
				Annotations: map[string]string{"gangway.dev/ignore-restarts": "server, log"},
			}
		})),
		created("a negative drain time", with(func(w *ModelServingWrapper) {
			w.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{Name: "llm", SectionName: "http", Host: "llm.example.com", DrainSeconds: ptr.To[int32](-1)}
		})),
		created("a limit below the drain time", with(func(w *ModelServingWrapper) {
			w.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{Name: "llm", SectionName: "http", Host: "llm.example.com", MaxDrainSeconds: ptr.To[int32](10)}
		})),
		created("a negative limit of a drain", with(func(w *ModelServingWrapper) {
			w.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{
				Name: "llm", SectionName: "http", Host: "llm.example.com", DrainSeconds: ptr.To[int32](0), MaxDrainSeconds: ptr.To[int32](-1),
			}
		})),
		created("unknown and malformed plugins", with(func(w *ModelServingWrapper) {
			w.Spec.Plugins = []workloadv1alpha1.PluginSpec{
				{Name: "gang"},
				{Name: "headless-service", Scope: &workloadv1alpha1.PluginScope{Roles: []string{"decoder"}, Target: "Worker"}},
				{Name: "demo-pod-tweaks", Config: &apiextensionsv1.JSON{Raw: []byte(`{"env": {"LEVEL": 1}}`)}},
				{Name: "demo-pod-tweaks", Config: &apiextensionsv1.JSON{Raw: []byte(`{"runtimeClassName": "A B", "annotations": {"a b": ""}, "env": [{}], "labels": {}}`)}},
			}
		})),
		created("plugins in the wrong case", with(func(w *ModelServingWrapper) {
			w.Spec.Plugins = []workloadv1alpha1.PluginSpec{{Name: "vLLM"}, {Name: "SGLANG"}}
		})),
		created("settings that the rollout does not use", with(func(w *ModelServingWrapper) {
			w.Rollout(workloadv1alpha1.ServingGroupRollingUpdate)
			w.Spec.RolloutStrategy.ProgressDeadlineSeconds = ptr.To[int32](600)
			w.Spec.RolloutStrategy.RoleCoordination = &apiextensionsv1.JSON{Raw: []byte(`{"maxSkew": "10%"}`)}
			w.Spec.Template.Roles[0].MaxSurge = new(intstr.FromInt32(1))
		})),
		coordinated(`"prefill"`),
		coordinated(`{"maxskw": "10%"}`),
		coordinated(`{"maxSkew": 10, "roles": ["prefil", "decode"], "dependencies": [{"role": "router", "dependsOn": ["cache"]}]}`),
		coordinated(`{"maxSkew": "0%", "dependencies": [{"role": "router", "dependsOn": ["prefill", "router"]}, {"role": "prefill", "dependsOn": ["decode"]}, {"role": "decode", "dependsOn": ["router"]}]}`),
		coordinated(`{"maxSkew": "10%", "dependencies": [{"role": "prefill", "dependsOn": ["router"]}]}`),
		createdIn("Volcano is not installed", valid("sample").Obj(), validating.ClusterState{Volcano: validating.Absent}),
		{"a scale that makes names too long", func() (field.ErrorList, []validating.Warning) {
			return validating.Scale(valid(strings.Repeat("a", 49)).Obj(), 5000), nil
		}},
		{"an update of the labels of an invalid object", func() (field.ErrorList, []validating.Warning) {
			old := valid("sample").MinRoleReplicas("prefill", 5).MinRoleReplicas("decode", 1).Obj()
			return validating.ModelServingUpdate(valid("sample").MinRoleReplicas("prefill", 5).MinRoleReplicas("decode", 1).
				Label("team", "a").Obj(), old, installed)
		}},
	}
}
