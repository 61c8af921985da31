package vllm

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/internal/podmeta"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/route"
)

// kueueCluster stores one VLLMService and its Deployment, behind a model of Kueue's Deployment webhook.
type kueueCluster struct {
	t *testing.T
	v *v1alpha1.VLLMService
	d *appsv1.Deployment

	pods                       []*corev1.Pod
	workloads                  map[types.UID]*kueue.Workload
	isEnabled, hasDefaultQueue bool
	// policy is another mutating webhook. It can be nil.
	policy func(*appsv1.Deployment)
	// rollouts counts the writes that have changed the stored template.
	rollouts int
}

func newKueueCluster(t *testing.T, queue string) *kueueCluster {
	c := &kueueCluster{t: t, v: readySnapshot().VLLMService, isEnabled: true}
	c.label(queue)
	return c
}

func (c *kueueCluster) label(queue string) {
	c.v.Labels = nil
	if queue != "" {
		c.v.Labels = map[string]string{kueue.LabelQueue: queue}
	}
}

func (c *kueueCluster) snapshot() Snapshot {
	s := readySnapshot()
	s.VLLMService, s.Deployment, s.Pods = c.v, c.d, c.pods
	s.Route.UserLabels = route.ForVLLMService(c.v).UserLabels
	if c.isEnabled {
		canGetLabel := c.d == nil || kueue.QueueOf(c.d) == "" && c.d.Status.ReadyReplicas == 0
		s.Kueue = kueue.ForDeployment{Enabled: true, Served: true, Workloads: c.workloads, HasDefaultQueue: c.hasDefaultQueue && canGetLabel}
	}
	return s
}

// plan stores the status, and returns the Deployment that the plan writes, or nil.
func (c *kueueCluster) plan() *appsv1.Deployment {
	p := Compute(c.snapshot(), now)
	c.v.Status = p.Status
	for _, sequence := range p.Sequences {
		for _, a := range slices.Concat(sequence.Stages...) {
			if d, is := a.Object.(*appsv1.Deployment); is {
				return d
			}
		}
	}
	return nil
}

// settle reconciles until nothing is written. Only a policy may overwrite an update, which the writer reports as a fault.
func (c *kueueCluster) settle() {
	c.t.Helper()
	for range 3 {
		d := c.plan()
		if d == nil {
			return
		}
		before := c.snapshot()
		c.store(d)
		if c.policy != nil && equality.Semantic.DeepEqual(before.Deployment, c.d) {
			faults := []action.Fault{{Action: action.Action{Verb: action.Update, Object: d}, Kind: action.Overwritten}}
			c.v.Status, _ = Compute(before, now).StatusAfter(before, faults, now)
			return
		}
	}
	c.t.Fatal("the planner keeps updating the Deployment")
}

func (c *kueueCluster) store(d *appsv1.Deployment) {
	c.t.Helper()
	if c.hasDefaultQueue && kueue.QueueOf(d) == "" {
		d.Labels[kueue.LabelQueue] = kueue.DefaultQueue
	}
	if queue := kueue.QueueOf(d); queue != "" {
		metav1.SetMetaDataAnnotation(&d.Spec.Template.ObjectMeta, kueue.Prefix+"pod-suspending-parent", "deployment")
		d.Spec.Template.Labels[kueuepod.LabelManaged], d.Spec.Template.Labels[kueue.LabelQueue] = "true", queue
	}
	if c.policy != nil {
		c.policy(d)
	}
	if old := c.d; old != nil {
		if kueue.QueueOf(d) != kueue.QueueOf(old) && (old.Status.ReadyReplicas > 0 || kueue.QueueOf(d) == "") {
			c.t.Fatalf("Kueue rejects the change of the Deployment's queue from %q to %q", kueue.QueueOf(old), kueue.QueueOf(d))
		}
		if !equality.Semantic.DeepEqual(old.Spec.Template, d.Spec.Template) {
			c.rollouts++
		}
	}
	c.d = d
}

// run replaces all Pods with Ready ones of the current template.
func (c *kueueCluster) run() {
	c.t.Helper()
	c.settle()
	n := *c.d.Spec.Replicas
	c.d.Status, c.pods = appsv1.DeploymentStatus{Replicas: n, UpdatedReplicas: n, ReadyReplicas: n, AvailableReplicas: n}, nil
	for range n {
		pod := c.addPod()
		pod.Spec.SchedulingGates, pod.Spec.NodeName = nil, "node"
		pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
	}
	c.settle()
}

