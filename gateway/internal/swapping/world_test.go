package swapping

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan/names"
)

// This file stands in for the data reports, the manager, the scheduler and the kubelets. It counts GPUs by itself, so that the
// estimate is not its own judge.

const (
	gpu       = "nvidia.com/gpu"
	yieldTime = 3 * time.Second
	loadTime  = 4 * time.Second
)

// simulated is a model, whose replicas have size Pods with gpus each.
type simulated struct {
	Model
	size, gpus int
	// held has the arrival of each request that waits, and running the end of each that is at a server.
	held, running []time.Time
	// lastUse includes buffered requests, and lastServed does not.
	lastUse, lastServed time.Time
	// hasStaleStatus is true if the manager has not yet reported that the model serves.
	hasStaleStatus bool
	// askingSince is when requests began to be buffered, apart from short gaps between retries. lastAsked is the last such time.
	askingSince, lastAsked time.Time
	// period is the time between the requests of a light client, or 0. offset is the second of the period in which they arrive.
	period, offset int64
	// longestWait is the longest time for which a request was buffered before it was served.
	longestWait time.Duration
	// holds is what the data reports know of the phase. They learn it a second late.
	holds        bool
	isAlwaysBusy bool
	// isBroken says that its Pods never become Ready, and isDiverted that another model answers its requests.
	isBroken, isDiverted bool
	why                  string
	// helps counts how often others have given way since it last had a replica.
	helps int
}

// replica is a gang. Its nodes are nil until it is scheduled.
type replica struct {
	of                 *simulated
	name               string
	nodes              []int
	createdAt, readyAt time.Time
	// goneAt is set once it terminates.
	goneAt time.Time
}

type world struct {
	random   *rand.Rand
	now      time.Time
	nodes    []int
	models   []*simulated
	replicas []*replica
	created  int
	// stopTime is the longest time that Pods take to stop.
	stopTime int
	// refuses says that the scheduler places no Pod of a model, for a reason that the estimate does not count.
	refuses *simulated
	// unrelated are the Pending Pods of other workloads.
	unrelated []corev1.Pod
	// describe can express the same cluster in another way. It can be nil.
	describe func(nodes []corev1.Node, pods []corev1.Pod) *capacity.Cluster
	// kueue is nil unless the models use a Kueue queue.
	kueue *mockKueue
	// judge is called with each set of decisions before they are stored.
	judge func([]Decision)
	log   []string
}

func newWorld(seed uint64, nodes ...int) *world {
	return &world{random: rand.New(rand.NewPCG(seed, 0)), now: time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC), nodes: nodes, stopTime: 5, judge: func([]Decision) {}}
}

// add creates a model that sleeps.
func (w *world) add(name string, size, gpus int) *simulated {
	m := &simulated{
		size: size, gpus: gpus, lastUse: w.now,
		Namespace: "a", Kind: modelinfo.ModelServing, Name: name, Pool: "a", YieldAfter: yieldTime, BufferTimeout: 5 * time.Minute,
		IsAtZero: true, Replicas: 1, HasScaledToZero: true,
	}
	for range size {
		m.FirstReplica = append(m.FirstReplica, new(m.pod("")))
	}
	w.models = append(w.models, m)
	return m
}

func (m *simulated) pod(group string) corev1.Pod {
	limits := corev1.ResourceList{gpu: *resource.NewQuantity(int64(m.gpus), resource.DecimalSI)}
	return corev1.Pod{
		Namespace: m.Namespace, Labels: map[string]string{names.LabelModelServing: m.Name, names.LabelGroup: group},
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Resources: corev1.ResourceRequirements{Limits: limits}}}},
	}
}

func (w *world) request(m *simulated) {
	m.held = append(m.held, w.now.Add(time.Duration(w.random.IntN(1e9))-time.Second))
}

// staying returns the replicas of a model that do not terminate.
func (w *world) staying(m *simulated) []*replica {
	return slices.DeleteFunc(slices.Clone(w.replicas), func(r *replica) bool { return r.of != m || !r.goneAt.IsZero() })
}

func (w *world) isScheduled(m *simulated) bool {
	return slices.ContainsFunc(w.staying(m), func(r *replica) bool { return r.nodes != nil })
}

func (w *world) serves(m *simulated) bool {
	return !m.holds && w.isReady(m)
}

func (w *world) isReady(m *simulated) bool {
	return !m.isBroken && slices.ContainsFunc(w.staying(m), func(r *replica) bool { return r.nodes != nil && !r.readyAt.After(w.now) })
}

