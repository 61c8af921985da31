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

// Rules are the objects that limit Pods even if the nodes have room.
type Rules struct {
	Quotas []corev1.ResourceQuota
	Queues []Queue
	Gangs  []Gang
	// DRA has the claims, which count against quotas too.
	DRA *DRA

	// LimitRanges, DefaultPriorityClass and QueueOfNamespace say what admission will add to a Pod that is not created yet.
	LimitRanges          []corev1.LimitRange
	DefaultPriorityClass string
	QueueOfNamespace     map[string]string

	// A reader may lack the permission for some kinds. The zero values say that everything was read.
	UnreadPods, UnreadQuotas, UnreadGangs Unread
	HasUnreadQueues                       bool

	Now time.Time
}

// Unread says in which namespaces the objects of a kind could not be read.
type Unread struct {
	Any bool
	// Except is the one namespace that was read all the same, or is empty.
	Except string
}

func (u Unread) has(namespace string) bool { return u.Any && (u.Except == "" || namespace != u.Except) }

// Limits are the quotas and queues of a cluster, with what Pods take of them. The zero value limits nothing.
type Limits struct {
	rules *Rules
	all   []limit
	pods  []corev1.Pod
	// gone are the Pods that Without has removed.
	gone sets.Set[*corev1.Pod]

	usesKueue bool
}

// The kinds of a Limit.
const (
	KindQuota = "quota"
	KindQueue = "queue"
)

// Limit is the most that a quota or a queue allows of one resource.
type Limit struct {
	// Namespace is empty for a queue.
	Kind, Namespace, Name string
	// Key is the name that the Resource has in the object, such as "limits.cpu" for "cpu".
	Key, Resource corev1.ResourceName
	Most          int64
}

// limit is a Limit with its way to count.
type limit struct {
	Limit
	// takes returns 0 for a Pod that the limit does not concern.
	takes func(*corev1.Pod) int64
	// passesReservations reports whether a Pod can take room that is only reserved. It is nil for a quota.
	passesReservations func(*corev1.Pod) bool
	// uses is computed at its first call, because a question concerns few of the quotas of a large cluster.
	uses func() []limitUse
}

// limitUse is a part of a limit that is taken.
type limitUse struct {
	// pod is nil if the Pods that take the amount are not known.
	pod    *corev1.Pod
	amount int64
	// isReserved says that a queue keeps the amount for a gang without nodes.
	isReserved bool
}

// withUnknownPods adds what an object's status reports beyond the known uses.
func withUnknownPods(uses []limitUse, reported int64) []limitUse {
	for _, u := range uses {
		if !u.isReserved {
			reported -= u.amount
		}
	}
	return append(uses, limitUse{amount: max(0, reported)})
}

// NewLimits keeps pointers into pods.
func NewLimits(rules Rules, pods []corev1.Pod) Limits {
	l := Limits{rules: &rules, all: slices.Concat(rules.quotaLimits(pods), rules.queueLimits(pods)), usesKueue: anyUsesKueue(pods)}
	if len(l.all) > 0 {
		l.pods = pods
	}
	return l
}

// with returns the limits with other templates and claims.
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

// Without returns the limits as they would be if some Pods had gone.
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

// Excess is a Limit that has too little left for some Pods.
type Excess struct {
	Limit
	Used, Needed int64
	// Holders are the known owners of what is Used.
	Holders []Holder
}

// Left returns how much of the limit is not used.
func (e Excess) Left() int64 { return max(0, e.Most-e.Used) }

// IsOver reports whether more is needed than is left.
func (e Excess) IsOver() bool { return e.Needed > e.Left() }

func (l limit) appliesTo(pods []*corev1.Pod) bool {
	return slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return l.takes(pod) > 0 })
}

// Exceeded returns the limits that have no room for some Pods together, the quotas first.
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

// FirstExceeded returns the first limit of Exceeded, or nil. It is cheaper, because it does not identify the holders.
func (l Limits) FirstExceeded(pods []*corev1.Pod) *Limit {
	for i := range l.all {
		if l.all[i].count(pods, l.gone, nil).IsOver() {
			return &l.all[i].Limit
		}
	}
	return nil
}

// podContribution is an existing Pod's part of an Excess. alreadyHeld is what it has subtracted from Needed as one of the requested Pods.
type podContribution struct{ used, alreadyHeld int64 }

// count returns what some Pods need of the limit beyond what they hold already, and what is used beside that need. If visit is
// not nil, it receives each known Pod that is counted.
func (l limit) count(pods []*corev1.Pod, gone sets.Set[*corev1.Pod], visit func(*corev1.Pod, podContribution)) Excess {
	e := Excess{Limit: l.Limit}
	asked, heedsReservations := map[identity]int64{}, false
	for _, pod := range pods {
		if amount := l.takes(pod); amount > 0 {
			asked[identityOf(pod)] = amount
			e.Needed = min(e.Needed+amount, maxAmount)
			heedsReservations = heedsReservations || l.passesReservations != nil && !l.passesReservations(pod)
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

// identity is the same for two copies of a Pod that exists. A Pod that is not created yet is only equal to itself.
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

// notCounted names the limits that could concern some Pods, and that the estimate does not know.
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
