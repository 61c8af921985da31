package backendservers

import (
	"cmp"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/names"
)

// A Ready Pod can still be a bad choice for a request, because of its revision or because of the nodes that run its
// role replica. EndpointSlices show neither.

// endpointState records which servers of a model are new, have failed, have lost a worker or are about to stop. It is
// the zero value for a model in a steady state.
type endpointState struct {
	versions    *balancing.Versions
	lostWorkers *balancing.LostWorkers
	// ending contains the addresses of the servers that are about to stop.
	ending []string
	// standby lists the servers that no Service selects because they are on standby: they still work, but their node is
	// being terminated and a replacement serves. They remain as draining servers, so that their stored responses can be
	// reached, and so that they serve if the replacement fails while the manager is down.
	standby []ir.Endpoint
}

func endpointStateOf(c *objectindex.Cluster, of backends.ModelPort, l modelbackends.ServedRevisions, r ranks) (s endpointState) {
	analyzed := analyzedRevisions(c, of.Model)
	shutsDown, hasLostWorker := disruptedReplicas(c, of.Model)
	s.standby = standbyServers(c, of, l, r)
	if len(analyzed)+len(shutsDown)+len(hasLostWorker) == 0 {
		return s
	}
	versions, lost := balancing.Versions{Comparison: podreport.OpenComparison(analyzed)}, balancing.LostWorkers{}
	entries, versionOf := entriesByAddress(c, of, l, r), versionsOfPods(analyzed)
	for _, address := range slices.Sorted(maps.Keys(entries)) {
		pod := entries[address]
		version := versionOf(pod)
		if shutsDown[replicaOf(pod)] || version == balancing.FailedVersion && isLastResort(pod) {
			s.ending = append(s.ending, address)
		} else if version == balancing.FailedVersion {
			versions.Failed = append(versions.Failed, address)
		}
		if version == balancing.NewVersion {
			versions.New = append(versions.New, address)
		}
		if hasLostWorker[replicaOf(pod)] {
			lost.Servers, s.lostWorkers = append(lost.Servers, address), &lost
		}
	}
	if len(analyzed) > 0 {
		versions.AllErrors, s.versions = analyzed[0].HoldRolloutOn == workloadv1alpha1.HoldOnAllErrors, &versions
	}
	return s
}

// standbyServers returns the servers of a model's standby Pods, which still work but were taken out of service because
// their node is being terminated. It omits prefill servers, which are not among a backend's addresses.
func standbyServers(c *objectindex.Cluster, of backends.ModelPort, l modelbackends.ServedRevisions, r ranks) (all []ir.Endpoint) {
	pods := c.PodsOfModel(of.Model)
	if !slices.ContainsFunc(pods, modelbackends.IsStandby) {
		return nil
	}
	for _, pod := range modelbackends.Newest(pods) {
		if modelbackends.IsStandby(pod) && modelbackends.ServingValue(pod) == names.EntryValue {
			all = append(all, podEndpoints([]*corev1.Pod{pod}, []int32{cmp.Or(l.Ports[pod.Name], of.Port)})...)
		}
	}
	return r.endpoints(all)
}

func analyzedRevisions(c *objectindex.Cluster, model objectindex.Ref) []workloadv1alpha1.JudgedRevision {
	if model.Kind == objectindex.ModelServing {
		if ms := c.ModelServings.Get(model.NamespacedName); ms != nil {
			return ms.Status.JudgedRevisions
		}
	} else if v := c.VLLMServices.Get(model.NamespacedName); v != nil {
		return v.Status.JudgedRevisions
	}
	return nil
}

// versionsOfPods returns a function that classifies a Pod as old, new or failed, based on the revisions that the
// rollout analysis covers. A Pod that is itself blamed for failed requests also counts as failed.
func versionsOfPods(analyzed []workloadv1alpha1.JudgedRevision) func(*corev1.Pod) balancing.Version {
	isOpen := func(j workloadv1alpha1.JudgedRevision) bool { return j.Failure == nil }
	all, failed := podreport.PodsOf(analyzed...), podreport.PodsOf(slices.DeleteFunc(slices.Clone(analyzed), isOpen)...)
	return func(pod *corev1.Pod) balancing.Version {
		switch {
		case failed.Include(pod.Labels), podreport.IsSuspect(analyzed, pod):
			return balancing.FailedVersion
		case all.Include(pod.Labels):
			return balancing.NewVersion
		}
		return balancing.OldVersion
	}
}