// place returns nodes for a replica, as if some replicas had gone, or nil.
func (w *world) place(m *simulated, gone func(*replica) bool) (nodes []int) {
	free := slices.Clone(w.nodes)
	for _, r := range w.replicas {
		for _, node := range r.nodes {
			if !gone(r) {
				free[node] -= r.of.gpus
			}
		}
	}
	for node := range free {
		for ; free[node] >= m.gpus && len(nodes) < m.size; free[node] -= m.gpus {
			nodes = append(nodes, node)
		}
	}
	if len(nodes) < m.size {
		return nil
	}
	return nodes
}

// couldStart reports whether a replica would have nodes and quota if some replicas had gone.
func (w *world) couldStart(m *simulated, gone func(*replica) bool) bool {
	return w.place(m, gone) != nil && (w.kueue == nil || w.kueue.wouldAdmit(m, gone))
}

func (w *world) run(seconds int) {
	for range seconds {
		w.now = w.now.Add(time.Second)
		for _, m := range w.models {
			w.runDataPlanes(m)
		}
		w.runLeader()
		for _, m := range w.models {
			// A request can arrive between the last report and the manager's pass.
			w.admit(m)
			w.runManager(m)
		}
		w.replicas = slices.DeleteFunc(w.replicas, func(r *replica) bool { return !r.goneAt.IsZero() && !r.goneAt.After(w.now) })
		if w.kueue != nil {
			w.kueue.run()
		}
		w.schedule()
	}
}

func (w *world) admit(m *simulated) {
	if w.serves(m) {
		for _, arrival := range m.held {
			m.longestWait = max(m.longestWait, w.now.Sub(arrival))
			m.running = append(m.running, w.now.Add(time.Duration(1+w.random.IntN(4))*time.Second))
		}
		m.held = nil
	}
}

func (w *world) runDataPlanes(m *simulated) {
	m.holds = m.Swap.Phase.BuffersRequests()
	if m.isAlwaysBusy && len(m.held) == 0 || m.period > 0 && w.now.Unix()%m.period == m.offset {
		w.request(m)
	}
	w.admit(m)
	isLoading := slices.ContainsFunc(w.staying(m), func(r *replica) bool { return r.readyAt.After(w.now) }) && !w.serves(m) && !m.holds
	if len(m.held)+len(m.running) > 0 || isLoading {
		m.lastUse = w.now.Add(-time.Duration(w.random.IntN(1e6)))
	}
	if len(m.held) > 0 {
		if w.now.Sub(m.lastAsked) > retryGrace+time.Second || m.lastServed.After(m.lastAsked) {
			m.askingSince = m.held[0]
		}
		m.lastAsked = w.now
	}
	if len(m.running) > 0 {
		m.lastServed = m.lastUse
	}
	m.running = slices.DeleteFunc(m.running, func(end time.Time) bool { return !end.After(w.now) })
	isSpare := w.now.Sub(m.lastUse) >= m.YieldAfter && !m.LacksReports
	switch {
	case len(m.held) > 0 && m.isDiverted:
		m.Use, m.Since = demand.Diverted, m.held[0]
	case len(m.held) > 0:
		m.Use, m.Since = demand.Wanted, m.held[0]
	case isSpare && m.holds:
		m.Use, m.Since = demand.Released, m.lastUse
	case isSpare:
		m.Use, m.Since = demand.Spare, m.lastUse
	case w.serves(m) && w.now.Sub(m.lastUse) < m.YieldAfter:
		m.Use, m.Since = demand.Busy, time.Time{}
	default:
		m.Use, m.Since = demand.Quiet, time.Time{}
	}
}

// runLeader remembers nothing but the conditions of the routes, as if the leader changed each second.
func (w *world) runLeader() {
	var all []Model
	for _, m := range w.models {
		w.observe(m)
		all = append(all, m.Model)
	}
	var cluster *Cluster
	if slices.ContainsFunc(all, func(m Model) bool { return m.NeedsCluster() }) {
		cluster = w.cluster()
		if w.kueue != nil {
			w.kueue.describe(cluster, all)
		}
	}
	decisions, recheckAt := Decide(all, cluster, w.now)
	w.checkValidity(all, cluster, decisions, recheckAt)
	for i, d := range decisions {
		if m := w.models[i]; d.Swap.Phase != m.Swap.Phase || d.Swap.Cause.Text != m.why {
			w.log = append(w.log, fmt.Sprintf("%s %s (%s, %d×%d×%d): %q %s", w.now.Format("04:05"), m.Name, m.Use, m.Replicas, m.size, m.gpus, d.Swap.Phase, d.Swap.Cause.Text))
		}
	}
	w.judge(decisions)
	for i, d := range decisions {
		var stored []metav1.Condition
		if c := d.Swap.Condition(); c != nil {
			stored = append(stored, *c)
		}
		m := w.models[i]
		m.Swap, m.IsAtZero, m.why = swapstate.Read(stored), d.IsAtZero, d.Swap.Cause.Text
	}
}

