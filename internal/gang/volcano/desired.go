package volcano

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// Enabled reports whether a model's ServingGroups get Volcano PodGroups, which requires that its schedulerName is
// Volcano and that Volcano is installed.
func Enabled(ms *workloadv1alpha1.ModelServing, support Support) bool {
	return (&Scheduler{Support: support}).FormsGangs(ms, ms.Spec.SchedulerName)
}

// Desired returns the PodGroup for a ServingGroup whose Pods are created from t. If the installed PodGroup CRD does not
// support subGroupPolicy, minTaskMember specifies each role's number of Pods instead.
func Desired(ms *workloadv1alpha1.ModelServing, t gang.Template, group int, support Support) *schedulingv1beta1.PodGroup {
	name := podmeta.Group(ms.Name, group)
	pg := &schedulingv1beta1.PodGroup{
		APIVersion: schedulingv1beta1.SchemeGroupVersion.String(), Kind: "PodGroup",
		ObjectMeta: gang.Metadata(ms, t.Revision, name, name),
		Spec: schedulingv1beta1.PodGroupSpec{
			Queue:             cmp.Or(ms.Annotations[podmeta.AnnotationQueue], support.NamespaceQueue, schedulingv1beta1.DefaultQueue),
			PriorityClassName: priorityClassName(t),
		},
	}
	setGroup(pg.Labels, name)
	pg.Annotations = map[string]string{podmeta.AnnotationGroupName: ms.Name}
	var rolePolicy *workloadv1alpha1.NetworkTopologySpec
	if nt := ms.Spec.Template.NetworkTopology; nt != nil {
		pg.Spec.NetworkTopology = topology(nt.GroupPolicy)
		rolePolicy = nt.RolePolicy
		if rolePolicy == nil && nt.GroupPolicy != nil && nt.GroupPolicy.Mode == string(schedulingv1beta1.SoftNetworkTopologyMode) {
			// Volcano ignores the gang's soft topology policy for Pods in a subgroup, so use it as the role policy too.
			rolePolicy = nt.GroupPolicy
		}
	}

	minResources := corev1.ResourceList{}
	for i := range t.Roles {
		role, required := t.Roles[i].Role, int32(t.Roles[i].Required)
		size := 1 + role.WorkerReplicas
		pg.Spec.MinMember += required * size
		addRequests(minResources, role, required)
		if support.SubGroups {
			// A role gets a subgroup even if none of its replicas is required. The scheduler then still places each
			// replica as a whole, and according to its rolePolicy.
			pg.Spec.SubGroupPolicy = append(pg.Spec.SubGroupPolicy, subGroup(ms, role.Name, size, required, rolePolicy))
			continue
		}
		if required == 0 {
			continue
		}
		if pg.Spec.MinTaskMember == nil {
			pg.Spec.MinTaskMember = map[string]int32{}
		}
		pg.Spec.MinTaskMember[role.Name] = required * size
	}
	if len(minResources) > 0 {
		pg.Spec.MinResources = &minResources
	}
	return pg
}

// ForGroup returns a copy of desired for another ServingGroup of the same ModelServing and revision. The result is what
// Desired would return for that group.
func ForGroup(desired *schedulingv1beta1.PodGroup, ms *workloadv1alpha1.ModelServing, group int) *schedulingv1beta1.PodGroup {
	pg := desired.DeepCopy()
	pg.Name = podmeta.Group(ms.Name, group)
	setGroup(pg.Labels, pg.Name)
	return pg
}

func setGroup(labels map[string]string, group string) {
	labels[podmeta.LabelGroup] = group
	labels[podmeta.LabelModelInfer] = group
}

// MinReplicas returns how many replicas of a role a PodGroup requires. size is the number of Pods in each replica.
func MinReplicas(pg *schedulingv1beta1.PodGroup, role string, size int) int32 {
	for i := range pg.Spec.SubGroupPolicy {
		if s := &pg.Spec.SubGroupPolicy[i]; s.Name == role {
			return ptr.Deref(s.MinSubGroups, 0)
		}
	}
	return pg.Spec.MinTaskMember[role] / int32(size)
}

func subGroup(ms *workloadv1alpha1.ModelServing, role string, size, required int32, policy *workloadv1alpha1.NetworkTopologySpec) schedulingv1beta1.SubGroupPolicySpec {
	return schedulingv1beta1.SubGroupPolicySpec{
		Name:         role,
		SubGroupSize: new(size),
		MinSubGroups: new(required),
		LabelSelector: &metav1.LabelSelector{MatchLabels: map[string]string{
			podmeta.LabelModelServing: ms.Name,
			podmeta.LabelRole:         role,
		}},
		MatchLabelKeys:  []string{podmeta.LabelRoleID},
		NetworkTopology: topology(policy),
	}
}

// topology converts a model's network topology policy to Volcano's type. It fills in the default mode, as the API
// server does, so that the result equals the stored PodGroup.
func topology(p *workloadv1alpha1.NetworkTopologySpec) *schedulingv1beta1.NetworkTopologySpec {
	if p == nil {
		return nil
	}
	out := &schedulingv1beta1.NetworkTopologySpec{
		Mode:            schedulingv1beta1.NetworkTopologyMode(p.Mode),
		HighestTierName: p.HighestTierName,
	}
	if out.Mode == "" {
		out.Mode = schedulingv1beta1.HardNetworkTopologyMode
	}
	if p.HighestTierAllowed != nil {
		out.HighestTierAllowed = new(*p.HighestTierAllowed)
	}
	return out
}

// priorityClassName returns the gang's priority class, which comes from the first role whose entry template sets one.
func priorityClassName(t gang.Template) string {
	for i := range t.Roles {
		if p := t.Roles[i].EntryTemplate.Spec.PriorityClassName; p != "" {
			return p
		}
	}
	return ""
}
