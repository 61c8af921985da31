package capacity

import (
	"cmp"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	corehelper "k8s.io/component-helpers/scheduling/corev1"
	"k8s.io/utils/ptr"
)

// Verdict is the result of checking whether a set of Pods fits.
type Verdict int

// These are the possible verdicts.
const (
	// Unknown means that the estimate cannot tell: the search took too many steps, some of the cluster's Pods are not
	// known, or the Pods fit only if the scheduler preempts other Pods.
	Unknown Verdict = iota
	Fits
	DoesNotFit
)

// Estimate reports whether a set of Pods fits into the cluster all at once and, if it does not, why.
type Estimate struct {
	// Verdict is Fits only if the Pods fit into the capacity that is free now.
	Verdict Verdict
	// Shortages explains why the Pods do not fit into the nodes' free capacity. It has one entry for each set of Pods
	// that need the same nodes.
	Shortages []Shortage
	// NotCounted lists the constraints on these Pods that the scheduler considers and the estimate ignores, such as
	// "inter-Pod affinity".
	NotCounted []string

	hasUnreadClaims bool
}

// Estimate checks whether Pods that are not yet on the cluster's nodes would all fit at once, and explains any
// shortage. It considers only the nodes, and not the cluster's Limits.
func (c *Cluster) Estimate(pods []*corev1.Pod) Estimate {
	c, q := c.newQuery(pods)
	e := Estimate{Verdict: c.verdict(q), NotCounted: c.notCounted(pods, q), hasUnreadClaims: c.hasUnreadClaims}
	if e.Verdict != DoesNotFit {
		return e
	}
	for _, sh := range q.shapes {
		if sh.devices.problem != nil {
			e.Shortages = []Shortage{{Cause: NoResource, problem: c.withPluginNodes(sh.devices.problem, sh.requests)}}
			return e
		}
	}
	short := slices.DeleteFunc(q.byPool(), func(pool fitQuery) bool { return pool.evaluate() != DoesNotFit })
	if len(short) == 0 {
		short = []fitQuery{q}
	}
	for _, pool := range short {
		s := c.shortage(pool)
		if len(short) == 1 {
			s.Remedies = c.remedies(q, s, OwnerOf(pods[0]))
		} else {
			// Each node pool needs its own remedy, which must not rely on the nodes of another pool.
			s.Remedies = c.remedies(pool, s, OwnerOf(pods[0]))
			s.Lift = nil
		}
		e.Shortages = append(e.Shortages, s)
	}
	if c.mayPreempt(q, pods) {
		e.Verdict = Unknown
		e.NotCounted = append(e.NotCounted, "preemption of lower-priority Pods")
	}
	return e
}

// HasRoom reports whether the Pods fit, that is, whether Estimate would return Fits. It is cheaper than Estimate,
// because it does not explain the result.
func (c *Cluster) HasRoom(pods []*corev1.Pod) bool {
	return c.WithinLimits(pods) && c.verdictFor(pods) == Fits
}

// MayHaveRoom reports whether the Pods might fit. Unlike HasRoom, it also returns true if the estimate cannot tell.
func (c *Cluster) MayHaveRoom(pods []*corev1.Pod) bool {
	return c.WithinLimits(pods) && c.verdictFor(pods) != DoesNotFit
}

// WithinLimits reports whether the Pods fit within their quotas and queues, regardless of the nodes' capacity.
func (c *Cluster) WithinLimits(pods []*corev1.Pod) bool { return c.Limits.FirstExceeded(pods) == nil }

func (c *Cluster) verdictFor(pods []*corev1.Pod) Verdict {
	c, q := c.newQuery(pods)
	return c.verdict(q)
}

func (c *Cluster) verdict(q fitQuery) Verdict {
	if len(q.shapes) == 0 {
		return Fits
	}
	verdict := q.evaluate()
	if verdict == Fits && c.isPartial() {
		return Unknown
	}
	return verdict
}

