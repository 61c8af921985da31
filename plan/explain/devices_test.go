package explain_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/testing/fixture"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
)

func TestFailedGPUsAreReportedUnderBothMechanisms(t *testing.T) {
	gpus := func(n string) corev1.ResourceList {
		return corev1.ResourceList{"nvidia.com/gpu": resource.MustParse(n)}
	}
	taint := func(index int) func(*corev1.Node, *nvidia.Objects) {
		return func(_ *corev1.Node, o *nvidia.Objects) {
			o.Slices[0].Spec.Devices[index].Taints = []resourcev1.DeviceTaint{{Key: "xid", Effect: resourcev1.DeviceTaintEffectNoSchedule}}
		}
	}
	addSlice := func(o *nvidia.Objects) { o.Slices = append(o.Slices, *nvidia.Slice("gpu-1", nvidia.H100, 8)) }
	const unhealthy, twice = "Node gpu-1: unhealthy device", "Node gpu-1: GPUs offered twice"
	for name, tc := range map[string]struct {
		usesDRA      bool
		change       func(*corev1.Node, *nvidia.Objects)
		want, absent []string
	}{
		"healthy with the device plugin": {false, func(*corev1.Node, *nvidia.Objects) {}, nil, []string{"Node gpu-1"}},
		"healthy with DRA":               {true, func(*corev1.Node, *nvidia.Objects) {}, nil, []string{"Node gpu-1"}},
		"unhealthy":                      {false, func(n *corev1.Node, _ *nvidia.Objects) { n.Status.Allocatable = gpus("7") }, []string{unhealthy, "1 of its 8"}, nil},
		"its own device is tainted":      {true, taint(0), []string{unhealthy, "gpu-0 has the taint xid:NoSchedule"}, nil},
		"another device is tainted":      {true, taint(7), []string{unhealthy, "gpu-7 has the taint"}, nil},
		"withdrawn": {true, func(_ *corev1.Node, o *nvidia.Objects) {
			o.Slices[0].Spec.Devices = o.Slices[0].Spec.Devices[1:]
		}, []string{unhealthy, "no longer offers device gpu-0"}, nil},
		"the DRA driver is down":  {true, func(_ *corev1.Node, o *nvidia.Objects) { o.Slices = nil }, []string{unhealthy, "no longer offers"}, nil},
		"a claim beside a plugin": {true, func(n *corev1.Node, _ *nvidia.Objects) { n.Status.Allocatable = gpus("8") }, []string{twice}, nil},
		"a limit beside DRA":      {false, func(_ *corev1.Node, o *nvidia.Objects) { addSlice(o) }, []string{twice}, nil},
		"the node has moved to DRA": {false, func(n *corev1.Node, o *nvidia.Objects) {
			n.Status.Allocatable = gpus("0")
			addSlice(o)
		}, []string{twice, "run only one of them"}, []string{"unhealthy"}},
	} {
		t.Run(name, func(t *testing.T) {
			f := fixture.New(t, model(1, 1)).Converge()
			p := f.Pod("ms-0-a-0-0")
			p.Spec.NodeName, p.Spec.Containers[0].Resources = "gpu-1", corev1.ResourceRequirements{Limits: gpus("1"), Requests: gpus("1")}
			nodes := []corev1.Node{{Name: "gpu-1", Status: corev1.NodeStatus{Capacity: gpus("8"), Allocatable: gpus("8")}}}
			pods, objects := []corev1.Pod{*p.Obj()}, &nvidia.Objects{}
			if tc.usesDRA {
				objects = nvidia.Migrate(nodes, pods)
			}
			tc.change(&nodes[0], objects)
			f.Pods, f.Nodes = []*corev1.Pod{&pods[0]}, map[string]*corev1.Node{"gpu-1": &nodes[0]}
			f.Capacity = &capacity.View{DRA: capacity.NewDRA(objects.Read(), pods)}
			for _, got := range allAnswers(f, f.Observed, p.Name)[:3] {
				expectText(t, got, tc.want, tc.absent)
			}
		})
	}
}
