package modelstatus

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan/explain"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// OfVLLMService returns the state of a VLLMService, with its Deployment, Pods and other objects as parts.
func OfVLLMService(s vllm.Snapshot, o explain.Observed) Model {
	v, p := s.VLLMService, vllm.Compute(s, o.Now)
	m := newModel(modelinfo.Of(v), explain.VLLMService(s, o))
	m.Available, m.Replicas = p.Status.ReadyReplicas, ptr.Deref(v.Spec.Replicas, 1)
	m.Serving = m.Available
	m.Summary = fmt.Sprintf("%d of %d replicas are Ready", m.Available, m.Replicas)
	m.noteCause(p.Status.Conditions)
	m.Address = p.Status.Address
	if m.State == Deleting {
		m.Summary, m.Address = fmt.Sprintf("%d of its Pods still exist", len(s.Pods)), ""
	}
	var pods []Part
	for _, found := range s.Pods {
		pods = append(pods, pod(&state.Pod{Pod: found, Ready: podstate.IsReady(found)}, "", s.Blockers))
	}
	slices.SortFunc(pods, func(a, b Part) int { return cmp.Compare(a.Name, b.Name) })

	// Each of these objects has its own status condition. If the condition is absent, the spec does not call for the
	// object.
	add := func(condition, kind, name string, exists metav1.Object, parts []Part) {
		c := meta.FindStatusCondition(p.Status.Conditions, condition)
		if c == nil {
			return
		}
		part := Part{Kind: kind, Name: name, State: Missing}
		if exists != nil {
			part = object(kind, exists, State(c.Reason), c.Status == metav1.ConditionTrue)
		}
		part.Parts = parts
		m.Parts = append(m.Parts, part)
	}
	add(aiinfrav1alpha1.ConditionDeploymentReady, "Deployment", names.Deployment(v.Name), existing(s.Deployment), pods)
	add(aiinfrav1alpha1.ConditionStorageReady, "PersistentVolumeClaim", v.Spec.Storage.PVCName, existing(s.PVC), nil)
	add(aiinfrav1alpha1.ConditionMonitoringReady, "ServiceMonitor", names.ServiceMonitor(v.Name), existing(s.ServiceMonitor), nil)
	m.Parts = append(m.Parts, routeParts(&s.Route, meta.FindStatusCondition(p.Status.Conditions, aiinfrav1alpha1.ConditionRouteReady))...)
	return m
}

// existing converts a pointer to a metav1.Object. For a nil pointer it returns a nil interface, because an interface
// that holds a nil pointer would not compare equal to nil.
func existing[T any, P interface {
	*T
	metav1.Object
}](obj P) metav1.Object {
	if obj == nil {
		return nil
	}
	return obj
}

// routeParts returns the Parts for a model's Service and HTTPRoute. ready is the RouteReady condition, or nil if the
// model has no gatewayRef, in which case the HTTPRoute is omitted.
func routeParts(in *route.Input, ready *metav1.Condition) []Part {
	parts := []Part{{Kind: "Service", Name: in.Owner.Name, State: Missing}}
	if in.Service != nil {
		parts[0] = object("Service", in.Service, Exists, true)
	}
	if ready == nil {
		return parts
	}
	httpRoute := Part{Kind: "HTTPRoute", Name: in.Owner.Name}
	if in.HTTPRoute != nil {
		httpRoute = object("HTTPRoute", in.HTTPRoute, "", false)
	}
	if httpRoute.State != Terminating {
		httpRoute.State, httpRoute.Healthy = State(ready.Reason), ready.Status == metav1.ConditionTrue
	}
	return append(parts, httpRoute)
}