// newQuery builds the fitQuery that checks whether the Pods fit. Evaluate the query against the returned cluster, which
// also counts the DRA devices that the Pods can get.
func (c *Cluster) newQuery(pods []*corev1.Pod) (*Cluster, fitQuery) {
	var q fitQuery
	sharedClaims := sets.New[types.NamespacedName]()
	for _, pod := range pods {
		requests := Requests(pod)
		maps.DeleteFunc(requests, func(name corev1.ResourceName, _ int64) bool { return c.isLeftToScheduler(name) })
		needs := c.devicesFor(pod, requests, sharedClaims)
		i := slices.IndexFunc(q.shapes, func(sh podShape) bool {
			return maps.Equal(sh.requests, requests) && sh.devices.equal(needs) && asksForSameNodes(&sh.example.Spec, &pod.Spec)
		})
		if i < 0 {
			i = len(q.shapes)
			q.shapes = append(q.shapes, podShape{example: pod, requests: requests, devices: needs})
			q.shapes[i].barriers = q.shapes[i].barriersOn(c.Nodes, Barrier{})
		} else {
			q.shapes[i].devices.notCounted = append(q.shapes[i].devices.notCounted, needs.notCounted...)
		}
		q.shapes[i].count++
	}
	// The search is shortest if the Pods that are hardest to place come first.
	slices.SortStableFunc(q.shapes, mostGPUsFirst)
	c = c.withPools(q.shapes)
	return c, q.on(c)
}

func mostGPUsFirst(a, b podShape) int { return cmp.Compare(b.requests.GPUs(), a.requests.GPUs()) }

func asksForSameNodes(a, b *corev1.PodSpec) bool {
	nodeAffinity := func(spec *corev1.PodSpec) *corev1.NodeAffinity {
		return ptr.Deref(spec.Affinity, corev1.Affinity{}).NodeAffinity
	}
	return a.NodeName == b.NodeName && maps.Equal(a.NodeSelector, b.NodeSelector) &&
		equality.Semantic.DeepEqual(a.Tolerations, b.Tolerations) && equality.Semantic.DeepEqual(nodeAffinity(a), nodeAffinity(b))
}

// on returns the query with the free capacity of c, which must have the same nodes as the cluster that the query was
// built for.
func (q fitQuery) on(c *Cluster) fitQuery {
	q.free = make([]Amounts, len(c.Nodes))
	for i := range c.Nodes {
		q.free[i] = c.Nodes[i].Free
	}
	return q
}

// byPool splits the query into one query for each set of Pods that may use the same nodes and need the same kinds of
// GPUs.
func (q fitQuery) byPool() []fitQuery {
	gpuKinds := func(sh podShape) []corev1.ResourceName {
		return slices.DeleteFunc(sh.requests.names(), func(name corev1.ResourceName) bool { return !IsGPU(name) })
	}
	var pools []fitQuery
	for _, sh := range q.shapes {
		i := slices.IndexFunc(pools, func(pool fitQuery) bool {
			first := pool.shapes[0]
			return slices.Equal(first.barriers, sh.barriers) && slices.Equal(gpuKinds(first), gpuKinds(sh)) && maps.EqualFunc(first.surplus, sh.surplus, maps.Equal)
		})
		if i < 0 {
			i, pools = len(pools), append(pools, fitQuery{free: q.free})
		}
		pools[i].shapes = append(pools[i].shapes, sh)
	}
	return pools
}

// mayPreempt reports whether the Pods might fit if lower-priority Pods were removed. Whether the scheduler actually
// preempts those Pods depends on its configuration.
func (c *Cluster) mayPreempt(q fitQuery, pods []*corev1.Pod) bool {
	isLower := func(other *corev1.Pod) bool {
		return slices.ContainsFunc(pods, func(pod *corev1.Pod) bool {
			isUnresolved := pod.Spec.Priority == nil && pod.Spec.PriorityClassName != "" && pod.Spec.PriorityClassName != other.Spec.PriorityClassName
			return (isUnresolved || corehelper.PodPriority(pod) > corehelper.PodPriority(other)) &&
				ptr.Deref(pod.Spec.PreemptionPolicy, "") != corev1.PreemptNever
		})
	}
	after := c.Without(isLower)
	if !slices.ContainsFunc(pods, mayPreemptForDevices) {
		after.keepDevicesHeld(c)
	}
	return q.on(after).evaluate() != DoesNotFit
}

// mayPreemptForDevices reports whether other Pods might be evicted to free DRA devices for a Pod. The default scheduler preempts
// only for ordinary resources, but Kueue and other schedulers have rules of their own.
func mayPreemptForDevices(pod *corev1.Pod) bool {
	return needsKueue(pod) || cmp.Or(pod.Spec.SchedulerName, corev1.DefaultSchedulerName) != corev1.DefaultSchedulerName
}
