package backendservers

import (
	"cmp"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

// prefillDecode returns a model's prefill and decode servers. It uses the Pods that the manager has labeled as serving,
// for two reasons. The manager starts to drain a Pod as soon as it removes that label, and it leaves no gap between a
// Pod and its replacement.
func prefillDecode(c *objectindex.Cluster, model objectindex.Ref, r ranks) *balancing.PrefillDecode {
	ms := c.ModelServings.Get(model.NamespacedName)
	if ms == nil {
		return nil
	}
	settings, port := prefilldecode.Of(ms), route.ForModelServing(ms).Backend.Port
	origins, isSGLang := modelbackends.NewPodRevisions(ms, c.Revisions.Get(model.NamespacedName)), settings.Protocol == workloadv1alpha1.ProtocolSGLang
	result := &balancing.PrefillDecode{Protocol: string(settings.Protocol), MinPromptBytes: int(settings.MinPromptBytes)}
	add := func(group string, partners modelbackends.Partners) {
		revisions := origins.Pairs(partners.Prefill, partners.Decode)
		for i, pod := range slices.Concat(partners.Prefill, partners.Decode) {
			server := balancing.Server{
				Address: addressOf(pod, origins.Port(pod, port)),
				Role:    balancing.Decode, Group: group, Revision: revisions[pod], Draining: isLastResort(pod),
			}
			if i < len(partners.Prefill) {
				server.Role = balancing.Prefill
				if isSGLang {
					server.BootstrapPort, _ = engine.BootstrapPort(origins.Template(pod))
				}
			}
			result.Servers = append(result.Servers, r.servers(server, func(p extraPort) bool { return p.isReady })...)
		}
	}
	// A prefill server without a decode partner is omitted. Buffered requests are released as soon as a model has its
	// first server, so that server must be able to serve them.
	for group, pods := range rolesByGroup(c.PodsOfModel(model), isSGLang) {
		for i, partners := range origins.Partners(pods.prefill, pods.decode) {
			if i == 0 {
				add(group, partners)
			} else {
				add(group+"/"+strconv.Itoa(i), partners)
			}
		}
	}
	result.Servers = onePerAddress(result.Servers)
	return result
}

// isLastResort reports whether a Pod is terminating, or is on standby because its node is being terminated. Such a Pod
// might still work, but can stop at any moment.
func isLastResort(pod *corev1.Pod) bool {
	return pod.DeletionTimestamp != nil || modelbackends.IsStandby(pod)
}

type rolePods struct{ prefill, decode []*corev1.Pod }

// rolesByGroup returns the prefill and decode Pods that get requests, by ServingGroup. It omits a terminating or
// standby prefill server, because vLLM's decode engine can crash if the prefill server exits before its KV cache
// transfer is read. If decode cannot serve alone (needsPrefill), such a server is kept as a last resort.
func rolesByGroup(pods []*corev1.Pod, needsPrefill bool) map[string]rolePods {
	groups := map[string]rolePods{}
	for _, pod := range modelbackends.Newest(pods) {
		if podAddress(pod) == "" || !podReady(pod) {
			continue
		}
		name := pod.Labels[names.LabelGroup]
		group := groups[name]
		switch serving := modelbackends.ServingValue(pod); {
		case serving == names.EntryValue:
			group.decode = append(group.decode, pod)
		case serving == prefilldecode.Serving && (!isLastResort(pod) || needsPrefill):
			group.prefill = append(group.prefill, pod)
		}
		groups[name] = group
	}
	return groups
}

// onePerAddress sorts the servers and keeps one for each address, preferring a server that is not draining. With host
// networking, a terminating Pod can have the same address as its replacement.
func onePerAddress(all []balancing.Server) []balancing.Server {
	drains := func(s balancing.Server) string { return strconv.FormatBool(s.Draining) }
	slices.SortFunc(all, func(a, b balancing.Server) int {
		return cmp.Or(cmp.Compare(a.Address, b.Address), cmp.Compare(drains(a), drains(b)),
			cmp.Compare(a.Group, b.Group), cmp.Compare(a.Role, b.Role), cmp.Compare(a.Revision, b.Revision))
	})
	return slices.CompactFunc(all, func(a, b balancing.Server) bool { return a.Address == b.Address })
}
