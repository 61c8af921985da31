package modelbackends

import (
	"cmp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/internal/engine/pairing"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
)

// PodRevisions looks up the templates from which a ModelServing's Pods were created. It is not safe for concurrent use.
type PodRevisions struct {
	ms *workloadv1alpha1.ModelServing
	// revisions is nil if the ControllerRevisions are corrupt. The manager reports that problem, and it must not cause
	// an outage here.
	revisions *state.Revisions
	pairs     *pairing.Rule
	// servers caches the parsed server settings by revision hash and role. A server that was read from the spec has the
	// hash "".
	servers map[[2]string]*engine.Server
}

// NewPodRevisions decodes a ModelServing's ControllerRevisions.
func NewPodRevisions(ms *workloadv1alpha1.ModelServing, revisions []*appsv1.ControllerRevision) PodRevisions {
	decoded, _ := decode(ms, revisions)
	o := PodRevisions{ms: ms, revisions: decoded, servers: map[[2]string]*engine.Server{}}
	if decoded == nil {
		return o
	}
	hashes := []string{decoded.Update.Hash}
	for _, r := range revisions {
		hashes = append(hashes, decoded.HashOf(r.Name))
	}
	o.pairs = pairing.New(hashes, func(hash string) *pairing.Revision {
		if rev := decoded.Get(hash); rev != nil {
			return &pairing.Revision{Model: o.modelOf(rev.Template), RoleHashes: rev.Template.RoleHashes}
		}
		return nil
	})
	return o
}

func (r PodRevisions) modelOf(t revision.Template) engine.Model {
	return modelinfo.Template(t).EngineModel(engine.RouteOf(r.ms))
}

func decode(ms *workloadv1alpha1.ModelServing, revisions []*appsv1.ControllerRevision) (*state.Revisions, error) {
	update, _, _, err := revision.Resolve(ms, revisions)
	if err != nil {
		return nil, err
	}
	return state.NewRevisions(ms.Name, revisions, update)
}

// revisionOf returns a Pod's revision, or nil if that revision is missing.
func (r PodRevisions) revisionOf(pod *corev1.Pod) *state.Revision {
	if r.revisions == nil {
		return nil
	}
	return r.revisions.Get(pod.Labels[names.LabelRevision])
}

// Template returns the template from which an entry Pod was created. If the Pod's revision is missing, it returns the
// spec's template as the best guess.
func (r PodRevisions) Template(pod *corev1.Pod) *workloadv1alpha1.PodTemplateSpec {
	var template revision.Template
	if own := r.revisionOf(pod); own != nil {
		template = own.Template
	} else {
		template.Roles = engineplugin.Expand(r.ms).Spec.Template.Roles
	}
	role, _ := template.Role(pod.Labels[names.LabelRole])
	return &role.EntryTemplate
}

// server returns an entry Pod's server settings. If the Pod's revision is missing, it reads them from the Pod's
// containers, or, failing that, from the spec as the best guess.
func (r PodRevisions) server(pod *corev1.Pod) *engine.Server {
	role := pod.Labels[names.LabelRole]
	if own := r.revisionOf(pod); own != nil {
		return r.read(own.Hash, role, func() engine.Model { return r.modelOf(own.Template) })
	}
	if len(pod.Spec.Containers) > 0 {
		return engine.Read(&pod.Spec)
	}
	return r.newest(cmp.Or(r.servingRole(pod), role))
}

// Engines returns the engines that serve the model's requests now, or will after a rollout. An unknown engine appears
// as nil.
func (r PodRevisions) Engines(pods []*corev1.Pod) []*engine.Engine {
	engines := []*engine.Engine{r.newest(engine.RequestRole(r.ms)).Engine}
	for _, pod := range pods {
		if r.servingRole(pod) == "" {
			continue
		}
		if e := r.server(pod).Engine; !slices.Contains(engines, e) {
			engines = append(engines, e)
		}
	}
	return engines
}