// disruptedReplicas returns two sets of a model's role replicas: those with any Pod on a node that is shutting down,
// and those with a worker Pod on an unreachable node.
func disruptedReplicas(c *objectindex.Cluster, model objectindex.Ref) (shutsDown, hasLostWorker map[string]bool) {
	shutsDown, hasLostWorker = map[string]bool{}, map[string]bool{}
	for _, pod := range c.PodsOfModel(model) {
		switch trouble := c.NodeHealth.Get(pod.Spec.NodeName); {
		case trouble == modelbackends.NodeShutsDown:
			shutsDown[replicaOf(pod)] = true
		case trouble == modelbackends.NodeIsUnreachable && isWorker(pod):
			hasLostWorker[replicaOf(pod)] = true
		}
	}
	return shutsDown, hasLostWorker
}

// entriesByAddress maps each HOST:PORT at which a replica accepts requests, or will accept them, to the replica's entry
// Pod.
func entriesByAddress(c *objectindex.Cluster, of backends.ModelPort, l modelbackends.ServedRevisions, r ranks) map[string]*corev1.Pod {
	entries, portOf := map[string]*corev1.Pod{}, entryPorts(c, of, l)
	for _, pod := range byPrecedence(c.PodsOfModel(of.Model)) {
		port := portOf(pod)
		for _, ip := range pod.Status.PodIPs {
			first := hostPort(ir.Endpoint{Address: ip.IP, Port: port})
			if port == 0 || modelbackends.HasEnded(pod) || entries[first] != nil {
				continue
			}
			entries[first] = pod
			for _, further := range r.extraPorts[first] {
				entries[hostPort(further.Endpoint)] = pod
			}
		}
	}
	return entries
}

// withEndpointState returns the Servers with the model's standby servers, stopping servers, rollout versions and lost
// workers applied.
func (s *Servers) withEndpointState(of endpointState) *Servers {
	s = s.withStandby(of.standby).withDraining(of.ending)
	s.Versions, s.LostWorkers = of.versions, of.lostWorkers
	if of.versions == nil {
		return s
	}
	// Envoy, which can serve the model on a second Gateway, avoids a failed version only if its servers are marked as
	// draining. The mark must not leave the model or one of its names with only draining servers.
	if marked := s.withDraining(of.versions.Failed); marked.Names == nil && marked.canServe() {
		return marked
	}
	return s
}

// withStandby returns s with the standby servers added as draining servers. It does not modify s.
func (s *Servers) withStandby(standby []ir.Endpoint) *Servers {
	if len(standby) == 0 {
		return s
	}
	all := endpoints{}
	for _, e := range s.Addresses {
		all.add(e.Address, e.Port, e.Draining)
	}
	for _, e := range standby {
		all[ir.Endpoint{Address: e.Address, Port: e.Port}] = true
	}
	extended := *s
	extended.Addresses, extended.Count = all.list(), max(s.Count, len(all))
	return &extended
}

// withDraining returns s with the given addresses marked as draining. It does not modify s.
func (s *Servers) withDraining(addresses []string) *Servers {
	if len(addresses) == 0 {
		return s
	}
	marked := *s
	marked.Addresses = slices.Clone(s.Addresses)
	for i, e := range s.Addresses {
		marked.Addresses[i].Draining = e.Draining || slices.Contains(addresses, hostPort(e))
	}
	if s.Roles != nil {
		marked.Roles = new(*s.Roles)
		marked.Roles.Servers = slices.Clone(s.Roles.Servers)
		for i, server := range s.Roles.Servers {
			marked.Roles.Servers[i].Draining = server.Draining || slices.Contains(addresses, server.Address)
		}
	}
	return &marked
}

func (s *Servers) canServe() bool {
	return hasActiveServer(s.Addresses) && (s.Roles == nil || s.Roles.CanServe())
}
