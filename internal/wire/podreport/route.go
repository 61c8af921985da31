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

// A Report is stored in an annotation, because an HTTPRoute's status has no field for it. The message of the
// ConditionType condition repeats the Report, because an admission policy can forbid the control plane to
// annotate the route.
const (
	// ConditionType is the condition that an HTTPRoute has while Gangway's own data plane serves it.
	ConditionType = "gangway.dev/Servers"
	// Annotation is the HTTPRoute annotation that contains the Report as JSON. It is omitted for an empty Report. A
	// format change that earlier readers would misinterpret requires a new version in this name.
	Annotation = "gangway.dev/servers.v1"

	emptyReport = "{}"
)

func (r *Report) encode() string {
	text, _ := json.Marshal(r) //nolint:errchkjson // It has only strings and numbers.
	return string(text)
}

// Annotate stores the Report in the route's Annotation. It removes the annotation if the Report is nil or empty.
func (r *Report) Annotate(route *gatewayv1.HTTPRoute) {
	if text := r.encode(); r != nil && text != emptyReport {
		metav1.SetMetaDataAnnotation(&route.ObjectMeta, Annotation, text)
	} else {
		delete(route.Annotations, Annotation)
	}
}

// Condition returns the route condition that accompanies the Report. The caller must set its generation and transition
// time.
func (r *Report) Condition() metav1.Condition {
	return metav1.Condition{Type: ConditionType, Status: metav1.ConditionTrue, Reason: "Reported", Message: r.encode()}
}

// Read returns the Report in the HTTPRoute of the model with the given UID. It returns nil if the route is nil, is not
// controlled by that model, or is not served by Gangway's own data plane.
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
			// Prefer the condition's message, because the annotation is stale if it could not be written. An empty
			// Report is a safe default: it does not confirm any drain or mark any Pod as hung.
			return cmp.Or(decode(c.Message), decode(route.Annotations[Annotation]), &Report{})
		}
	}
	return nil
}

// decode parses a Report from JSON. It returns nil if the text is not a valid Report.
func decode(text string) *Report {
	r := &Report{}
	if err := json.Unmarshal([]byte(text), r); err != nil {
		return nil
	}
	return r
}

// isParent reports whether the route's spec still refers to the given parent. The status can contain a leftover entry
// for a Gateway from which the route has been detached.
func isParent(route *gatewayv1.HTTPRoute, parent gatewayv1.ParentReference) bool {
	return slices.ContainsFunc(route.Spec.ParentRefs, func(ref gatewayv1.ParentReference) bool {
		return ref.Name == parent.Name && reflect.DeepEqual(ref.Namespace, parent.Namespace)
	})
}