// newest returns the server settings that a newly created entry Pod of a role would have.
func (r PodRevisions) newest(role string) *engine.Server {
	if r.revisions == nil {
		return r.read("", role, func() engine.Model { return engine.ModelOf(engineplugin.Expand(r.ms)) })
	}
	update := r.revisions.Update
	return r.read(update.Hash, role, func() engine.Model { return r.modelOf(update.Template) })
}

func (r PodRevisions) read(hash, role string, model func() engine.Model) *engine.Server {
	key := [2]string{hash, role}
	if r.servers[key] == nil {
		m := model()
		own, _ := (&revision.Template{Roles: m.Roles}).Role(role)
		r.servers[key] = m.Entry(&own)
	}
	return r.servers[key]
}

// servingRole returns the role in the current spec for which a Pod receives requests, or "" if it receives none. After
// the Pod's role has been renamed, the result can be derived only from the serving label that the manager has set.
func (r PodRevisions) servingRole(pod *corev1.Pod) string {
	role, serving := pod.Labels[names.LabelRole], ServingValue(pod)
	front, prefill := engine.RequestRole(r.ms), prefilldecode.Of(r.ms).PrefillRole
	switch {
	case pod.Labels[names.LabelEntry] != names.EntryValue:
		return ""
	case role == front, role == prefill:
		return role
	case serving == prefilldecode.Serving:
		return prefill
	case serving != "":
		return front
	}
	return ""
}

// Port returns the port on which an entry Pod accepts a route's requests. ofRoute is the route's port according to the
// current spec.
func (r PodRevisions) Port(pod *corev1.Pod, ofRoute int32) int32 {
	server := r.server(pod)
	showsPort := server.ListenPort() > 0 || server.DeclaresPort(func(corev1.ContainerPort) bool { return true })
	if r.revisionOf(pod) == nil && !showsPort {
		return ofRoute // Nothing indicates that the Pod differs from the spec.
	}
	newest := r.newest(cmp.Or(r.servingRole(pod), pod.Labels[names.LabelRole]))
	own := server.RequestPort(ofRoute, newest)
	// A gatewayRef can name a port that its Pods do not declare. That port is still used, except for prefill and decode
	// servers, which are then called on another port.
	if own == newest.RequestPort(ofRoute, nil) && prefilldecode.Of(r.ms).Protocol == "" {
		return ofRoute
	}
	return own
}

// Pairs maps each prefill and decode Pod of one group to a revision hash, such that Pods with the same hash belong
// together. It returns nil if all Pods belong together. That is the case while a rollout changes only one of the two
// roles, although the Pods' revision labels differ.
func (r PodRevisions) Pairs(prefill, decode []*corev1.Pod) map[*corev1.Pod]string {
	all := slices.Concat(prefill, decode)
	var present []*state.Revision
	for _, pod := range all {
		if own := r.revisionOf(pod); own != nil && !slices.Contains(present, own) {
			present = append(present, own)
		}
	}
	differs := func(pod *corev1.Pod) bool {
		return slices.ContainsFunc(present, func(rev *state.Revision) bool { return !matches(rev, pod) })
	}
	if !slices.ContainsFunc(prefill, differs) || !slices.ContainsFunc(decode, differs) {
		return nil
	}
	slices.SortFunc(present, func(a, b *state.Revision) int {
		return cmp.Or(cmp.Compare(b.Number, a.Number), cmp.Compare(a.Hash, b.Hash))
	})
	hashes := make(map[*corev1.Pod]string, len(all))
	for _, pod := range all {
		hashes[pod] = pod.Labels[names.LabelRevision]
		if newest := slices.IndexFunc(present, func(rev *state.Revision) bool { return matches(rev, pod) }); newest >= 0 {
			hashes[pod] = present[newest].Hash
		}
	}
	return hashes
}

func matches(rev *state.Revision, pod *corev1.Pod) bool {
	return rev.Matches(pod.Labels[names.LabelRole], pod.Labels[names.LabelRevision], pod.Labels[names.LabelRoleTemplateHash])
}
