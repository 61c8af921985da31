package webhooks_test

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/webhooks/internal/eviction"
)

// runningModel is the ModelServing "m" with Ready Pods on one node. No controller runs, and evicted Pods stay
// terminating.
type runningModel struct {
	t       *testing.T
	cluster *testCluster
	ms      *workloadv1alpha1.ModelServing
	hash    string
	node    *corev1.Node
}

// runModel stores the ModelServing without admission. Each replica of its role "r" has one worker.
func runModel(t *testing.T, groups, replicas int, strategy string) *runningModel {
	t.Helper()
	m := &runningModel{t: t, cluster: sharedCluster(t)}
	namespace := m.cluster.Namespace(t, nil)
	m.ms = gangwaytesting.MakeModelServing("m").Namespace(namespace).UID(namespace).Replicas(int32(groups)).EvictionStrategy(strategy).
		Role(gangwaytesting.MakeRole("r").Replicas(int32(replicas)).Workers(1).Obj()).Obj()
	m.cluster.Store(t, m.ms)
	m.status()
	rev, _, _, err := revision.Resolve(m.ms, nil)
	m.must(err)
	m.must(m.cluster.Client.Create(t.Context(), rev))
	m.hash = names.RevisionHash("m", rev.Name)
	m.node = &corev1.Node{Name: namespace}
	m.must(m.cluster.Client.Create(t.Context(), m.node))
	for g := range groups {
		for i := range 2 * replicas {
			m.replace(children.PodID{Group: g, Role: "r", Replica: i / 2, Index: i % 2}, m.node.Name)
		}
	}
	return m
}

func (m *runningModel) must(err error) {
	m.t.Helper()
	if err != nil {
		m.t.Fatal(err)
	}
}

func (m *runningModel) status() *workloadv1alpha1.ModelServingStatus {
	m.t.Helper()
	m.must(m.cluster.Client.Get(m.t.Context(), client.ObjectKeyFromObject(m.ms), m.ms))
	return &m.ms.Status
}

func (m *runningModel) pod(name string) *corev1.Pod {
	return &corev1.Pod{Namespace: m.ms.Namespace, Name: name}
}

func (m *runningModel) remove(name string) {
	m.t.Helper()
	m.must(client.IgnoreNotFound(m.cluster.Client.Delete(m.t.Context(), m.pod(name), client.GracePeriodSeconds(0))))
}

func (m *runningModel) replace(id children.PodID, node string) *corev1.Pod {
	m.t.Helper()
	pod := children.Pod(m.ms, revision.TemplateOf(m.ms), m.hash, id)
	pod.Spec.NodeName = node
	m.remove(pod.Name)
	m.must(m.cluster.Client.Create(m.t.Context(), pod))
	pod.Status.Phase = corev1.PodRunning
	kubetest.SetPodCondition(pod, corev1.PodReady, true, time.Now())
	m.must(m.cluster.Client.Status().Update(m.t.Context(), pod))
	return pod
}

func (m *runningModel) setNode(spec corev1.NodeSpec) {
	m.t.Helper()
	m.node.Spec = spec
	m.must(m.cluster.Client.Update(m.t.Context(), m.node))
}

func (m *runningModel) evict(name string, options *metav1.DeleteOptions, create ...client.SubResourceCreateOption) error {
	return m.cluster.Client.SubResource("eviction").Create(m.t.Context(), m.pod(name), &policyv1.Eviction{DeleteOptions: options}, create...)
}

func (m *runningModel) expectRefused(name, reason string) {
	m.t.Helper()
	if err := m.evict(name, nil); !apierrors.IsTooManyRequests(err) || !strings.Contains(err.Error(), reason) {
		m.t.Fatalf("eviction of %s: %v; want 429 with %q", name, err, reason)
	}
}

// otherReplica returns a webhook that shares no lock with the one that the API server calls. The Pods that it
// admits stay, as if their eviction were still on its way, or refused by a PodDisruptionBudget.
func (m *runningModel) otherReplica() func(pod string) (code int32) {
	h, err := eviction.NewHandler(m.cluster.manager)
	m.must(err)
	return func(pod string) int32 { return m.ask(h, pod) }
}

