package webhooks_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// groupPod returns a Pod of the first group of a ModelServing, without scheduler and gang annotations.
func groupPod(ms *workloadv1alpha1.ModelServing, name string) *corev1.Pod {
	return &corev1.Pod{
		Name: name, Namespace: ms.Namespace,
		Labels: map[string]string{
			names.LabelModelServing: ms.Name, names.LabelGroup: names.Group(ms.Name, 0), names.LabelRole: "prefill",
		},
		OwnerReferences: []metav1.OwnerReference{{
			APIVersion: workloadv1alpha1.GroupVersion.String(), Kind: workloadv1alpha1.ModelServingKind,
			Name: ms.Name, UID: ms.UID, Controller: new(true),
		}},
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "server", Image: "a"}}},
	}
}

func plainPod(ns, name string) *corev1.Pod {
	return &corev1.Pod{
		Name: name, Namespace: ns,
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "server", Image: "a"}}},
	}
}

func TestPodIsAssignedToItsGang(t *testing.T) {
	cluster := sharedCluster(t)
	ns := cluster.Namespace(t, nil)
	ms := in(ns, valid("sample"))
	if err := cluster.Client.Create(t.Context(), ms); err != nil {
		t.Fatal(err)
	}
	pod := groupPod(ms, "sample-0-prefill-0-0")
	pod.Annotations = map[string]string{"a": "b", names.AnnotationGroupName: "sample-7"}
	dry := pod.DeepCopy()
	if err := cluster.Client.Create(t.Context(), dry, client.DryRunAll); err != nil {
		t.Fatal(err)
	}
	if err := cluster.Client.Create(t.Context(), pod); err != nil {
		t.Fatal(err)
	}
	want := map[string]string{"a": "b", "scheduling.k8s.io/group-name": "sample-0", "volcano.sh/task-spec": "prefill"}
	for _, p := range []*corev1.Pod{dry, pod} {
		if diff := cmp.Diff(want, p.Annotations); diff != "" {
			t.Errorf("annotations (-want +got):\n%s", diff)
		}
		if p.Spec.SchedulerName != "volcano" {
			t.Errorf("scheduler %q", p.Spec.SchedulerName)
		}
	}
}

// TestPodIsAssignedWhileCacheIsStale creates Pods of ModelServings that the manager's cache does not have.
func TestPodIsAssignedWhileCacheIsStale(t *testing.T) {
	cluster := sharedCluster(t)
	ns := cluster.Namespace(t, nil)
	cluster.pauseCache(t)
	for i := range 3 {
		ms := in(ns, valid("sample"))
		ms.Spec.SchedulerName = numbered("scheduler-", i)
		if err := cluster.Client.Create(t.Context(), ms); err != nil {
			t.Fatal(err)
		}
		pod := groupPod(ms, numbered("sample-0-prefill-0-", i))
		if err := cluster.Client.Create(t.Context(), pod); err != nil {
			t.Fatalf("Pod %d: %v", i, err)
		}
		if pod.Spec.SchedulerName != ms.Spec.SchedulerName || len(pod.Annotations) > 0 {
			t.Errorf("Pod %d: scheduler %q, annotations %v", i, pod.Spec.SchedulerName, pod.Annotations)
		}
		if err := cluster.Client.Delete(t.Context(), ms); err != nil { // The next ModelServing has another UID.
			t.Fatal(err)
		}
	}
}

func TestPodOfAnotherOwnerIsRejected(t *testing.T) {
	cluster := sharedCluster(t)
	ns := cluster.Namespace(t, nil)
	ms, other := in(ns, valid("sample")), in(ns, valid("other"))
	for _, obj := range []client.Object{ms, other} {
		if err := cluster.Client.Create(t.Context(), obj); err != nil {
			t.Fatal(err)
		}
	}
	for _, tc := range []struct {
		name   string
		change func(*corev1.Pod)
		want   string
	}{
		{"no owner", func(p *corev1.Pod) { p.OwnerReferences = nil }, "must be controlled by its ModelServing"},
		{"owner reference with another UID", func(p *corev1.Pod) { p.OwnerReferences[0].UID = "forged" }, `with UID "forged"`},
		{"owner that does not exist", func(p *corev1.Pod) { p.OwnerReferences[0].Name = "nothing" }, "does not exist"},
		{"owner of another kind", func(p *corev1.Pod) {
			p.OwnerReferences[0].APIVersion, p.OwnerReferences[0].Kind = "apps/v1", "ReplicaSet"
		}, "must be controlled by its ModelServing"},
		{"label of another ModelServing's group", func(p *corev1.Pod) { p.Labels[names.LabelGroup] = "other-0" }, `use a value such as "sample-0"`},
		{"owner that does not match the labels", func(p *corev1.Pod) {
			p.OwnerReferences[0].Name, p.OwnerReferences[0].UID = other.Name, other.UID
		}, `use "other"`},
		{"no role label", func(p *corev1.Pod) { delete(p.Labels, names.LabelRole) }, "add the role"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			pod := groupPod(ms, "other")
			tc.change(pod)
			err := cluster.Client.Create(t.Context(), pod)
			if !apierrors.IsForbidden(err) || !strings.Contains(err.Error(), tc.want) {
				t.Errorf("want reason Forbidden and %q in the message, got: %v", tc.want, err)
			}
		})
	}
}

// gangwayUser is the user name of the ServiceAccount in config/rbac.
const gangwayUser = "system:serviceaccount:gangway-system:gangway"

