package facts

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/internal/rolloutanalysis"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// This file determines which revisions fail requests, and which Pods the Gateway should compare in order to find out.
// ../target/hold.go describes the consequences for the rollout.

// podVersion holds the values of the labels that identify a Pod's template.
type podVersion struct{ revision, role, roleHash string }

func versionIn(rev *state.Revision, role string) podVersion {
	return podVersion{rev.Hash, role, rev.Template.RoleHashes[role]}
}

// runningVersion returns the version that a role replica is really running. For a replica that is waiting for an
// in-place update to change its images, that is still the old version.
func runningVersion(r *state.Replica) podVersion {
	if p := r.Entry(); r.Update != nil && p != nil && p.AwaitsImages {
		return podVersion{p.Labels[names.LabelRevision], r.Role, p.Labels[names.LabelRoleTemplateHash]}
	}
	return podVersion{r.Revision, r.Role, r.RoleHash}
}

func (v podVersion) isAmong(pods podreport.AnalyzedPods) bool {
	return len(pods) > 0 && pods.Include(labels.Set{names.LabelRevision: v.revision, names.LabelRole: v.role, names.LabelRoleTemplateHash: v.roleHash})
}

// selectorOf returns a label selector that matches the Pods described by the versions argument, but not the Pods
// described by the others argument. A RoleRollingUpdate leaves the Pods of an unchanged role at their earlier revision,
// so if byRole is true, the selector uses the roles' template hashes.
func selectorOf(versions, others []podVersion, byRole bool) string {
	revisions, roles, roleHashes := sets.New[string](), sets.New[string](), sets.New[string]()
	for _, v := range versions {
		revisions.Insert(v.revision)
		roles.Insert(v.role)
		roleHashes.Insert(v.roleHash)
	}
	in := func(label string, values sets.Set[string]) string {
		return fmt.Sprintf("%s in (%s)", label, strings.Join(sets.List(values), ","))
	}
	if !byRole {
		return in(names.LabelRevision, revisions)
	}
	selector := in(names.LabelRole, roles) + "," + in(names.LabelRoleTemplateHash, roleHashes)
	// The old template of one role can be equal to the new template of another role, so the selector may also match
	// other versions. Exclude those by their revision.
	lookalikes := sets.New[string]()
	for _, v := range others {
		if roles.Has(v.role) && roleHashes.Has(v.roleHash) {
			lookalikes.Insert(v.revision)
		}
	}
	if len(lookalikes) > 0 {
		selector += fmt.Sprintf(",%s notin (%s)", names.LabelRevision, strings.Join(sets.List(lookalikes), ","))
	}
	return selector
}

// readRolloutAnalysis evaluates the Gateway's comparison of old and new Pods, and sets AnalyzedRevisions, Held and
// HasSuspect.
func (m *Model) readRolloutAnalysis(byRole bool) {
	if m.Spec.GatewayRef == nil {
		return
	}
	analyzer := rolloutanalysis.Analyzer{HoldRolloutOn: m.Spec.GatewayRef.HoldRolloutOn, Report: m.Servers, Replica: m.replicaOfEntryPod, Now: m.Clock.Now}
	failed, open := analyzer.Review(m.Status.JudgedRevisions)
	outdated := m.outdatedVersions(byRole)
	m.AnalyzedRevisions = m.lastingFailures(failed, outdated, byRole)
	m.failing, m.Held = podreport.PodsOf(m.AnalyzedRevisions...), rolloutanalysis.FailureOf(m.AnalyzedRevisions, m.Update.Name) != nil

	// Never compare a new version with Pods that fail requests. Otherwise those Pods could cause a rollback to be held.
	old := slices.DeleteFunc(outdated, func(v podVersion) bool { return v.isAmong(m.failing) })
	successors := m.successorsOf(old, byRole)
	if m.Held || !analyzer.Compares() {
		return
	}
	if open == nil || open.Revision != m.Update.Name {
		open = analyzer.Open(m.Update.Name)
	}
	if len(successors) > 0 {
		open.PodSelector = selectorOf(successors, old, byRole)
	}
	// A suspect (a single new Pod that fails requests) stays on record after the last old Pod is gone, so that it still
	// receives no requests.
	m.HasSuspect = len(rolloutanalysis.Suspects([]rolloutanalysis.Entry{*open}, m.Update.Name)) > 0
	m.Held = m.HasSuspect
	if m.Held || len(successors) > 0 {
		m.AnalyzedRevisions = append(m.AnalyzedRevisions, *open)
	}
}

