package capacity

import (
	"cmp"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/internal/modelinfo"
)

// Rules holds the objects, such as ResourceQuotas and Volcano queues, that can keep Pods from running even if the nodes
// have capacity.
type Rules struct {
	Quotas []corev1.ResourceQuota
	Queues []Queue
	Gangs  []Gang
	// DRA provides the ResourceClaims, which also count against quotas.
	DRA *DRA

	// LimitRanges, DefaultPriorityClass and QueueOfNamespace provide the defaults that admission will add to a Pod that
	// is not created yet.
	LimitRanges          []corev1.LimitRange
	DefaultPriorityClass string
	QueueOfNamespace     map[string]string

	// These fields record the kinds of objects that the caller was not permitted to read. The zero values mean that
	// everything was read.
	UnreadPods, UnreadQuotas, UnreadGangs Unread
	HasUnreadQueues                       bool

	Now time.Time
}

// Unread records the namespaces in which the objects of one kind could not be read.
type Unread struct {
	Any bool
	// Except names the one namespace whose objects could be read although the Any field is true. It is empty if no
	// namespace could be read.
	Except string
}

func (u Unread) has(namespace string) bool { return u.Any && (u.Except == "" || namespace != u.Except) }

// Limits holds a cluster's ResourceQuotas and Volcano queues, with the Pods' usage of them. The zero value does not
// limit anything.
type Limits struct {
	rules *Rules
	all   []limit
	pods  []corev1.Pod
	// gone contains the Pods that Without has removed, whose usage is not counted.
	gone sets.Set[*corev1.Pod]

	usesKueue bool
}

// These are the values of Limit.Kind, for a ResourceQuota and for a Volcano queue.
const (
	KindQuota = "quota"
	KindQueue = "queue"
)

// Limit is the maximum amount of one resource that a quota or a queue allows.
type Limit struct {
	// Kind, Namespace and Name identify the quota or queue. Namespace is empty for a queue.
	Kind, Namespace, Name string
	// Key is the name under which the quota or queue lists the Resource, such as "limits.cpu" for "cpu".
	Key, Resource corev1.ResourceName
	Most          int64
}

// limit is a Limit with the functions that compute its usage.
type limit struct {
	Limit
	// takes returns how much of the limit a Pod uses, or 0 if the limit does not apply to the Pod.
	takes func(*corev1.Pod) int64
	// ignoresReservations reports whether a Pod can use queue capacity that is reserved for other gangs but not yet in
	// use. It is nil for a quota.
	ignoresReservations func(*corev1.Pod) bool
	// uses returns the current usage of the limit. The result is computed on the first call, because a query involves
	// only a few of the quotas in a large cluster.
	uses func() []limitUse
}

// limitUse is an amount of a quota or queue that is in use or reserved.
type limitUse struct {
	// pod is the Pod that uses the amount, or nil if the responsible Pods are not known.
	pod    *corev1.Pod
	amount int64
	// isReserved is true if a queue reserves the amount for a gang's Pods that are not scheduled yet.
	isReserved bool
}

// withUnknownPods appends an entry for the usage that a quota or queue reports in its status, but that the known uses
// do not account for. The entry has no Pod.
func withUnknownPods(uses []limitUse, reported int64) []limitUse {
	for _, u := range uses {
		if !u.isReserved {
			reported -= u.amount
		}
	}
	return append(uses, limitUse{amount: max(0, reported)})
}

// NewLimits returns the limits that the quotas and queues in rules impose, with the usage of the given Pods. It keeps
// pointers into pods.
func NewLimits(rules Rules, pods []corev1.Pod) Limits {
	l := Limits{rules: &rules, all: slices.Concat(rules.quotaLimits(pods), rules.queueLimits(pods)), usesKueue: anyUsesKueue(pods)}
	if len(l.all) > 0 {
		l.pods = pods
	}
	return l
}

// with returns the limits recomputed with the ResourceClaimTemplates and ResourceClaims of d.
func (l Limits) with(d *DRA) Limits {
	if len(l.all) == 0 {
		return l
	}
	rules := *l.rules
	rules.DRA = d
	changed := NewLimits(rules, l.pods)
	changed.gone = l.gone
	return changed
}

// Without returns the limits as they would be if the Pods for which gone returns true were deleted.
func (l Limits) Without(gone func(*corev1.Pod) bool) Limits {
	l.gone = l.gone.Clone()
	for i := range l.pods {
		if pod := &l.pods[i]; !l.gone.Has(pod) && gone(pod) {
			l.gone.Insert(pod)
		}
	}
	return l
}

// HasQuota reports whether a quota limits the Pods of a namespace.
func (l Limits) HasQuota(namespace string) bool {
	return slices.ContainsFunc(l.all, func(one limit) bool { return one.Kind == KindQuota && one.Namespace == namespace })
}