// checkValidity verifies that a pass that stores nothing would also store nothing at any time before recheckAt, because the
// leader skips those passes.
func (w *world) checkValidity(all []Model, cluster *Cluster, decisions []Decision, recheckAt time.Time) {
	for i, d := range decisions {
		if d.Swap != all[i].Swap || d.IsAtZero != all[i].IsAtZero {
			return
		}
	}
	later := cmp.Or(recheckAt, w.now.Add(24*time.Hour)).Add(-time.Nanosecond)
	if got := decide(all, cluster, later); !slices.Equal(got, decisions) {
		panic(fmt.Sprintf("at %s, the decisions %+v are valid until %s, but change to %+v", w.now, decisions, recheckAt, got))
	}
}

// observe stands in for Observe, and for the status that the manager writes.
func (w *world) observe(m *simulated) {
	placed := slices.DeleteFunc(w.staying(m), func(r *replica) bool { return r.nodes == nil })
	holdsNodes := slices.ContainsFunc(w.replicas, func(r *replica) bool { return r.of == m && r.nodes != nil })
	m.IsUnschedulable = len(w.staying(m)) > 0 && len(placed) == 0
	m.LacksCapacity, m.Serves, m.StartupFailure, m.Urgent = m.IsUnschedulable && !holdsNodes, w.isReady(m) && !m.hasStaleStatus, "", nil
	if m.isBroken && len(placed) > 0 && w.now.Sub(placed[0].readyAt) > loadTime {
		m.StartupFailure = "it crashes"
	}
	if len(placed) == 0 && !m.HasScaledToZero && m.Replicas > 0 {
		m.Urgent = [][]*corev1.Pod{m.FirstReplica}
	}
	m.Additional = slices.Repeat([][]*corev1.Pod{m.FirstReplica}, max(0, m.Replicas-max(1, len(placed))))
}

func (w *world) cluster() *Cluster {
	var nodes []corev1.Node
	for i, gpus := range w.nodes {
		offered := corev1.ResourceList{gpu: *resource.NewQuantity(int64(gpus), resource.DecimalSI), corev1.ResourcePods: resource.MustParse("110")}
		nodes = append(nodes, corev1.Node{Name: fmt.Sprint(i), Status: corev1.NodeStatus{Allocatable: offered}})
	}
	var pods []corev1.Pod
	for _, r := range w.replicas {
		for i := range r.of.size {
			pod := r.of.pod(r.name)
			pod.CreationTimestamp.Time = r.createdAt
			if r.nodes != nil {
				pod.Spec.NodeName = fmt.Sprint(r.nodes[i])
				pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, LastTransitionTime: metav1.NewTime(r.readyAt.Add(-loadTime))}}
			} else {
				pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable}}
			}
			if !r.goneAt.IsZero() {
				pod.DeletionTimestamp = &metav1.Time{Time: r.goneAt}
			}
			pods = append(pods, pod)
		}
	}
	pods = append(pods, w.unrelated...)
	if w.describe != nil {
		return &Cluster{Cluster: w.describe(nodes, pods), Pods: pods}
	}
	return &Cluster{Cluster: capacity.New(nodes, pods), Pods: pods}
}

func (w *world) runManager(m *simulated) {
	m.HasScaledToZero = m.IsAtZero && (m.HasScaledToZero || !m.CannotYield)
	if !m.HasScaledToZero {
		wanted := m.Replicas
		if m.Swap.Withholds {
			wanted = min(wanted, 1)
			for _, r := range slices.Backward(w.staying(m)) {
				if r.nodes == nil && len(w.staying(m)) > 1 {
					r.goneAt = w.now
				}
			}
		}
		for range wanted - len(w.staying(m)) {
			w.created++
			w.replicas = append(w.replicas, &replica{of: m, name: fmt.Sprint(w.created), createdAt: w.now})
		}
		return
	}
	for _, r := range w.staying(m) {
		r.goneAt = w.now
		if r.nodes != nil {
			r.goneAt = w.now.Add(time.Duration(1+w.random.IntN(w.stopTime)) * time.Second)
		}
	}
}

// schedule serves the highest priority first, and then the oldest gang.
func (w *world) schedule() {
	byPriority := slices.Clone(w.replicas)
	slices.SortStableFunc(byPriority, func(a, b *replica) int { return int(b.of.Priority - a.of.Priority) })
	for _, r := range byPriority {
		if r.nodes == nil && r.of != w.refuses && (w.kueue == nil || w.kueue.admits(r)) {
			r.nodes, r.readyAt = w.place(r.of, func(*replica) bool { return false }), w.now.Add(loadTime)
		}
	}
}

func decide(models []Model, cluster *Cluster, now time.Time) []Decision {
	decisions, _ := Decide(models, cluster, now)
	return decisions
}
