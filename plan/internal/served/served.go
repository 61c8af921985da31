// Package served says what the Pods of a revision serve, and what the route needs while that differs from the spec.
package served

import (
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/pairing"
	"github.com/gangway-serving/gangway/plan/internal/hosts"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/route"
)

func modelOf(ms *workloadv1alpha1.ModelServing, t revision.Template) engine.Model {
	return engine.Model{Roles: t.Roles, Plugins: t.Plugins, Weights: t.Weights, Commit: t.Commit, Route: engine.RouteOf(ms)}
}

// Entry returns the server of the entry Pods of a role in a revision.
func Entry(ms *workloadv1alpha1.ModelServing, t revision.Template, name string) *engine.Server {
	role, _ := t.Role(name)
	return modelOf(ms, t).Entry(&role)
}

// ForPairing describes a revision to package pairing.
func ForPairing(ms *workloadv1alpha1.ModelServing, t revision.Template) *pairing.Revision {
	return &pairing.Revision{Model: modelOf(ms, t), RoleHashes: t.RoleHashes}
}

// maxRules is the limit of an HTTPRoute.
const maxRules = 16

// KeepOldNames returns a route that also asks for the names which a rename has dropped, as long as Pods serve them. These
// Pods do not know the new name, so without the old one the model would answer nobody until a new Pod has loaded. A name that
// is only withdrawn goes at once, and so does one that another object asks for.
//
// held is status.host. read returns the names of the newest revision and of the Pods, and is called only during such an edit.
func KeepOldNames(in route.Input, held *workloadv1alpha1.HostStatus, read func() (newest engine.Names, pods []engine.Names)) route.Input {
	dropped := droppedNames(&in, held)
	if len(dropped) == 0 {
		return in
	}
	newest, pods := read()
	kept := in
	for _, name := range dropped {
		servesItInstead := func(pod engine.Names) bool {
			isNew := func(model string) bool {
				if pod.LoadsAdapters {
					// Such a Pod can have any name, so only the flags show a rename.
					return pod.Lists(name) && !pod.Lists(model) && newest.Lists(model)
				}
				return pod.Refuses(model) && !newest.Refuses(model)
			}
			return !pod.Refuses(name) && slices.ContainsFunc(in.Models, isNew)
		}
		if slices.ContainsFunc(pods, servesItInstead) {
			kept.Models = append(slices.Clip(kept.Models), name)
		}
	}
	if len(route.HTTPRoute(kept).Spec.Rules) > maxRules {
		return in
	}
	return kept
}

// droppedNames returns the names that an object holds on its host, and that neither it nor another one asks for.
func droppedNames(in *route.Input, held *workloadv1alpha1.HostStatus) (dropped []string) {
	if in.Ref == nil || len(in.Models) == 0 || held == nil || held.Claim != in.Ref.ClaimKey() {
		return nil
	}
	for _, name := range held.Models {
		asksForIt := func(c route.Claim) bool { return c.Owner != in.Owner && slices.Contains(c.Models, name) }
		if name != hosts.Default && !slices.Contains(in.Models, name) && !slices.ContainsFunc(in.Claims, asksForIt) {
			dropped = append(dropped, name)
		}
	}
	return dropped
}
