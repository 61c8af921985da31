package nodeinventory_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
)

// listed is a cluster with two nodes of two GPUs each, and a Pod that uses one GPU.
type listed struct {
	client.Reader
	nodes []corev1.Node
	pods  []corev1.Pod
	dra   nvidia.Objects
	// refusals has errors by the kind of the list.
	refusals map[string]error
	kinds    []string
}

func gpuPod(name string, gpus int64) corev1.Pod {
	list := corev1.ResourceList{"nvidia.com/gpu": *resource.NewQuantity(gpus, resource.DecimalSI)}
	return corev1.Pod{
		Namespace: "team", Name: name, Labels: map[string]string{kueuepod.LabelQueue: "local", kueuepod.LabelGroup: name},
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Resources: corev1.ResourceRequirements{Requests: list, Limits: list}}}},
	}
}

func newListed() *listed {
	c := &listed{nodes: make([]corev1.Node, 2), pods: []corev1.Pod{gpuPod("chat", 1)}}
	for i := range c.nodes {
		c.nodes[i].Name = fmt.Sprint("node-", i)
		c.nodes[i].Status.Allocatable = corev1.ResourceList{"nvidia.com/gpu": resource.MustParse("2"), corev1.ResourcePods: resource.MustParse("10")}
	}
	c.pods[0].Spec.NodeName, c.pods[0].UID, c.pods[0].ResourceVersion = "node-0", "1", "1"
	return c
}

func (c *listed) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	_, typeName, _ := strings.Cut(fmt.Sprintf("%T", list), ".")
	kind := list.GetObjectKind().GroupVersionKind().Kind
	if kind == "" {
		kind = typeName
	}
	c.kinds = append(c.kinds, kind)
	if err := c.refusals[kind]; err != nil {
		return err
	}
	switch list := list.(type) {
	case *corev1.NodeList:
		list.Items = c.nodes
	case *corev1.PodList:
		list.Items = c.pods
	case *resourcev1.ResourceSliceList:
		list.Items = c.dra.Slices
	case *resourcev1.DeviceClassList:
		list.Items = c.dra.Classes
	case *resourcev1.ResourceClaimList:
		list.Items = c.dra.Claims
	case *resourcev1.ResourceClaimTemplateList:
		list.Items = c.dra.Templates
	}
	return nil
}

func (c *listed) explain(t *testing.T, pod corev1.Pod) string {
	t.Helper()
	found, err := nodeinventory.Read(t.Context(), c, "team")
	if err != nil {
		t.Fatal(err)
	}
	a := found.Explain([]*corev1.Pod{&pod})
	return strings.Join(append(a.Why, capacity.Advice(a.Ways)), " | ")
}

var forbidden = apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("no role"))

func TestAClusterWithoutDRACostsOneList(t *testing.T) {
	for _, err := range []error{nil, &meta.NoKindMatchError{}} {
		c := newListed()
		c.refusals = map[string]error{"ResourceSliceList": err}
		c.explain(t, gpuPod("new", 1))
		if want := []string{"NodeList", "PodList", "ResourceQuotaList", "QueueList", "ResourceSliceList"}; !slices.Equal(c.kinds, want) {
			t.Errorf("with the error %v, got the lists %q, want %q", err, c.kinds, want)
		}
	}
}

func TestReadingDRA(t *testing.T) {
	c, pod := newListed(), gpuPod("new", 3)
	c.dra = *nvidia.Migrate(c.nodes, c.pods)
	c.dra.Request(pod.Namespace, &pod.Spec)
	for kind, want := range map[string]string{
		"":                          "a Pod needs 3 deviceclass/gpu.nvidia.com, but the largest eligible node has 2",
		"ResourceSliceList":         "you do not have permission to list ResourceSlices and DeviceClasses",
		"DeviceClassList":           "you do not have permission to list ResourceSlices and DeviceClasses",
		"ResourceClaimTemplateList": "you do not have permission to list ResourceClaimTemplates",
	} {
		c.refusals = map[string]error{kind: forbidden}
		if got := c.explain(t, pod); !strings.Contains(got, want) {
			t.Errorf("without %q, got %q, want %q", kind, got, want)
		}
	}
	c.refusals = map[string]error{"ResourceClaimList": apierrors.NewTooManyRequests("later", 1)}
	if _, err := nodeinventory.Read(t.Context(), c, ""); !apierrors.IsTooManyRequests(err) {
		t.Errorf("a temporary error became %v", err)
	}
}

func TestASummaryCountsClaims(t *testing.T) {
	for held, want := range map[int]bool{1: true, 2: false} {
		c := newListed()
		c.dra = *nvidia.Migrate(c.nodes, c.pods)
		c.dra.Claims = append(c.dra.Claims, *nvidia.Allocated("other", "notebook", "node-1", []string{"gpu-0", "gpu-1"}[:held]))
		view, err := nodeinventory.ReadSummary(t.Context(), c)
		if err != nil {
			t.Fatal(err)
		}
		if got := view.Cluster.HasRoomToMove(capacity.Move{Pods: []*corev1.Pod{&c.pods[0]}, From: "node-0"}, view.Pods); got != want {
			t.Errorf("with %d GPUs of the other node held, HasRoomToMove returns %t", held, got)
		}
	}
}

func TestTheEstimateSaysThatItLeavesOutKueue(t *testing.T) {
	pod := gpuPod("new", 1)
	pod.Spec.SchedulingGates = []corev1.PodSchedulingGate{{Name: kueuepod.Gate}, {Name: kueuepod.Prefix + "topology"}}
	want := "the nodes have enough capacity, based on requests, selectors and taints | not counted: Kueue's quota and flavors | "
	if got := newListed().explain(t, pod); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	if got := newListed().explain(t, gpuPod("large", 3)); !strings.Contains(got, "not counted: Kueue's quota and flavors") {
		t.Errorf("for a Pod that does not fit, got %s", got)
	}
}
