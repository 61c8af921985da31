package podreport

import (
	"cmp"
	"encoding/json"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
)

// A Report is stored in an annotation, because the status of an HTTPRoute has no field for it. Gangway 0.3.0 knows only
// the message of the condition, so the message repeats the Report, and the two releases can run side by side.
// Readers do not need that copy, so a later release can write a message for people.
const (
	// ConditionType is the condition that a route has while Gangway's own data plane serves it.
	ConditionType = "gangway.dev/Servers"
	// Annotation has the Report as JSON. An empty Report needs none. A change that earlier readers would misunderstand
	// needs a new version in this name.
	Annotation = "gangway.dev/servers.v1"

	emptyReport = "{}"
)

func (r *Report) encode() string {
	text, _ := json.Marshal(r) //nolint:errchkjson // It has only strings and numbers.
	return string(text)
}

// Annotate stores the Report, which can be nil, in the Annotation of a route.
func (r *Report) Annotate(route *gatewayv1.HTTPRoute) {
	if text := r.encode(); r != nil && text != emptyReport {
		metav1.SetMetaDataAnnotation(&route.ObjectMeta, Annotation, text)
	} else {
		delete(route.Annotations, Annotation)
	}
}

// Condition returns the condition that goes with the Report, without its generation and time.
func (r *Report) Condition() metav1.Condition {
	return metav1.Condition{Type: ConditionType, Status: metav1.ConditionTrue, Reason: "Reported", Message: r.encode()}
}

// Read returns the Report in the HTTPRoute of the model with this UID. It is nil unless the route, which can be nil, is served by
// Gangway's own data plane.
func Read(route *gatewayv1.HTTPRoute, model types.UID) *Report {
	if route == nil {
		return nil
	}
	if owner := metav1.GetControllerOfNoCopy(route); owner == nil || owner.UID != model {
		return nil
	}
	for _, p := range route.Status.Parents {
		c := meta.FindStatusCondition(p.Conditions, ConditionType)
		if c != nil && isParent(route, p.ParentRef) {
			// A control plane of 0.3.0 leaves an outdated annotation in place, so its form comes first. An empty Report
			// confirms no drain, and declares no Pod hung.
			return cmp.Or(decode(c.Message), decode(route.Annotations[Annotation]), &Report{})
		}
	}
	return nil
}

// decode returns nil for a text that is not a Report.
func decode(text string) *Report {
	r := &Report{}
	if err := json.Unmarshal([]byte(text), r); err != nil {
		return nil
	}
	return r
}

// isParent is false for the entry of a Gateway that the route has left.
func isParent(route *gatewayv1.HTTPRoute, parent gatewayv1.ParentReference) bool {
	return slices.ContainsFunc(route.Spec.ParentRefs, func(ref gatewayv1.ParentReference) bool {
		return ref.Name == parent.Name && reflect.DeepEqual(ref.Namespace, parent.Namespace)
	})
}
