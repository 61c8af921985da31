//go:build !kind

package e2e

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
)

// fragileModel is a model whose engines the test runs, because the simulated nodes cannot tell one node from another.
type fragileModel struct {
	*pool
	ms *workloadv1alpha1.ModelServing
	// broken are the nodes on which each start fails.
	broken sets.Set[string]
	// seen has each Pod that the model has had.
	seen sets.Set[types.UID]
}

// serveFragileModel returns a Ready model on the first of three nodes, which its template prefers as much as it can.
func serveFragileModel(t *testing.T, scheduler string, size int32) *fragileModel {
	t.Helper()
	p := newPool(t)
	p.addNodes(3, "gpu=1")
	return serveFragileModelIn(t, p, scheduler, size, p.spec("gpu=1"))
}

func serveFragileModelIn(t *testing.T, p *pool, scheduler string, size int32, spec corev1.PodSpec) *fragileModel {
	t.Helper()
	m := &fragileModel{pool: p, ms: p.model("llm", size, spec), broken: sets.New[string](), seen: sets.New[types.UID]()}
	m.ms.Spec.SchedulerName = scheduler
	if size == 1 { // As kubectl gangway serve writes it.
		m.ms.Spec.RecoveryPolicy, m.ms.Spec.Template.LeaveFailingNodes = workloadv1alpha1.RecoverNone, new(true)
	}
	prefer(m.ms, p.nodes[0].Name)
	for _, template := range templates(&m.ms.Spec.Template.Roles[0]) {
		template.Metadata = &workloadv1alpha1.PodMetadata{Annotations: map[string]string{cluster.BehaviorAnnotation: cluster.BehaviorNeverReady}}
	}
	create(t, m.ms)
	m.runUntil(workloadv1alpha1.ConditionReady, workloadv1alpha1.ReasonAllGroupsAvailable)
	return m
}

func (m *fragileModel) runUntil(kind, reason string) {
	m.Helper()
	gangwaytesting.Eventually(m, kind+" with "+reason, func(ctx context.Context) error {
		if err := m.runEngines(ctx); err != nil {
			return err
		}
		return condition(ctx, m.ms, kind, metav1.ConditionTrue, reason)
	})
}

// runEngines lets each engine that has run for two seconds become Ready, or crash and restart.
func (m *fragileModel) runEngines(ctx context.Context) error {
	list, err := pods(ctx, m.ms, nil)
	if err != nil {
		return err
	}
	for i := range list {
		pod := &list[i]
		m.seen.Insert(pod.UID)
		works := !m.broken.Has(pod.Spec.NodeName)
		if pod.Status.Phase != corev1.PodRunning || pod.DeletionTimestamp != nil || works && podReady(pod) {
			continue
		}
		if running := pod.Status.ContainerStatuses[0].State.Running; running == nil || time.Since(running.StartedAt.Time) < 2*time.Second {
			continue
		}
		endStart(&pod.Status, works)
		// The next call repeats a write that has lost against another.
		_ = k8s.Status().Update(ctx, pod)
	}
	return nil
}

func endStart(st *corev1.PodStatus, works bool) {
	engine, ready, now := &st.ContainerStatuses[0], corev1.ConditionTrue, metav1.Now()
	engine.Ready = works
	if !works {
		engine.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{
			ExitCode: 1, Message: "RuntimeError: CUDA error: uncorrectable ECC error encountered", StartedAt: engine.State.Running.StartedAt, FinishedAt: now,
		}
		engine.RestartCount++
		engine.State.Running.StartedAt, ready = now, corev1.ConditionFalse
	}
	for i, c := range st.Conditions {
		if (c.Type == corev1.PodReady || c.Type == corev1.ContainersReady) && c.Status != ready {
			st.Conditions[i] = corev1.PodCondition{Type: c.Type, Status: ready, LastTransitionTime: now}
		}
	}
}

func TestAModelLeavesABrokenGPU(t *testing.T) {
	t.Parallel()
	for _, scheduler := range []string{"volcano", corev1.DefaultSchedulerName} {
		for _, size := range []int32{1, 2} {
			t.Run(fmt.Sprintf("%s with %d Pods", scheduler, size), func(t *testing.T) {
				if size > 1 || scheduler != "volcano" {
					gangwaytesting.Variant(t)
				}
				t.Parallel()
				m := serveFragileModel(t, scheduler, size)
				node, revision := m.nodes[0].Name, m.ms.Status.UpdateRevision
				m.broken.Insert(node)
				m.runUntil(workloadv1alpha1.ConditionStartsFailing, workloadv1alpha1.ReasonMoving)
				m.runUntil(workloadv1alpha1.ConditionReady, workloadv1alpha1.ReasonAllGroupsAvailable)
				if slices.ContainsFunc(mustPods(t, m.ms, nil), func(p corev1.Pod) bool { return p.Spec.NodeName == node }) || m.ms.Status.UpdateRevision != revision {
					t.Errorf("the model has not left node %s with revision %s: %+v", node, revision, m.ms.Status)
				}
				mustContain(t, pluginOutput(t, "why", "ms/llm", "-n", m.namespace), "replica moved after failed startups", node, "ECC error")
			})
		}
	}
}

