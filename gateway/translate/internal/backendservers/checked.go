package backendservers

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/plan/names"
)

// A hung engine can fail its own probe or a worker's probe, and so drop out of the endpoints long before
// healthCheck.replaceAfter has passed. This file lists the servers that healthCheck.generate must keep checking even
// then.

// checked returns the servers that a model's health checks must cover: those that have served and are still running. It
// returns nil if there are none.
func checked(c *objectindex.Cluster, of backends.ModelPort, l modelbackends.ServedRevisions, r ranks) *balancing.Checked {
	hasServed := func(p extraPort) bool { return p.isLost || p.isReady && !p.Draining }
	var all []balancing.Server
	for _, s := range serversAmong(c, podsThatHaveServed(c, of.Model), of, l) {
		all = append(all, r.servers(s.Server, hasServed)...)
	}
	if len(all) == 0 {
		return nil
	}
	return &balancing.Checked{Servers: onePerAddress(all)}
}

type podServer struct {
	balancing.Server
	pod *corev1.Pod
}

// serversAmong returns the servers among the given Pods of a model, which are the entry Pods of the roles that receive
// requests.
func serversAmong(c *objectindex.Cluster, pods []*corev1.Pod, of backends.ModelPort, l modelbackends.ServedRevisions) (all []podServer) {
	model := backends.ModelOf(c, of.Model)
	if model == nil {
		return nil
	}
	if of.Disaggregated {
		return serversOfBothRoles(c, of.Model.NamespacedName, pods, model.Backend.Port)
	}
	for _, pod := range pods {
		if isEntryOf(pod, model.Backend.Selector[names.LabelRole]) {
			all = append(all, podServer{balancing.Server{Address: addressOf(pod, cmp.Or(l.Ports[pod.Name], of.Port))}, pod})
		}
	}
	return all
}

// podsThatHaveServed returns the Pods of a model that serve, or that have lost their readiness. It omits Pods that are
// still loading, and Pods that are Ready but still wait for the rest of their ServingGroup.
func podsThatHaveServed(c *objectindex.Cluster, model objectindex.Ref) (pods []*corev1.Pod) {
	for _, pod := range modelbackends.Newest(c.PodsOfModel(model)) {
		needsNoLabel := model.Kind != objectindex.ModelServing
		isReady := podReady(pod) && pod.DeletionTimestamp == nil
		hasServed := podstate.HasLostReadiness(pod) || isReady && (wasSelected(pod) || needsNoLabel)
		if hasServed && podAddress(pod) != "" {
			pods = append(pods, pod)
		}
	}
	return pods
}

// wasSelected reports whether the manager has ever marked a Pod to receive requests, as shown by its serving label or
// its served-until annotation.
func wasSelected(pod *corev1.Pod) bool {
	return modelbackends.ServingValue(pod) != "" || pod.Annotations[names.AnnotationServedUntil] != ""
}

// isEntryOf reports whether a Pod is an entry Pod of the role. An empty role matches every Pod, because the Pods of a
// VLLMService have no role.
func isEntryOf(pod *corev1.Pod, role string) bool {
	return role == "" || pod.Labels[names.LabelRole] == role && pod.Labels[names.LabelEntry] == names.EntryValue
}

func serversOfBothRoles(c *objectindex.Cluster, name types.NamespacedName, pods []*corev1.Pod, port int32) (all []podServer) {
	ms := c.ModelServings.Get(name)
	settings, origins := prefilldecode.Of(ms), modelbackends.NewPodRevisions(ms, c.Revisions.Get(name))
	for _, pod := range pods {
		for role, named := range map[string]string{balancing.Prefill: settings.PrefillRole, balancing.Decode: settings.DecodeRole} {
			if isEntryOf(pod, named) {
				address := addressOf(pod, origins.Port(pod, port))
				all = append(all, podServer{balancing.Server{Address: address, Role: role}, pod})
			}
		}
	}
	return all
}