// replicaOfEntryPod returns the Pods of the role replica whose entry Pod has the given name. It implements
// rolloutanalysis.Analyzer.Replica.
func (m *Model) replicaOfEntryPod(name string) (pods []*corev1.Pod) {
	for _, g := range m.View.Groups {
		for _, r := range g.Replicas {
			if entry := r.Entry(); entry != nil && entry.Name == name {
				for _, p := range r.Pods {
					pods = append(pods, p.Pod)
				}
			}
		}
	}
	return pods
}

func (m *Model) isOutdated(v podVersion, byRole bool) bool {
	if byRole {
		return !m.Update.Matches(v.role, v.revision, v.roleHash)
	}
	return v.revision != m.Update.Hash
}

// outdatedVersions returns the versions of the Pods that the rollout has to replace, or is deleting.
func (m *Model) outdatedVersions(byRole bool) (outdated []podVersion) {
	for _, g := range m.View.Groups {
		for _, r := range g.Replicas {
			if v := runningVersion(r); r.HasPods() && m.isOutdated(v, byRole || g.Mixed) && !slices.Contains(outdated, v) {
				outdated = append(outdated, v)
			}
		}
	}
	return outdated
}

// lastingFailures returns the entries of failed revisions that still matter. It keeps the update revision's entry, and
// keeps any other entry while outdated Pods have its versions or may be recovered with them. If the spec has kept one
// role's template, that role is removed from the entry and analyzed again.
func (m *Model) lastingFailures(failed []rolloutanalysis.Entry, outdated []podVersion, byRole bool) (lasting []rolloutanalysis.Entry) {
	for _, e := range failed {
		pods := podreport.PodsOf(e)
		left := slices.DeleteFunc(slices.Concat(outdated, m.recoveringVersions()), func(v podVersion) bool {
			return !v.isAmong(pods) || !m.isOutdated(v, byRole)
		})
		switch {
		case e.Revision == m.Update.Name:
			lasting = append(lasting, e)
		case len(left) > 0:
			working := slices.DeleteFunc(slices.Clone(outdated), func(v podVersion) bool { return v.isAmong(pods) })
			e.PodSelector = selectorOf(left, working, byRole)
			lasting = append(lasting, e)
		}
	}
	return lasting
}

// recoveringVersions returns the versions of the groups and role replicas that have lost all their Pods. A pause or a
// partition would recreate them with these versions.
func (m *Model) recoveringVersions() (versions []podVersion) {
	add := func(rev *state.Revision, replicas []*state.Replica) {
		if rev == nil || slices.ContainsFunc(replicas, (*state.Replica).HasPods) {
			return
		}
		for role := range rev.Template.RoleHashes {
			versions = append(versions, versionIn(rev, role))
		}
	}
	for _, record := range m.Status.Recoveries {
		_, replicas := m.FindUnit(UnitName{Group: record.Group, RoleID: record.RoleID})
		add(m.RevisionNamed(record.Revision), replicas)
	}
	for _, g := range m.View.Groups {
		add(m.Revisions.Get(m.ReadGroup(g).Hash), g.Replicas)
	}
	return versions
}

// successorsOf returns the role versions in the update revision that replace the given old versions.
func (m *Model) successorsOf(old []podVersion, byRole bool) (successors []podVersion) {
	for role := range m.Update.Template.RoleHashes {
		precedes := func(v podVersion) bool {
			own := m.Revisions.Get(v.revision)
			isRenamed := m.Update.Workers(v.role) < 0 && own != nil && own.Workers(role) < 0
			return !byRole || v.role == role || isRenamed
		}
		if slices.ContainsFunc(old, precedes) {
			successors = append(successors, versionIn(m.Update, role))
		}
	}
	return successors
}

// FailsRequests reports whether a role replica, or its version, has failed requests that an older version served
// successfully.
func (m *Model) FailsRequests(r *state.Replica) bool {
	isSuspect := m.HasSuspect && r.Entry() != nil && podreport.IsSuspect(m.AnalyzedRevisions, r.Entry().Pod)
	return isSuspect || r.HasPods() && podVersion{r.Revision, r.Role, r.RoleHash}.isAmong(m.failing)
}

// GroupFailsRequests reports whether a group has role replicas that fail requests, and cannot serve without them.
func (m *Model) GroupFailsRequests(g *Observed) bool {
	return (len(m.failing) > 0 || m.HasSuspect) && slices.ContainsFunc(g.Replicas, m.FailsRequests) && !m.IsGroupLoaded(g, m.FailsRequests)
}

// WouldFailRequests reports whether a role's Pods would fail requests if they had revision rev, which may be nil. An
// empty role means any role.
func (m *Model) WouldFailRequests(role string, rev *state.Revision) bool {
	return len(m.failing) > 0 && rev != nil && slices.ContainsFunc(rev.Template.Roles, func(r workloadv1alpha1.Role) bool {
		return (role == "" || r.Name == role) && versionIn(rev, r.Name).isAmong(m.failing)
	})
}