// TestWebhookChecksOnlyPodsOfOtherClients creates a Pod that the webhook rejects. The API server does not send
// Pods of Gangway to the webhook.
func TestWebhookChecksOnlyPodsOfOtherClients(t *testing.T) {
	cluster := sharedCluster(t)
	ns := cluster.Namespace(t, nil)
	ms := in(ns, valid("sample"))
	if err := cluster.Client.Create(t.Context(), ms); err != nil {
		t.Fatal(err)
	}
	pod := groupPod(ms, "sample-0-prefill-0-0")
	pod.OwnerReferences = nil
	for user, allowed := range map[string]bool{
		gangwayUser: true,
		"system:serviceaccount:" + ns + ":gangway":     false,
		"system:serviceaccount:gangway-system:default": false,
		"admin": false,
	} {
		err := cluster.userClient(t, user).Create(t.Context(), pod.DeepCopy(), client.DryRunAll)
		if allowed && err != nil || !allowed && (!apierrors.IsForbidden(err) || !strings.Contains(err.Error(), "must be controlled")) {
			t.Errorf("%s: error %v, want allowed: %t", user, err, allowed)
		}
	}
}

// userClient returns a client with that user name and all permissions.
func (b *testCluster) userClient(t testing.TB, name string) client.Client {
	t.Helper()
	user, err := b.Environment.AddUser(envtest.User{Name: name, Groups: []string{"system:masters"}}, &rest.Config{QPS: -1})
	if err != nil {
		t.Fatal(err)
	}
	c, err := client.New(user.Config(), client.Options{Scheme: b.Environment.Scheme})
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// TestStoppedWebhooks checks which requests fail while the webhooks are stopped, and which succeed.
func TestStoppedWebhooks(t *testing.T) {
	cluster := sharedCluster(t)
	ns := cluster.Namespace(t, nil)
	ms := in(ns, valid("sample"))
	deleted := in(ns, valid("deleted"))
	deleted.Finalizers = []string{"example.com/keep"}
	for _, obj := range []client.Object{ms, deleted} {
		if err := cluster.Client.Create(t.Context(), obj); err != nil {
			t.Fatal(err)
		}
	}
	system := &corev1.Namespace{Name: "gangway-system"}
	if err := cluster.Client.Create(t.Context(), system); client.IgnoreAlreadyExists(err) != nil {
		t.Fatal(err)
	}
	if err := cluster.halt(); err != nil {
		t.Fatal(err)
	}
	restart := func() {
		if cluster.manager == nil {
			if err := cluster.start(); err != nil {
				t.Fatal(err)
			}
		}
	}
	defer restart()

	t.Run("other Pods are created", func(t *testing.T) {
		labelled := plainPod(ns, "one-label")
		labelled.Labels = map[string]string{names.LabelModelServing: "sample"}
		for _, pod := range []*corev1.Pod{plainPod(ns, "plain"), labelled} {
			if err := cluster.Client.Create(t.Context(), pod); err != nil {
				t.Errorf("create %s: %v", pod.Name, err)
			}
		}
	})
	t.Run("Pods with the labels of a group are created in exempt namespaces", func(t *testing.T) {
		for _, exempt := range []string{"kube-system", "gangway-system"} {
			pod := groupPod(ms, "system")
			pod.Namespace = exempt
			if err := cluster.Client.Create(t.Context(), pod); err != nil {
				t.Errorf("create a Pod in %s: %v", exempt, err)
			}
		}
	})
	t.Run("a namespace and a ServiceAccount are created", func(t *testing.T) {
		created := cluster.Namespace(t, nil)
		account := &corev1.ServiceAccount{Name: "default", Namespace: created}
		if err := cluster.Client.Create(t.Context(), account); client.IgnoreAlreadyExists(err) != nil {
			t.Error(err)
		}
	})
	t.Run("status updates, scaling down and deletion succeed", func(t *testing.T) {
		ms.Status.Replicas = 2
		if err := cluster.Client.Status().Update(t.Context(), ms); err != nil {
			t.Errorf("write a status: %v", err)
		}
		if err := cluster.Client.Delete(t.Context(), deleted); err != nil {
			t.Errorf("delete: %v", err)
		}
		patch := client.RawPatch("application/merge-patch+json", []byte(`{"metadata":{"finalizers":null}}`))
		if err := cluster.Client.Patch(t.Context(), deleted, patch); err != nil {
			t.Errorf("remove a finalizer: %v", err)
		}
		for _, replicas := range []int{1, 0} {
			scaleDown := client.RawPatch("application/merge-patch+json", fmt.Appendf(nil, `{"spec":{"replicas":%d}}`, replicas))
			if err := cluster.Client.SubResource("scale").Patch(t.Context(), ms.DeepCopy(), scaleDown); err != nil {
				t.Errorf("scale down to %d: %v", replicas, err)
			}
		}
	})

	pod := groupPod(ms, "sample-0-prefill-0-0")
	if err := cluster.Client.Create(t.Context(), pod.DeepCopy()); !apierrors.IsInternalError(err) {
		t.Errorf("want an internal error for a Pod of a group, got: %v", err)
	}
	if err := cluster.Client.Create(t.Context(), in(ns, valid("late"))); !apierrors.IsInternalError(err) {
		t.Errorf("want an internal error for a ModelServing, got: %v", err)
	}
	restart()
	gangwaytesting.Eventually(t, "the Pod is admitted", func(ctx context.Context) error { return cluster.Client.Create(ctx, pod.DeepCopy()) })
	stored := &corev1.Pod{}
	if err := cluster.Client.Get(t.Context(), client.ObjectKeyFromObject(pod), stored); err != nil {
		t.Fatal(err)
	}
	if got := fmt.Sprint(stored.Spec.SchedulerName, stored.Annotations[names.AnnotationGroupName]); got != "volcanosample-0" {
		t.Errorf("the Pod is not in its gang: %s", got)
	}
}