// Excess compares what is left of a Limit with what a set of Pods needs, to describe a quota or queue that the Pods
// exceed.
type Excess struct {
	Limit
	Used, Needed int64
	// Holders lists the known owners of the Pods that account for Used.
	Holders []Holder
}

// Left returns the unused part of the limit, which is never negative.
func (e Excess) Left() int64 { return max(0, e.Most-e.Used) }

// IsOver reports whether the Pods need more than is left of the limit.
func (e Excess) IsOver() bool { return e.Needed > e.Left() }

func (l limit) appliesTo(pods []*corev1.Pod) bool {
	return slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return l.takes(pod) > 0 })
}

// Exceeded returns the limits that the Pods would exceed together, with the quotas before the queues.
func (l Limits) Exceeded(pods []*corev1.Pod) (all []Excess) {
	for _, one := range l.all {
		e := one.count(pods, l.gone, nil)
		if !e.IsOver() {
			continue
		}
		held := map[modelinfo.ID]int64{}
		one.count(pods, l.gone, func(pod *corev1.Pod, s podContribution) { held[OwnerOf(pod)] += s.used })
		maps.DeleteFunc(held, func(_ modelinfo.ID, amount int64) bool { return amount == 0 })
		e.Holders = largestFirst(held)
		all = append(all, e)
	}
	return all
}

// FirstExceeded returns the first limit that the Pods would exceed together, or nil. It is cheaper than Exceeded,
// because it does not identify the holders.
func (l Limits) FirstExceeded(pods []*corev1.Pod) *Limit {
	for i := range l.all {
		if l.all[i].count(pods, l.gone, nil).IsOver() {
			return &l.all[i].Limit
		}
	}
	return nil
}

// podContribution is an existing Pod's contribution to an Excess. The used field is what the Pod adds to Excess.Used.
// The alreadyHeld field is what the Pod subtracts from Excess.Needed if it is one of the Pods being checked, because
// its usage is already counted.
type podContribution struct{ used, alreadyHeld int64 }

// count returns how much of the limit the Pods need beyond what they already use, and how much of the limit is already
// in use. It ignores the Pods in the gone argument. If visit is not nil, it is called for each known Pod whose usage is
// counted.
func (l limit) count(pods []*corev1.Pod, gone sets.Set[*corev1.Pod], visit func(*corev1.Pod, podContribution)) Excess {
	e := Excess{Limit: l.Limit}
	asked, heedsReservations := map[identity]int64{}, false
	for _, pod := range pods {
		if amount := l.takes(pod); amount > 0 {
			asked[identityOf(pod)] = amount
			e.Needed = min(e.Needed+amount, maxAmount)
			heedsReservations = heedsReservations || l.ignoresReservations != nil && !l.ignoresReservations(pod)
		}
	}
	if e.Needed == 0 {
		return e
	}
	someExist := slices.ContainsFunc(pods, isCreated)
	for _, u := range l.uses() {
		var ownNeed int64
		if someExist {
			ownNeed = asked[identityOf(u.pod)]
		}
		if gone.Has(u.pod) || u.isReserved && (ownNeed > 0 || !heedsReservations) {
			continue
		}
		e.Used, e.Needed = e.Used+u.amount, e.Needed-ownNeed
		if u.pod != nil && visit != nil {
			visit(u.pod, podContribution{used: u.amount, alreadyHeld: ownNeed})
		}
	}
	return e
}

// identity is a map key for a Pod. Two copies of an existing Pod have the same identity. A Pod that is not created yet
// is identified by its pointer.
type identity struct {
	name types.NamespacedName
	pod  *corev1.Pod
}

func identityOf(pod *corev1.Pod) identity {
	if pod == nil || !isCreated(pod) {
		return identity{pod: pod}
	}
	return identity{name: types.NamespacedName{Namespace: pod.Namespace, Name: pod.Name}}
}

// AreKnown reports whether all quotas and queues could be read.
func (l Limits) AreKnown() bool {
	rules := cmp.Or(l.rules, &Rules{})
	return !rules.UnreadQuotas.Any && !rules.HasUnreadQueues && !rules.UnreadGangs.Any
}

// notCounted describes the quotas and queues that could apply to the Pods but are unknown to the estimate.
func (l Limits) notCounted(pods []*corev1.Pod) (names []string) {
	rules := cmp.Or(l.rules, &Rules{})
	if slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return !isCreated(pod) && rules.UnreadQuotas.has(pod.Namespace) }) {
		names = append(names, "ResourceQuotas (cannot be read)")
	}
	if caveat := l.KueueCaveat(pods); caveat != "" {
		names = append(names, caveat)
	}
	switch {
	case !slices.ContainsFunc(pods, usesVolcano):
	case rules.HasUnreadQueues, rules.UnreadGangs.has(pods[0].Namespace):
		names = append(names, "Volcano queues (cannot be read)")
	case rules.UnreadGangs.Any:
		names = append(names, "Volcano's reservations for other PodGroups (cannot be read)")
	}
	return names
}