func (m *runningModel) ask(h admission.Handler, pod string) (code int32) {
	return h.Handle(m.t.Context(), admission.Request{
		Namespace: m.ms.Namespace, Name: pod, Object: runtime.RawExtension{Raw: []byte("{}")},
	}).Result.Code
}

func TestEvictionsLeaveMinAvailable(t *testing.T) {
	m := runModel(t, 3, 1, `{"minAvailable": "50%"}`)
	m.must(m.evict("m-0-r-0-1", nil))
	m.expectRefused("m-1-r-0-0", "minAvailable is 2")
	m.must(m.evict("m-0-r-0-0", nil)) // Its group is already disrupted.
}

func TestEvictionDoesNotEndAWaitForRequests(t *testing.T) {
	m := runModel(t, 2, 3, `{"minAvailable": 0}`)
	waitUntil := func(deadline time.Time) {
		st := m.status()
		st.Removals = []workloadv1alpha1.RemovalStatus{{Group: "m-0", RoleID: "r-1", CreatedUntil: metav1.Now()}}
		st.OpenRequests = []workloadv1alpha1.OpenRequestsStatus{{Group: "m-0", Pod: "m-0-r-0-0", Count: 2, Deadline: metav1.NewTime(deadline)}}
		m.must(m.cluster.Client.Status().Update(t.Context(), m.ms))
	}
	waitUntil(time.Now().Add(time.Hour))
	for _, pod := range []string{"m-0-r-0-0", "m-0-r-0-1", "m-0-r-1-0"} {
		m.expectRefused(pod, `Pod "m-0-r-0-0" is finishing its open requests (2)`)
	}
	m.must(m.evict("m-0-r-2-0", nil))
	m.must(m.evict("m-1-r-1-0", nil))
	waitUntil(time.Now().Add(-time.Second))
	m.must(m.evict("m-0-r-0-0", nil))
}

func TestEvictionsDoNotCountOnAHungEngine(t *testing.T) {
	m := runModel(t, 2, 1, `{"minAvailable": 1}`)
	st, hung := m.status(), m.pod("m-0-r-0-0")
	m.must(m.cluster.Client.Get(t.Context(), client.ObjectKeyFromObject(hung), hung))
	route := gangwaytesting.ReportedRoute(m.ms, &podreport.Report{Time: time.Now(), Hung: []string{podreport.Key(hung)}})
	parents := route.Status.Parents
	m.must(m.cluster.Client.Create(t.Context(), route))
	parents[0].ControllerName, parents[0].Conditions[0].LastTransitionTime = names.GatewayController, metav1.Now()
	route.Status.Parents = parents
	m.must(m.cluster.Client.Status().Update(t.Context(), route))
	meta.SetStatusCondition(&st.Conditions, metav1.Condition{Type: workloadv1alpha1.ConditionEnginesHung, Status: metav1.ConditionTrue, Reason: workloadv1alpha1.ReasonNoToken})
	m.must(m.cluster.Client.Status().Update(t.Context(), m.ms))
	m.expectRefused("m-1-r-0-0", "minAvailable is 1")
	m.must(m.evict(hung.Name, nil))
}

func TestEvictionsLeaveRoleMinAvailableInEachGroup(t *testing.T) {
	m := runModel(t, 2, 2, `{"protectionLevel": "Role", "roleMinAvailable": {"r": 1}}`)
	m.must(m.evict("m-0-r-0-0", nil))
	m.expectRefused("m-0-r-1-1", "roleMinAvailable is 1")
	m.must(m.evict("m-0-r-0-1", nil))
	m.must(m.evict("m-1-r-1-0", nil))
}

func TestConcurrentEvictionsSpendTheBudgetOnce(t *testing.T) {
	const groups = 8
	m := runModel(t, groups, 1, `{"minAvailable": 5}`)
	replicas := []func(string) int32{m.otherReplica(), m.otherReplica()}
	var allowed atomic.Int32
	var wg sync.WaitGroup
	for g := range groups {
		wg.Go(func() {
			pod := numbered("m-", g) + "-r-0-0"
			if i := g % 3; i == 2 && m.evict(pod, nil) == nil || i < 2 && replicas[i](pod) == http.StatusOK {
				allowed.Add(1)
			}
		})
	}
	wg.Wait()
	if records := m.status().Evictions; allowed.Load() != 3 || len(records) != 3 {
		t.Errorf("%d evictions were allowed, want 3; records: %v", allowed.Load(), records)
	}
}

