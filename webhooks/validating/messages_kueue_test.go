package validating_test

import (
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/validation/field"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

func withKueue(found kueue.ForAdmission) validating.ClusterState {
	s := installed
	s.Kueue = &found
	return s
}

var kueueEnabled = withKueue(kueue.ForAdmission{Enabled: true})

func inQueue(queue string) *gangwaytesting.ModelServingWrapper {
	return withRoleReplicas(valid("sample").Label(kueue.LabelQueue, queue).SchedulerName(corev1.DefaultSchedulerName), 1, 1)
}

func withRoleReplicas(w *gangwaytesting.ModelServingWrapper, replicas ...int32) *gangwaytesting.ModelServingWrapper {
	for i := range replicas {
		w.Spec.Template.Roles[i].Replicas = &replicas[i]
	}
	return w
}

// oneRoleInQueue has the role "server".
func oneRoleInQueue(replicas int32) *gangwaytesting.ModelServingWrapper {
	w := inQueue("team")
	w.Spec.Template.Roles = w.Spec.Template.Roles[:1]
	w.Spec.Template.Roles[0].Name = "server"
	return withRoleReplicas(w, replicas)
}

// withWorkload returns a cluster in which replicas of the role "server" share a Workload.
func withWorkload(replicas int, assignment kueue.PodSetAssignment) validating.ClusterState {
	w := kueue.Workload{Spec: kueue.WorkloadSpec{PodSets: []kueue.PodSet{{Name: "server-eabcdef", Count: replicas}}}}
	w.Status.Admission.PodSetAssignments = []kueue.PodSetAssignment{assignment}
	return withKueue(kueue.ForAdmission{Enabled: true, Admitted: []kueue.Workload{w}})
}

func changed(w *gangwaytesting.ModelServingWrapper, changes ...func(*workloadv1alpha1.ModelServing)) *workloadv1alpha1.ModelServing {
	ms := w.Obj()
	for _, change := range changes {
		change(ms)
	}
	return ms
}

func newImage(ms *workloadv1alpha1.ModelServing) {
	ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Image += "-2"
}

func newPool(ms *workloadv1alpha1.ModelServing) {
	ms.Spec.Template.Roles[0].EntryTemplate.Spec.NodeSelector = map[string]string{"pool": "new"}
}

func surges(ms *workloadv1alpha1.ModelServing) {
	ms.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{RollingUpdateConfiguration: &workloadv1alpha1.RollingUpdateConfiguration{
		MaxSurge: new(intstr.FromInt32(1)), MaxUnavailable: new(intstr.FromInt32(0)),
	}}
}

func hasCondition(c metav1.Condition) func(*workloadv1alpha1.ModelServing) {
	return func(ms *workloadv1alpha1.ModelServing) { ms.Status.Conditions = append(ms.Status.Conditions, c) }
}

// withRoles returns a model that needs 3 PodSets, and 2 more for each additional role.
func withRoles(n int) *gangwaytesting.ModelServingWrapper {
	w := inQueue("team")
	for i := range n {
		w.Role(gangwaytesting.MakeRole(fmt.Sprint("role", i)).Workers(1).Obj())
	}
	return w
}

func withEntry(change func(*workloadv1alpha1.PodTemplateSpec)) *workloadv1alpha1.ModelServing {
	return inQueue("team").Role(gangwaytesting.MakeRole("extra").Entry(change).Obj()).Obj()
}

func updatedIn(name string, ms, old *workloadv1alpha1.ModelServing, s validating.ClusterState) messageCase {
	return messageCase{name, func() (field.ErrorList, []validating.Warning) { return validating.ModelServingUpdate(ms, old, s) }}
}

func queuedQwen(change func(*aiinfrav1alpha1.VLLMService)) *aiinfrav1alpha1.VLLMService {
	return qwen(func(v *aiinfrav1alpha1.VLLMService) { metav1.SetMetaDataLabel(&v.ObjectMeta, kueue.LabelQueue, "team") }, change)
}

func kueueMessages() []messageCase {
	volcano := inQueue("team").SchedulerName("volcano")
	pinned := withEntry(func(t *workloadv1alpha1.PodTemplateSpec) { t.Spec.NodeName = "gpu-1" })
	unlabeled := pinned.DeepCopy()
	unlabeled.Labels = nil
	down := kueueEnabled
	down.PodTemplates = []validating.PodTemplateResult{{
		Paths:      []string{"spec.template.roles[0].entryTemplate"},
		NotChecked: `Internal error occurred: failed calling webhook "mpod.kb.io": failed to call webhook: connection refused`,
	}}
	return []messageCase{
		createdIn("Kueue: the label beside the default scheduler name", volcano.Obj(), kueueEnabled),
		updatedIn("Kueue: the label is added beside Volcano", volcano.Obj(), valid("sample").Obj(), kueueEnabled),
		updatedIn("Kueue: a queued model switches to Volcano", volcano.Obj(), inQueue("team").Obj(), kueueEnabled),
		updatedIn("Kueue: an older model with the label and Volcano is scaled", volcano.Clone().Replicas(3).Obj(), volcano.Obj(), kueueEnabled),
		createdIn("Kueue: invalid names", inQueue("Team_A").Label(kueue.LabelPriorityClass, "").Obj(), kueueEnabled),
		createdIn("Kueue: too many roles", withRoles(8).Obj(), kueueEnabled),
		updatedIn("Kueue: the label is added to a model with a nodeName", pinned, unlabeled, kueueEnabled),
		updatedIn("Kueue: an older model with a nodeName", pinned, pinned, kueueEnabled),
		createdIn("Kueue: its metadata in a template", withEntry(func(t *workloadv1alpha1.PodTemplateSpec) {
			t.Metadata = &workloadv1alpha1.PodMetadata{
				Labels:      map[string]string{kueue.LabelQueue: "other", kueue.LabelGroup: "mine"},
				Annotations: map[string]string{kueue.Prefix + "prebuilt-workload-name": "mine"},
			}
		}), kueueEnabled),
		createdIn("Kueue: disabled", volcano.Obj(), withKueue(kueue.ForAdmission{})),
		createdIn("Kueue: not installed", inQueue("team").Obj(), withKueue(kueue.ForAdmission{Enabled: true, IsMissing: true})),
		createdIn("Kueue: down", inQueue("team").Obj(), down),
		createdIn("Kueue: missing objects", inQueue("team").Label(kueue.LabelPriorityClass, "high").Obj(),
			withKueue(kueue.ForAdmission{Enabled: true, LacksQueue: true, LacksPriorityClass: true})),
		updatedIn("Kueue: another queue", inQueue("other").Obj(), inQueue("team").Obj(), kueueEnabled),
		updatedIn("Kueue: another priority", inQueue("team").Label(kueue.LabelPriorityClass, "high").Obj(), inQueue("team").Obj(), kueueEnabled),
		createdIn("Kueue: a role with three required replicas", oneRoleInQueue(3).Obj(), kueueEnabled),
		createdIn("Kueue: prefill and decode share a Workload", withRoleReplicas(inQueue("team"), 1, 3).MinRoleReplicas("decode", 1).Obj(), kueueEnabled),
		updatedIn("Kueue: minRoleReplicas for a running model", oneRoleInQueue(3).MinRoleReplicas("server", 1).Obj(), oneRoleInQueue(3).Obj(),
			withWorkload(3, kueue.PodSetAssignment{})),
		updatedIn("Kueue: a role shrinks under topology-aware scheduling", oneRoleInQueue(1).Obj(), oneRoleInQueue(3).Obj(),
			withWorkload(3, kueue.PodSetAssignment{TopologyAssignment: &struct{}{}})),
		updatedIn("Kueue: another node pool", changed(inQueue("team"), newPool), inQueue("team").Obj(), kueueEnabled),
		updatedIn("Kueue: a new image while a role's scale-up waits", changed(withRoleReplicas(inQueue("team"), 2), newImage),
			changed(withRoleReplicas(inQueue("team"), 2), func(ms *workloadv1alpha1.ModelServing) {
				ms.Status.Groups = []workloadv1alpha1.GroupStatus{{MinRoleReplicas: map[string]int32{"prefill": 1}}}
			}), kueueEnabled),
		updatedIn("Kueue: another role", withRoles(1).Obj(), inQueue("team").Obj(), kueueEnabled),
		updatedIn("Kueue: a switch from Volcano to a queue", inQueue("team").Obj(), valid("sample").SchedulerName("volcano").Obj(), kueueEnabled),
		updatedIn("Kueue: the surge is removed from a rollout that needs new quota", inQueue("team").Obj(),
			changed(inQueue("team"), surges, hasCondition(kueue.NewQuotaNeeded(false))), kueueEnabled),
		{"Kueue: a VLLMService in another queue", func() (field.ErrorList, []validating.Warning) {
			moved := queuedQwen(func(v *aiinfrav1alpha1.VLLMService) { v.Labels[kueue.LabelQueue] = "other" })
			return validating.VLLMServiceUpdate(moved, queuedQwen(func(*aiinfrav1alpha1.VLLMService) {}), kueueEnabled)
		}},
		{"Kueue: a VLLMService with Volcano", func() (field.ErrorList, []validating.Warning) {
			return validating.VLLMService(queuedQwen(func(v *aiinfrav1alpha1.VLLMService) { v.Spec.SchedulerName = "volcano" }), kueueEnabled)
		}},
		{"Kueue: a VLLMService with two queues", func() (field.ErrorList, []validating.Warning) {
			v := queuedQwen(func(v *aiinfrav1alpha1.VLLMService) { v.Spec.Labels = map[string]string{kueue.LabelQueue: "other"} })
			old := v.DeepCopy()
			old.Labels = nil
			return validating.VLLMServiceUpdate(v, old, kueueEnabled)
		}},
	}
}

func TestKueueAcceptsWithoutWarnings(t *testing.T) {
	recipe := qwen(func(v *aiinfrav1alpha1.VLLMService) { v.Spec.Labels = map[string]string{kueue.LabelQueue: "team"} })
	for _, c := range []messageCase{
		createdIn("an empty schedulerName", inQueue("team").SchedulerName("").Obj(), kueueEnabled),
		createdIn("a gang policy that omits a role", inQueue("team").MinRoleReplicas("prefill", 1).Obj(), kueueEnabled),
		createdIn("exactly as many PodSets as Kueue allows", withRoles(7).Role(gangwaytesting.MakeRole("last").Obj()).Obj(), kueueEnabled),
		createdIn("an optional role beyond that limit", withRoles(8).MinRoleReplicas("role0", 0).Obj(), kueueEnabled),
		createdIn("topology annotations and a copy of the label", withEntry(func(t *workloadv1alpha1.PodTemplateSpec) {
			t.Metadata = &workloadv1alpha1.PodMetadata{
				Labels:      map[string]string{kueue.LabelQueue: "team"},
				Annotations: map[string]string{kueue.Prefix + "podset-required-topology": "rack", kueue.Prefix + "podset-group-name": "all"},
			}
		}), kueueEnabled),
		updatedIn("an unrelated label while Kueue is disabled", inQueue("team").Label("a", "b").Obj(), inQueue("team").Obj(), withKueue(kueue.ForAdmission{})),
		createdIn("one required replica", oneRoleInQueue(3).MinRoleReplicas("server", 1).Obj(), kueueEnabled),
		updatedIn("a role shrinks without topology-aware scheduling", oneRoleInQueue(1).Obj(), oneRoleInQueue(3).Obj(), withWorkload(3, kueue.PodSetAssignment{})),
		updatedIn("a new image", changed(inQueue("team"), newImage), inQueue("team").Obj(), kueueEnabled),
		updatedIn("the surge is removed from a rollout that keeps its quota", inQueue("team").Obj(), changed(inQueue("team"), surges), kueueEnabled),
		updatedIn("another node pool with a surge", changed(inQueue("team"), newPool, surges), inQueue("team").Obj(), kueueEnabled),
		updatedIn("another node pool for a model that waits", changed(inQueue("team"), newPool), changed(inQueue("team"), hasCondition(metav1.Condition{
			Type: workloadv1alpha1.ConditionGangSchedulingReady, Status: metav1.ConditionFalse, Reason: workloadv1alpha1.ReasonWaitingForQuota,
		})), kueueEnabled),
		{"a VLLMService is scaled", func() (field.ErrorList, []validating.Warning) {
			scaled := queuedQwen(func(v *aiinfrav1alpha1.VLLMService) { v.Spec.Replicas = new(int32(5)) })
			return validating.VLLMServiceUpdate(scaled, queuedQwen(func(*aiinfrav1alpha1.VLLMService) {}), kueueEnabled)
		}},
		updatedIn("a switch from Volcano to a queue with a surge", changed(inQueue("team"), surges), valid("sample").SchedulerName("volcano").Obj(), kueueEnabled),
		updatedIn("a switch from a queue to Volcano", valid("sample").SchedulerName("volcano").Obj(), inQueue("team").Obj(), kueueEnabled),
		{"a queue in spec.labels", func() (field.ErrorList, []validating.Warning) { return validating.VLLMService(recipe, kueueEnabled) }},
	} {
		if errs, warnings := c.validate(); len(errs)+len(warnings) > 0 {
			t.Errorf("%s: %v %v", c.name, errs, warnings)
		}
	}
}

func TestClientsRecognizeWarningsThatNoQueueAdmitsTheModel(t *testing.T) {
	for _, c := range kueueMessages() {
		_, warnings := c.validate()
		for _, w := range warnings {
			if want := w.Rule == "kueue-disabled" || w.Rule == "kueue-not-installed"; kueue.CannotAdmit(w.String()) != want {
				t.Errorf("CannotAdmit(%q) is not %t", w, want)
			}
		}
	}
}
