package controllers_test

import (
	"context"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/plan/names"
)

var shared *kubetest.APIServer

func TestMain(m *testing.M) {
	logger := logr.Discard()
	if os.Getenv("GANGWAY_TEST_LOG") != "" {
		logger = zap.New(zap.UseDevMode(true))
	}
	ctrl.SetLogger(logger)
	// The tests mostly wait, so more of them run in parallel than there are CPUs.
	if err := flag.Set("test.parallel", "8"); err != nil {
		panic(err)
	}
	kubetest.RunWithAPIServer(m, kubetest.APIServerOptions{}, &shared)
}

// testEnv is a namespace with its own manager and a simulated kubelet.
type testEnv struct {
	managerEnv
	ns      string
	kubelet *kubetest.Kubelet
}

// newTestEnv returns a testEnv on the shared API server and starts its manager.
func newTestEnv(t testing.TB) *testEnv {
	env := newTestEnvOn(t, shared)
	env.start()
	return env
}

// newTestEnvOn returns a testEnv without starting its manager.
func newTestEnvOn(t testing.TB, server *kubetest.APIServer) *testEnv {
	t.Helper()
	ns := server.Namespace(t, nil)
	env := &testEnv{managerEnv: newManagerEnv(t, server, ns), ns: ns}
	env.startKubelet()
	return env
}

func (env *testEnv) startKubelet() {
	env.Helper()
	env.kubelet = kubetest.StartKubelet(env, env.server, env.ns, env.clock.time)
	env.Cleanup(func() {
		if env.Failed() {
			env.Log(env.describe())
		}
		// Each later manager would read the Node.
		env.must(client.IgnoreNotFound(env.client.Delete(background, &corev1.Node{Name: env.kubelet.Node})))
	})
}

// testClock is the real clock plus an offset. It counts the passes, which read it once each.
type testClock struct {
	shift  atomic.Int64
	passes atomic.Int64
	frozen atomic.Pointer[time.Time]
	// deletions has, by UID, the shift at which a Pod was first seen terminating.
	deletions sync.Map
}

// shiftDeletion dates the deletion of a cached Pod by this clock. After an advance, its grace period would otherwise be
// over at once.
func (c *testClock) shiftDeletion(obj any) {
	if pod, ok := obj.(*corev1.Pod); ok && pod.DeletionTimestamp != nil {
		shift, _ := c.deletions.LoadOrStore(pod.UID, time.Duration(c.shift.Load()))
		pod.DeletionTimestamp = &metav1.Time{Time: pod.DeletionTimestamp.Add(shift.(time.Duration))}
	}
}

func (c *testClock) Now() time.Time {
	c.passes.Add(1)
	return c.time()
}

func (c *testClock) time() time.Time {
	return ptr.Deref(c.frozen.Load(), time.Now()).Add(time.Duration(c.shift.Load()))
}

// freeze stops the clock, so that only advance lets a deadline pass, however slow the test is.
func (c *testClock) freeze() { c.frozen.Store(new(time.Now())) }

func (c *testClock) Since(t time.Time) time.Duration { return c.time().Sub(t) }

// advance moves the clock forward, after the manager has seen the Pods as they are, and runs a pass.
func (env *testEnv) advance(d time.Duration, ms *workloadv1alpha1.ModelServing) {
	env.Helper()
	env.catchUp(&corev1.Pod{})
	env.clock.shift.Add(int64(d))
	env.pass(ms)
}

// catchUpWithNode waits until the manager's cache has the node of the kubelet as it is, or lacks it, too.
func (env *testEnv) catchUpWithNode() {
	env.Helper()
	gangwaytesting.Eventually(env, "the cache to show the node", func(ctx context.Context) error {
		var live, cached corev1.Node
		key := client.ObjectKey{Name: env.kubelet.Node}
		env.must(client.IgnoreNotFound(env.client.Get(ctx, key, &live)))
		env.must(client.IgnoreNotFound(env.manager.GetCache().Get(ctx, key, &cached)))
		if cached.ResourceVersion != live.ResourceVersion {
			return fmt.Errorf("it has version %q instead of %q", cached.ResourceVersion, live.ResourceVersion)
		}
		return nil
	})
}

// create creates objects in the namespace of the test.
func (env *testEnv) create(objects ...client.Object) {
	env.Helper()
	for _, obj := range objects {
		obj.SetNamespace(env.ns)
		obj.SetUID("")
		obj.SetGeneration(0)
		if err := env.client.Create(context.Background(), obj); err != nil {
			env.Fatalf("create %T %q: %v", obj, obj.GetName(), err)
		}
	}
}

// get reads an object from the API server.
func (env *testEnv) get(obj client.Object) {
	env.Helper()
	if err := env.client.Get(context.Background(), client.ObjectKeyFromObject(obj), obj); err != nil {
		env.Fatalf("get %T %q: %v", obj, obj.GetName(), err)
	}
}

// change patches the spec or metadata of a ModelServing.
func (env *testEnv) change(ms *workloadv1alpha1.ModelServing, change func(*workloadv1alpha1.ModelServing)) {
	env.Helper()
	env.get(ms)
	before := ms.DeepCopy()
	change(ms)
	if err := env.client.Patch(context.Background(), ms, client.MergeFrom(before)); err != nil {
		env.Fatalf("change ModelServing %q: %v", ms.Name, err)
	}
}

