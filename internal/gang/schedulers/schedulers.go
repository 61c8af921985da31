// Package schedulers knows all gang schedulers, and keeps their objects in the released fields of a snapshot. Those have room
// only for Volcano's PodGroups and for one gang.Scheduler, so a Set stands in for that and carries the rest.
package schedulers

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kubernetes"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
)

// APIs are those of all schedulers.
var APIs = []gang.API{volcano.API, kubernetes.API}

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

// Set is the schedulers as they were observed for one model. It is read-only.
type Set struct {
	// Scheduler is Volcano, the default.
	gang.Scheduler
	Kubernetes kubernetes.Scheduler
	// Others are the model's gangs that are not Volcano's, by name.
	Others []gang.Object
}

// Of returns what a snapshot knows of the schedulers.
func Of(support gang.Support) Set {
	switch observed := support.Scheduler.(type) {
	case *Set:
		return *observed
	case nil:
		return Set{Scheduler: &volcano.Scheduler{Support: support}}
	default:
		return Set{Scheduler: observed}
	}
}

// Detect returns which schedulers a cluster has. hasSpecField is about Volcano's PodGroups.
func Detect(isServed func(gang.API) (bool, error), hasSpecField func(string) (bool, error)) (support gang.Support, err error) {
	served, err := isServed(volcano.API)
	if served && err == nil {
		support, err = volcano.Support(hasSpecField)
	}
	if err != nil {
		return support, err
	}
	if served, err = isServed(kubernetes.API); served {
		support.Scheduler = WithKubernetes(support)
	}
	return support, err
}

// WithKubernetes returns the value of support.Scheduler for a cluster that serves the PodGroups of Kubernetes.
func WithKubernetes(support gang.Support) gang.Scheduler {
	s := Of(support)
	s.Kubernetes.Served = true
	return &s
}

// All returns the schedulers in the order of APIs, whether they are installed or not.
func (s Set) All() [2]gang.Scheduler { return [...]gang.Scheduler{s.Scheduler, s.Kubernetes} }

// Named returns the scheduler of the Pods with a schedulerName, or else the default.
func (s Set) Named(schedulerName string) gang.Scheduler {
	if schedulerName == s.Kubernetes.SchedulerName() {
		return s.Kubernetes
	}
	return s.Scheduler
}

// OfGroup returns the gangs of a ServingGroup. podGroup is that of its view.
func (s Set) OfGroup(group string, podGroup *volcano.PodGroup) []gang.Object {
	// A dash sorts before all digits, so the names of m-1 are not mixed with those of m-10.
	first, _ := slices.BinarySearchFunc(s.Others, group, func(o gang.Object, name string) int { return strings.Compare(o.GetName(), name) })
	end := first
	for end < len(s.Others) && strings.HasPrefix(s.Others[end].GetName()+"-", group+"-") {
		end++
	}
	if podGroup == nil {
		return s.Others[first:end:end]
	}
	return append([]gang.Object{podGroup}, s.Others[first:end]...)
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
	slices.SortFunc(others, func(a, b gang.Object) int { return strings.Compare(a.GetName(), b.GetName()) })
	return podGroups, &Set{s.Scheduler, s.Kubernetes, others}
}
