package route

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/gangway-serving/gangway/plan/action"
)

// Adopt returns the write that makes o the controller of an orphaned object with the labels in own. Objects are
// orphaned by a restore from a backup, or by a deletion with --cascade=orphan. For any other object, Adopt returns nil.
func (o Owner) Adopt(obj action.Object, own map[string]string) []action.Action {
	isOrphan := metav1.GetControllerOfNoCopy(obj) == nil && obj.GetDeletionTimestamp() == nil
	if !isOrphan || !labels.SelectorFromValidatedSet(own).Matches(labels.Set(obj.GetLabels())) {
		return nil
	}
	adopted := obj.DeepCopyObject().(action.Object)
	references := []metav1.OwnerReference{o.ownerReference()}
	for _, ref := range adopted.GetOwnerReferences() {
		if ref.UID != o.UID {
			references = append(references, ref)
		}
	}
	adopted.SetOwnerReferences(references)
	return []action.Action{{Verb: action.Update, Object: adopted, Reason: action.ReasonAdopt}}
}

// Adoptions returns the writes that adopt the Service and the HTTPRoute, if they are orphaned.
func (in Input) Adoptions() []action.Action {
	var all []action.Action
	if in.Service != nil {
		all = in.Owner.Adopt(in.Service, in.Labels)
	}
	if in.HTTPRoute != nil {
		all = append(all, in.Owner.Adopt(in.HTTPRoute, in.Labels)...)
	}
	return all
}
