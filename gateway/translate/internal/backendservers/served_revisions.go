package backendservers

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
)

// A Service has one port and a spec has one list of model names, but during a rollout the Pods can differ in both. This
// file makes a backend use each Pod's own port and names.

// servedRevisions returns the port and model names that each of a model's Pods serves. It does not read EndpointSlices,
// so a change to an EndpointSlice does not cause the Pods to be read again.
func servedRevisions(c *objectindex.Cluster, of backends.ModelPort) modelbackends.ServedRevisions {
	name := of.Model.NamespacedName
	if of.Model.Kind == objectindex.ModelServing {
		if ms := c.ModelServings.Get(name); ms != nil {
			return modelbackends.ServedRevisionsOfModelServing(ms, c.Revisions.Get(name), c.PodsOfModel(of.Model), modelbackends.Port{Number: of.Port, IsOfRoute: of.IsOfRoute})
		}
	} else if v := c.VLLMServices.Get(name); v != nil {
		return modelbackends.ServedRevisionsOfVLLMService(v, c.PodsOfModel(of.Model), of.Port)
	}
	return modelbackends.ServedRevisions{}
}

// atOwnPorts returns the endpoints with each port replaced by the port that the endpoint's Pod listens on. An endpoint
// whose Pod is unknown is unchanged.
func atOwnPorts(found []ir.Endpoint, pods []*corev1.Pod, ports map[string]int32) []ir.Endpoint {
	byAddress := map[string][]*corev1.Pod{}
	for _, pod := range modelbackends.Newest(pods) {
		if ports[pod.Name] == 0 || modelbackends.ServingValue(pod) == prefilldecode.Serving {
			continue
		}
		for _, ip := range pod.Status.PodIPs {
			byAddress[ip.IP] = append(byAddress[ip.IP], pod)
		}
	}
	all := endpoints{}
	for _, e := range found {
		candidates := byAddress[e.Address]
		if len(candidates) == 0 {
			all.add(e.Address, e.Port, e.Draining)
		}
		// With host networking, several Pods can have the same address, and not all of them get requests.
		for _, pod := range candidates {
			comesBefore := func(other *corev1.Pod) bool { return modelbackends.Precedence(other) < modelbackends.Precedence(pod) }
			if !slices.ContainsFunc(candidates, comesBefore) {
				all.add(e.Address, ports[pod.Name], e.Draining)
			}
		}
	}
	return all.list()
}
