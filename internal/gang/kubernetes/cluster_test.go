package kubernetes_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	schedulingv1beta1 "k8s.io/api/scheduling/v1beta1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kubernetes"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	. "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/gangtest"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

type podGroup = schedulingv1beta1.PodGroup

const noRoom = "0/1 nodes are available: 1 Insufficient cpu"

// cluster runs the planner against the rules of Kubernetes 1.37 for PodGroups: a flat count that includes terminating Pods
// but not failed ones, one priority, the finalizer and the immutable fields. It never changes an object in place.
type cluster struct {
	*testing.T
	rand    *rand.Rand
	now     time.Time
	ms      *workloadv1alpha1.ModelServing
	objects []action.Object
	memo    plan.Memo
	served  bool
	// room is the number of Pods that fit.
	room int
	// stuck is the UID of a Pod that cannot stop.
	stuck types.UID
	// deletions are the reasons for which Pods were deleted.
	deletions []string
}

func newCluster(t *testing.T, ms *ModelServingWrapper, room int) *cluster {
	now := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	return &cluster{T: t, rand: rand.New(rand.NewPCG(1, 0)), now: now, ms: ms.Created(now).Obj(), served: true, room: room}
}

func all[T action.Object](c *cluster) (found []T) {
	for _, o := range c.objects {
		if typed, ok := o.(T); ok {
			found = append(found, typed)
		}
	}
	return found
}

func (c *cluster) index(o action.Object) int {
	return slices.IndexFunc(c.objects, func(other action.Object) bool {
		return other.GetName() == o.GetName() && fmt.Sprintf("%T", other) == fmt.Sprintf("%T", o) && kubernetes.API.IsGang(other) == kubernetes.API.IsGang(o)
	})
}

func (c *cluster) put(o action.Object) { c.objects[c.index(o)] = o }

func (c *cluster) snapshot() state.Snapshot {
	s := state.Snapshot{
		ModelServing: c.ms, Route: route.ForModelServing(c.ms), Schedulers: gangtest.Volcano(),
		Revisions: all[*appsv1.ControllerRevision](c), Pods: all[*corev1.Pod](c), Services: all[*corev1.Service](c),
		Nodes: map[string]*corev1.Node{"node": {Status: corev1.NodeStatus{Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}}}},
	}
	s.Schedulers.Kubernetes.Served = c.served
	s.Gangs = slices.DeleteFunc(all[gang.Object](c), func(o gang.Object) bool { return !schedulers.IsGang(o) })
	return s
}

// reconcile carries out one plan, and returns the number of its writes.
func (c *cluster) reconcile() int {
	c.Helper()
	s := c.snapshot()
	p := c.memo.Compute(s, c.now)
	if fresh := plan.Compute(s, c.now); !reflect.DeepEqual(fresh, p) {
		c.Fatalf("the Memo changes the plan:\n%s", cmp.Diff(fresh, p))
	}
	c.ms = c.ms.DeepCopy()
	c.ms.Status = p.Status
	actions := p.Before
	for _, sequence := range p.Sequences {
		actions = append(actions, slices.Concat(sequence.Stages...)...)
	}
	for _, a := range append(actions, p.After...) {
		c.write(a)
	}
	return len(actions)
}

