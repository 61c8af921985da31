package gangwaytesting

import (
	"fmt"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
)

// ParseSpec returns a ModelServing with the given settings, for example "type=group replicas=3 maxUnavailable=1
// roles=prefill:2:1,decode:1:0". Each role is written as NAME:REPLICAS:WORKERS.
func ParseSpec(name, settings string) *workloadv1alpha1.ModelServing {
	ms := MakeModelServing(name).Obj()
	for setting := range strings.FieldsSeq(settings) {
		key, value, _ := strings.Cut(setting, "=")
		ChangeSpec(ms, key, value)
	}
	return ms
}

// ChangeSpec changes one setting in a ModelServing's spec. f is the setting's name followed by its arguments, such as
// "image", "decode", "2" or "partition", "50%". The planner simulation documents the notation, under the "set" step.
func ChangeSpec(ms *workloadv1alpha1.ModelServing, f ...string) {
	value := func(i int) *intstr.IntOrString { return new(intstr.Parse(f[i])) }
	rolling := func() *workloadv1alpha1.RollingUpdateConfiguration {
		if ms.Spec.RolloutStrategy == nil {
			ms.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{Type: workloadv1alpha1.ServingGroupRollingUpdate}
		}
		if ms.Spec.RolloutStrategy.RollingUpdateConfiguration == nil {
			ms.Spec.RolloutStrategy.RollingUpdateConfiguration = &workloadv1alpha1.RollingUpdateConfiguration{MaxUnavailable: new(intstr.FromInt32(1))}
		}
		return ms.Spec.RolloutStrategy.RollingUpdateConfiguration
	}
	roles := ms.Spec.Template.Roles
	at := func(name string) *workloadv1alpha1.Role {
		for i := range roles {
			if roles[i].Name == name {
				return &roles[i]
			}
		}
		return &workloadv1alpha1.Role{}
	}
	switch f[0] {
	case "type":
		ms.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{Type: workloadv1alpha1.ServingGroupRollingUpdate}
		if f[1] == "role" {
			ms.Spec.RolloutStrategy.Type = workloadv1alpha1.RoleRollingUpdate
		}
	case "roles":
		for r := range strings.SplitSeq(f[1], ",") {
			ChangeSpec(ms, append([]string{"role"}, strings.Split(r, ":")...)...)
		}
	case "replicas":
		ms.Spec.Replicas = new(int32(parseInt(f[1])))
	case "recovery":
		ms.Spec.RecoveryPolicy = workloadv1alpha1.RecoveryPolicy(f[1])
	case "grace":
		ms.Spec.Template.RestartGracePeriodSeconds = new(int64(parseInt(f[1])))
	case "deadline":
		ms.Spec.Template.ProgressDeadlineSeconds = new(int32(parseInt(f[1])))
	case "minReady":
		ms.Spec.MinReadySeconds = int32(parseInt(f[1]))
	case "history":
		ms.Spec.RevisionHistoryLimit = new(int32(parseInt(f[1])))
	case "paused":
		rolling()
		ms.Spec.RolloutStrategy.Paused = f[1] == "true"
	case "route":
		ms.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{
			Name: "gateway", SectionName: "http", Host: "llm.example.com", DrainSeconds: new(int32(parseInt(f[1]))),
		}
	case "hold":
		ms.Spec.GatewayRef.HoldRolloutOn = f[1]
	case "prefill":
		if ref := ms.Spec.GatewayRef; ref != nil && at(f[1]).Name != "" && f[1] != roles[0].Name {
			ref.PrefillDecode = &workloadv1alpha1.PrefillDecode{Protocol: workloadv1alpha1.ProtocolVLLM, PrefillRole: f[1], DecodeRole: roles[0].Name}
		}
	case "partition":
		rolling().Partition = value(1)
	case "maxUnavailable":
		rolling().MaxUnavailable = value(1)
	case "maxSurge":
		rolling().MaxSurge = value(1)
	case "image":
		r := at(f[1])
		if r.Name == "" {
			return
		}
		r.EntryTemplate.Spec.Containers[0].Image = "llm:" + f[2]
		if r.WorkerTemplate != nil {
			r.WorkerTemplate.Spec.Containers[0].Image = "llm:" + f[2]
		}
	case "roleReplicas":
		at(f[1]).Replicas = new(int32(parseInt(f[2])))
	case "workers":
		if r := at(f[1]); r.Name != "" {
			r.WorkerReplicas = int32(parseInt(f[2]))
			r.WorkerTemplate = new(*r.EntryTemplate.DeepCopy())
		}
	case "rolePartition":
		at(f[1]).Partition = value(2)
	case "roleMaxUnavailable":
		at(f[1]).MaxUnavailable = value(2)
	case "roleMaxSurge":
		at(f[1]).MaxSurge = value(2)
	case "method":
		rolling()
		ms.Spec.RolloutStrategy.UpdateMethod = f[1]
	case "updateDeadline":
		rolling()
		ms.Spec.RolloutStrategy.ProgressDeadlineSeconds = new(int32(parseInt(f[1])))
	case "coordination":
		rolling()
		dependency := ""
		if len(f) > 2 {
			dependency = fmt.Sprintf(`{"role":%q,"dependsOn":[%q]}`, f[2], f[3])
		}
		ms.Spec.RolloutStrategy.RoleCoordination = &apiextensionsv1.JSON{Raw: fmt.Appendf(nil, `{"maxSkew":%q,"dependencies":[%s]}`, f[1], dependency)}
	case "plugin":
		ms.Spec.Plugins = []workloadv1alpha1.PluginSpec{{Name: f[1], Config: &apiextensionsv1.JSON{Raw: []byte(`{"env":[{"name":"LEVEL","value":"1"}]}`)}}}
	case "weights":
		ms.Spec.Weights = nil
		switch model, place, _ := strings.Cut("org/"+f[1], "@"); {
		case f[1] == "none":
		case place == "pod":
			ms.Spec.Weights = &workloadv1alpha1.WeightsSpec{Model: model}
		case place == "node":
			ms.Spec.Weights = &workloadv1alpha1.WeightsSpec{Model: model, HostPath: "/mnt/models"}
		default:
			ms.Spec.Weights = &workloadv1alpha1.WeightsSpec{Model: model, ClaimName: "models"}
		}
	case "model", "name", "port":
		changeEngines(ms, f[0], f[1])
	case "minimum":
		if ms.Spec.Template.GangPolicy == nil {
			ms.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{MinRoleReplicas: map[string]int32{}}
		}
		ms.Spec.Template.GangPolicy.MinRoleReplicas[f[1]] = int32(parseInt(f[2]))
	case "role":
		if at(f[1]).Name == "" {
			r := MakeRole(f[1]).Image("llm:1").Replicas(int32(parseInt(f[2])))
			if n := parseInt(f[3]); n > 0 {
				r.Workers(int32(n))
			}
			ms.Spec.Template.Roles = append(ms.Spec.Template.Roles, r.Obj())
		}
	case "norole":
		if pair := prefilldecode.Of(ms); f[1] == pair.PrefillRole || f[1] == pair.DecodeRole {
			return // Admission rejects the removal of a prefill or decode role.
		}
		var kept []workloadv1alpha1.Role
		for _, r := range roles {
			if r.Name != f[1] {
				kept = append(kept, r)
			}
		}
		if len(kept) > 0 {
			ms.Spec.Template.Roles = kept
		}
	default:
		panic(fmt.Sprintf("cannot set %v", f))
	}
}

// changeEngines makes the entry Pods of all roles run vLLM, and sets vLLM's "model", "name" or "port" to value. A name
// also replaces the models in the gatewayRef.
func changeEngines(ms *workloadv1alpha1.ModelServing, what, value string) {
	for i := range ms.Spec.Template.Roles {
		c := &ms.Spec.Template.Roles[i].EntryTemplate.Spec.Containers[0]
		if c.Command == nil {
			c.Command, c.Args = []string{"vllm", "serve", "$(MODEL_PATH)"}, []string{"--served-model-name=llm", "--port=8000"}
		}
		switch what {
		case "model":
			c.Command[2] = "org/" + value
		case "name":
			c.Args[0] = "--served-model-name=" + value
		case "port":
			c.Args[1], c.Ports = "--port="+value, []corev1.ContainerPort{{ContainerPort: int32(parseInt(value))}}
		}
	}
	if ref := ms.Spec.GatewayRef; ref != nil && what == "name" {
		ref.Models = &[]string{value}
	}
}

func parseInt(s string) int {
	n, err := strconv.Atoi(s)
	if err != nil {
		panic(err)
	}
	return n
}
