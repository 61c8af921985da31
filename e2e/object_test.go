package e2e

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

func create(t *testing.T, objects ...client.Object) {
	t.Helper()
	for _, o := range objects {
		if err := k8s.Create(t.Context(), o); err != nil {
			t.Fatalf("create %T %q: %v", o, o.GetName(), err)
		}
	}
}

// limitPods creates a ResourceQuota, and waits for its status. Until then, the API server admits any number of Pods.
func limitPods(t *testing.T, namespace, name string, limit int64) *corev1.ResourceQuota {
	t.Helper()
	quota := &corev1.ResourceQuota{Namespace: namespace, Name: name}
	quota.Spec.Hard = corev1.ResourceList{corev1.ResourcePods: *resource.NewQuantity(limit, resource.DecimalSI)}
	create(t, quota)
	gangwaytesting.Eventually(t, "the quota is in effect", func(ctx context.Context) error {
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(quota), quota); err != nil {
			return err
		}
		return gangwaytesting.Equal(1, len(quota.Status.Used))
	})
	return quota
}

// createRejected creates an object that the API server must reject, and returns the error message.
func createRejected(t *testing.T, o client.Object) string {
	t.Helper()
	err := k8s.Create(t.Context(), o)
	if err == nil {
		t.Fatalf("%T %q was accepted", o, o.GetName())
	}
	if !apierrors.IsInvalid(err) && !apierrors.IsForbidden(err) {
		t.Fatalf("want status Invalid or Forbidden, got %v", err)
	}
	return err.Error()
}

// remove deletes an object.
func remove(t *testing.T, o client.Object, options ...client.DeleteOption) {
	t.Helper()
	if err := k8s.Delete(t.Context(), o, options...); err != nil {
		t.Fatalf("delete %T %q: %v", o, o.GetName(), err)
	}
}

// edit reads a ModelServing, changes it and updates it. It retries on a conflict.
func edit(t *testing.T, ms *workloadv1alpha1.ModelServing, change func(*workloadv1alpha1.ModelServing)) {
	t.Helper()
	// On a slow machine, Gangway updates the status several times between the read and the update.
	backoff := wait.Backoff{Steps: 20, Duration: 10 * time.Millisecond, Factor: 1.3, Jitter: 0.5}
	err := retry.RetryOnConflict(backoff, func() error {
		if err := k8s.Get(t.Context(), client.ObjectKeyFromObject(ms), ms); err != nil {
			return err
		}
		change(ms)
		return k8s.Update(t.Context(), ms)
	})
	if err != nil {
		t.Fatalf("update ModelServing %q: %v", ms.Name, err)
	}
}

// listObjects lists the objects of the kinds of the lists in a Namespace.
func listObjects(t *testing.T, namespace string, lists ...client.ObjectList) []client.Object {
	t.Helper()
	var objects []client.Object
	for _, list := range lists {
		if err := k8s.List(t.Context(), list, client.InNamespace(namespace)); err != nil {
			t.Fatal(err)
		}
		items, err := meta.ExtractList(list)
		if err != nil {
			t.Fatal(err)
		}
		for _, item := range items {
			objects = append(objects, item.(client.Object))
		}
	}
	return objects
}

// pods lists the Pods of a ModelServing that have all of the labels, sorted by name.
func pods(ctx context.Context, ms *workloadv1alpha1.ModelServing, labels map[string]string) ([]corev1.Pod, error) {
	var list corev1.PodList
	match := client.MatchingLabels{names.LabelModelServing: ms.Name}
	maps.Copy(match, labels)
	if err := k8s.List(ctx, &list, client.InNamespace(ms.Namespace), match); err != nil {
		return nil, fmt.Errorf("list the Pods of %q: %w", ms.Name, err)
	}
	slices.SortFunc(list.Items, func(a, b corev1.Pod) int { return strings.Compare(a.Name, b.Name) })
	return list.Items, nil
}

func mustPods(t *testing.T, ms *workloadv1alpha1.ModelServing, labels map[string]string) []corev1.Pod {
	t.Helper()
	list, err := pods(t.Context(), ms, labels)
	if err != nil {
		t.Fatal(err)
	}
	return list
}

func uids(list []corev1.Pod) map[string]types.UID {
	m := map[string]types.UID{}
	for _, p := range list {
		m[p.Name] = p.UID
	}
	return m
}

// checkImage fails the test for each Pod that runs another image.
func checkImage(t *testing.T, list []corev1.Pod, want string) {
	t.Helper()
	for _, p := range list {
		if got := p.Spec.Containers[0].Image; got != want {
			t.Errorf("Pod %q runs image %s, want %s", p.Name, got, want)
		}
	}
}

