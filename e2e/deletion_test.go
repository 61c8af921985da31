package e2e

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// The namespace controller deletes Pods before their owner. Gangway does not treat that as a failure.
// This test does not run in parallel, because its namespace would be deleted only after those of dozens of other tests.
func TestNamespaceDeletionCausesNoRecovery(t *testing.T) {
	gangwaytesting.Variant(t)
	ns := &corev1.Namespace{GenerateName: "e2e-"}
	create(t, ns)
	ms := singleRole(t, 2, 1)
	ms.Namespace = ns.Name
	ms.Finalizers = []string{"test.gangway.dev/hold"} // keeps it until its last status was read
	setDelays(ms, 0, time.Second)
	create(t, ms)
	waitReady(t, ms)
	before := ms.Status.DeepCopy()
	remove(t, ns)
	waitNoneLeft(t, ms.Namespace, &corev1.PodList{})
	if err := k8s.Get(t.Context(), client.ObjectKeyFromObject(ms), ms); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(*before, ms.Status); diff != "" {
		t.Errorf("the status changed (-before +after):\n%s", diff)
	}
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Finalizers = nil })
	waitDeleted(t, ns)
}

// After kubectl delete --cascade=orphan the Pods continue to run. A new ModelServing of the same name adopts them.
func TestOrphansAreAdopted(t *testing.T) {
	t.Parallel()
	ms := singleRole(t, 2, 1)
	create(t, ms)
	waitReady(t, ms)
	orphans := uids(mustPods(t, ms, nil))
	remove(t, ms, client.PropagationPolicy(metav1.DeletePropagationOrphan))
	waitDeleted(t, ms)

	next := ms.DeepCopy()
	next.ObjectMeta = metav1.ObjectMeta{Namespace: ms.Namespace, Name: ms.Name}
	next.Status = workloadv1alpha1.ModelServingStatus{}
	create(t, next)
	waitStable(t, next)
	if diff := cmp.Diff(orphans, uids(mustPods(t, ms, nil))); diff != "" {
		t.Errorf("the orphans changed (-before +after):\n%s", diff)
	}
	for _, o := range listObjects(t, ms.Namespace, &corev1.PodList{}, &corev1.ServiceList{}, &schedulingv1beta1.PodGroupList{}, &appsv1.ControllerRevisionList{}) {
		if !metav1.IsControlledBy(o, next) {
			t.Errorf("%T %q has the owners %v", o, o.GetName(), o.GetOwnerReferences())
		}
	}
}

func TestOrphanedDeploymentIsAdopted(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	v := &aiinfrav1alpha1.VLLMService{}
	readManifest(t, "config/samples/vllmservice.yaml", v)
	v.Namespace, v.Spec.GatewayRef = namespace(t), nil
	deployments := map[types.UID]bool{}
	for range 2 {
		owner := v.DeepCopy()
		create(t, owner)
		gangwaytesting.Eventually(t, "the VLLMService controls the Deployment", func(ctx context.Context) error {
			var d appsv1.Deployment
			if err := k8s.Get(ctx, client.ObjectKeyFromObject(owner), &d); err != nil {
				return err
			}
			deployments[d.UID] = true
			return gangwaytesting.Equal(true, metav1.IsControlledBy(&d, owner))
		})
		// The garbage collector orphans only the objects that it has seen, and it sees Deployments before their Pods.
		gangwaytesting.Eventually(t, "a Pod", func(context.Context) error {
			return gangwaytesting.Equal(1, len(listObjects(t, v.Namespace, &corev1.PodList{})))
		})
		remove(t, owner, client.PropagationPolicy(metav1.DeletePropagationOrphan))
		waitDeleted(t, owner)
	}
	if len(deployments) != 1 {
		t.Errorf("there were %d Deployments, want 1", len(deployments))
	}
}

// The second ModelServing is created while the garbage collector still deletes the Pods of the first.
func TestModelServingIsDeletedAndRecreated(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 2, 1)
	setDelays(ms, 0, 2*time.Second)
	create(t, ms)
	waitReady(t, ms)
	before := uids(mustPods(t, ms, nil))
	next := ms.DeepCopy()
	next.ObjectMeta = metav1.ObjectMeta{Namespace: ms.Namespace, Name: ms.Name}
	next.Status = workloadv1alpha1.ModelServingStatus{}
	remove(t, ms, client.PropagationPolicy(metav1.DeletePropagationBackground))
	waitDeleted(t, ms)
	create(t, next)
	waitStable(t, next)
	for _, p := range mustPods(t, next, nil) {
		if before[p.Name] == p.UID || !metav1.IsControlledBy(&p, next) {
			t.Errorf("Pod %q belongs to the deleted ModelServing", p.Name)
		}
	}
	if len(next.Status.Recoveries) > 0 {
		t.Errorf("recoveries: %+v", next.Status.Recoveries)
	}
}

