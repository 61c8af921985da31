package serve

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/gangway-serving/gangway/internal/testing/nvidia"
)

const (
	offeredTwice = "offers its GPUs through both the device plugin (nvidia.com/gpu) and DRA"
	inMIGMode    = "whole GPUs that are in MIG mode"
	sharedDevice = "several claims can share a GPU"
)

func TestGPUsThatBothMechanismsOfferGetANote(t *testing.T) {
	w := gpuWorld{world: newDRAWorld(t)}
	node := w.addGPUs("both", nvidia.H100, 8)
	w.onOwnNodes(qwenNow).succeeds("created").lacks(offeredTwice)
	w.addForTest(nvidia.Slice("both", nvidia.H100, 8))
	w.repeats(qwenNow).succeeds(offeredTwice)
	for _, flag := range []string{"", "--dra=false"} {
		w.onOwnNodes(quickStart+"--name=new "+flag).succeeds(offeredTwice, "disable GPU allocation in the DRA driver").admitted()
	}
	w.onOwnNodes(quickStart+"--name=new --dra").succeeds(offeredTwice, "disable the device plugin").claims(1, map[string]int{"both": 8})

	w.setHealthy(node, 0) // The kubelet keeps the resource of a plugin that has been removed.
	w.onOwnNodes(quickStart+"--name=new").succeeds().lacks("device plugin").claims(1, map[string]int{"both": 8})
	w.onOwnNodes(quickStart + "--name=new --gpu-memory=141Gi").succeeds().lacks("device plugin")
}

func TestWholeGPUsInMIGModeAreNotUsed(t *testing.T) {
	underBothMechanisms(t, func(w gpuWorld) {
		divided := w.addGPUs("divided", nvidia.H100, 8)
		w.label(divided, "nvidia.com/mig.config", "all-1g.10gb")
		w.onOwnNodes(qwenNow).fails("node divided offers "+inMIGMode, "disable MIG")
		whole := w.addGPUs("whole", nvidia.H100, 1)
		w.label(whole, "nvidia.com/mig.config", "all-disabled")
		w.onOwnNodes(qwenNow).succeeds("created").lacks(inMIGMode)
		w.wantGPUOn(divided, false)
		w.wantGPUOn(whole, true)
	})
}

func TestTheParentOfAStaticMIGDeviceIsNotClaimed(t *testing.T) {
	w := newDRAWorld(t)
	slice := nvidia.Slice("mixed", nvidia.H100, 2)
	slice.Spec.Devices = append(slice.Spec.Devices, nvidia.MIGSlice("mixed", nvidia.H100, "1g.10gb").Spec.Devices...)
	w.addDRANode(slice)
	w.onOwnNodes(quickStart).succeeds(`["GPU-mixed-0"]`).lacks(inMIGMode, "maxSurge").claims(1, map[string]int{"mixed": 1})
	w.onOwnNodes(quickStart + "--gpus=2").fails(inMIGMode)
}

func sharedSlice(node string, gpus int, byMemory bool) *resourcev1.ResourceSlice {
	slice := nvidia.Slice(node, nvidia.H100, gpus)
	for i := range slice.Spec.Devices {
		nvidia.Share(&slice.Spec.Devices[i], byMemory)
	}
	return slice
}

func TestDevicesThatSeveralClaimsCanShare(t *testing.T) {
	w := newDRAWorld(t)
	w.addDRANode(sharedSlice("shared", 4, false))
	w.onOwnNodes(quickStart).succeeds(sharedDevice, "--gpu-memory-utilization=0.3").lacks("maxSurge").claims(1, map[string]int{"shared": 4})

	mixed := nvidia.Slice("mixed", nvidia.H100, 2)
	nvidia.Share(&mixed.Spec.Devices[0], false)
	w.addDRANode(mixed)
	w.onOwnNodes(quickStart).succeeds().lacks(sharedDevice).claims(1, map[string]int{"mixed": 1})
	w.onOwnNodes(quickStart + "--gpus=4").succeeds(sharedDevice)
}

func TestDevicesThatAreSharedByMemory(t *testing.T) {
	w := newDRAWorld(t)
	w.addDRANode(sharedSlice("shared", 4, true))
	w.onOwnNodes(quickStart).succeeds(sharedDevice, "reserves all of the GPU's memory", "maxSurge").claims(1, map[string]int{"shared": 4})
}

func TestSlicesAndSharesOfTheDevicePluginGetANote(t *testing.T) {
	w := newWorld(t)
	w.addNode("shared", "nvidia.com/gpu", 4, h100Labels+",nvidia.com/gpu.replicas=4")
	w.onOwnNodes(quickStart + "-- --gpu-memory-utilization=0.3").succeeds("note: the GPUs are time-sliced")
	w.addNode("mig", "nvidia.com/mig-3g.40gb", 2, "nvidia.com/mig-3g.40gb.memory=40192")
	w.onOwnNodes(quickStart).succeeds("note: each replica gets the MIG slice 3g.40gb")
	w.onOwnNodes(quickStart + "--gpu-memory=80Gi").succeeds().lacks("MIG")
}

