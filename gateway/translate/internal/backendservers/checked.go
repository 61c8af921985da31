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

// An engine that hangs can fail a probe, its own or that of a worker, and so leave the endpoints long before
// healthCheck.replaceAfter. This file lists the servers that healthCheck.generate must follow all the same.

// checked returns the servers of a model that have served and still run, or nil if there are none.
func checked(c *objectindex.Cluster, of backends.ModelPort, l modelbackends.ServedRevisions, r ranks) *balancing.Checked {
	hasServed := func(p furtherPort) bool { return p.isLost || p.isReady && !p.Draining }
	var all []balancing.Server
	for _, s := range serversAmong(c, podsThatHaveServed(c, of.Model), of, l) {
		all = append(all, r.servers(s.Server, hasServed)...)
	}
	if len(all) == 0 {
		return nil
	}
	return &balancing.Checked{Servers: onePerAddress(all)}
}

// podServer is a server with its Pod.
type podServer struct {
	balancing.Server
	pod *corev1.Pod
}

// serversAmong returns the servers among some Pods of a model: the entry Pods of the roles that get requests.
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

// podsThatHaveServed leaves out the Pods that load, and those that are Ready but still wait for the rest of their group.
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

// wasSelected reports whether the manager has let a Pod get requests.
func wasSelected(pod *corev1.Pod) bool {
	return modelbackends.ServingValue(pod) != "" || pod.Annotations[names.AnnotationServedUntil] != ""
}

// isEntryOf reports whether a Pod is an entry Pod of a role. Those of a VLLMService have no role.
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
