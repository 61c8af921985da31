// Package schedulers is the registry of all gang schedulers. It selects the scheduler for a model, and stores the
// schedulers' objects in the planner's snapshot.
//
// The snapshot's released fields can hold only Volcano's PodGroups and one gang.Scheduler. A Set is therefore stored as
// that Scheduler, and carries the other schedulers and their gangs.
package schedulers

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kubernetes"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
)

// APIs lists the APIs of all supported gang schedulers.
var APIs = []gang.API{volcano.API, kubernetes.API, kueue.API}

// QuotaAPIs are the APIs of the schedulers that grant quota.
var QuotaAPIs = []gang.QuotaAPI{kueue.API}

// notInstalled lists the optional schedulers in order of precedence, each in its state before it has been detected. A
// model that Kueue admits does not get Kubernetes PodGroups, because the two would disagree about which replicas belong
// together.
var notInstalled = []Optional{kueue.Scheduler{}, kubernetes.Scheduler{}}

// APIOf returns the API of the scheduler that a gang belongs to, or nil if o is not a gang.
func APIOf(o runtime.Object) gang.API {
	for _, api := range APIs {
		if api.IsGang(o) {
			return api
		}
	}
	return nil
}

// IsGang reports whether an object is a gang of any scheduler.
func IsGang(o runtime.Object) bool { return APIOf(o) != nil }

// StateOf returns the requirements and scheduling progress of any scheduler's gang. o must be a gang.
func StateOf(o gang.Object) gang.State { return APIOf(o).State(o) }

// HoldsQuota reports whether an object is a gang of a scheduler that grants quota.
func HoldsQuota(o runtime.Object) bool {
	_, is := APIOf(o).(gang.QuotaAPI)
	return is
}

// AwaitsQuota reports whether a Pod is waiting to be admitted by any scheduler that grants quota.
func AwaitsQuota(pod *corev1.Pod) bool {
	return slices.ContainsFunc(QuotaAPIs, func(api gang.QuotaAPI) bool { return api.AwaitsQuota(pod) })
}

// IsEvicted reports whether any scheduler that grants quota has deleted a Pod.
func IsEvicted(pod *corev1.Pod) bool {
	return slices.ContainsFunc(QuotaAPIs, func(api gang.QuotaAPI) bool { return api.IsEvicted(pod) })
}

// Optional is a gang scheduler other than Volcano, which is Gangway's default.
type Optional interface {
	gang.Scheduler
	// IsServed reports whether the cluster serves the scheduler's API.
	IsServed() bool
}

// Set holds all gang schedulers as they were observed for one model. It must not be modified.
type Set struct {
	// Scheduler is Volcano, Gangway's default gang scheduler.
	gang.Scheduler
	// optional holds the observed state of the schedulers in notInstalled, in the same order.
	optional []Optional
	// Others are the model's gangs other than Volcano PodGroups, sorted by name.
	Others []gang.Object
}

// Of returns the Set of schedulers that a snapshot's gang.Support describes. Optional schedulers that were not observed
// count as not installed.
func Of(support gang.Support) Set {
	switch observed := support.Scheduler.(type) {
	case *Set:
		return *observed
	case nil:
		return Set{Scheduler: &volcano.Scheduler{Support: support}, optional: notInstalled}
	default:
		return Set{Scheduler: observed, optional: notInstalled}
	}
}

// Detect returns which gang schedulers a cluster supports. It does not detect Kueue, which must be enabled explicitly.
// hasSpecField reports whether the spec of Volcano's PodGroup CRD has a field.
func Detect(isServed func(gang.API) (bool, error), hasSpecField func(string) (bool, error)) (support gang.Support, err error) {
	served, err := isServed(volcano.API)
	if served && err == nil {
		support, err = volcano.Support(hasSpecField)
	}
	if err != nil {
		return support, err
	}
	if served, err = isServed(kubernetes.API); served {
		support.Scheduler = With(support, kubernetes.Scheduler{Served: true})
	}
	return support, err
}

// With returns a new value for support.Scheduler that includes the observed state of an optional scheduler.
func With(support gang.Support, observed Optional) gang.Scheduler {
	s := Of(support)
	s.optional = slices.Clone(s.optional)
	s.optional[slices.IndexFunc(s.optional, func(o Optional) bool { return o.GangKind() == observed.GangKind() })] = observed
	return &s
}

// ServedAPIs returns the gang scheduler APIs that the cluster serves.
func ServedAPIs(support gang.Support) (apis []gang.API) {
	if support.PodGroups {
		apis = append(apis, volcano.API)
	}
	for _, s := range Of(support).optional {
		if s.IsServed() {
			apis = append(apis, APIOf(s.NewGang()))
		}
	}
	return apis
}

