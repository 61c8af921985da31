package capacity

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// View is the part of a cluster's capacity and usage that a user is permitted to read.
type View struct {
	// Cluster holds the nodes and their Pods. It is nil if the user is not permitted to list nodes.
	Cluster *Cluster
	// Limits holds the quotas and queues. It duplicates Cluster.Limits, because a user who cannot list nodes can often
	// still read the quotas.
	Limits Limits
	// DRA holds the DRA devices and claims. Cluster and Limits refer to the same value.
	DRA *DRA `json:"-"`
	// Pods holds the Pods of all namespaces, or only of the user's namespace.
	Pods []corev1.Pod
	// Scalers holds the objects, such as autoscalers, that override the replica counts in the spec of the model that
	// the user asks about. The key is the role's name, or "" for the whole model.
	Scalers map[string]Scaler
	// HolderScalers looks up the Scalers of other workloads. It is called only for the workloads that the user is
	// advised to scale down, because a cluster has many.
	HolderScalers ScalerLookup `json:"-"`
}

// NewView builds a View from the objects that were read from a cluster. nodes is nil if the nodes could not be read.
func NewView(nodes *corev1.NodeList, pods []corev1.Pod, rules Rules) View {
	v := View{Limits: NewLimits(rules, pods), DRA: rules.DRA, Pods: pods}
	if nodes != nil {
		v.Cluster = New(nodes.Items, pods)
		v.Cluster.Limits, v.Cluster.DRA = v.Limits, v.DRA
	}
	return v
}

// Need describes what the Pods request, including their DRA devices.
func (v View) Need(pods []*corev1.Pod) string { return v.DRA.Need(pods) }

// Without returns the view with the capacity that would be free if the Pods for which gone returns true were deleted.
func (v View) Without(gone func(*corev1.Pod) bool) View {
	if v.Cluster != nil {
		v.Cluster = v.Cluster.Without(gone)
	}
	v.Limits = v.Limits.Without(gone)
	return v
}

// MayHaveRoom reports whether the Pods might fit, as far as the nodes, quotas and queues that the user can read show.
func (v View) MayHaveRoom(pods []*corev1.Pod) bool {
	return len(v.Limits.Exceeded(pods)) == 0 && (v.Cluster == nil || v.Cluster.MayHaveRoom(pods))
}

// Account is a human-readable explanation of whether Pods fit, worded for a user in the Pods' namespace.
type Account struct {
	// HasRoom is true if the Pods fit into the capacity that is free now.
	HasRoom bool
	// Lack names what the Pods are waiting for, such as "GPUs" or "its quota". It is empty unless the estimate has
	// found a shortage.
	Lack string
	// LacksNodes is true if the nodes lack capacity for the Pods. Exceeded lists the quotas and queues that have too
	// little left.
	LacksNodes bool
	Exceeded   []Excess
	// Why holds one explanatory sentence for each finding.
	Why []string
	// Ways lists the suggested fixes. Each fix is enough on its own to let the Pods fit.
	Ways []string
}

// Explain describes whether the Pods fit on the nodes and within their quotas and queues, and suggests fixes if they do
// not. pods must not be empty.
func (v View) Explain(pods []*corev1.Pod) Account {
	a, limits := v.explainNodes(pods), v.ExplainLimits(pods)
	if limits.Lack == "" {
		return a
	}
	a.HasRoom, a.Lack, a.Exceeded = false, cmp.Or(a.Lack, limits.Lack), limits.Exceeded
	a.Why, a.Ways = slices.Concat(limits.Why, a.Why), combineFixes(a.Ways, limits.Ways)
	return a
}

// ExplainLimits is like Explain, but checks only quotas and queues, not the nodes.
func (v View) ExplainLimits(pods []*corev1.Pod) Account {
	return v.Limits.explain(pods, v.HolderScalers)
}

// combineFixes merges the fixes for a node shortage (the nodes argument) with the fixes for exceeded quotas and queues
// (the limits argument). If there are fixes of both kinds, it appends the first fix for the limits to each fix that
// only helps with the nodes.
func combineFixes(nodes, limits []string) (both []string) {
	if len(nodes) == 0 || len(limits) == 0 {
		return slices.Concat(nodes, limits)
	}
	for _, fix := range nodes {
		if !slices.Contains(limits, fix) {
			fix += " and " + limits[0]
		}
		both = append(both, fix)
	}
	return both
}

func (v View) explainNodes(pods []*corev1.Pod) Account {
	if v.Cluster == nil {
		if problem := v.DRA.problemOf(pods); problem != nil {
			return Account{Lack: problem.lack, LacksNodes: true, Why: []string{problem.why}, Ways: problem.fixes}
		}
		why := append(v.holders(pods), "you do not have permission to list nodes, so the free capacity is unknown")
		return Account{Why: append(why, describeUncounted(v.Limits.notCounted(pods))...)}
	}
	namespace, e := pods[0].Namespace, v.Cluster.Estimate(pods)
	a := Account{HasRoom: e.Verdict == Fits, LacksNodes: len(e.Shortages) > 0}
	for i, s := range e.Shortages {
		a.Why = append(a.Why, s.Why(namespace)...)
		fixes := s.Fixes(namespace, v.HolderScalers)
		switch {
		case i == 0:
			a.Lack, a.Ways = s.Lack(), fixes
		case len(a.Ways) == 0:
			a.Ways = fixes
		case len(fixes) > 0:
			a.Ways = []string{a.Ways[0] + " and " + fixes[0]}
		}
	}
	if v.Cluster.IsPartial && len(e.Shortages) == 0 {
		a.Why = v.holders(pods)
	}
	switch {
	case v.Cluster.IsPartial:
		a.Why = append(a.Why, "you do not have permission to list Pods in other namespaces, so their usage is not counted")
	case e.hasUnreadClaims:
		a.Why = append(a.Why, "you do not have permission to list ResourceClaims in all namespaces, so their devices are not counted")
	case e.Verdict == Fits:
		a.Why = append(a.Why, "the nodes have enough capacity, based on requests, selectors and taints")
	case len(e.Shortages) == 0:
		a.Why = append(a.Why, "the Pods differ too much to estimate whether the nodes have enough capacity")
	}
	if e.Verdict != DoesNotFit {
		a.Why = append(a.Why, describeUncounted(e.NotCounted)...)
	} else if caveat := v.Limits.KueueCaveat(pods); caveat != "" {
		// The tolerations of a Kueue ResourceFlavor can make more nodes eligible.
		a.Why = append(a.Why, describeUncounted([]string{caveat})...)
	}
	return a
}

func describeUncounted(names []string) []string {
	if len(names) == 0 {
		return nil
	}
	return []string{"not counted: " + strings.Join(names, ", ")}
}

// holders returns a sentence that names the workloads that use the scarcest resource that the Pods need. It considers
// only the workloads that the user can see, and returns nil if there are none.
func (v View) holders(pods []*corev1.Pod) []string {
	resource := v.DRA.sumOfRequests(pods).names()[0]
	var visible []*corev1.Pod
	for i := range v.Pods {
		visible = append(visible, &v.Pods[i])
	}
	holders := v.DRA.holders(visible, resource)
	if len(holders) == 0 || resource == corev1.ResourcePods {
		return nil
	}
	return []string{"for " + string(resource) + ", " + DescribeHolders(holders, resource, pods[0].Namespace)}
}

// Advice joins alternative fixes into one sentence.
func Advice(fixes []string) string { return strings.Join(fixes, ", or ") }