func (c *cluster) write(a action.Action) {
	c.Helper()
	i := c.index(a.Object)
	if (i < 0) != (a.Verb == action.Create) {
		c.Fatalf("the API server refuses to %s %T %s:\n%s", a.Verb, a.Object, a.Object.GetName(), c.describe())
	}
	if pg, ok := a.Object.(*podGroup); ok && (pg.Spec.SchedulingPolicy.Gang.MinCount < 1 || i >= 0 && pg.Spec.PriorityClassName != c.objects[i].(*podGroup).Spec.PriorityClassName) {
		c.Fatalf("PodGroup %s is invalid: %+v", pg.Name, pg.Spec)
	}
	if pod, ok := a.Object.(*corev1.Pod); ok && pod.Spec.SchedulingGroup != nil && len(pod.Spec.EvictionResponders) > 0 {
		c.Fatalf("Pod %s is invalid: it has a schedulingGroup and evictionResponders", pod.Name)
	}
	switch a.Verb {
	case action.Create:
		a.Object.SetCreationTimestamp(metav1.NewTime(c.now))
		a.Object.SetUID(types.UID(fmt.Sprint(a.Object.GetName(), "@", c.now.Unix())))
		c.objects = append(c.objects, a.Object)
	case action.Update:
		c.put(a.Object)
	default:
		if _, isPod := a.Object.(*corev1.Pod); isPod {
			c.deletions = append(c.deletions, a.Reason)
		}
		c.delete(c.objects[i])
	}
}

func (c *cluster) delete(o action.Object) {
	o = o.DeepCopyObject().(action.Object)
	o.SetDeletionTimestamp(&metav1.Time{Time: c.now})
	c.put(o)
}

func (c *cluster) members(name string) []*corev1.Pod {
	return slices.DeleteFunc(all[*corev1.Pod](c), func(p *corev1.Pod) bool { return kubernetes.API.GangOf(p) != name })
}

func isBound(p *corev1.Pod) bool { return p.Spec.NodeName != "" }
func waits(p *corev1.Pod) bool   { return !isBound(p) && p.DeletionTimestamp == nil }

func count(pods []*corev1.Pod, is func(*corev1.Pod) bool) int {
	return len(pods) - len(slices.DeleteFunc(slices.Clone(pods), is))
}

// advance ends some terminating objects, starts the Pods that have nodes, and schedules the gangs in a random order.
func (c *cluster) advance() {
	c.now = c.now.Add(5 * time.Second)
	c.objects = slices.DeleteFunc(slices.Clone(c.objects), func(o action.Object) bool {
		switch o := o.(type) {
		case *corev1.Pod:
			return o.DeletionTimestamp != nil && o.UID != c.stuck && (!isBound(o) || c.rand.IntN(3) > 0)
		case *podGroup:
			return o.DeletionTimestamp != nil && len(c.members(o.Name)) == 0
		}
		return o.GetDeletionTimestamp() != nil
	})
	for _, p := range all[*corev1.Pod](c) {
		if isBound(p) && p.DeletionTimestamp == nil && !podstate.IsReady(p) {
			c.put((&PodWrapper{Pod: *p.DeepCopy()}).Ready(c.now).Obj())
		}
	}
	for _, p := range c.members("") {
		c.place([]*corev1.Pod{p}, 1)
	}
	podGroups := all[*podGroup](c)
	for _, i := range c.rand.Perm(len(podGroups)) {
		c.schedule(podGroups[i])
	}
}

// place binds as many Pods as fit, in a random order, if at least minCount then have nodes.
func (c *cluster) place(pods []*corev1.Pod, minCount int) (bound []*corev1.Pod) {
	fit := max(0, min(count(pods, waits), c.room-count(all[*corev1.Pod](c), isBound)))
	if fit+count(pods, isBound) < minCount {
		fit = 0
	}
	for _, i := range c.rand.Perm(len(pods)) {
		switch p := pods[i]; {
		case !waits(p):
		case len(bound) < fit:
			bound = append(bound, p)
			c.put((&PodWrapper{Pod: *p.DeepCopy()}).Scheduled(c.now, "node").Obj())
		case len(p.Status.Conditions) == 0 && len(pods) >= minCount:
			c.put((&PodWrapper{Pod: *p.DeepCopy()}).Unschedulable(c.now, noRoom).Obj())
		}
	}
	return bound
}