// All iterates over every scheduler, whether or not it is installed.
func (s Set) All(yield func(gang.Scheduler) bool) {
	if !yield(s.Scheduler) {
		return
	}
	for _, o := range s.optional {
		if !yield(o) {
			return
		}
	}
}

// Quota iterates over the schedulers that grant quota, whether or not they are installed.
func (s Set) Quota(yield func(gang.QuotaScheduler) bool) {
	for _, o := range s.optional {
		if q, is := o.(gang.QuotaScheduler); is && !yield(q) {
			return
		}
	}
}

// For returns the scheduler that is responsible for a model's Pods with the given schedulerName. It falls back to Volcano.
func (s Set) For(ms *workloadv1alpha1.ModelServing, schedulerName string) gang.Scheduler {
	for _, o := range s.optional {
		if o.FormsGangs(ms, schedulerName) || schedulerName != "" && o.SchedulerName() == schedulerName {
			return o
		}
	}
	return s.Scheduler
}

// ForSpec returns the scheduler that is responsible for Pods with the schedulerName in the model's spec.
func (s Set) ForSpec(ms *workloadv1alpha1.ModelServing) gang.Scheduler {
	return s.For(ms, ms.Spec.SchedulerName)
}

// OfGang returns the scheduler that a gang object belongs to.
func (s Set) OfGang(o gang.Object) gang.Scheduler {
	for _, scheduler := range s.optional {
		if scheduler.IsGang(o) {
			return scheduler
		}
	}
	return s.Scheduler
}

// OfGroup returns all gangs of the named ServingGroup. podGroup is the group's Volcano PodGroup, or nil. The caller
// supplies it, because a Set does not hold Volcano's gangs.
func (s Set) OfGroup(group string, podGroup *volcano.PodGroup) []gang.Object {
	// Dashes and dots sort before all digits, so the gangs of group m-1 are contiguous, and are not mixed with the
	// gangs of m-10.
	first, _ := slices.BinarySearchFunc(s.Others, group, func(o gang.Object, name string) int { return strings.Compare(o.GetName(), name) })
	end := first
	for end < len(s.Others) && isOfGroup(s.Others[end].GetName(), group) {
		end++
	}
	if podGroup == nil {
		return s.Others[first:end:end]
	}
	return append([]gang.Object{podGroup}, s.Others[first:end]...)
}

// isOfGroup reports whether a gang's name is the name of a ServingGroup, or is derived from it for one of the group's
// role replicas.
func isOfGroup(name, group string) bool {
	rest, hasPrefix := strings.CutPrefix(name, group)
	return hasPrefix && (rest == "" || rest[0] == '-' || rest[0] == '.')
}

// Main returns a ServingGroup's main gang, which has the group's name, or nil if there is none. podGroup is the group's
// Volcano PodGroup, or nil.
func (s Set) Main(group string, podGroup *volcano.PodGroup) gang.Object {
	if podGroup != nil {
		return podGroup
	}
	if all := s.OfGroup(group, nil); len(all) > 0 && all[0].GetName() == group {
		return all[0]
	}
	return nil
}

// Gangs returns the gangs of all schedulers in a snapshot, given the snapshot's PodGroups and Gang.Scheduler fields.
func Gangs(podGroups []*volcano.PodGroup, observed gang.Scheduler) []gang.Object {
	all := make([]gang.Object, len(podGroups))
	for i, pg := range podGroups {
		all[i] = pg
	}
	if s, ok := observed.(*Set); ok {
		all = append(all, s.Others...)
	}
	return all
}

// Store is the inverse of Gangs. It splits the given gangs into new values for a snapshot's PodGroups and
// Gang.Scheduler fields. Gangs other than Volcano's are kept only if the observed argument is a *Set, which means that
// an optional scheduler was observed.
func Store(gangs []gang.Object, observed gang.Scheduler) (podGroups []*volcano.PodGroup, _ gang.Scheduler) {
	var others []gang.Object
	for _, o := range gangs {
		if pg, ok := o.(*volcano.PodGroup); ok {
			podGroups = append(podGroups, pg)
		} else {
			others = append(others, o)
		}
	}
	s, ok := observed.(*Set)
	if !ok {
		return podGroups, observed
	}
	slices.SortFunc(others, func(a, b gang.Object) int {
		if order := strings.Compare(a.GetName(), b.GetName()); order != 0 {
			return order
		}
		return slices.Index(APIs, APIOf(b)) - slices.Index(APIs, APIOf(a))
	})
	return podGroups, &Set{s.Scheduler, s.optional, others}
}
