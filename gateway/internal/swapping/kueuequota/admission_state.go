package kueuequota

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/gangway-serving/gangway/internal/gang/kueue"
)

// AdmissionState is Kueue's decision on a Workload. A higher value is closer to running.
type AdmissionState int

const (
	// Undecided means that Kueue has not evaluated the Workload. It skips the Workloads behind the head of a StrictFIFO queue, and
	// those that are equivalent to one that does not fit.
	Undecided AdmissionState = iota
	// Rejected means that free quota would not help, for example because the queue is missing or the request exceeds the whole quota.
	Rejected
	// Preempting means that Kueue is already freeing quota for the Workload.
	Preempting
	// LacksCapacity means that other Workloads hold the quota or, with topology-aware scheduling, the nodes.
	LacksCapacity
	// AwaitsChecks means that the Workload has quota, and waits for an admission check.
	AwaitsChecks
	// Admitted means that Kueue lets the Pods be scheduled.
	Admitted
)

// AdmissionState returns Kueue's decision. w can be nil if Kueue has not created the Workload yet.
func (w *Workload) AdmissionState() AdmissionState {
	if w == nil {
		return Undecided
	}
	switch message := w.message(); {
	case !w.isActive(), w.HoldsQuota() && w.has(conditionEvicted):
		return Rejected
	case w.has(conditionAdmitted):
		return Admitted
	case w.HoldsQuota():
		return AwaitsChecks
	case message == "":
		return Undecided
	case kueue.IsPreempting(message):
		return Preempting
	case kueue.LacksCapacity(message):
		return LacksCapacity
	}
	// An unknown message counts as a rejection, so that a change in Kueue's wording cannot cause a needless swap.
	return Rejected
}

func (w *Workload) message() string {
	if c := meta.FindStatusCondition(w.Status.Conditions, conditionQuotaReserved); c != nil {
		return c.Message
	}
	return ""
}

// rejection is Kueue's explanation of why one PodSet does not fit.
type rejection struct {
	// flavors contains the flavors that Kueue has tried. The value is true if the PodSet would fit once enough quota is free.
	flavors map[string]bool
	// missing is the shortfall that Kueue reports for each quota. Kueue has already subtracted what the earlier PodSets would use.
	missing map[Quota]int64
}

// rejections parses the Workload's QuotaReserved message, and returns the rejection of each PodSet that the message
// names.
func (w *Workload) rejections() map[string]rejection {
	all := map[string]rejection{}
	for podSet, parsed := range kueue.ParseRejections(w.message()) {
		r := rejection{flavors: parsed.Flavors, missing: map[Quota]int64{}}
		for _, s := range parsed.Shortfalls {
			quota := Quota{Flavor: s.Flavor, Resource: s.Resource}
			r.missing[quota] = quota.amountOf(s.Amount)
		}
		all[podSet] = r
	}
	return all
}

// allows reports whether the PodSet could get the given flavor of a resource group. It also returns true if Kueue's
// message mentions none of the group's flavors, because Kueue omits them if the PodSet fits into that group.
func (r rejection) allows(group ResourceGroup, flavor string) bool {
	return r.flavors[flavor] || !slices.ContainsFunc(group.Flavors, func(f FlavorQuotas) bool {
		_, isNamed := r.flavors[f.Name]
		return isNamed
	})
}

// shortfalls returns the quota that the Workload lacks if its PodSets get the given flavors.
//
// It starts from the first PodSet that lacks a quota, and adds the requests of the later ones. Kueue's own numbers for the later PodSets
// can be too low, because Kueue can stop at the first PodSet that does not fit, or assume that this PodSet gets another flavor.
func (w *Workload) shortfalls(rejections map[string]rejection, flavors flavorsByPodSet) map[Quota]int64 {
	all := map[Quota]int64{}
	requests := w.Status.ResourceRequests
	for i, first := range requests {
		for quota, missing := range rejections[first.Name].missing {
			if _, isCounted := all[quota]; isCounted {
				continue
			}
			for _, set := range requests[i:] {
				amount := quota.amountOf(set.Resources[quota.Resource])
				if slices.Contains(flavors[set.Name], quota.Flavor) {
					missing += amount
				}
				if w.areEvaluatedTogether(first.Name, set.Name) {
					missing -= amount
				}
			}
			all[quota] = missing
		}
	}
	maps.DeleteFunc(all, func(_ Quota, missing int64) bool { return missing <= 0 })
	return all
}
