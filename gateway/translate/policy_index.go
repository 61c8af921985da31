package translate

import (
	"cmp"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

// PolicyName is the name of a policy of any kind.
type PolicyName struct {
	Kind string
	types.NamespacedName
}

// policy is a policy of any kind.
type policy struct {
	metav1.Object
	policyKind
	name PolicyName
	refs []policyRef
	// self: it is its only target.
	self bool
}

// policyRef is an entry of spec.targetRefs.
type policyRef struct {
	policyTarget
	group     gatewayv1.Group
	supported bool
}

// policyTarget is an object, or one of its listeners, rules or ports.
type policyTarget struct {
	kind    string
	name    types.NamespacedName
	section string
}

func (t policyTarget) withSection(name string) policyTarget {
	t.section = name
	return t
}

// targetGroups have the group of each kind of target.
var targetGroups = map[string]gatewayv1.Group{
	kindGateway: gatewayv1.GroupName, kindListenerSet: gatewayv1.GroupName, kindHTTPRoute: gatewayv1.GroupName, kindGRPCRoute: gatewayv1.GroupName,
	kindService: "", "ServiceImport": "multicluster.x-k8s.io",
	workloadv1alpha1.ModelServingKind: workloadv1alpha1.GroupName, aiinfrav1alpha1.VLLMServiceKind: aiinfrav1alpha1.GroupName,
}

func newPolicy(o metav1.Object) *policy {
	kind, fields := policies.Read(o)
	p := &policy{Object: o, policyKind: policyKindOf(o), name: PolicyName{kind.Name, nameOf(o)}, self: fields.Self}
	if p.self {
		p.refs = []policyRef{{policyTarget{kind: kind.Name, name: nameOf(o)}, gangwayv1alpha1.GroupName, true}}
	}
	for _, ref := range fields.Targets {
		t := policyTarget{string(ref.Kind), types.NamespacedName{Namespace: o.GetNamespace(), Name: string(ref.Name)}, string(ptr.Deref(ref.SectionName, ""))}
		p.refs = append(p.refs, policyRef{t, ref.Group, slices.Contains(p.targets, t.kind) && targetGroups[t.kind] == ref.Group})
	}
	return p
}

// policyIndex finds policies.
type policyIndex struct {
	// all and the lists of byTarget have the oldest first.
	all      []*policy
	byTarget map[policyTarget][]*policy
	byName   map[PolicyName]metav1.Object
}

// samePolicies compares what setPolicies reads.
func samePolicies(a, b *Resources) bool {
	return same(a.Policies, b.Policies) && same(a.BackendTLSPolicies, b.BackendTLSPolicies) && maps.Equal(a.Plugins, b.Plugins) &&
		maps.EqualFunc(a.Parameters, b.Parameters, maps.Equal)
}

// setPolicies replaces the policies and what only they depend on. Listeners and endpoints must not depend on any of it.
func (i *index) setPolicies(r *Resources) {
	i.plugins, i.parameters = r.Plugins, r.Parameters
	objects := appendObjects(slices.Clone(r.Policies), r.BackendTLSPolicies)
	i.policies = policyIndex{byTarget: make(map[policyTarget][]*policy, len(objects)), byName: make(map[PolicyName]metav1.Object, len(objects))}
	for _, o := range objects {
		i.policies.all = append(i.policies.all, newPolicy(o))
	}
	slices.SortFunc(i.policies.all, func(a, b *policy) int {
		return cmp.Or(policies.CompareAge(a, b), cmp.Compare(a.name.Kind, b.name.Kind))
	})
	for _, p := range i.policies.all {
		i.policies.byName[p.name] = p.Object
		for _, ref := range p.refs {
			if ref.supported {
				i.policies.byTarget[ref.policyTarget] = append(i.policies.byTarget[ref.policyTarget], p)
			}
		}
	}
}

// oldest returns the policy of a kind that has precedence for a target, or nil.
func (i *policyIndex) oldest(kind string, t policyTarget) *policy {
	for _, p := range i.byTarget[t] {
		if p.name.Kind == kind {
			return p
		}
	}
	return nil
}

// policy returns nil if there is none.
func (b *builder) policy(kind string, name types.NamespacedName) metav1.Object {
	return lookup(b, func(i *index) metav1.Object { return i.policies.byName[PolicyName{kind, name}] })
}

func (b *builder) secret(name types.NamespacedName) *corev1.Secret {
	return lookup(b, func(i *index) *corev1.Secret { return i.secrets[name] })
}

// parameter returns a parameter of a Gateway, which may be empty or not valid.
func (b *builder) parameter(gateway types.NamespacedName, key string) string {
	return lookup(b, func(i *index) string { return i.parameters[gateway][key] })
}