func TestEvictionIsNotAllowedFromAStaleCache(t *testing.T) {
	m := runModel(t, 2, 1, `{"minAvailable": 1}`)
	gangwaytesting.Eventually(t, "the cache has the last Pod", func(ctx context.Context) error {
		pod := m.pod("m-1-r-0-1")
		err := m.cluster.manager.GetCache().Get(ctx, client.ObjectKeyFromObject(pod), pod)
		return errors.Join(err, gangwaytesting.Equal(corev1.PodRunning, pod.Status.Phase), m.evict(pod.Name, nil, client.DryRunAll))
	})
	m.cluster.pauseCache(t)
	m.remove("m-0-r-0-1")
	m.expectRefused("m-1-r-0-0", "minAvailable is 1")
}

func TestRepeatedEvictionIsCheckedAgain(t *testing.T) {
	m := runModel(t, 2, 1, `{"minAvailable": 1}`)
	m.must(gangwaytesting.Equal(http.StatusOK, m.otherReplica()("m-0-r-0-0")))
	m.expectRefused("m-1-r-0-0", "minAvailable is 1")
	m.remove("m-1-r-0-1")
	m.expectRefused("m-0-r-0-0", "minAvailable is 1")
}

func TestEvictionWithoutEffectSpendsNothing(t *testing.T) {
	m := runModel(t, 2, 1, `{"minAvailable": 1}`)
	m.setNode(corev1.NodeSpec{Unschedulable: true})
	m.must(m.evict("m-0-r-0-0", nil, client.DryRunAll))
	m.must(m.evict("m-1-r-0-0", &metav1.DeleteOptions{DryRun: []string{metav1.DryRunAll}}))
	if err := m.evict("m-0-r-0-0", metav1.NewPreconditionDeleteOptions("earlier")); !apierrors.IsConflict(err) {
		t.Errorf("eviction with another UID: %v, want a conflict", err)
	}
	if s := m.status(); len(s.Evictions)+len(s.Drains) > 0 {
		t.Errorf("recorded %v and %v", s.Evictions, s.Drains)
	}
}

func TestEvictionWithAnInvalidStoredStrategy(t *testing.T) {
	m := runModel(t, 1, 1, `["any", 1]`)
	user, warnings := m.cluster.recordingClient(t, "")
	m.must(user.SubResource("eviction").Create(t.Context(), m.pod("m-0-r-0-0"), &policyv1.Eviction{}))
	if got := warnings.take(); len(got) != 1 || !strings.Contains(got[0], "evictionStrategy is invalid") {
		t.Errorf("warnings: %q", got)
	}
	*m.ms.Spec.Replicas++
	m.must(user.Update(t.Context(), m.ms))

	runModel(t, 1, 1, `{"minAvailable": 1, "other": true}`).expectRefused("m-0-r-0-0", "minAvailable is 1")
}

func TestRetriedEvictionSparesTheReplacement(t *testing.T) {
	m := runModel(t, 1, 1, `null`)
	m.setNode(corev1.NodeSpec{Unschedulable: true})
	m.must(m.evict("m-0-r-0-0", nil))
	worker := m.replace(children.PodID{Role: "r", Index: 1}, "other")
	if err := m.evict(worker.Name, nil); !apierrors.IsNotFound(err) {
		t.Fatalf("retry: %v, want 404", err)
	}
	m.must(m.evict(worker.Name, metav1.NewPreconditionDeleteOptions(string(worker.UID)), client.DryRunAll))

	m.setNode(corev1.NodeSpec{})
	m.must(m.evict(worker.Name, nil, client.DryRunAll))

	m.setNode(corev1.NodeSpec{Taints: []corev1.Taint{{Key: "ToBeDeletedByClusterAutoscaler", Effect: corev1.TaintEffectNoSchedule}}})
	if err := m.evict(worker.Name, nil); !apierrors.IsNotFound(err) {
		t.Fatalf("retry by an autoscaler: %v, want 404", err)
	}

	m.status().Drains[0].Time = metav1.NewTime(time.Now().Add(-plan.EvictionTimeout))
	m.must(m.cluster.Client.Status().Update(t.Context(), m.ms))
	m.must(m.evict(worker.Name, nil))
}

