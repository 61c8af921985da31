package targets

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	mcsv1alpha1 "sigs.k8s.io/mcs-api/pkg/apis/v1alpha1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate/internal/listeners"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

// subject is the policy that is being analyzed, in a form that is the same for all kinds.
type subject struct {
	metav1.Object
	name objectindex.Ref
	kind *policy.Kind
	refs []targetRef
	// isOwnTarget is true if the policy is itself a backend, such as an AIService, and has no targetRefs.
	isOwnTarget bool
}

// targetRef is an entry of spec.targetRefs.
type targetRef struct {
	target
	group       gatewayv1.Group
	isSupported bool
}

// Groups maps each kind that a policy can target to its API group.
var Groups = map[string]gatewayv1.Group{
	objectindex.Gateway: gatewayv1.GroupName, objectindex.ListenerSet: gatewayv1.GroupName,
	objectindex.HTTPRoute: gatewayv1.GroupName, objectindex.GRPCRoute: gatewayv1.GroupName,
	objectindex.Service: corev1.GroupName, objectindex.ServiceImport: mcsv1alpha1.GroupName,
	objectindex.ModelServing: workloadv1alpha1.GroupName, objectindex.VLLMService: aiinfrav1alpha1.GroupName,
}

func (j *analyzer) kindNamed(name string) *policy.Kind {
	i := slices.IndexFunc(j.Kinds, func(k policy.Kind) bool { return k.Name == name })
	if i < 0 {
		panic("the translator does not list the kind " + name)
	}
	return &j.Kinds[i]
}

func (j *analyzer) read(name objectindex.Ref, o metav1.Object) *subject {
	_, fields := policies.Read(o)
	p := &subject{Object: o, name: name, kind: j.kindNamed(name.Kind), isOwnTarget: fields.Self}
	if p.isOwnTarget {
		p.refs = []targetRef{{target{Ref: name}, gangwayv1alpha1.GroupName, true}}
	}
	for _, ref := range fields.Targets {
		t := target{objectindex.NewRef(string(ref.Kind), name.Namespace, string(ref.Name)), string(ptr.Deref(ref.SectionName, ""))}
		p.refs = append(p.refs, targetRef{t, ref.Group, slices.Contains(p.kind.Targets, t.Kind) && Groups[t.Kind] == ref.Group})
	}
	return p
}

// names reports whether one of the policy's supported targetRefs refers to t.
func (s *subject) names(t target) bool {
	return slices.ContainsFunc(s.refs, func(r targetRef) bool { return r.isSupported && r.target == t })
}

// gatewaysOf returns the Gateways that serve a policy's target, which can be a route, a Gateway, a ListenerSet or a
// backend.
func (j *analyzer) gatewaysOf(object objectindex.Ref) []types.NamespacedName {
	if a := j.Attachments.Routes.Get(object); a != nil {
		return a.Gateways
	}
	if parent := j.parentNamed(object); parent != nil {
		return []types.NamespacedName{parent.Gateway}
	}
	return j.Attachments.GatewaysReferringTo(object)
}

func hasListeners(object objectindex.Ref) bool {
	return object.Kind == objectindex.Gateway || object.Kind == objectindex.ListenerSet
}

// parentNamed returns the referenced Gateway or ListenerSet, or nil if the object is of another kind or belongs to
// another controller.
func (j *analyzer) parentNamed(object objectindex.Ref) *listeners.Parent {
	if !hasListeners(object) {
		return nil
	}
	return j.Gateways.Parent(object)
}

// findSection reports whether the section that a target names exists, and returns what sort of section it should be,
// such as "rule" or "port". If the target names no section, exists is true.
func (j *analyzer) findSection(t target) (what string, exists bool) {
	if t.section == "" {
		return "", true
	}
	if a := j.Attachments.Routes.Get(t.Ref); a != nil {
		return "rule", slices.Contains(a.Route.RuleNames, t.section)
	}
	if parent := j.parentNamed(t.Ref); parent != nil {
		return "HTTP or HTTPS listener", slices.ContainsFunc(parent.Listeners, func(l *listeners.Listener) bool { return l.Name == t.section && l.IsHTTP() })
	}
	s := j.Cluster.Services.Get(t.NamespacedName)
	return "port", t.Kind == objectindex.Service && s != nil && slices.ContainsFunc(s.Spec.Ports, func(port corev1.ServicePort) bool { return port.Name == t.section })
}
