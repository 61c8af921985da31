package schedulers

import (
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kubernetes"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
)

// Set holds all gang schedulers as they were observed for one model. The zero value means that none is installed.
type Set struct {
	Volcano    volcano.Scheduler
	Kueue      kueue.Scheduler
	Kubernetes kubernetes.Scheduler
}

// Detect returns which gang schedulers a cluster supports. It does not detect Kueue, which must be enabled explicitly.
// hasSpecField reports whether the spec of Volcano's PodGroup CRD has a field.
func Detect(isServed func(gang.API) (bool, error), hasSpecField func(string) (bool, error)) (s Set, err error) {
	served, err := isServed(volcano.API)
	if served && err == nil {
		s.Volcano.Support, err = volcano.DetectSupport(hasSpecField)
	}
	if err != nil {
		return s, err
	}
	s.Kubernetes.Served, err = isServed(kubernetes.API)
	return s, err
}

// ServedAPIs returns the gang scheduler APIs that the cluster serves.
func (s *Set) ServedAPIs() (apis []gang.API) {
	if s.Volcano.Support.PodGroups {
		apis = append(apis, volcano.API)
	}
	if s.Kueue.Served {
		apis = append(apis, kueue.API)
	}
	if s.Kubernetes.Served {
		apis = append(apis, kubernetes.API)
	}
	return apis
}

// All iterates over every scheduler, whether or not it is installed.
func (s *Set) All(yield func(gang.Scheduler) bool) {
	for _, scheduler := range [...]gang.Scheduler{&s.Volcano, &s.Kueue, &s.Kubernetes} {
		if !yield(scheduler) {
			return
		}
	}
}

// Quota iterates over the schedulers that grant quota, whether or not they are installed.
func (s *Set) Quota(yield func(gang.QuotaScheduler) bool) { yield(&s.Kueue) }

// For returns the scheduler that is responsible for a model's Pods with the given schedulerName. It falls back to
// Volcano. A model that Kueue admits does not get Kubernetes PodGroups, because the two would disagree about which
// replicas belong together.
func (s *Set) For(ms *workloadv1alpha1.ModelServing, schedulerName string) gang.Scheduler {
	switch {
	case s.Kueue.FormsGangs(ms, schedulerName):
		return &s.Kueue
	case schedulerName == s.Kubernetes.SchedulerName():
		return &s.Kubernetes
	default:
		return &s.Volcano
	}
}

// ForSpec returns the scheduler that is responsible for Pods with the schedulerName in the model's spec.
func (s *Set) ForSpec(ms *workloadv1alpha1.ModelServing) gang.Scheduler {
	return s.For(ms, ms.Spec.SchedulerName)
}

// OfGang returns the scheduler that a gang object belongs to.
func (s *Set) OfGang(o gang.Object) gang.Scheduler {
	for scheduler := range s.All {
		if scheduler.IsGang(o) {
			return scheduler
		}
	}
	return nil
}
