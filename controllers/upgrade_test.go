package controllers_test

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// The objects of each release, which hack/record-release.sh recorded, are in etcd when the manager starts.
// It must not change them, and it must control them: a deleted Pod and a deleted Service are created again.
func TestUpgradeChangesNoObject(t *testing.T) {
	t.Parallel()
	gangwaytesting.ForEachRelease(t, "models.yaml", testUpgrade)
}

func testUpgrade(t *testing.T, recorded []byte) {
	t.Parallel()
	env, objects := newRecordedEnv(t, recorded)
	env.store(objects)
	gang := &corev1.Service{Namespace: env.ns, Name: "gang"}
	env.get(gang)
	env.startAndSettle()
	var migration []string
	if gang.Spec.Selector[names.LabelServing] == "" {
		migration = migrationFrom010(env)
	}
	migration = slices.Sorted(slices.Values(append(migration, env.templateMigration(objects)...)))
	if diff := cmp.Diff(migration, env.childWrites(), cmpopts.EquateEmpty()); diff != "" {
		t.Errorf("writes after an upgrade (-want +got):\n%s", diff)
	}

	env.expectRecordsKept(objects)

	pod := &corev1.Pod{Namespace: env.ns, Name: "partition-0-server-0-0"}
	service := &corev1.Service{Namespace: env.ns, Name: "qwen-demo"}
	for _, o := range []client.Object{pod, service} {
		env.get(o)
		old := o.DeepCopyObject().(client.Object)
		env.delete(o, client.GracePeriodSeconds(0))
		gangwaytesting.Eventually(env, fmt.Sprintf("%T %q is created again", o, o.GetName()), func(context.Context) error {
			if err := env.client.Get(context.Background(), client.ObjectKeyFromObject(o), o); err != nil {
				return err
			}
			if before, after := old.GetLabels()[names.LabelRevision], o.GetLabels()[names.LabelRevision]; before != after {
				return fmt.Errorf("the revision is %q, want %q", after, before)
			}
			return nil
		})
	}
	want := []string{"POST /api/v1/namespaces/" + env.ns + "/pods", "POST /api/v1/namespaces/" + env.ns + "/services"}
	if diff := cmp.Diff(slices.Concat(want, migration), env.childWrites()); diff != "" {
		t.Errorf("writes after the deletion of a Pod and a Service (-want +got):\n%s", diff)
	}
}

// migrationFrom010 returns the writes that the objects of Gangway 0.1.0 and earlier need, and checks their order.
func migrationFrom010(env *testEnv) []string {
	env.Helper()
	// Entry Pods get the label for requests, and then the Service selects it.
	put := "PUT /api/v1/namespaces/" + env.ns
	labeling := []string{put + "/pods/gang-0-prefill-0-0", put + "/pods/gang-0-prefill-1-0", put + "/services/gang"}
	if writes := env.net.writes(); slices.Index(writes, labeling[2]) < max(slices.Index(writes, labeling[0]), slices.Index(writes, labeling[1])) {
		env.Errorf("the Service is not updated after the Pods: %v", writes)
	}
	// The two replicas of a role with a workerTemplate and no workers get their entry Services.
	return slices.Concat(slices.Repeat([]string{"POST /api/v1/namespaces/" + env.ns + "/services"}, 2), labeling)
}

// templateMigration returns the sorted writes that record the Pod templates of Deployments from before Gangway 0.10.0,
// and checks that they have not changed a Deployment's spec.
func (env *testEnv) templateMigration(objects []*unstructured.Unstructured) (writes []string) {
	env.Helper()
	for _, o := range objects {
		owner := metav1.GetControllerOf(o)
		if o.GetKind() != "Deployment" || owner == nil || owner.Kind != "VLLMService" || o.GetAnnotations()["gangway.dev/pod-template"] != "" {
			continue
		}
		recorded, d := &appsv1.Deployment{}, &appsv1.Deployment{Namespace: env.ns, Name: o.GetName()}
		env.must(runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, recorded))
		env.get(d)
		env.must(gangwaytesting.Equal(recorded.Spec, d.Spec))
		writes = append(writes, "PUT /apis/apps/v1/namespaces/"+env.ns+"/deployments/"+o.GetName())
	}
	slices.Sort(writes)
	return writes
}

