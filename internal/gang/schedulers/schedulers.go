// Package schedulers knows all gang schedulers, and keeps their objects in the released fields of a snapshot. Those have room
// only for Volcano's PodGroups and for one gang.Scheduler, so a Set stands in for that and carries the rest.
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

// APIs are those of all schedulers.
var APIs = []gang.API{volcano.API, kubernetes.API, kueue.API}

// QuotaAPIs are the APIs of the schedulers that grant quota.
var QuotaAPIs = []gang.QuotaAPI{kueue.API}

// notInstalled lists the optional schedulers in order of precedence. A model that Kueue admits gets no PodGroups of Kubernetes,
// because the two would disagree about which replicas belong together.
var notInstalled = []Optional{kueue.Scheduler{}, kubernetes.Scheduler{}}

// APIOf returns the API of a gang; nil for another object.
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

// StateOf reads a gang.
func StateOf(o gang.Object) gang.State { return APIOf(o).State(o) }

// HoldsQuota reports whether an object is a gang of a scheduler that grants quota.
func HoldsQuota(o runtime.Object) bool {
	_, is := APIOf(o).(gang.QuotaAPI)
	return is
}

// AwaitsQuota reports whether any scheduler that grants quota is holding back a Pod.
func AwaitsQuota(pod *corev1.Pod) bool {
	return slices.ContainsFunc(QuotaAPIs, func(api gang.QuotaAPI) bool { return api.AwaitsQuota(pod) })
}

// IsEvicted reports whether any scheduler that grants quota has deleted a Pod.
func IsEvicted(pod *corev1.Pod) bool {
	return slices.ContainsFunc(QuotaAPIs, func(api gang.QuotaAPI) bool { return api.IsEvicted(pod) })
}

// Optional is a scheduler other than the default one.
type Optional interface {
	gang.Scheduler
	// IsServed reports whether the cluster has the scheduler's API.
	IsServed() bool
}

// Set is the schedulers as they were observed for one model. It is read-only.
type Set struct {
	// Scheduler is Volcano, the default.
	gang.Scheduler
	// optional has the same schedulers as notInstalled, in the same order.
	optional []Optional
	// Others are the model's gangs that are not Volcano's, by name.
	Others []gang.Object
}

// Of returns what a snapshot knows of the schedulers.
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

// Detect returns which schedulers a cluster has, except for Kueue, which must be enabled first. hasSpecField
// checks the schema of Volcano's PodGroups.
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

// With returns the value of support.Scheduler after an optional scheduler has been observed.
func With(support gang.Support, observed Optional) gang.Scheduler {
	s := Of(support)
	s.optional = slices.Clone(s.optional)
	s.optional[slices.IndexFunc(s.optional, func(o Optional) bool { return o.GangKind() == observed.GangKind() })] = observed
	return &s
}

// ServedAPIs returns the APIs that the cluster has.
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

// All yields every scheduler, whether it is installed or not.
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

// Quota yields the schedulers that grant quota, whether they are installed or not.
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

// ForSpec is For with the schedulerName of the model's spec.
func (s Set) ForSpec(ms *workloadv1alpha1.ModelServing) gang.Scheduler {
	return s.For(ms, ms.Spec.SchedulerName)
}

// OfGang returns the scheduler of a gang.
func (s Set) OfGang(o gang.Object) gang.Scheduler {
	for _, scheduler := range s.optional {
		if scheduler.IsGang(o) {
			return scheduler
		}
	}
	return s.Scheduler
}

// OfGroup returns the gangs of a ServingGroup. podGroup is that of its view.
func (s Set) OfGroup(group string, podGroup *volcano.PodGroup) []gang.Object {
	// Dashes and dots sort before all digits, so the names of m-1 are not mixed with those of m-10.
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

// isOfGroup reports whether a gang has the name of a ServingGroup, or of one of its role replicas.
func isOfGroup(name, group string) bool {
	rest, hasPrefix := strings.CutPrefix(name, group)
	return hasPrefix && (rest == "" || rest[0] == '-' || rest[0] == '.')
}

// Main returns the main gang of a ServingGroup; nil for none.
func (s Set) Main(group string, podGroup *volcano.PodGroup) gang.Object {
	if podGroup != nil {
		return podGroup
	}
	if all := s.OfGroup(group, nil); len(all) > 0 && all[0].GetName() == group {
		return all[0]
	}
	return nil
}

// Gangs returns all gangs of a snapshot, from its fields PodGroups and Gang.Scheduler.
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

// Store is the opposite of Gangs. It drops those of an API that observed does not serve.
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
