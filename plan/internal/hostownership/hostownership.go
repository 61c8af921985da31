// Package hostownership decides which objects (ModelServings and VLLMServices) may use a hostname on a Gateway, and
// which of them serves each model name on that host.
//
// A spec says only what an object wants, and its author can change it at any time. Each object therefore records its
// permission and its names in its status, which tenants cannot write, and it keeps what is recorded there. The order in
// which objects arrived on the host matters only for what no object has recorded. Overlapping hosts, such as a wildcard
// and a host that it covers, count as one host where they overlap.
//
// An object that may use a host is admitted. The host's owner is the first admitted object of the namespace that
// arrived first. The owner's allowedNamespaces admit objects from other namespaces, which are called guests.
//
// Each object is planned separately, from the HostClaims of all objects. The first step decides which objects are
// admitted (admission.go), and the second step decides which object gets each name (names.go). A name belongs to one
// object, except for an alias that objects in one namespace share by traffic weight.
package hostownership

import (
	"slices"

	"k8s.io/apimachinery/pkg/types"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/sharedalias"
)

// Default is the name that an object wants if it lists no model names, and is therefore the default backend for its
// host.
const Default = "*"

// Record is an object's status.host, which records its permission to use the host and its model names there.
type Record = workloadv1alpha1.HostStatus

// HostClaim describes the host and the model names that one object wants, and what earlier plans have given to that
// object.
type HostClaim struct {
	UID       types.UID
	Namespace string
	// Host is the object's hostname in lower case. It is no wider than the listener's hostname.
	Host  string
	Wants []string
	// Offer says which names in Wants the object is willing to share as weighted aliases, and with which objects.
	Offer  sharedalias.Offer
	Allows func(namespace string) bool
	PreviousState
}

// PreviousState is what earlier plans have stored about a host in an object's status and HTTPRoute.
type PreviousState struct {
	// Record is the object's status.host. It is the zero value before the first plan for this host.
	Record Record
	// Routed lists the model names in the object's HTTPRoute. The HTTPRoute is written before the Record.
	Routed []string
	// RoutedWeights maps each weighted alias in the object's HTTPRoute to its traffic weight.
	RoutedWeights map[string]int32
	// Unrecorded is true if the status was written by a release without status.host. The HTTPRoute then shows which
	// names the object has.
	Unrecorded bool
	// Refused is true if the object's status reports a host conflict. ChangedSinceRefusal is true if the spec has
	// changed since that conflict was reported.
	Refused, ChangedSinceRefusal bool
}

// Allocation is the result for one object: whether it may use its host, and which model names it gets there.
type Allocation struct {
	Record Record
	// Leaving lists the names that the object has removed from its spec, but keeps serving until a successor in its
	// namespace serves them.
	Leaving []string
	// AwaitsRoute is true if this Allocation will change when another object's HTTPRoute changes.
	AwaitsRoute bool
	// Conflict is the first reason why the object does not get everything that it wants, or nil.
	Conflict *Conflict
}

// Conflict describes why an object cannot use a host or a model name.
type Conflict struct {
	Kind ConflictKind
	// Competitor identifies the object that causes the conflict, as an index into the HostClaims passed to Allocate.
	Competitor int
	// Name is the contested model name. It is empty if Kind is NotAllowed.
	Name string
}

// ConflictKind says how a competing object keeps an object from using a host or a model name.
type ConflictKind int

const (
	// NotAllowed means that the competing object owns the host and does not allow this object's namespace.
	NotAllowed ConflictKind = iota
	// Taken means that the competing object has the model name.
	Taken
	// StandsBy means that the competing object has the model name, and that this object is next in line for it.
	StandsBy
	// HidesModels means that the competing object serves model names on a wider host. A default backend on this
	// narrower host would receive the requests for those names.
	HidesModels
	// AboutToShare means that the competing object shares the name in its spec, but not yet in its HTTPRoute. Until
	// that HTTPRoute is updated, the older of the two routes would get all requests, even with a traffic weight of 0.
	AboutToShare
)

// claimant is a working copy of a HostClaim for one call of Allocate. Its Record changes when the object is admitted or
// its admission is revoked.
type claimant struct {
	HostClaim
	// rank is the index of the HostClaim, which is also the object's order of arrival on the host.
	rank int
}

// Allocate decides whether the object at claims[own] may use its host, and which model names it gets. claims must
// describe the objects whose hosts overlap with that host, in the order of their arrival.
func Allocate(claims []HostClaim, own int) Allocation {
	all := make([]*claimant, len(claims))
	for i := range claims {
		all[i] = &claimant{claims[i], i}
	}
	h, self := admit(all), all[own]
	notAllowed := h.permissionConflict(self)
	if !self.Record.Admitted {
		// If this object wants to be the host's default and the host already has one, report that conflict. Asking the
		// host's owner for permission would not help a second default.
		if i := slices.IndexFunc(h.admitted, (*claimant).isDefault); i >= 0 && self.isDefault() {
			return Allocation{Conflict: &Conflict{Taken, h.admitted[i].rank, Default}}
		}
		return Allocation{Conflict: notAllowed}
	}
	allocation := Allocation{Record: Record{Admitted: true, AdmittedBy: h.admittedBy(self)}, Leaving: h.leaving(self)}
	allocation.AwaitsRoute = len(allocation.Leaving) > 0
	for _, name := range self.Wants {
		conflict := notAllowed
		if notAllowed == nil || self.priorityFor(name) > wanted {
			conflict = h.conflictOver(self, name)
		}
		switch {
		case conflict == nil:
			allocation.Record.Models = append(allocation.Record.Models, name)
		case conflict.Kind == StandsBy, conflict.Kind == AboutToShare:
			allocation.Record.Standby = append(allocation.Record.Standby, name)
			allocation.AwaitsRoute = allocation.AwaitsRoute || conflict.Kind == AboutToShare
		}
		if allocation.Conflict == nil {
			allocation.Conflict = conflict
		}
	}
	return allocation
}

func (c *claimant) isDefault() bool { return c.wants(Default) }