// The driver lists 18 slices of the GPU, but only two with 40 GB can exist together.
func TestDynamicMIGCountsOnlySlicesThatCanExistTogether(t *testing.T) {
	const command = "org/midsize --dry-run "
	w := newDRAWorld(t)
	w.serveSized("org/midsize", 28)
	w.setMemory(w.addDRANode(nvidia.DynamicMIGSlice("mig")), "60Gi")
	// Each Pod gets half of 54 GiB.
	w.onOwnNodes(command+"--kv-offload=auto").succeeds("MIG slice 3g.40gb", "memory: 27Gi").claims(1, map[string]int{"mig": 2})
	w.onOwnNodes(command + "--replicas=3").succeeds("capacity for only 2 of the 3 replicas").lacks("maxSurge")
	w.onOwnNodes(command+"--gpu-memory=80Gi").succeeds().lacks("MIG").claims(1, map[string]int{"mig": 1})
}

// setHealthy sets the number of GPUs that a device plugin reports as healthy.
func (w *world) setHealthy(node *corev1.Node, count int) {
	w.Helper()
	node.Status.Allocatable["nvidia.com/gpu"] = *resource.NewQuantity(int64(count), resource.DecimalSI)
	w.must(server.Client.Status().Update(w.Context(), node))
}

// failGPUs leaves a node with some healthy GPUs. The DRA driver taints the others, or withdraws them from its slice.
func (w gpuWorld) failGPUs(node *corev1.Node, healthy int, withdraws bool) {
	w.Helper()
	if !w.usesDRA {
		w.setHealthy(node, healthy)
		return
	}
	w.changeDevices(node, func(all []resourcev1.Device) []resourcev1.Device {
		if withdraws {
			return all[:healthy]
		}
		for i := healthy; i < len(all); i++ {
			all[i].Taints = []resourcev1.DeviceTaint{{Key: "gpu.nvidia.com/xid", Effect: resourcev1.DeviceTaintEffectNoSchedule}}
		}
		return all
	})
}

func TestUnhealthyGPUsAreNotCounted(t *testing.T) {
	underBothMechanisms(t, func(w gpuWorld) {
		cause := "of the 4 nvidia.com/gpu on h100 are healthy"
		if w.usesDRA {
			cause = "on h100 are tainted"
		}
		node := w.addGPUs("h100", nvidia.H100, 4)
		w.failGPUs(node, 2, false)
		w.onOwnNodes(quickStart + "--replicas=3").succeeds("capacity for only 2 of the 3 replicas")
		w.onOwnNodes(quickStart+"--gpus=4").fails("1 node with 2 GPUs each", cause)
		w.failGPUs(node, 0, false)
		w.onOwnNodes(quickStart).fails(cause)
		w.onOwnNodes(quickStart + "--gpu-memory=80Gi").succeeds(cause)
		w.addGPUs("a100", nvidia.A100, 1)
		w.onOwnNodes(quickStart).succeeds("1 x 80 GiB").lacks(cause)
	})
}

func TestWithdrawnGPUsAreNotCounted(t *testing.T) {
	underBothMechanisms(t, func(w gpuWorld) {
		node := w.addGPUs("h100", nvidia.H100, 4)
		w.onOwnNodes(qwenNow).succeeds("created")
		w.failGPUs(node, 2, true)
		w.repeats(qwenNow)
		w.onOwnNodes(quickStart + "--gpus=4").fails("1 node with 2 GPUs each")
		if w.usesDRA {
			w.changeDevices(node, func([]resourcev1.Device) []resourcev1.Device { return nil })
			w.onOwnNodes(qwenNow).fails("check their DRA driver")
		}
	})
}

func TestTaintedAndCordonedGPUNodes(t *testing.T) {
	underBothMechanisms(t, func(w gpuWorld) {
		node := w.addGPUs("h100", nvidia.H100, 4)
		node.Spec.Taints = []corev1.Taint{{Key: "team", Effect: corev1.TaintEffectNoSchedule}, {Key: "nvidia.com/gpu", Effect: corev1.TaintEffectNoSchedule}}
		node.Spec.Unschedulable = true
		w.must(server.Client.Update(w.Context(), node))
		w.onOwnNodes(quickStart).fails("add --tolerate=team")
		w.onOwnNodes(quickStart+"--tolerate=team").succeeds("{key: nvidia.com/gpu, operator: Exists}", "cordoned or not Ready")
	})
}