// The manager must count DRA devices with the permissions that it is installed with.
func TestDRAModelLeavesABrokenGPUOnlyForAFreeDevice(t *testing.T) {
	gangwaytesting.Variant(t)
	for reason, gpus := range map[string]int{workloadv1alpha1.ReasonNoOtherNode: 0, workloadv1alpha1.ReasonMoving: 1, workloadv1alpha1.ReasonNoCapacity: 1} {
		t.Run(reason, func(t *testing.T) {
			p := newDRAPool(t)
			p.addGPUNode(nvidia.L4, 1)
			create(t, nvidia.Template(p.namespace, "gpu", nvidia.ClaimSpec(dra.ClassGPU, 1)))
			m := serveFragileModelIn(t, p.pool, corev1.DefaultSchedulerName, 1, p.specWithClaim())
			p.addGPUNode(nvidia.L4, gpus)
			if reason == workloadv1alpha1.ReasonNoCapacity {
				other := p.model("other", 1, p.specWithClaim())
				other.Spec.SchedulerName = corev1.DefaultSchedulerName
				create(t, other)
				waitReady(t, other)
			}
			m.broken.Insert(p.nodes[0].Name)
			m.runUntil(workloadv1alpha1.ConditionStartsFailing, reason)
			if reason == workloadv1alpha1.ReasonMoving {
				m.runUntil(workloadv1alpha1.ConditionReady, workloadv1alpha1.ReasonAllGroupsAvailable)
			}
		})
	}
}

func (p *draPool) specWithClaim() corev1.PodSpec {
	spec := p.spec("")
	spec.ResourceClaims = []corev1.PodResourceClaim{{Name: "gpu", ResourceClaimTemplateName: new("gpu")}}
	spec.Containers[0].Resources.Claims = []corev1.ResourceClaim{{Name: "gpu"}}
	return spec
}

// Only an Event shows this failure, so the manager must find it without a change to the Pod.
func TestDRAModelLeavesAGPUThatCannotBePrepared(t *testing.T) {
	const message = "Failed to prepare dynamic resources: DRA driver gpu.nvidia.com is not registered"
	p := newDRAPool(t)
	p.addGPUNode(nvidia.L4, 1)
	create(t, nvidia.Template(p.namespace, "gpu", nvidia.ClaimSpec(dra.ClassGPU, 1)))
	m := serveFragileModelIn(t, p.pool, corev1.DefaultSchedulerName, 1, p.specWithClaim())
	pod := &mustPods(t, m.ms, nil)[0]
	create(t, &corev1.Event{
		Namespace: p.namespace, Name: "unrelated",
		InvolvedObject: corev1.ObjectReference{Kind: "Pod", Namespace: p.namespace, Name: pod.Name, UID: "earlier"},
		Type:           corev1.EventTypeWarning, Reason: "FailedPrepareDynamicResources", Message: "about an earlier Pod", Count: 9, LastTimestamp: metav1.Now(),
	})

	// The node has restarted, and its kubelet has not started the container again.
	patch := fmt.Sprintf(`{"status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "False"}], "containerStatuses": [{"name": %q, "image": %q,
		"imageID": "", "ready": false, "restartCount": 0, "state": {"waiting": {"reason": "ContainerCreating"}}}]}}`, pod.Spec.Containers[0].Name, pod.Spec.Containers[0].Image)
	if err := k8s.Status().Patch(t.Context(), pod, client.RawPatch(types.MergePatchType, []byte(patch))); err != nil {
		t.Fatal(err)
	}
	p.awaitWhy(m.ms, "waits for the kubelet to start the containers")
	create(t, &corev1.Event{
		Namespace: p.namespace, Name: "prepare",
		InvolvedObject: corev1.ObjectReference{Kind: "Pod", Namespace: p.namespace, Name: pod.Name, UID: pod.UID},
		Type:           corev1.EventTypeWarning, Reason: "FailedPrepareDynamicResources", Message: message, Count: 3, LastTimestamp: metav1.Now(),
	})
	p.awaitWhy(m.ms, message, "DRA driver's Pod")
	p.addGPUNode(nvidia.L4, 1)
	gangwaytesting.Eventually(t, "the replica moves", func(ctx context.Context) error {
		return condition(ctx, m.ms, workloadv1alpha1.ConditionStartsFailing, metav1.ConditionTrue, workloadv1alpha1.ReasonMoving)
	})
	m.runUntil(workloadv1alpha1.ConditionReady, workloadv1alpha1.ReasonAllGroupsAvailable)
	p.awaitWhy(m.ms, "replica moved after failed startups", p.nodes[0].Name, "FailedPrepareDynamicResources: DRA driver")
}