func (c *kueueCluster) addPod() *corev1.Pod {
	template, name := c.d.Spec.Template.DeepCopy(), fmt.Sprint("qwen-", len(c.pods))
	pod := &corev1.Pod{ObjectMeta: template.ObjectMeta, Spec: template.Spec}
	pod.Name, pod.UID, pod.CreationTimestamp = name, types.UID(name), metav1.NewTime(now)
	pod.Labels[appsv1.DefaultDeploymentUniqueLabelKey] = "abc"
	pod.OwnerReferences = []metav1.OwnerReference{{Kind: "ReplicaSet", Name: "qwen-abc", Controller: new(true)}}
	c.pods = append(c.pods, pod)
	return pod
}

func (c *kueueCluster) scale(replicas int32) {
	c.t.Helper()
	c.v.Spec.Replicas = &replicas
	c.run()
}

func (c *kueueCluster) expectTemplate(queue string, rollouts int) {
	c.t.Helper()
	c.settle()
	if got := kueue.QueueOf(&c.d.Spec.Template); got != queue || c.rollouts != rollouts {
		c.t.Fatalf("the template has the queue %q after %d changes, want %q after %d", got, c.rollouts, queue, rollouts)
	}
}

func (c *kueueCluster) expectCondition(conditionType, reason string, words ...string) {
	c.t.Helper()
	c.settle()
	got := cmp.Or(meta.FindStatusCondition(c.v.Status.Conditions, conditionType), &metav1.Condition{})
	if got.Reason != reason || slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(got.Message, word) }) {
		c.t.Errorf("%s is %q: %s; want %q with %q", conditionType, got.Reason, got.Message, reason, words)
	}
}

func (c *kueueCluster) expectQueue(reason string, words ...string) {
	c.t.Helper()
	c.expectCondition(workloadv1alpha1.ConditionGangSchedulingReady, reason, words...)
}

func TestNewDeploymentIsSubmittedToKueue(t *testing.T) {
	c := newKueueCluster(t, "serving")
	c.v.Labels[kueue.LabelPriorityClass] = "high"
	p := Compute(c.snapshot(), now)
	p.Sequences = p.Sequences[:1]
	gangwaytesting.Golden(t, "testdata/kueue-deployment.yaml", documents(t, p))
	c.run()
	c.expectQueue(workloadv1alpha1.ReasonGangScheduled, `"serving"`)
}

func TestQueueLabelIsIgnoredWithoutKueue(t *testing.T) {
	c := newKueueCluster(t, "serving")
	c.isEnabled = false
	c.run()
	c.expectQueue("")
	if want := Deployment(c.v).Spec.Template; !equality.Semantic.DeepEqual(want, c.d.Spec.Template) {
		t.Errorf("the label has changed the template: %+v", c.d.Spec.Template)
	}
}

func TestQueueChangesOnlyWhenPodsAreReplacedAnyway(t *testing.T) {
	changes := map[string]struct {
		wasEnabled, isEnabled bool
		before, after, want   string
	}{
		"Kueue is enabled":     {false, true, "a", "a", "a"},
		"Kueue is disabled":    {true, false, "a", "a", ""},
		"the label is added":   {true, true, "", "a", "a"},
		"the label is changed": {true, true, "a", "b", "b"},
		"the label is removed": {true, true, "a", "", ""},
	}
	replacements := map[string]func(*kueueCluster){
		"an edit": func(c *kueueCluster) { c.v.Spec.Image += "-new" },
		"an edit whose first write fails": func(c *kueueCluster) {
			c.v.Spec.Image += "-new"
			c.plan()
		},
		"a restart": func(c *kueueCluster) {
			metav1.SetMetaDataAnnotation(&c.d.Spec.Template.ObjectMeta, podmeta.AnnotationRestartedAt, "now")
		},
		"a scale-up from zero": func(c *kueueCluster) {
			c.scale(0)
			c.v.Spec.Replicas = new(int32(1))
		},
	}
	policies := map[string]func(*appsv1.Deployment){
		"no policy":         nil,
		"a mutating policy": func(d *appsv1.Deployment) { d.Spec.Template.Spec.PriorityClassName = "policy" },
	}
	for name, change := range changes {
		for replacement, replace := range replacements {
			for policy, mutate := range policies {
				t.Run(name+"/"+replacement+"/"+policy, func(t *testing.T) {
					c := newKueueCluster(t, change.before)
					c.isEnabled, c.policy = change.wasEnabled, mutate
					c.run()
					old := kueue.QueueOf(&c.d.Spec.Template)

					c.isEnabled = change.isEnabled
					c.label(change.after)
					c.scale(3)
					c.expectTemplate(old, 0)
					if change.want != "" {
						c.expectQueue(workloadv1alpha1.ReasonOutsideQueue, "3 Pods", "kubectl gangway restart vllm/qwen")
						c.expectCondition(v1alpha1.ConditionReady, v1alpha1.ReasonReady)
					}

					replace(c)
					c.expectTemplate(change.want, 1)
					if hasGate := kueue.HasGate(&c.d.Spec.Template.Spec); hasGate != (change.want != "") {
						t.Errorf("the template has Kueue's gate: %t", hasGate)
					}
					c.run()
					if change.want == "" {
						c.expectQueue("")
					} else {
						c.expectQueue(workloadv1alpha1.ReasonGangScheduled)
					}
				})
			}
		}
	}
}

