package kueuequota

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/plan/names"
)

// lister has the items of each kind of list in YAML.
type lister struct {
	client.Reader
	items map[string]string
	err   error
}

func (l lister) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	all := list.(*unstructured.UnstructuredList)
	var items []map[string]any
	err := yaml.Unmarshal([]byte(l.items[all.GetKind()]), &items)
	for _, item := range items {
		all.Items = append(all.Items, unstructured.Unstructured{Object: item})
	}
	return errors.Join(l.err, err)
}

// read returns a ClusterQueue with two GPU flavors, and a separate flavor for CPUs.
func read(t *testing.T, workloads string, pods ...corev1.Pod) Objects {
	t.Helper()
	o, err := Read(t.Context(), lister{items: map[string]string{
		"WorkloadList": workloads,
		"LocalQueueList": `
- {metadata: {namespace: a, name: local}, spec: {clusterQueue: gpus}}
- {metadata: {namespace: b, name: other}, spec: {clusterQueue: gpus}}
- {metadata: {namespace: b, name: stopped}, spec: {clusterQueue: gpus}, status: {conditions: [{type: Active, status: 'False'}]}}`,
		"ClusterQueueList": `
- metadata: {name: gpus}
  spec:
    resourceGroups:
    - {coveredResources: [gpu], flavors: [{name: a100}, {name: h100}]}
    - {coveredResources: [cpu], flavors: [{name: any}]}`,
		"ResourceFlavorList": `
- {metadata: {name: a100}, spec: {nodeLabels: {gpu: a100}}}
- {metadata: {name: h100}, spec: {nodeLabels: {gpu: h100}}}
- {metadata: {name: any}}`,
	}})
	if err != nil {
		t.Fatal(err)
	}
	o.Resolve(pods)
	return o
}