func (m *runningModel) admitted() (pods []string) {
	for _, d := range m.status().Drains {
		for _, e := range d.Admitted {
			pods = append(pods, e.Pod)
		}
	}
	return pods
}

// The controller uses these names again only when the evictions can no longer hit a replacement.
func TestAdmittedEvictionsOfADrainAreRecorded(t *testing.T) {
	for _, strategy := range []string{`null`, `{"minAvailable": 1}`} {
		m := runModel(t, 2, 1, strategy)
		m.setNode(corev1.NodeSpec{Unschedulable: true})
		admit := m.otherReplica()
		for _, pod := range []string{"m-0-r-0-1", "m-0-r-0-0", "m-0-r-0-1"} {
			m.must(gangwaytesting.Equal(http.StatusOK, admit(pod)))
		}
		if strategy != `null` {
			m.expectRefused("m-1-r-0-0", "minAvailable is 1")
		}
		if got := strings.Join(m.admitted(), " "); got != "m-0-r-0-0 m-0-r-0-1" {
			t.Errorf("with the strategy %s, the admitted evictions are %q", strategy, got)
		}
	}
}

func TestPodThatIsReplacedDuringItsEvictionIsSpared(t *testing.T) {
	for replacedAt := 1; ; replacedAt++ {
		m := runModel(t, 1, 1, `null`)
		m.setNode(corev1.NodeSpec{Unschedulable: true})
		m.must(m.evict("m-0-r-0-0", nil))
		var requests int
		h := m.disturbedReplica(func(*http.Request) error {
			if requests++; requests == replacedAt {
				// The controller writes the end of the removal before it creates the replacement.
				m.remove("m-0-r-0-1")
				m.status().ObservedGeneration++
				m.must(m.cluster.Client.Status().Update(t.Context(), m.ms))
				m.replace(children.PodID{Role: "r", Index: 1}, "other")
			}
			return nil
		})
		code := m.ask(h, "m-0-r-0-1")
		if requests < replacedAt {
			return
		}
		if code != http.StatusNotFound {
			t.Errorf("the Pod was replaced before request %d of the webhook: got %d, want 404", replacedAt, code)
		}
	}
}

// The replacement could be created between the answer of the webhook and the deletion.
func TestEvictionOfAPodThatHasLeftIsNotAdmitted(t *testing.T) {
	m := runModel(t, 1, 1, `null`)
	m.setNode(corev1.NodeSpec{Unschedulable: true})
	m.must(m.evict("m-0-r-0-0", nil))
	m.remove("m-0-r-0-1")
	admit := m.otherReplica()
	if left, unknown := admit("m-0-r-0-1"), admit("unknown"); left != http.StatusNotFound || unknown != http.StatusOK {
		t.Errorf("got %d for the Pod that has left and %d for an unknown one, want 404 and 200", left, unknown)
	}
}

func TestEvictionFailsOpen(t *testing.T) {
	m := runModel(t, 1, 1, `{"minAvailable": 1}`)
	m.expectRefused("m-0-r-0-0", "minAvailable is 1")
	m.must(m.cluster.halt())
	t.Cleanup(func() { m.must(m.cluster.start()) })
	gangwaytesting.Eventually(t, "an eviction without the webhook", func(context.Context) error { return m.evict("m-0-r-0-0", nil) })
}

func TestARefusedEvictionFromACordonedNodeIsRecorded(t *testing.T) {
	m := runModel(t, 2, 1, `{"minAvailable": 2}`)
	m.expectRefused("m-0-r-0-0", "minAvailable is 2")
	if drains := m.status().Drains; len(drains) > 0 {
		t.Errorf("the node is not cordoned, but status.drains is %v", drains)
	}
	m.setNode(corev1.NodeSpec{Unschedulable: true})
	for range 2 {
		m.expectRefused("m-1-r-0-1", "minAvailable is 2")
	}
	if drains := m.status().Drains; len(drains) != 1 || strings.Join(drains[0].Refused, " ") != "m-1-r-0-1" {
		t.Errorf("status.drains is %v", drains)
	}
}