// schedule also checks the promise: no part of a role replica gets nodes, and no group starts without a required role.
func (c *cluster) schedule(pg *podGroup) {
	members := slices.DeleteFunc(c.members(pg.Name), func(p *corev1.Pod) bool { return p.Status.Phase == corev1.PodFailed })
	if slices.ContainsFunc(members, func(p *corev1.Pod) bool { return p.Spec.PriorityClassName != pg.Spec.PriorityClassName }) {
		return
	}
	with := func(key string, p *corev1.Pod) []*corev1.Pod {
		return slices.DeleteFunc(all[*corev1.Pod](c), func(other *corev1.Pod) bool {
			return other.Labels[names.LabelGroup] != pg.Labels[names.LabelGroup] || other.Labels[key] != p.Labels[key]
		})
	}
	bound := c.place(members, int(pg.Spec.SchedulingPolicy.Gang.MinCount))
	for _, p := range bound {
		if replica := with(names.LabelRoleID, p); count(replica, waits) > 0 {
			c.Fatalf("only a part of the replica of %s has nodes:\n%s", p.Name, c.describe())
		}
		isFirst := count(with(names.LabelGroup, p), isBound) == len(bound) && len(c.ms.Status.Recoveries) == 0
		if isFirst && pg.Name != pg.Labels[names.LabelGroup] && len(c.members(pg.Labels[names.LabelGroup])) > 0 && c.ms.Generation <= 1 {
			c.Fatalf("%s has a node before the required replicas:\n%s", p.Name, c.describe())
		}
	}
}

// settle runs until nothing has been written for a while.
func (c *cluster) settle() {
	c.Helper()
	for steps, quiet := 0, 0; quiet < 6; steps++ {
		if steps > 400 {
			c.Fatalf("the plans do not end:\n%s", c.describe())
		}
		isTerminating := func(p *corev1.Pod) bool { return p.DeletionTimestamp != nil && p.UID != c.stuck }
		if quiet++; c.reconcile() > 0 || slices.ContainsFunc(all[*corev1.Pod](c), isTerminating) {
			quiet = 0
		}
		c.advance()
	}
}

func (c *cluster) edit(change func(*workloadv1alpha1.ModelServingSpec)) {
	c.ms = c.ms.DeepCopy()
	c.ms.Generation++
	change(&c.ms.Spec)
}

func (c *cluster) pod(name string) *corev1.Pod {
	return c.objects[c.index(&corev1.Pod{Name: name})].(*corev1.Pod)
}

// describe returns a line "name=minCount: members" for each PodGroup, and one for the Pods in none. A Pod without a node
// has a question mark.
func (c *cluster) describe() string {
	var lines []string
	add := func(title, name string) {
		var pods []string
		for _, p := range c.members(name) {
			pods = append(pods, strings.TrimPrefix(p.Name, p.Labels[names.LabelGroup]+"-")+map[bool]string{false: "?"}[isBound(p)])
		}
		lines = append(lines, strings.Join(append([]string{title}, slices.Sorted(slices.Values(pods))...), " "))
	}
	for _, pg := range all[*podGroup](c) {
		add(fmt.Sprintf("%s=%d:", pg.Name, pg.Spec.SchedulingPolicy.Gang.MinCount), pg.Name)
	}
	if len(c.members("")) > 0 {
		add("none:", "")
	}
	slices.SortFunc(lines, func(a, b string) int {
		return strings.Compare(strings.Replace(a, "=", " ", 1), strings.Replace(b, "=", " ", 1))
	})
	return strings.Join(lines, "\n")
}

// expect settles, and checks the PodGroups and the reason of GangSchedulingReady.
func (c *cluster) expect(reason string, lines ...string) {
	c.Helper()
	c.settle()
	if diff := cmp.Diff(lines, strings.Split(c.describe(), "\n")); diff != "" {
		c.Fatalf("PodGroups (-want +got):\n%s", diff)
	}
	if got := meta.FindStatusCondition(c.ms.Status.Conditions, workloadv1alpha1.ConditionGangSchedulingReady); got.Reason != reason {
		c.Fatalf("want the reason %s, got %+v", reason, got)
	}
}