// waitForAvailable waits until n groups exist and are available, and no rollout is in progress.
func (env *testEnv) waitForAvailable(ms *workloadv1alpha1.ModelServing, n int32) {
	env.Helper()
	env.waitForStatus(gangwaytesting.WaitLimit, ms, fmt.Sprintf("%d groups available", n), func() error {
		s := ms.Status
		switch {
		case s.ObservedGeneration != ms.Generation:
			return fmt.Errorf("observedGeneration is %d, generation %d", s.ObservedGeneration, ms.Generation)
		case s.Replicas != n || s.AvailableReplicas != n:
			return fmt.Errorf("replicas is %d, availableReplicas %d", s.Replicas, s.AvailableReplicas)
		case !meta.IsStatusConditionTrue(s.Conditions, workloadv1alpha1.ConditionReady) && n > 0:
			return fmt.Errorf("not Ready")
		case meta.IsStatusConditionTrue(s.Conditions, workloadv1alpha1.ConditionUpdateInProgress):
			return fmt.Errorf("a rollout is in progress")
		}
		return nil
	})
}

// waitForCondition waits until a condition has that status and reason, and a message with these parts.
func (env *testEnv) waitForCondition(ms *workloadv1alpha1.ModelServing, condition string, status metav1.ConditionStatus, reason string, words ...string) {
	env.Helper()
	env.waitForStatus(gangwaytesting.WaitLimit, ms, fmt.Sprintf("%s %s %s", condition, status, reason), func() error {
		c := meta.FindStatusCondition(ms.Status.Conditions, condition)
		if c == nil {
			return fmt.Errorf("the condition does not exist")
		}
		if c.Status != status || c.Reason != reason {
			return fmt.Errorf("it is %s %s: %s", c.Status, c.Reason, c.Message)
		}
		for _, word := range words {
			if !strings.Contains(c.Message, word) {
				return fmt.Errorf("its message %q does not contain %q", c.Message, word)
			}
		}
		return nil
	})
}

// pods returns the Pods of a ModelServing that are not terminating, by name.
func (env *testEnv) pods(ms *workloadv1alpha1.ModelServing) map[string]*corev1.Pod {
	env.Helper()
	out := map[string]*corev1.Pod{}
	for name, pod := range env.allPods(ms) {
		if pod.DeletionTimestamp == nil {
			out[name] = pod
		}
	}
	return out
}

// allPods returns the Pods of a ModelServing, by name.
func (env *testEnv) allPods(ms *workloadv1alpha1.ModelServing) map[string]*corev1.Pod {
	env.Helper()
	var list corev1.PodList
	err := env.client.List(context.Background(), &list, client.InNamespace(env.ns), client.MatchingLabels{names.LabelModelServing: ms.Name})
	if err != nil {
		env.Fatalf("list Pods: %v", err)
	}
	out := map[string]*corev1.Pod{}
	for i := range list.Items {
		out[list.Items[i].Name] = &list.Items[i]
	}
	return out
}

// uids maps the names of Pods to their UIDs.
func uids(pods map[string]*corev1.Pod) map[string]string {
	out := map[string]string{}
	for name, pod := range pods {
		out[name] = string(pod.UID)
	}
	return out
}

// delete deletes an object as a user would.
func (env *testEnv) delete(obj client.Object, opts ...client.DeleteOption) {
	env.Helper()
	if err := env.client.Delete(context.Background(), obj, opts...); err != nil {
		env.Fatalf("delete %T %q: %v", obj, obj.GetName(), err)
	}
}

// describe returns the state of the namespace, for the message of a failed test.
func (env *testEnv) describe() string {
	var b strings.Builder
	var all workloadv1alpha1.ModelServingList
	if err := env.client.List(context.Background(), &all, client.InNamespace(env.ns)); err != nil {
		return err.Error()
	}
	for i := range all.Items {
		ms := &all.Items[i]
		fmt.Fprintf(&b, "ModelServing %s: generation %d, observed %d, replicas %d, available %d, updated %d\n", ms.Name, ms.Generation,
			ms.Status.ObservedGeneration, ms.Status.Replicas, ms.Status.AvailableReplicas, ms.Status.UpdatedReplicas)
		for _, c := range ms.Status.Conditions {
			fmt.Fprintf(&b, "  %s %s %s: %s\n", c.Type, c.Status, c.Reason, c.Message)
		}
		for _, r := range ms.Status.Recoveries {
			fmt.Fprintf(&b, "  recovery %s %s count %d at %s\n", r.Group, r.RoleID, r.Count, r.LastRecoveryTime)
		}
		for name, pod := range env.allPods(ms) {
			fmt.Fprintf(&b, "  Pod %s %s deleting=%v node=%q image=%s revision=%s\n", name, pod.Status.Phase,
				pod.DeletionTimestamp != nil, pod.Spec.NodeName, pod.Spec.Containers[0].Image, pod.Labels[names.LabelRevision])
		}
	}
	writes := env.net.writes()
	fmt.Fprintf(&b, "last writes:\n  %s\n", strings.Join(writes[max(0, len(writes)-20):], "\n  "))
	return b.String()
}

// events returns the reasons of the Events about an object.
func (env *testEnv) events(obj client.Object) []string {
	env.Helper()
	var list eventsv1.EventList
	if err := env.client.List(context.Background(), &list, client.InNamespace(env.ns)); err != nil {
		env.Fatalf("list Events: %v", err)
	}
	var out []string
	for _, e := range list.Items {
		if e.Regarding.UID == obj.GetUID() {
			out = append(out, e.Reason)
		}
	}
	return out
}

// waitForEvent waits for an Event with that reason.
func (env *testEnv) waitForEvent(obj client.Object, reason string) {
	env.Helper()
	gangwaytesting.Eventually(env, "an Event "+reason, func(context.Context) error {
		if got := env.events(obj); !slices.Contains(got, reason) {
			return fmt.Errorf("Events: %v", got)
		}
		return nil
	})
}
