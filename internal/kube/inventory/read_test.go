package inventory_test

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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/kube/inventory"
	"github.com/gangway-serving/gangway/internal/spec/kueuepod"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
)

// listed is a cluster with two nodes of two GPUs each, and a Pod that uses one GPU.
type listed struct {
	client.Reader
	nodes []corev1.Node
	pods  []corev1.Pod
	dra   nvidia.Objects
	// custom has the items of unstructured lists in YAML, and refusals has errors. Both are keyed by the kind of the list.
	custom   map[string]string
	refusals map[string]error
	kinds    []string
}

func gpuPod(name string, gpus int64) corev1.Pod {
	list := corev1.ResourceList{"nvidia.com/gpu": *resource.NewQuantity(gpus, resource.DecimalSI)}
	return corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: name, Labels: map[string]string{kueuepod.LabelQueue: "local", kueuepod.LabelGroup: name}},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Resources: corev1.ResourceRequirements{Requests: list, Limits: list}}}},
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
	case *unstructured.UnstructuredList:
		var items []map[string]any
		err := yaml.Unmarshal([]byte(c.custom[kind]), &items)
		for _, item := range items {
			list.Items = append(list.Items, unstructured.Unstructured{Object: item})
		}
		return err
	}
	return nil
}

func (c *listed) explain(t *testing.T, pod corev1.Pod) string {
	t.Helper()
	found, err := inventory.Read(t.Context(), c, "team")
	if err != nil {
		t.Fatal(err)
	}
	a := found.Explain([]*corev1.Pod{&pod})
	return strings.Join(append(a.Why, capacity.Advice(a.Ways)), " | ")
}

var forbidden = apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("no role"))

func TestAClusterWithoutDRAOrKueueCostsOneListForEach(t *testing.T) {
	for _, err := range []error{nil, &meta.NoKindMatchError{}} {
		c := newListed()
		c.refusals = map[string]error{"ResourceSliceList": err, "LocalQueueList": err}
		c.explain(t, gpuPod("new", 1))
		if want := []string{"NodeList", "PodList", "ResourceQuotaList", "QueueList", "LocalQueueList", "ResourceSliceList"}; !slices.Equal(c.kinds, want) {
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
	if _, err := inventory.Read(t.Context(), c, ""); !apierrors.IsTooManyRequests(err) {
		t.Errorf("a temporary error became %v", err)
	}
}

func TestASummaryCountsClaims(t *testing.T) {
	for held, want := range map[int]bool{1: true, 2: false} {
		c := newListed()
		c.dra = *nvidia.Migrate(c.nodes, c.pods)
		c.dra.Claims = append(c.dra.Claims, *nvidia.Allocated("other", "notebook", "node-1", []string{"gpu-0", "gpu-1"}[:held]))
		view, err := inventory.ReadSummary(t.Context(), c)
		if err != nil {
			t.Fatal(err)
		}
		if got := view.Cluster.HasRoomToMove(capacity.Move{Pods: []*corev1.Pod{&c.pods[0]}, From: "node-0"}, view.Pods); got != want {
			t.Errorf("with %d GPUs of the other node held, HasRoomToMove returns %t", held, got)
		}
	}
}

func TestKueueQuota(t *testing.T) {
	const (
		fits    = "the nodes have enough capacity, based on requests, selectors and taints | "
		flavor  = "{resources: [{name: nvidia.com/gpu, nominalQuota: 2}]}"
		limited = "{resources: [{name: nvidia.com/gpu, nominalQuota: 1, borrowingLimit: '1'}]}"
		full    = "ClusterQueue gpus has 0 of nvidia.com/gpu left, but 1 is needed; the limit is 2, of which job/train is using 1 and pod/chat is using 1 | " +
			fits + "raise the ClusterQueue's nominalQuota, or stop pod/chat"
		admission = "admission: {clusterQueue: gpus, podSetAssignments: [{resourceUsage: {nvidia.com/gpu: '1'}}]}"
	)
	for name, tc := range map[string]struct{ flavors, spec, active, refused, want string }{
		"a full queue":             {flavors: flavor, want: full},
		"a borrowing limit":        {flavors: limited, spec: "cohortName: all", want: strings.Replace(full, fits, fits+"not counted: how much quota Kueue can borrow or must lend | ", 1)},
		"unlimited borrowing":      {flavors: flavor, spec: "cohortName: all", want: fits + "not counted: how much quota Kueue can borrow or must lend | "},
		"two flavors":              {flavors: flavor + "," + flavor, want: fits + "not counted: how Kueue's quota is divided among flavors | "},
		"an inactive queue":        {flavors: flavor, active: "False", want: fits + "not counted: Kueue's quota (the queue local is missing or inactive) | "},
		"Workloads cannot be read": {flavors: flavor, refused: "WorkloadList", want: fits + "not counted: Kueue's quota (its queues and Workloads cannot be read) | "},
	} {
		c := newListed()
		c.refusals, c.custom = map[string]error{tc.refused: forbidden}, map[string]string{
			"LocalQueueList":   fmt.Sprintf("[{metadata: {namespace: team, name: local}, spec: {clusterQueue: gpus}, status: {conditions: [{type: Active, status: '%s'}]}}]", tc.active),
			"ClusterQueueList": fmt.Sprintf("[{metadata: {name: gpus}, spec: {resourceGroups: [{flavors: [%s]}], %s}}]", tc.flavors, tc.spec),
			"WorkloadList": fmt.Sprintf(`
- {metadata: {namespace: team, name: chat, ownerReferences: [{kind: Pod, name: chat}]}, status: {%s}}
- {metadata: {namespace: team, name: job-train, ownerReferences: [{kind: Job, name: train, controller: true}]}, status: {%[1]s}}
- {metadata: {namespace: team, name: job-done}, status: {%[1]s, conditions: [{type: Finished, status: 'True'}]}}`, admission),
		}
		pod := gpuPod("new", 1)
		pod.Spec.SchedulingGates = []corev1.PodSchedulingGate{{Name: kueuepod.Gate}, {Name: kueuepod.Prefix + "topology"}}
		if got := c.explain(t, pod); got != tc.want {
			t.Errorf("%s: got\n%s\nwant\n%s", name, got, tc.want)
		}
	}
}
