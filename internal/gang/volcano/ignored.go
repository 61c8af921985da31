package volcano

import (
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
)

// review collects the findings about the parts of one spec that Volcano ignores.
type review struct {
	*Scheduler
	findings    []gang.Finding
	hasTopology bool
	// priority is the gang's priorityClassName.
	priority string
}

// add records a finding, unless there is already one with the same message. A model's templates are mostly alike, so
// only the first affected field is reported.
func (r *review) add(field string, certain bool, message string) {
	for _, f := range r.findings {
		if f.Message == message {
			return
		}
	}
	r.findings = append(r.findings, gang.Finding{Field: field, Message: message, Certain: certain})
}

// Ignored implements gang.Scheduler.
func (s *Scheduler) Ignored(ms *workloadv1alpha1.ModelServing) []gang.Finding {
	if !Enabled(ms, s.Support) {
		return nil
	}
	r := review{Scheduler: s, priority: gangPriority(ms)}
	if p := s.Config.plugin("gang"); s.Config != nil && (p == nil || !ptr.Deref(p.JobReady, true)) {
		r.add("spec.schedulerName", true, "Volcano schedules the Pods individually"+s.Config.without("the gang plugin with enableJobReady: true"))
	}
	if t := ms.Spec.Template.NetworkTopology; t != nil {
		r.topology("spec.template.networkTopology.groupPolicy", t.GroupPolicy, false)
		r.topology("spec.template.networkTopology.rolePolicy", t.RolePolicy, true)
	}
	for i := range ms.Spec.Template.Roles {
		r.role(fmt.Sprintf("spec.template.roles[%d]", i), ms, &ms.Spec.Template.Roles[i])
	}
	return r.findings
}

// IgnoredInPod implements gang.Scheduler.
func (s *Scheduler) IgnoredInPod(spec *corev1.PodSpec) []gang.Finding {
	r := review{Scheduler: s, priority: spec.PriorityClassName}
	r.pod("spec", spec)
	return r.findings
}

// gangPriority returns the priorityClassName that Desired gives the model's PodGroups.
func gangPriority(ms *workloadv1alpha1.ModelServing) string {
	for i := range ms.Spec.Template.Roles {
		if class := ms.Spec.Template.Roles[i].EntryTemplate.Spec.PriorityClassName; class != "" {
			return class
		}
	}
	return ""
}

func (r *review) topology(field string, t *workloadv1alpha1.NetworkTopologySpec, ofRole bool) {
	if t == nil {
		return
	}
	hard := t.Mode != string(schedulingv1beta1.SoftNetworkTopologyMode)
	switch {
	case ofRole && !r.Support.SubGroups:
		r.add(field, true, "the installed Volcano does not support network topology for role replicas; upgrade it to 1.14, or remove the field")
		return
	case r.Support.NoNetworkTopology:
		r.add(field, true, "the installed Volcano does not support network topology; upgrade it to 1.12, or remove the field")
		return
	case t.HighestTierName != "" && !r.Support.SubGroups:
		r.add(field+".highestTierName", true, "the installed Volcano does not support tier names and uses tier 1 instead; upgrade it to 1.14, or use highestTierAllowed")
	case t.HighestTierName != "" && ofRole:
		r.add(field+".highestTierName", false, "Volcano before 1.15 may ignore it for role replicas; use highestTierAllowed")
	case hard && r.Support.SubGroups && t.HighestTierName == "" && t.HighestTierAllowed == nil:
		r.add(field, true, "Volcano ignores hard mode without a tier; set highestTierAllowed")
	}
	r.hasTopology = true
	if r.Config.plugin("network-topology-aware") == nil {
		// Before Volcano 1.14, a hard constraint may be enforced even without the plugin.
		r.add(field, r.Config != nil && (r.Support.SubGroups || !hard), "Volcano ignores the network topology"+r.Config.without("the network-topology-aware plugin"))
	}
}

func (r *review) role(field string, ms *workloadv1alpha1.ModelServing, role *workloadv1alpha1.Role) {
	entryField, entry := field+".entryTemplate.spec", &role.EntryTemplate.Spec
	r.pod(entryField, entry)
	if role.WorkerReplicas <= 0 {
		return
	}
	// If the workers have no template, an engine plugin derives it from the entry template.
	workerField, worker := field+".workerTemplate.spec", entry
	if role.WorkerTemplate != nil {
		worker = &role.WorkerTemplate.Spec
		r.pod(workerField, worker)
	}
	// Volcano's backfill action schedules Pods without resource requests as soon as the gang has its minimum,
	// regardless of their subgroup. The finding is not certain, because a LimitRange can add requests.
	const apart = "Volcano schedules Pods without resource requests separately from the rest of their role replica, so "
	switch entryRequests, workerRequests := requests(entry, ""), requests(worker, ""); {
	case !entryRequests && workerRequests:
		r.add(entryField+firstResources, false, apart+"the entry Pod can start without its workers; request some cpu or memory")
	case entryRequests && !workerRequests:
		r.add(workerField+firstResources, false, apart+"the workers can start without their entry Pod; request some cpu or memory")
	}
	if replicas := int(ptr.Deref(role.Replicas, 1)); !r.Support.SubGroups && gang.Required(ms, role.Name, replicas) < replicas {
		r.add("spec.template.gangPolicy.minRoleReplicas", false,
			"the installed Volcano counts Pods instead of role replicas, so it can schedule a partial replica; upgrade it to 1.14, or require all replicas")
	}
}

