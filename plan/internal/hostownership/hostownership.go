// Package hostownership decides who may use a host, and who serves each name on it.
//
// A spec says only what an object wants, and its author can change that at any time. So each object has a record of what
// it holds in its status, which tenants cannot write, and what is recorded stays with it. The order in which objects came
// to the host decides only about what nobody holds. Hosts that overlap count as one, where they do.
//
// An object that may use a host is a member. The owner is the first member of the namespace that came to the host first.
// Its allowedNamespaces admit the members of other namespaces, which are guests.
//
// Each object is planned on its own, from the claims of all: first who is admitted (admission.go), then who gets each of
// its names (names.go). A name has one holder, except for an alias that objects of one namespace share by weight.
package hostownership

import (
	"slices"

	"k8s.io/apimachinery/pkg/types"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/sharedalias"
)

// Default is the name that an object without models wants.
const Default = "*"

// Record is status.host.
type Record = workloadv1alpha1.HostStatus

// HostClaim is what one object wants and has.
type HostClaim struct {
	UID       types.UID
	Namespace string
	// Host is in lower case, and no wider than the hostname of the listener.
	Host  string
	Wants []string
	// Offer says which of the Wants it shares, and with whom.
	Offer  sharedalias.Offer
	Allows func(namespace string) bool
	PreviousState
}

// PreviousState is what earlier plans have left of a HostClaim.
type PreviousState struct {
	// Record is zero before the first plan for this host.
	Record Record
	// Routed are the names in its HTTPRoute, which is written before the Record.
	Routed []string
	// RoutedWeights has the aliases that its HTTPRoute has with a weight.
	RoutedWeights map[string]int32
	// Unrecorded: the status is from a release without records, so the HTTPRoute says what the object holds.
	Unrecorded bool
	// Refused: the status reports a conflict. ChangedSinceRefusal: that conflict is about an earlier spec.
	Refused, ChangedSinceRefusal bool
}

// Allocation is what one object gets.
type Allocation struct {
	Record Record
	// Leaving are the names that it has given up, and serves until their successor in its namespace does.
	Leaving []string
	// AwaitsRoute: the Allocation changes when the HTTPRoute of another object does.
	AwaitsRoute bool
	// Conflict is the first reason why it does not get all that it wants, or nil.
	Conflict *Conflict
}

// Conflict is what keeps an object from a host or a name.
type Conflict struct {
	Kind ConflictKind
	// Competitor is an index of the claims.
	Competitor int
	// Name is empty for NotAllowed.
	Name string
}

// ConflictKind says what the rival has.
type ConflictKind int

const (
	// NotAllowed: the rival owns the host, and does not allow the namespace.
	NotAllowed ConflictKind = iota
	// Taken: the rival has the name.
	Taken
	// StandsBy: the rival has the name, and the object is its successor.
	StandsBy
	// HidesModels: the rival has models on a wider host, whose requests a default on this one would get.
	HidesModels
	// AboutToShare: the rival's spec shares the name, but its HTTPRoute does not yet. Until it does, the older of the two routes
	// would get all requests, even with the weight 0.
	AboutToShare
)

// claimant is a HostClaim during one decision. Its Record changes when it is admitted, or its admission is revoked.
type claimant struct {
	HostClaim
	// rank is the index of the HostClaim, and so the order of arrival.
	rank int
}

// Allocate returns the Allocation of claims[own]. The claims are those whose hosts overlap with its host, in the order of their
// arrival.
func Allocate(claims []HostClaim, own int) Allocation {
	all := make([]*claimant, len(claims))
	for i := range claims {
		all[i] = &claimant{claims[i], i}
	}
	h, self := admit(all), all[own]
	refusal := h.refusal(self)
	if !self.Record.Admitted {
		// If the host has a default already, report that. Asking the owner for permission would not help a second default.
		if i := slices.IndexFunc(h.members, (*claimant).isDefault); i >= 0 && self.isDefault() {
			return Allocation{Conflict: &Conflict{Taken, h.members[i].rank, Default}}
		}
		return Allocation{Conflict: refusal}
	}
	share := Allocation{Record: Record{Admitted: true, AdmittedBy: h.admittedBy(self)}, Leaving: h.leaving(self)}
	share.AwaitsRoute = len(share.Leaving) > 0
	for _, name := range self.Wants {
		conflict := refusal
		if refusal == nil || self.priorityFor(name) > wanted {
			conflict = h.conflictOver(self, name)
		}
		switch {
		case conflict == nil:
			share.Record.Models = append(share.Record.Models, name)
		case conflict.Kind == StandsBy, conflict.Kind == AboutToShare:
			share.Record.Standby = append(share.Record.Standby, name)
			share.AwaitsRoute = share.AwaitsRoute || conflict.Kind == AboutToShare
		}
		if share.Conflict == nil {
			share.Conflict = conflict
		}
	}
	return share
}

func (c *claimant) isDefault() bool { return c.wants(Default) }