// The PodDisruptionBudget of docs/evictions.md allows one eviction at a time.
func TestPodDisruptionBudgetLimitsEvictions(t *testing.T) {
	t.Parallel()
	ms := singleRole(t, 2, 1)
	// A recovery would delete the other Pod of the group, and a deleted Pod can always be evicted.
	ms.Spec.RecoveryPolicy = workloadv1alpha1.RecoverNone
	create(t, ms)
	waitReady(t, ms)
	budget := disruptionBudget(ms, 3)
	create(t, budget)
	gangwaytesting.Eventually(t, "the budget's status", func(ctx context.Context) error {
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(budget), budget); err != nil {
			return err
		}
		if n := budget.Status.DisruptionsAllowed; n != 1 {
			return fmt.Errorf("%d disruptions are allowed, want 1", n)
		}
		return nil
	})
	release := holdPods(t, ms)
	evicted := 0
	for _, p := range mustPods(t, ms, nil) {
		err := k8s.SubResource("eviction").Create(t.Context(), &p, &policyv1.Eviction{})
		switch {
		case err == nil:
			evicted++
		case !apierrors.IsTooManyRequests(err):
			t.Error(err)
		}
	}
	if evicted != 1 {
		t.Errorf("%d Pods were evicted, want 1", evicted)
	}
	release()
	waitStable(t, ms)
}

// A model that does not become Ready must not prevent the maintenance of its node.
func TestPodDisruptionBudgetAllowsToEvictUnreadyPods(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 1, 1)
	setDelays(ms, time.Hour, 0)
	create(t, ms, disruptionBudget(ms, 1))
	var running corev1.Pod
	waitPod(t, ms, "that runs", func(p *corev1.Pod) bool {
		running = *p
		return p.Status.Phase == corev1.PodRunning
	})
	gangwaytesting.Eventually(t, "the eviction is allowed", func(ctx context.Context) error {
		return k8s.SubResource("eviction").Create(ctx, &running, &policyv1.Eviction{})
	})
}

// kubectl drain evicts the Pods as the PodDisruptionBudget of docs/evictions.md allows it. Gangway recreates one group
// after the other on other nodes.
func TestDrainedNode(t *testing.T) {
	gangwaytesting.Variant(t)
	node := workerNodes(t)[0]
	ms := singleRole(t, 2, 1)
	ms.Spec.RecoveryPolicy = workloadv1alpha1.RecoverServingGroup
	prefer(ms, node)
	create(t, ms)
	waitReady(t, ms)
	checkNode(t, mustPods(t, ms, nil), node)
	create(t, disruptionBudget(ms, 3))
	verify := monitorGroups(t, ms, 2)
	t.Cleanup(func() {
		if _, err := runKubectl(context.Background(), "uncordon", node); err != nil {
			t.Error(err)
		}
	})
	kubectl(t, "drain", node, "--ignore-daemonsets", "--delete-emptydir-data", "--timeout="+(2*timeout).String())
	waitStable(t, ms)
	verify(1)
	for _, p := range mustPods(t, ms, nil) {
		if p.Spec.NodeName == node {
			t.Errorf("Pod %q is on the drained node", p.Name)
		}
	}

	kubectl(t, "uncordon", node)
	next := singleRole(t, 1, 1)
	require(next, node)
	create(t, next)
	waitReady(t, next)
}

// disruptionBudget returns the PodDisruptionBudget of docs/evictions.md.
func disruptionBudget(ms *workloadv1alpha1.ModelServing, minAvailable int32) *policyv1.PodDisruptionBudget {
	budget := &policyv1.PodDisruptionBudget{Namespace: ms.Namespace, Name: ms.Name}
	budget.Spec.MinAvailable = new(intstr.FromInt32(minAvailable))
	budget.Spec.UnhealthyPodEvictionPolicy = ptr.To(policyv1.AlwaysAllow)
	budget.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{names.LabelModelServing: ms.Name}}
	return budget
}
