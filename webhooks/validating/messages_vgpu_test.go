package validating_test

import (
	"testing"

	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

const (
	oneVGPU          = "resources: {limits: {volcano.sh/vgpu-number: 1}}"
	defaultScheduler = "schedulerName: default-scheduler"
)

func vgpuService(name, spec string, volcano validating.Presence) messageCase {
	state := controlledBy(names.GatewayController)
	state.Volcano = volcano
	return messageCase{name, func() (field.ErrorList, []validating.Warning) {
		return validating.VLLMService(serviceOf(oneVGPU+", "+spec), state)
	}}
}

func vgpuMessages() []messageCase {
	const inInitContainer = "{name: a, entryTemplate: {spec: {initContainers: [{name: i, image: i, " + oneVGPU + "}], containers: [{name: c, image: i, args: [m]}]}}}"
	queued := engineModel("vllm", engineRole("a", 0, "args: [m], "+oneVGPU), defaultScheduler)
	queued.Labels = map[string]string{kueue.LabelQueue: "team"}
	gang := engineModel("vllm", roleWithWorkers(1, "args: [m, -tp=2]", oneVGPU), defaultScheduler)
	gang.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{}
	return []messageCase{
		vgpuService("vGPUs in a VLLMService", "", validating.Present),
		vgpuService("vGPUs on a cluster without Volcano", "", validating.Absent),
		engineCase("vGPUs in an init container", "vllm", inInitContainer, "schedulerName: kai-scheduler"),
		newModel("vGPUs in a Kueue queue", queued),
		newModel("vGPUs in the workers of a Kubernetes gang", gang),
	}
}

func TestVGPUsWithVolcanoGetNoWarning(t *testing.T) {
	expectNoFindings(t,
		vgpuService("a VLLMService", "schedulerName: volcano", validating.Present),
		engineCase("a ModelServing", "vllm", engineRole("a", 0, "args: [m], "+oneVGPU), "schedulerName: volcano"),
	)
}