// The messages have the wording of Kueue 0.19.
func TestOptions(t *testing.T) {
	const entry, worker = "couldn't assign flavors to pod set entry: ", "; couldn't assign flavors to pod set worker: "
	lacks := func(name, flavor, amount string) string {
		return fmt.Sprintf("insufficient unused quota for %s in flavor %s, %s more needed", name, flavor, amount)
	}
	const (
		notH100  = "flavor h100 doesn't match node affinity, "
		tooLarge = "insufficient quota for gpu in flavor a100, previously considered podsets requests (2) + current podset request (2) > maximum capacity (3)"
	)
	for name, c := range map[string]struct {
		message, podSetGroup string
		verdict              AdmissionState
		// want has the flavors of the entry Pod and the worker, and the shortfalls.
		want []string
	}{
		"only the worker lacks quota": {
			message: worker[2:] + notH100 + lacks("gpu", "a100", "1"), verdict: LacksCapacity,
			want: []string{"a100 a100 map[{a100 gpu}:1]", "h100 a100 map[{a100 gpu}:1]"},
		},
		"Kueue assumes that the entry Pod gets the first flavor": {
			message: entry + lacks("gpu", "a100", "2") + ", " + lacks("gpu", "h100", "1") + worker + lacks("gpu", "a100", "4") + ", " + lacks("gpu", "h100", "1"),
			verdict: LacksCapacity, want: []string{"a100 a100 map[{a100 gpu}:4]", "h100 h100 map[{h100 gpu}:3]"},
		},
		"the PodSets are evaluated together": {
			message: entry + notH100 + lacks("gpu", "a100", "3") + worker + notH100 + lacks("gpu", "a100", "3"), podSetGroup: "server",
			verdict: LacksCapacity, want: []string{"a100 a100 map[{a100 gpu}:3]"},
		},
		"the PodSets need different flavors": {
			message: entry + notH100 + lacks("gpu", "a100", "2") + worker + "untolerated taint {gpu  NoSchedule <nil>} in flavor a100, " + lacks("gpu", "h100", "1"),
			verdict: LacksCapacity, want: []string{"a100 h100 map[{a100 gpu}:2 {h100 gpu}:1]"},
		},
		"another resource group lacks quota": {
			message: entry + lacks("cpu", "any", "500m"), verdict: LacksCapacity,
			want: []string{"a100 a100 map[{any cpu}:1500]", "h100 h100 map[{any cpu}:1500]"},
		},
		"the nodes are full": {
			message: entry + `topology "zones" doesn't allow to fit any of 1 pod(s)`, verdict: LacksCapacity,
			want: []string{"a100 a100 map[]", "h100 h100 map[]"},
		},
		"the PodSets together exceed the quota": {message: entry + notH100 + lacks("gpu", "a100", "1") + worker + notH100 + tooLarge, verdict: LacksCapacity},
		"Kueue preempts":                        {message: entry + lacks("gpu", "a100", "1") + ". Pending the preemption of 1 workload(s)", verdict: Preempting},
		"a resource is not covered":             {message: entry + lacks("gpu", "a100", "1") + worker + "resource x unavailable in ClusterQueue", verdict: Rejected},
		"the queue is missing":                  {message: "LocalQueue local doesn't exist", verdict: Rejected},
	} {
		pods := make([]corev1.Pod, 2)
		for i, podSet := range []string{"entry", "worker"} {
			pods[i].ObjectMeta = metav1.ObjectMeta{
				Namespace: "a", Labels: map[string]string{kueuepod.LabelGroup: "llm", names.LabelEntry: fmt.Sprint(i == 0)},
				Annotations: map[string]string{kueuepod.AnnotationPodSet: podSet},
			}
		}
		o := read(t, fmt.Sprintf(`
- metadata: {namespace: a, name: llm}
  spec: {queueName: local, podSets: [{name: entry, topologyRequest: &group {podSetGroupName: %q}}, {name: worker, topologyRequest: *group}]}
  status:
    conditions: [{type: QuotaReserved, status: 'False', message: %q}]
    resourceRequests: [{name: entry, resources: &requests {gpu: '2', cpu: '1'}}, {name: worker, resources: *requests}]`, c.podSetGroup, c.message), pods...)
		w := &o.Workloads[0]
		if w.AdmissionState() != c.verdict {
			t.Errorf("%s: got the verdict %d, want %d", name, w.AdmissionState(), c.verdict)
		}
		if c.verdict != LacksCapacity {
			continue
		}
		var got []string
		for _, option := range o.Options(w, w.ClusterQueue, w.Pods) {
			got = append(got, fmt.Sprintf("%s %s %v", option.Pods[0].Spec.NodeSelector["gpu"], option.Pods[1].Spec.NodeSelector["gpu"], option.Shortfalls))
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestWhichWorkloadsWaitInAClusterQueue(t *testing.T) {
	o := read(t, `
- {metadata: {namespace: b, name: other-queue}, spec: {queueName: other}}
- {metadata: {namespace: b, name: stopped-queue}, spec: {queueName: stopped}}
- {metadata: {namespace: b, name: missing-queue}, spec: {queueName: local}}
- {metadata: {namespace: a, name: deactivated}, spec: {queueName: local, active: false}}
- {metadata: {namespace: a, name: finished}, spec: {queueName: local}, status: {conditions: [{type: Finished, status: 'True'}]}}
- {metadata: {namespace: a, name: running}, status: {admission: {clusterQueue: gpus}, conditions: [{type: QuotaReserved, status: 'True'}]}}
- metadata: {namespace: a, name: evicted}
  status: {admission: {clusterQueue: gpus}, conditions: [{type: QuotaReserved, status: 'True'}, {type: Evicted, status: 'True'}]}`)
	var got []string
	for i := range o.Workloads {
		if w := &o.Workloads[i]; w.ClusterQueue == "gpus" && w.IsWaiting() {
			got = append(got, w.Name)
		}
	}
	if want := []string{"other-queue", "evicted"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestReadFailsOnlyForTemporaryErrors(t *testing.T) {
	if o, err := Read(t.Context(), lister{err: apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("no role"))}); err != nil || !o.IsForbidden {
		t.Errorf("without permission, got %+v and %v", o, err)
	}
	if o, err := Read(t.Context(), lister{err: &meta.NoKindMatchError{}}); err != nil || o.IsForbidden {
		t.Errorf("without Kueue, got %+v and %v", o, err)
	}
	if _, err := Read(t.Context(), lister{err: apierrors.NewTooManyRequests("later", 1)}); !apierrors.IsTooManyRequests(err) {
		t.Errorf("a temporary error became %v", err)
	}
}
