package servers

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/gateway/internal/models"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/cluster"
	"github.com/gangway-serving/gangway/internal/engine/prefilldecode"
)

// A Service has one port and a spec has one list of names, but the Pods of a rollout differ in both. This file makes a backend
// follow its Pods.

// lineup reads no EndpointSlice, so a change of one does not read the Pods again.
func lineup(c *cluster.Cluster, of backends.ModelPort) models.ServedRevisions {
	name := of.Model.NamespacedName
	if of.Model.Kind == cluster.ModelServing {
		if ms := c.ModelServings.Get(name); ms != nil {
			return models.ServedRevisionsOfModelServing(ms, c.Revisions.Get(name), c.PodsOfModel(of.Model), models.Port{Number: of.Port, IsOfRoute: of.IsOfRoute})
		}
	} else if v := c.VLLMServices.Get(name); v != nil {
		return models.ServedRevisionsOfVLLMService(v, c.PodsOfModel(of.Model), of.Port)
	}
	return models.ServedRevisions{}
}

// atOwnPorts gives each endpoint the port of its Pod. One whose Pod is not known stays as it is.
func atOwnPorts(found []ir.Endpoint, pods []*corev1.Pod, ports map[string]int32) []ir.Endpoint {
	byAddress := map[string][]*corev1.Pod{}
	for _, pod := range models.Newest(pods) {
		if ports[pod.Name] == 0 || models.ServingValue(pod) == prefilldecode.Serving {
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
		// With the network of the host, an address can be that of several Pods, not all of which get requests.
		for _, pod := range candidates {
			comesBefore := func(other *corev1.Pod) bool { return models.Precedence(other) < models.Precedence(pod) }
			if !slices.ContainsFunc(candidates, comesBefore) {
				all.add(e.Address, ports[pod.Name], e.Draining)
			}
		}
	}
	return all.list()
}
