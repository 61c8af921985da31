package state

import (
	appsv1 "k8s.io/api/apps/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// Revision is a decoded ControllerRevision.
type Revision struct {
	// Hash is part of the ControllerRevision's name, and the value of the revision label on its Pods.
	Hash string
	// Name is the name of the ControllerRevision.
	Name string
	// Number increases with each new update revision.
	Number   int64
	Template revision.Template
}

// Matches reports whether a Pod with these hashes matches the revision. That is the case if the Pod was created from
// this revision, or from another revision with an equal template for the role.
func (r *Revision) Matches(role, hash, roleHash string) bool {
	return hash == r.Hash || (roleHash != "" && roleHash == r.Template.RoleHashes[role])
}

// Workers returns the number of worker Pods in each replica of a role, or -1 if the revision has no such role.
func (r *Revision) Workers(role string) int {
	for i := range r.Template.Roles {
		if r.Template.Roles[i].Name == role {
			return int(r.Template.Roles[i].WorkerReplicas)
		}
	}
	return -1
}

// Revisions maps hashes to revisions. It decodes a revision when it is first used.
type Revisions struct {
	// Update is the update revision, which matches the spec.
	Update *Revision

	modelServing string
	objects      map[string]*appsv1.ControllerRevision
	decoded      map[string]*Revision
}

// NewRevisions returns an index of the owned revisions and the update revision, which may not exist in the cluster yet.
// It returns an error if the update revision cannot be decoded.
func NewRevisions(modelServing string, owned []*appsv1.ControllerRevision, update *appsv1.ControllerRevision) (*Revisions, error) {
	r := &Revisions{
		modelServing: modelServing,
		objects:      make(map[string]*appsv1.ControllerRevision, len(owned)+1),
		decoded:      map[string]*Revision{},
	}
	for _, o := range owned {
		hash := r.HashOf(o.Name)
		if other := r.objects[hash]; other == nil || o.Name < other.Name {
			r.objects[hash] = o
		}
	}
	t, err := revision.Decode(update)
	if err != nil {
		return nil, err
	}
	hash := r.HashOf(update.Name)
	r.objects[hash] = update
	r.Update = r.add(hash, update, t)
	return r, nil
}

// HashOf returns the hash in the name of a ControllerRevision.
func (r *Revisions) HashOf(name string) string {
	return names.RevisionHash(r.modelServing, name)
}

// NameOf returns the name of the ControllerRevision with the given hash, or "" if hash is empty.
func (r *Revisions) NameOf(hash string) string {
	if hash == "" {
		return ""
	}
	if o := r.objects[hash]; o != nil {
		return o.Name
	}
	return names.Revision(r.modelServing, hash)
}

// Get returns the revision with the given hash, or nil if it does not exist or cannot be decoded.
func (r *Revisions) Get(hash string) *Revision {
	if known, ok := r.decoded[hash]; ok {
		return known
	}
	o, ok := r.objects[hash]
	if !ok || hash == "" {
		return nil
	}
	t, err := revision.Decode(o)
	if err != nil {
		r.decoded[hash] = nil
		return nil
	}
	return r.add(hash, o, t)
}

func (r *Revisions) add(hash string, o *appsv1.ControllerRevision, t revision.Template) *Revision {
	t.Hash = hash
	if r.Update != nil {
		r.setRemovedRoles(t.Roles)
	}
	rev := &Revision{Hash: hash, Name: o.Name, Number: o.Revision, Template: t}
	r.decoded[hash] = rev
	return rev
}

// setRemovedRoles sets the replica count of each role that is no longer in the spec to the last count that the spec
// had. The count in the role's own revision is outdated if the role was scaled while another revision was the update
// revision.
func (r *Revisions) setRemovedRoles(roles []workloadv1alpha1.Role) {
	for i := range roles {
		if _, ok := r.Update.Template.Role(roles[i].Name); ok {
			continue
		}
		latest := int64(-1)
		for _, o := range r.objects {
			if n, ok := revision.RecordedReplicas(o)[roles[i].Name]; ok && o.Revision > latest {
				roles[i].Replicas, latest = new(n), o.Revision
			}
		}
	}
}
