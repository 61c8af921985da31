// Package claimtemplates decides which ModelServings own a ResourceClaimTemplate, and when the template is deleted.
//
// A template is immutable, so a model that changes its request for GPUs gets a new one. The old template must outlive the change,
// because Pods of the old revision are recreated from it and a rollback returns to it. The new template arrives before the change,
// so a template that nothing uses is either obsolete or not yet in use. Its owner references tell these cases apart:
//
//   - The model in the template's label owns it from the start, so that deleting the model also deletes a template
//     that was never used. This reference alone does not allow the manager to delete the template.
//   - That reference becomes the controller reference once the model uses the template.
//   - Any other ModelServing that uses the template, such as a copy of the model, becomes an additional owner.
//
// Owner references carry a UID. A template that is restored from a backup or applied again therefore starts afresh.
package claimtemplates

import (
	"reflect"
	"regexp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// Namespace holds the objects of one namespace that the decisions depend on. They are not modified.
type Namespace struct {
	Templates []metav1.PartialObjectMetadata
	Models    []workloadv1alpha1.ModelServing
	// Revisions and Pods are attributed to the model named in their label, because they do not have owner references
	// yet after a restore from a backup.
	Revisions []appsv1.ControllerRevision
	Pods      []corev1.Pod
}

// Change either deletes a template or replaces its owner references.
type Change struct {
	Template *metav1.PartialObjectMetadata
	Delete   bool
	Owners   []metav1.OwnerReference
}

// Decide returns the changes for the templates that have the label podmeta.LabelClaimTemplateFor.
func Decide(ns Namespace) (changes []Change) {
	models := make(map[string]*workloadv1alpha1.ModelServing, len(ns.Models))
	for i := range ns.Models {
		models[ns.Models[i].Name] = &ns.Models[i]
	}
	users := usersByTemplate(ns)
	for i := range ns.Templates {
		template := &ns.Templates[i]
		if !isManaged(template) {
			continue
		}
		owners, wasUsed := currentOwners(template, models)
		if wasUsed && len(users[template.Name]) == 0 {
			changes = append(changes, Change{Template: template, Delete: true})
			continue
		}
		// If no owner remains, leave the stale references in place, so that the garbage collector deletes the template.
		owners = addOwners(owners, template, users[template.Name], models)
		if len(owners) > 0 && !reflect.DeepEqual(owners, template.OwnerReferences) {
			changes = append(changes, Change{Template: template, Owners: owners})
		}
	}
	return changes
}

// isManaged reports whether the manager may change a template, which must have Gangway's label and not be terminating.
// A template with an owner other than a ModelServing belongs to another tool and is excluded, even if the label was
// copied to it.
func isManaged(template *metav1.PartialObjectMetadata) bool {
	isForeign := func(ref metav1.OwnerReference) bool {
		kind := schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind)
		return kind.Group != workloadv1alpha1.GroupName || kind.Kind != workloadv1alpha1.ModelServingKind
	}
	return template.Labels[podmeta.LabelClaimTemplateFor] != "" && template.DeletionTimestamp == nil &&
		!slices.ContainsFunc(template.OwnerReferences, isForeign)
}

// currentOwners returns the template's owner references to models that still exist, and whether one of these models has
// used the template. A model that is being deleted does not count as having used it, because its deletion may orphan
// its dependents.
func currentOwners(template *metav1.PartialObjectMetadata, models map[string]*workloadv1alpha1.ModelServing) (owners []metav1.OwnerReference, wasUsed bool) {
	for _, ref := range template.OwnerReferences {
		model := models[ref.Name]
		if model == nil || model.UID != ref.UID {
			continue
		}
		owners = append(owners, ref)
		marksUse := isController(ref) || ref.Name != template.Labels[podmeta.LabelClaimTemplateFor]
		wasUsed = wasUsed || marksUse && model.DeletionTimestamp == nil
	}
	return owners, wasUsed
}

// addOwners returns owners with references added for the model in the template's label and for the models that use the
// template. The labelled model becomes the controller once it uses the template.
func addOwners(owners []metav1.OwnerReference, template *metav1.PartialObjectMetadata, users []string, models map[string]*workloadv1alpha1.ModelServing) []metav1.OwnerReference {
	labelled := template.Labels[podmeta.LabelClaimTemplateFor]
	for _, name := range append([]string{labelled}, users...) {
		model := models[name]
		if model == nil || model.DeletionTimestamp != nil {
			continue
		}
		i := slices.IndexFunc(owners, func(ref metav1.OwnerReference) bool { return ref.UID == model.UID })
		if i < 0 {
			ref := podmeta.OwnerReference(model)
			ref.Controller = nil
			i, owners = len(owners), append(owners, ref)
		}
		// An object can have only one controller, so check for an existing one. If someone has changed the template's
		// label, another model may already be the controller.
		if name == labelled && slices.Contains(users, name) && !slices.ContainsFunc(owners, isController) {
			owners[i].Controller = new(true)
		}
	}
	return owners
}

func isController(ref metav1.OwnerReference) bool { return ptr.Deref(ref.Controller, false) }

// templateReference finds the templates in the data of a revision. Unlike decoding, a search works for every format
// that a release has written, and it is cheap enough to repeat for all revisions of a namespace.
var templateReference = regexp.MustCompile(`"resourceClaimTemplateName"\s*:\s*"([^"]+)"`)

// usersByTemplate returns the names of the models whose spec, revisions or Pods refer to each template.
func usersByTemplate(ns Namespace) map[string][]string {
	users := map[string][]string{}
	add := func(template, model string) {
		if !slices.Contains(users[template], model) {
			users[template] = append(users[template], model)
		}
	}
	addPod := func(pod *corev1.PodSpec, model string) {
		for _, claim := range pod.ResourceClaims {
			if claim.ResourceClaimTemplateName != nil {
				add(*claim.ResourceClaimTemplateName, model)
			}
		}
	}
	for i := range ns.Models {
		model := &ns.Models[i]
		for j := range model.Spec.Template.Roles {
			role := &model.Spec.Template.Roles[j]
			addPod(&role.EntryTemplate.Spec, model.Name)
			if role.WorkerTemplate != nil {
				addPod(&role.WorkerTemplate.Spec, model.Name)
			}
		}
	}
	for i := range ns.Revisions {
		for _, match := range templateReference.FindAllSubmatch(ns.Revisions[i].Data.Raw, -1) {
			add(string(match[1]), ns.Revisions[i].Labels[podmeta.LabelModelServing])
		}
	}
	for i := range ns.Pods {
		addPod(&ns.Pods[i].Spec, ns.Pods[i].Labels[podmeta.LabelModelServing])
	}
	return users
}