func TestWaitingModelFollowsItsQueueLabel(t *testing.T) {
	for name, test := range map[string]struct {
		queue           string
		hasDefaultQueue bool
	}{
		"the label is corrected":                      {queue: "serving"},
		"the label is corrected with a default queue": {queue: "serving", hasDefaultQueue: true},
		"the label is removed":                        {},
	} {
		t.Run(name, func(t *testing.T) {
			c := newKueueCluster(t, "typo")
			c.hasDefaultQueue = test.hasDefaultQueue
			c.settle()
			c.addPod()
			c.expectTemplate("typo", 0)

			c.label(test.queue)
			c.expectTemplate(test.queue, 1)
		})
	}
}

func TestAdmittedPodKeepsTheQueueWhileAnotherPodWaits(t *testing.T) {
	c := newKueueCluster(t, "a")
	c.settle()
	c.addPod().Spec.SchedulingGates = nil
	c.addPod()
	c.label("b")
	c.expectTemplate("a", 0)
}

func TestLabelAndEditTogetherCauseOneRollout(t *testing.T) {
	c := newKueueCluster(t, "")
	c.run()
	c.label("serving")
	c.v.Spec.Image += "-new"
	c.expectTemplate("serving", 1)
	c.expectQueue(workloadv1alpha1.ReasonOutsideQueue, "the rollout has not replaced them yet")
}

func TestDefaultQueueDoesNotOverrideTheLabel(t *testing.T) {
	c := newKueueCluster(t, "a")
	c.hasDefaultQueue = true
	c.run()
	c.expectTemplate("a", 0)

	c.label("b")
	c.v.Spec.Image += "-new"
	c.run()
	c.expectTemplate("a", 1)
	c.expectQueue(workloadv1alpha1.ReasonOutsideQueue, `in the queue "a"`, "scale it to 0 and back")

	c.scale(0)
	c.scale(2)
	c.expectTemplate("b", 2)
	c.expectQueue(workloadv1alpha1.ReasonGangScheduled)

	c.label("") // Kueue never allows the Deployment to leave its queue.
	c.scale(0)
	c.scale(2)
	c.expectTemplate("b", 3)
}

func TestPinnedDeploymentLosesItsGateWithTheLabel(t *testing.T) {
	c := newKueueCluster(t, "a")
	c.hasDefaultQueue = true
	c.run()
	c.label("")
	c.expectTemplate("a", 0)

	metav1.SetMetaDataAnnotation(&c.d.Spec.Template.ObjectMeta, podmeta.AnnotationRestartedAt, "now")
	c.run()
	c.expectTemplate("a", 1)
	if kueue.HasGate(&c.d.Spec.Template.Spec) {
		t.Error("the template still has Kueue's gate, so its Pods could not start without Kueue")
	}
}

func TestDefaultQueueThatAppearsWhileScaledToZero(t *testing.T) {
	c := newKueueCluster(t, "a")
	c.scale(0)
	c.hasDefaultQueue = true
	c.expectTemplate("a", 0)
	c.scale(1)
	c.expectTemplate("a", 1)
}