func (env *testEnv) expectOnlyTemplateMigration(objects []*unstructured.Unstructured) {
	env.Helper()
	if diff := cmp.Diff(env.templateMigration(objects), env.childWrites(), cmpopts.EquateEmpty()); diff != "" {
		env.Errorf("writes after an upgrade (-want +got):\n%s", diff)
	}
}

// newRecordedEnv returns an environment without a manager, and the objects of a record moved to its namespace.
func newRecordedEnv(t *testing.T, recorded []byte) (*testEnv, []*unstructured.Unstructured) {
	t.Helper()
	from, ns := gangwaytesting.RecordedObjects(t, recorded)[0].GetNamespace(), shared.Namespace(t, nil)
	env := &testEnv{managerEnv: newManagerEnv(t, shared, ns), ns: ns}
	// The NO_PROXY that serve writes ends with the namespace. That entry stays, because the hash of a revision covers it.
	inNoProxy := ",." + from
	moved := strings.NewReplacer(inNoProxy, inNoProxy, from, ns).Replace(string(recorded))
	return env, gangwaytesting.RecordedObjects(t, []byte(moved))
}

// store writes objects to etcd.
func (env *testEnv) store(objects []*unstructured.Unstructured) {
	env.Helper()
	kinds := map[schema.GroupVersionKind]int{}
	for _, o := range objects {
		shared.Store(env, o)
		kinds[o.GroupVersionKind()]++
	}
	for kind, n := range kinds {
		gangwaytesting.Eventually(env, "the API server reads the objects from etcd", func(ctx context.Context) error {
			list := &unstructured.UnstructuredList{}
			list.SetGroupVersionKind(kind)
			// Informers read from the same cache.
			fromCache := &client.ListOptions{Namespace: env.ns, Raw: &metav1.ListOptions{ResourceVersion: "0"}}
			if err := env.client.List(ctx, list, fromCache); err != nil {
				return err
			}
			if len(list.Items) != n {
				return fmt.Errorf("%d objects of kind %s, want %d", len(list.Items), kind.Kind, n)
			}
			return nil
		})
	}
	for _, o := range objects {
		env.must(shared.HasWhole(env.Context(), o))
	}
}

// expectRecordsKept checks the parts of each model's status that a manager cannot derive again, or that name revisions.
func (env *testEnv) expectRecordsKept(objects []*unstructured.Unstructured) {
	env.Helper()
	for _, o := range objects {
		status, _, _ := unstructured.NestedMap(o.Object, "status")
		maps.DeleteFunc(status, func(field string, _ any) bool {
			return !slices.Contains([]string{"currentRevision", "updateRevision", "roles", "standIns", "host"}, field)
		})
		records := o.DeepCopy()
		records.Object["status"] = status
		if err := shared.HasWhole(env.Context(), records); err != nil {
			env.Errorf("after an upgrade: %v", err)
		}
	}
}

// startAndSettle starts the manager, and waits until it writes nothing more for any model.
func (env *testEnv) startAndSettle() {
	env.Helper()
	env.start()
	for _, list := range []client.ObjectList{&workloadv1alpha1.ModelServingList{}, &aiinfrav1alpha1.VLLMServiceList{}} {
		env.must(env.client.List(env.Context(), list, client.InNamespace(env.ns)))
		owners, err := meta.ExtractList(list)
		env.must(err)
		for _, owner := range owners {
			env.expectNoWrites(owner.(client.Object))
		}
	}
}

// expectUpgradeKeeps starts the manager, which must leave all objects as they were recorded, except for
// templateMigration.
func (env *testEnv) expectUpgradeKeeps(objects []*unstructured.Unstructured) {
	env.Helper()
	env.startAndSettle()
	env.expectOnlyTemplateMigration(objects)
	for _, o := range objects {
		o = o.DeepCopy()
		unstructured.RemoveNestedField(o.Object, "status", "podDefaults") // The migration of the template clears it.
		if err := shared.HasWhole(env.Context(), o); err != nil {
			env.Errorf("after an upgrade: %v", err)
		}
	}
}

// childWrites returns the writes so far, except those to the status of ModelServings and VLLMServices.
func (env *testEnv) childWrites() []string {
	writes := slices.DeleteFunc(env.net.writes(), func(w string) bool { return strings.HasSuffix(w, "/status") })
	slices.Sort(writes)
	return writes
}
