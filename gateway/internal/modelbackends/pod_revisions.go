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

// PodRevisions says from which templates the Pods of a ModelServing were created. It is not safe for concurrent use.
type PodRevisions struct {
	ms *workloadv1alpha1.ModelServing
	// revisions are nil if they are broken. The manager reports that, and it must not become an outage.
	revisions *state.Revisions
	pairs     *pairing.Rule
	// servers has those that were read, by revision and role. The revision of the spec has no name here.
	servers map[[2]string]*engine.Server
}

// NewPodRevisions reads the revisions of a ModelServing.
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

func (o PodRevisions) modelOf(t revision.Template) engine.Model {
	return modelinfo.Template(t).EngineModel(engine.RouteOf(o.ms))
}

func decode(ms *workloadv1alpha1.ModelServing, revisions []*appsv1.ControllerRevision) (*state.Revisions, error) {
	update, _, _, err := revision.Resolve(ms, revisions)
	if err != nil {
		return nil, err
	}
	return state.NewRevisions(ms.Name, revisions, update)
}

// of returns nil for a Pod whose revision is lost.
func (o PodRevisions) of(pod *corev1.Pod) *state.Revision {
	if o.revisions == nil {
		return nil
	}
	return o.revisions.Get(pod.Labels[names.LabelRevision])
}

// Template returns that of an entry Pod. Without its revision, that of the spec is the best guess.
func (o PodRevisions) Template(pod *corev1.Pod) *workloadv1alpha1.PodTemplateSpec {
	var template revision.Template
	if own := o.of(pod); own != nil {
		template = own.Template
	} else {
		template.Roles = engineplugin.Expand(o.ms).Spec.Template.Roles
	}
	role, _ := template.Role(pod.Labels[names.LabelRole])
	return &role.EntryTemplate
}

// server returns that of an entry Pod. Without its revision, the Pod has to tell, and if it does not, the spec is the best guess.
func (o PodRevisions) server(pod *corev1.Pod) *engine.Server {
	role := pod.Labels[names.LabelRole]
	if own := o.of(pod); own != nil {
		return o.read(own.Hash, role, func() engine.Model { return o.modelOf(own.Template) })
	}
	if len(pod.Spec.Containers) > 0 {
		return engine.Read(&pod.Spec)
	}
	return o.newest(cmp.Or(o.placeOf(pod), role))
}

// Engines returns the engines that serve the requests of the model now, or will after a rollout. An unknown engine is nil.
func (o PodRevisions) Engines(pods []*corev1.Pod) []*engine.Engine {
	engines := []*engine.Engine{o.newest(engine.RequestRole(o.ms)).Engine}
	for _, pod := range pods {
		if o.placeOf(pod) == "" {
			continue
		}
		if e := o.server(pod).Engine; !slices.Contains(engines, e) {
			engines = append(engines, e)
		}
	}
	return engines
}

// newest returns the server that the next entry Pod of a role gets.
func (o PodRevisions) newest(role string) *engine.Server {
	if o.revisions == nil {
		return o.read("", role, func() engine.Model { return engine.ModelOf(engineplugin.Expand(o.ms)) })
	}
	update := o.revisions.Update
	return o.read(update.Hash, role, func() engine.Model { return o.modelOf(update.Template) })
}

func (o PodRevisions) read(hash, role string, model func() engine.Model) *engine.Server {
	key := [2]string{hash, role}
	if o.servers[key] == nil {
		m := model()
		own, _ := (&revision.Template{Roles: m.Roles}).Role(role)
		o.servers[key] = m.Entry(&own)
	}
	return o.servers[key]
}

// placeOf returns the role of the spec in whose place a Pod gets requests, or "" if it gets none. After the rename of a role, only
// the label that the manager has set shows that.
func (o PodRevisions) placeOf(pod *corev1.Pod) string {
	role, serving := pod.Labels[names.LabelRole], ServingValue(pod)
	front, prefill := engine.RequestRole(o.ms), prefilldecode.Of(o.ms).PrefillRole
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

// Port returns the port on which an entry Pod takes the requests of a route with the port of the spec.
func (o PodRevisions) Port(pod *corev1.Pod, ofRoute int32) int32 {
	server := o.server(pod)
	showsPort := server.ListenPort() > 0 || server.DeclaresPort(func(corev1.ContainerPort) bool { return true })
	if o.of(pod) == nil && !showsPort {
		return ofRoute // Nothing says that the Pod differs from the spec.
	}
	newest := o.newest(cmp.Or(o.placeOf(pod), pod.Labels[names.LabelRole]))
	own := server.RequestPort(ofRoute, newest)
	// A gatewayRef can name a port that its Pods do not declare. Only the servers of a pair are then called on another.
	if own == newest.RequestPort(ofRoute, nil) && prefilldecode.Of(o.ms).Protocol == "" {
		return ofRoute
	}
	return own
}

// Pairs returns, for the prefill and decode Pods of one group, the revisions by which they belong together. It returns nil
// if all do. That is so while a rollout changes only one of the roles, although the labels of the Pods differ.
func (o PodRevisions) Pairs(prefill, decode []*corev1.Pod) map[*corev1.Pod]string {
	all := slices.Concat(prefill, decode)
	var present []*state.Revision
	for _, pod := range all {
		if own := o.of(pod); own != nil && !slices.Contains(present, own) {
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