func TestQueueInSpecLabelsKeepsWorking(t *testing.T) {
	c := newKueueCluster(t, "")
	c.isEnabled, c.v.Spec.Labels = false, map[string]string{kueue.LabelQueue: "a"}
	c.store(c.plan())

	c.isEnabled = true
	c.run()
	c.expectTemplate("a", 0)
	c.expectQueue(workloadv1alpha1.ReasonGangScheduled, `"a"`)

	c.label("b")
	c.expectTemplate("a", 0)
	c.expectQueue(workloadv1alpha1.ReasonOutsideQueue, `spec.labels names the queue "a"`)

	c.label("a") // Moving the label to the metadata restarts nothing.
	c.v.Spec.Labels = nil
	c.expectTemplate("a", 0)
	c.expectQueue(workloadv1alpha1.ReasonGangScheduled)
}

func TestVolcanoKeepsAModelOutsideItsQueue(t *testing.T) {
	c := newKueueCluster(t, "a")
	c.v.Spec.SchedulerName = podmeta.SchedulerVolcano
	c.run()
	c.expectTemplate("", 0)
	c.expectQueue(workloadv1alpha1.ReasonOutsideQueue, `schedulerName is "volcano"`)
}

func TestKueuesReasonIsReportedAlthoughItSkipsAnEquivalentWorkload(t *testing.T) {
	c := newKueueCluster(t, "a")
	c.settle()
	skipped, rejected := c.addPod(), c.addPod()
	unevaluated := kueue.WorkloadStatus{Conditions: []metav1.Condition{{Type: "PodsReady", Status: metav1.ConditionFalse}}}
	c.workloads = map[types.UID]*kueue.Workload{skipped.UID: {Status: unevaluated}, rejected.UID: {Status: kueue.WorkloadStatus{
		Conditions: []metav1.Condition{{Type: "QuotaReserved", Status: metav1.ConditionFalse, Message: "insufficient unused quota"}},
	}}}
	c.expectQueue(workloadv1alpha1.ReasonWaitingForQuota, "insufficient unused quota")
}

func TestPreemptedPodWaitsWithKueuesReason(t *testing.T) {
	for _, hasDefaultQueue := range []bool{false, true} {
		c := newKueueCluster(t, "a")
		c.hasDefaultQueue = hasDefaultQueue
		c.run()
		evicted, replacement := c.pods[0], c.addPod()
		evicted.DeletionTimestamp, evicted.Status.Phase = new(metav1.NewTime(now)), corev1.PodFailed
		evicted.Status.Conditions = []corev1.PodCondition{{Type: kueuepod.ConditionStopped, Status: corev1.ConditionTrue, Message: "Preempted to accommodate a workload"}}
		c.d.Status.ReadyReplicas, c.d.Status.AvailableReplicas = 1, 1

		c.expectCondition(v1alpha1.ConditionReady, v1alpha1.ReasonReplicasNotReady)
		if after := Compute(c.snapshot(), now).RequeueAfter; after != 30*time.Second {
			t.Errorf("the plan checks for the Workload after %s, want 30s", after)
		}
		replacement.CreationTimestamp.Time = now.Add(-time.Hour)
		c.expectCondition(v1alpha1.ConditionReady, workloadv1alpha1.ReasonKueueUnavailable, "check that Kueue is running")

		c.workloads = map[types.UID]*kueue.Workload{replacement.UID: {Status: kueue.WorkloadStatus{
			Conditions: []metav1.Condition{{Type: "QuotaReserved", Status: metav1.ConditionFalse, Message: "insufficient unused quota"}},
		}}}
		c.d.Status.Conditions = []appsv1.DeploymentCondition{{Type: appsv1.DeploymentProgressing, Status: corev1.ConditionFalse, Reason: "ProgressDeadlineExceeded"}}
		c.expectCondition(v1alpha1.ConditionReady, workloadv1alpha1.ReasonWaitingForQuota, `queue "a"`, "insufficient unused quota", "Preempted")
		c.expectQueue(workloadv1alpha1.ReasonWaitingForQuota)
		c.expectCondition(v1alpha1.ConditionDeploymentReady, v1alpha1.ReasonDeploymentProgressing)

		// The admitted Pod gets the whole progress deadline for loading.
		replacement.Spec.SchedulingGates = nil
		replacement.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(now)}}
		c.expectCondition(v1alpha1.ConditionDeploymentReady, v1alpha1.ReasonDeploymentProgressing)
		replacement.Status.Conditions[0].LastTransitionTime.Time = now.Add(-24 * time.Hour)
		c.expectCondition(v1alpha1.ConditionDeploymentReady, v1alpha1.ReasonProgressDeadlineExceeded)
	}
}
