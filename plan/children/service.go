package children

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apiequality "k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/internal/spec/plugins"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// HeadlessServices reports whether each replica of a role has an entry Service and a discovery Service. A role without
// a workerTemplate has neither.
func HeadlessServices(ms *workloadv1alpha1.ModelServing, t revision.Template, role string) (entry, discovery bool) {
	if !hasWorkerTemplate(ms, t, role) {
		return false, false
	}
	return true, slices.ContainsFunc(t.Plugins, func(p workloadv1alpha1.PluginSpec) bool {
		return p.Name == plugins.HeadlessService && plugins.Applies(p, role, true)
	})
}

// hasWorkerTemplate reports whether a role has a workerTemplate. It checks the spec as well as the revision, because a
// revision does not store the workerTemplate of a role with no workers.
func hasWorkerTemplate(ms *workloadv1alpha1.ModelServing, t revision.Template, role string) bool {
	for i := range t.Roles {
		if r := &t.Roles[i]; r.Name == role && r.WorkerReplicas > 0 {
			return true
		}
	}
	for i := range ms.Spec.Template.Roles {
		if r := &ms.Spec.Template.Roles[i]; r.Name == role && r.WorkerTemplate != nil {
			return true
		}
	}
	return false
}

// DiscoveryService builds the headless Service that selects all Pods of a role replica. The Pods' names resolve before
// the Pods are Ready, because an MPI host file needs them during startup.
func DiscoveryService(ms *workloadv1alpha1.ModelServing, role string, group, replica int) *corev1.Service {
	service := EntryService(ms, role, group, replica)
	service.Name = names.DiscoveryService(names.Group(ms.Name, group), names.RoleReplica(role, replica))
	delete(service.Spec.Selector, names.LabelEntry)
	return service
}

// EntryService builds the headless Service for a role replica with workers. The Service selects only the entry Pod, so
// that its DNS name resolves to that Pod. It publishes the address before the Pod is Ready, because the entry Pod
// becomes Ready only after its workers have connected. A headless Service needs no ports.
func EntryService(ms *workloadv1alpha1.ModelServing, role string, group, replica int) *corev1.Service {
	groupName, roleID := names.Group(ms.Name, group), names.RoleReplica(role, replica)
	labels := map[string]string{
		names.LabelModelServing: ms.Name,
		names.LabelGroup:        groupName,
		names.LabelRole:         role,
		names.LabelRoleID:       roleID,
	}
	selector := maps.Clone(labels)
	selector[names.LabelEntry] = names.EntryValue
	labels[names.LabelManagedBy] = names.ManagedByGangway
	return &corev1.Service{
		APIVersion: "v1", Kind: "Service",
		Name:            names.EntryService(groupName, roleID),
		Namespace:       ms.Namespace,
		Labels:          labels,
		OwnerReferences: []metav1.OwnerReference{podmeta.OwnerReference(ms)},
		Spec: corev1.ServiceSpec{
			Type:                     corev1.ServiceTypeClusterIP,
			ClusterIP:                corev1.ClusterIPNone,
			SessionAffinity:          corev1.ServiceAffinityNone,
			PublishNotReadyAddresses: true,
			Selector:                 selector,
		},
	}
}

// ReconcileService restores the fields of a Service that Gangway sets. updated is a copy; when changed
// is false, it equals current. Labels, annotations and ports that other clients added are kept.
func ReconcileService(current, desired *corev1.Service) (updated *corev1.Service, changed bool) {
	updated = current.DeepCopy()
	if updated.Labels == nil {
		updated.Labels = map[string]string{}
	}
	maps.Copy(updated.Labels, desired.Labels)
	updated.Spec.Selector = maps.Clone(desired.Spec.Selector)
	updated.Spec.PublishNotReadyAddresses = desired.Spec.PublishNotReadyAddresses
	return updated, !apiequality.Semantic.DeepEqual(current, updated)
}