const firstResources = ".containers[0].resources"

func (r *review) pod(field string, spec *corev1.PodSpec) {
	c := r.Config
	// These findings are not certain, because a Pod's own priority class still matters within its gang and to the
	// kubelet.
	const onePriority = "Volcano gives a gang a single priority, taken from the first entry template that sets one; "
	switch class := spec.PriorityClassName; {
	case class == "":
	case r.priority == "":
		r.add(field+".priorityClassName", false, onePriority+"set it in an entryTemplate too")
	case class != r.priority:
		r.add(field+".priorityClassName", false, onePriority+fmt.Sprintf("use %.253q here too, or change it there", r.priority))
	case mayPreempt(spec):
		if why := r.whyNoPreemption(r.hasTopology); why != "" {
			r.add(field+".priorityClassName", false, why) // The finding is not certain, because the priority still orders the queue.
		}
	}
	const dra = "predicate.DynamicResourceAllocationEnable"
	if on, set := c.flag("predicates", dra); len(spec.ResourceClaims) > 0 && !on {
		// The observed state does not distinguish Volcano 1.14 from 1.15, where this setting is on by default.
		who, certain := "Volcano before 1.15", set || c != nil && !r.Support.SubGroups
		if certain {
			who = "Volcano"
		}
		r.add(field+".resourceClaims", certain, who+" does not allocate resource claims"+c.without(dra+": true for the predicates plugin"))
	}
	const vgpu = "deviceshare.VGPUEnable"
	// An administrator who installed the vGPU device plugin has probably enabled this setting, so there is no warning
	// if the configuration is unknown.
	if on, _ := c.flag("deviceshare", vgpu); c != nil && !on && RequestsVGPUs(spec) {
		r.add(field+firstResources, true, "Volcano does not assign vGPUs"+c.without(vgpu+": true for the deviceshare plugin"))
	}
	if spec.Resources != nil && len(spec.Resources.Requests)+len(spec.Resources.Limits) > 0 {
		r.add(field+".resources", false, "Volcano 1.14 and earlier ignores Pod-level resources, so it may choose a node without enough capacity; set requests on the containers")
	}
	switch {
	case requests(spec, ""):
	case c != nil && !c.hasAction("backfill"):
		r.add(field+firstResources, false, "Volcano does not schedule Pods that have no resource requests"+c.without("the backfill action"))
	case r.hasTopology:
		r.add(field+firstResources, false, "Volcano ignores the network topology for Pods without resource requests; request some cpu or memory")
	}
}

// DRAResourceFinding reports a request for an extended resource that only a DeviceClass provides. Volcano compares a
// Pod's requests with each node's allocatable resources before it runs its plugin for DRA, so no node is a candidate.
// The finding is not certain, because the version of Volcano is unknown and a node with a device plugin can be added.
func DRAResourceFinding(field, class string) gang.Finding {
	return gang.Finding{Field: field, Message: fmt.Sprintf("no node lists this resource, and Volcano 1.14 and earlier cannot allocate it "+
		"from DeviceClass %.253q; request the devices with a ResourceClaimTemplate, or set schedulerName: default-scheduler", class)}
}

// RequestsVGPUs reports whether any container of a Pod requests Volcano's vGPU resources.
func RequestsVGPUs(spec *corev1.PodSpec) bool { return requests(spec, "volcano.sh/vgpu-") }

// requests reports whether any container requests a resource whose name starts with prefix. A limit without a request
// counts as the request.
func requests(spec *corev1.PodSpec, prefix string) bool {
	for _, containers := range [...][]corev1.Container{spec.Containers, spec.InitContainers} {
		for i := range containers {
			resources := &containers[i].Resources
			for _, list := range [...]corev1.ResourceList{resources.Requests, resources.Limits} {
				for name, quantity := range list {
					if request, ok := resources.Requests[name]; ok {
						quantity = request
					}
					if quantity.Sign() > 0 && strings.HasPrefix(string(name), prefix) {
						return true
					}
				}
			}
		}
	}
	return false
}
