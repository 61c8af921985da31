package capacity

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// View is what a user may read of a cluster.
type View struct {
	// Cluster is nil if the user may not list nodes.
	Cluster *Cluster
	// Limits are also in the Cluster. A user who may not list nodes can often read the quotas.
	Limits Limits
	// DRA is also in the Cluster and the Limits.
	DRA *DRA `json:"-"`
	// Pods are the Pods of all namespaces, or of the user's namespace.
	Pods []corev1.Pod
	// Scalers overrule the spec of the model that the user asks about: by role, and under "" for the whole model.
	Scalers map[string]Scaler
	// HolderScalers is asked only about the owners that the user is advised to scale down, since a cluster has many.
	HolderScalers ScalerLookup `json:"-"`
}

// NewView relates the objects that were read to each other. nodes is nil if they could not be read.
func NewView(nodes *corev1.NodeList, pods []corev1.Pod, rules Rules) View {
	v := View{Limits: NewLimits(rules, pods), DRA: rules.DRA, Pods: pods}
	if nodes != nil {
		v.Cluster = New(nodes.Items, pods)
		v.Cluster.Limits, v.Cluster.DRA = v.Limits, v.DRA
	}
	return v
}

// Need says what Pods request, including their DRA devices.
func (v View) Need(pods []*corev1.Pod) string { return v.DRA.Need(pods) }

// Without returns the view with the room that there would be if some Pods had gone.
func (v View) Without(gone func(*corev1.Pod) bool) View {
	if v.Cluster != nil {
		v.Cluster = v.Cluster.Without(gone)
	}
	v.Limits = v.Limits.Without(gone)
	return v
}

// MayHaveRoom reports whether nothing that the user can read stands in the way of some Pods.
func (v View) MayHaveRoom(pods []*corev1.Pod) bool {
	return len(v.Limits.Exceeded(pods)) == 0 && (v.Cluster == nil || v.Cluster.MayHaveRoom(pods))
}

// Account is an estimate in words, for a user in the namespace of the Pods.
type Account struct {
	// HasRoom is true if the verdict is Fits.
	HasRoom bool
	// Lack names what the Pods wait for, such as "GPUs" or "its quota". It is empty unless the estimate has found a shortage.
	Lack string
	// LacksNodes says that the nodes have a shortage. Exceeded are the quotas and queues that have too little left.
	LacksNodes bool
	Exceeded   []Excess
	// Why has a sentence for each finding.
	Why []string
	// Ways are what the user can do. Each one alone makes room.
	Ways []string
}

// Explain says whether some Pods, at least one, have room.
func (v View) Explain(pods []*corev1.Pod) Account {
	a, limits := v.explainNodes(pods), v.ExplainLimits(pods)
	if limits.Lack == "" {
		return a
	}
	a.HasRoom, a.Lack, a.Exceeded = false, cmp.Or(a.Lack, limits.Lack), limits.Exceeded
	a.Why, a.Ways = slices.Concat(limits.Why, a.Why), waysPastBoth(a.Ways, limits.Ways)
	return a
}

// ExplainLimits is like Explain, but leaves out the nodes.
func (v View) ExplainLimits(pods []*corev1.Pod) Account {
	return v.Limits.explain(pods, v.HolderScalers)
}

// waysPastBoth adds the first way past the limits to each way that only makes room on the nodes.
func waysPastBoth(nodes, limits []string) (both []string) {
	if len(nodes) == 0 || len(limits) == 0 {
		return slices.Concat(nodes, limits)
	}
	for _, way := range nodes {
		if !slices.Contains(limits, way) {
			way += " and " + limits[0]
		}
		both = append(both, way)
	}
	return both
}

func (v View) explainNodes(pods []*corev1.Pod) Account {
	if v.Cluster == nil {
		if problem := v.DRA.problemOf(pods); problem != nil {
			return Account{Lack: problem.lack, LacksNodes: true, Why: []string{problem.why}, Ways: problem.ways}
		}
		why := append(v.holders(pods), "you do not have permission to list nodes, so the free capacity is unknown")
		return Account{Why: append(why, describeUncounted(v.Limits.notCounted(pods))...)}
	}
	namespace, e := pods[0].Namespace, v.Cluster.estimateNodes(pods)
	a := Account{HasRoom: e.Verdict == Fits, LacksNodes: len(e.Shortages) > 0}
	for i, s := range e.Shortages {
		a.Why = append(a.Why, s.Why(namespace)...)
		ways := s.ways(namespace, v.HolderScalers)
		switch {
		case i == 0:
			a.Lack, a.Ways = s.Lack(), ways
		case len(a.Ways) == 0:
			a.Ways = ways
		case len(ways) > 0:
			a.Ways = []string{a.Ways[0] + " and " + ways[0]}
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
		// The tolerations of a flavor can make more nodes eligible.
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

// holders says who holds the scarcest resource that the Pods need, as far as the user can see.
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

// Advice joins ways to one sentence.
func Advice(ways []string) string { return strings.Join(ways, ", or ") }