func TestAReplicaKeepsItsGPUInAFullClusterUntilANodeIsAdded(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	m := serveFragileModel(t, "volcano", 1)
	surge := `{"spec": {"rolloutStrategy": {"rollingUpdateConfiguration": {"maxSurge": 1}}}}`
	if err := k8s.Patch(t.Context(), m.ms, client.RawPatch(types.MergePatchType, []byte(surge))); err != nil {
		t.Fatal(err)
	}
	m.occupy(1, "first", "gpu=1")
	m.occupy(2, "second", "gpu=1")
	original := mustPods(t, m.ms, nil)[0]
	m.broken.Insert(original.Spec.NodeName)
	m.runUntil(workloadv1alpha1.ConditionStartsFailing, workloadv1alpha1.ReasonNoCapacity)
	gangwaytesting.Eventually(t, "a replacement waits for a node", func(ctx context.Context) error {
		if err := m.runEngines(ctx); err != nil {
			return err
		}
		return gangwaytesting.Equal(2, m.seen.Len())
	})
	if !slices.ContainsFunc(mustPods(t, m.ms, nil), func(p corev1.Pod) bool { return p.UID == original.UID && p.DeletionTimestamp == nil }) {
		t.Errorf("Pod %s has lost its GPU", original.Name)
	}
	mustContain(t, pluginOutput(t, "why", "ms/llm", "-n", m.namespace), "restarts in place and keeps its GPUs", "ECC error")

	m.addNodes(1, "gpu=1")
	m.runUntil(workloadv1alpha1.ConditionReady, workloadv1alpha1.ReasonAllGroupsAvailable)
	gangwaytesting.Eventually(t, "only the replacement remains", func(ctx context.Context) error {
		list, err := pods(ctx, m.ms, nil)
		if err != nil || len(list) != 1 {
			return fmt.Errorf("%d Pods, error %w", len(list), err)
		}
		return gangwaytesting.Equal(m.nodes[3].Name, list[0].Spec.NodeName)
	})
	mustContain(t, pluginOutput(t, "why", "ms/llm", "-n", m.namespace), "kubectl cordon "+original.Spec.NodeName, "ECC error")
}

func TestACrashThatFollowsTheModelEndsItsMoves(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	m := serveFragileModel(t, "volcano", 1)
	for _, node := range m.nodes {
		m.broken.Insert(node.Name)
	}
	m.runUntil(workloadv1alpha1.ConditionStartsFailing, workloadv1alpha1.ReasonMovingHasNotHelped)
	gangwaytesting.Consistently(t, 10*time.Second, "the first Pod and three more", func(ctx context.Context) error {
		if err := m.runEngines(ctx); err != nil {
			return err
		}
		return gangwaytesting.Equal(4, m.seen.Len())
	})
	mustContain(t, pluginOutput(t, "why", "ms/llm", "-n", m.namespace), append(sets.List(m.broken), "moving did not help")...)
}

func TestLeaveFailingNodesIsABooleanThatReplacesNoPod(t *testing.T) {
	t.Parallel()
	ms := singleRole(t, 1, 0)
	create(t, ms)
	waitReady(t, ms)
	before := uids(mustPods(t, ms, nil))
	set := func(value string) error {
		return k8s.Patch(t.Context(), ms, client.RawPatch(types.MergePatchType, []byte(`{"spec": {"template": {"leaveFailingNodes": `+value+`}}}`)))
	}
	mustContain(t, fmt.Sprint(set(`"Always"`)), "spec.template.leaveFailingNodes", "must be of type boolean")
	for _, value := range []string{"false", "true"} {
		if err := set(value); err != nil {
			t.Fatal(err)
		}
		waitReady(t, ms)
	}
	keepsPods(t, ms, before, time.Second)
}