func podReady(p *corev1.Pod) bool {
	for _, c := range p.Status.Conditions {
		if c.Type == corev1.PodReady {
			return c.Status == corev1.ConditionTrue && p.DeletionTimestamp == nil
		}
	}
	return false
}

func inGroup(group string) func(corev1.Pod) bool {
	return func(p corev1.Pod) bool { return p.Labels[names.LabelGroup] == group }
}

func hasName(name string) func(corev1.Pod) bool {
	return func(p corev1.Pod) bool { return p.Name == name }
}

// checkNode fails the test for each Pod that runs on another node.
func checkNode(t *testing.T, list []corev1.Pod, want string) {
	t.Helper()
	for _, p := range list {
		if got := p.Spec.NodeName; got != want {
			t.Errorf("Pod %q runs on node %s, want %s", p.Name, got, want)
		}
	}
}

// workerNodes returns the names of the nodes without a control plane.
func workerNodes(t *testing.T) (list []string) {
	t.Helper()
	var nodes corev1.NodeList
	if err := k8s.List(t.Context(), &nodes); err != nil {
		t.Fatal(err)
	}
	for i := range nodes.Items {
		if _, ok := nodes.Items[i].Labels["node-role.kubernetes.io/control-plane"]; !ok {
			list = append(list, nodes.Items[i].Name)
		}
	}
	if len(list) < 2 {
		t.Fatalf("the nodes are %v; the test requires two", list)
	}
	return list
}

func podGroup(t *testing.T, ms *workloadv1alpha1.ModelServing, group string) *schedulingv1beta1.PodGroup {
	t.Helper()
	pg := &schedulingv1beta1.PodGroup{}
	if err := k8s.Get(t.Context(), client.ObjectKey{Namespace: ms.Namespace, Name: group}, pg); err != nil {
		t.Fatal(err)
	}
	return pg
}

// contents returns each ModelServing in the Namespace of ms, and the objects that they own. They are YAML, so that a
// difference shows who has written what.
func contents(t *testing.T, ms *workloadv1alpha1.ModelServing) map[string]string {
	t.Helper()
	return describeObjects(t, ms, func(o client.Object) string {
		if pod, ok := o.(*corev1.Pod); ok {
			dropLateStatus(pod)
		}
		text, err := yaml.Marshal(o)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	})
}

// dropLateStatus removes what a kubelet still writes long after a Pod is Ready, and the traces of that write.
func dropLateStatus(pod *corev1.Pod) {
	pod.ResourceVersion, pod.Status.Resources, pod.Status.ObservedGeneration = "", nil, 0
	for i := range pod.Status.Conditions {
		pod.Status.Conditions[i].ObservedGeneration = 0
	}
	pod.ManagedFields = slices.DeleteFunc(pod.ManagedFields, func(e metav1.ManagedFieldsEntry) bool { return e.Manager == "kubelet" })
}

// writtenByGangway returns the UID of the same objects, and when Gangway last changed them. The kubelet, for example,
// updates the status of a Pod at any time.
func writtenByGangway(t *testing.T, ms *workloadv1alpha1.ModelServing) map[string]string {
	t.Helper()
	return describeObjects(t, ms, func(o client.Object) string {
		var last time.Time
		for _, entry := range o.GetManagedFields() {
			if entry.Manager == "gangway" && entry.Time.After(last) {
				last = entry.Time.Time
			}
		}
		if last.IsZero() {
			t.Errorf("%T %q has no field of Gangway", o, o.GetName())
		}
		return last.String()
	})
}

func describeObjects(t *testing.T, ms *workloadv1alpha1.ModelServing, version func(client.Object) string) map[string]string {
	t.Helper()
	versions := map[string]string{}
	for _, o := range listObjects(t, ms.Namespace, &workloadv1alpha1.ModelServingList{}, &corev1.PodList{}, &corev1.ServiceList{},
		&schedulingv1beta1.PodGroupList{}, &appsv1.ControllerRevisionList{}) {
		versions[fmt.Sprintf("%T %s", o, o.GetName())] = string(o.GetUID()) + "@" + version(o)
	}
	return versions
}

// mustContain fails the test for each text that the output does not contain.
func mustContain(t *testing.T, output string, wants ...string) {
	t.Helper()
	for _, want := range wants {
		if !strings.Contains(output, want) {
			t.Errorf("%q is missing in: %s", want, output)
		}
	}
}
