// Package schedulers is the registry of all gang schedulers. It selects the scheduler for a model or a gang.
package schedulers

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kubernetes"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// APIs lists the APIs of all supported gang schedulers.
var APIs = []gang.API{volcano.API, kueue.API, kubernetes.API}

// QuotaAPIs are the APIs of the schedulers that grant quota.
var QuotaAPIs = []gang.QuotaAPI{kueue.API}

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

// Compare orders gangs by name, and gangs with the same name by their scheduler's position in APIs. Among a
// ServingGroup's gangs, the main gang therefore comes first.
func Compare(a, b gang.Object) int {
	if order := strings.Compare(a.GetName(), b.GetName()); order != 0 {
		return order
	}
	return slices.Index(APIs, APIOf(a)) - slices.Index(APIs, APIOf(b))
}

// GroupOf returns the ordinal of the ServingGroup that a gang of the named ModelServing belongs to. ok is false if the
// gang's name does not follow Gangway's naming scheme.
func GroupOf(modelServing string, o gang.Object) (ordinal int, ok bool) {
	ordinal, ok = podmeta.GroupOfGang(modelServing, o.GetName())
	if ok && volcano.API.IsGang(o) {
		// With Volcano, a group has only its main gang, so nothing may follow the ordinal.
		ok = !strings.ContainsAny(o.GetName()[len(modelServing)+1:], "-.")
	}
	return ordinal, ok
}
