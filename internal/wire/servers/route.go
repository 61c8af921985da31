package servers

import (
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
const (
	// ConditionType is the condition that a route has while Gangway's own data plane serves it.
	ConditionType = "gangway.dev/Servers"
	// Annotation has the Report as JSON. An empty Report needs none. A change that earlier readers would misunderstand
	// needs a new version in this name.
	Annotation = "gangway.dev/servers.v1"

	// reasonAnnotated says that the Annotation is current. Without this reason it is ignored: it may come from a backup,
	// or from before a control plane of 0.3.0 became the leader.
	reasonAnnotated = "Annotated"
	reasonReported  = "Reported"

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

// Condition returns the condition of a route without the Annotation, as Gangway 0.3.0 writes it. It has no generation and
// no time.
func (r *Report) Condition() metav1.Condition {
	return metav1.Condition{Type: ConditionType, Status: metav1.ConditionTrue, Reason: reasonReported, Message: r.encode()}
}

// ConditionFor is like Condition, but refers readers to the Annotation if the route has this Report there.
func (r *Report) ConditionFor(route *gatewayv1.HTTPRoute) metav1.Condition {
	c := r.Condition()
	if route.Annotations[Annotation] == r.encode() {
		c.Reason = reasonAnnotated
	}
	return c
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
		if c == nil || !isParent(route, p.ParentRef) {
			continue
		}
		if c.Reason == reasonAnnotated {
			return decode(route.Annotations[Annotation])
		}
		return decode(c.Message)
	}
	return nil
}

// decode returns an empty Report for a text that is not one. That confirms no drain, and declares no Pod hung.
func decode(text string) *Report {
	r := &Report{}
	if err := json.Unmarshal([]byte(text), r); err != nil {
		return &Report{}
	}
	return r
}

// isParent is false for the entry of a Gateway that the route has left.
func isParent(route *gatewayv1.HTTPRoute, parent gatewayv1.ParentReference) bool {
	return slices.ContainsFunc(route.Spec.ParentRefs, func(ref gatewayv1.ParentReference) bool {
		return ref.Name == parent.Name && reflect.DeepEqual(ref.Namespace, parent.Namespace)
	})
}
