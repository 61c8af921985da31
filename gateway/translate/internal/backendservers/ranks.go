package backendservers

import (
	"cmp"
	"net"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	utilnet "k8s.io/utils/net"

	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

// With data parallelism, a role replica can accept requests on its worker Pods, and on several ports of each Pod.
// However, the manager labels, drains and counts only entry Pods, and a Service lists only their first port. The other
// files therefore find that first port, and this file adds the role replica's extra ports. The extra ports appear and
// disappear together with the first port, in a single configuration change.

// ranks describes the data-parallel ranks of a model. It is the zero value if none of the model's Pods has ranks.
type ranks struct {
	// all describes the ranks of every port, in the form that proxy Pods receive.
	all *balancing.Ranks
	// extraPorts contains each role replica's additional ports, keyed by the HOST:PORT of its entry Pod.
	extraPorts map[string][]extraPort
}

// extraPort is an additional port on which a role replica accepts requests, either on its entry Pod or on a worker Pod.
// An extra port on the entry Pod is always in the same state as that Pod's first port.
type extraPort struct {
	// Endpoint is the port's address. It is Draining if the port is on a terminating worker Pod.
	ir.Endpoint
	// isReady is false if the port is on a worker Pod that is not ready. isLost is true if that worker was ready before
	// and is still running.
	isReady, isLost bool
	size            demand.Size
}

func hostPort(e ir.Endpoint) string { return net.JoinHostPort(e.Address, strconv.Itoa(int(e.Port))) }

// ranksOf returns the data-parallel ranks of a model. It reads each Pod's own spec, so a rollout from one rank layout
// to another needs no special case.
func ranksOf(c *objectindex.Cluster, of backends.ModelPort, l modelbackends.ServedRevisions) ranks {
	if !of.IsOfRoute || !haveRanks(c.PodsOfModel(of.Model)) {
		return ranks{}
	}
	pods := byPrecedence(c.PodsOfModel(of.Model))
	workers := map[string][]*corev1.Pod{}
	for _, pod := range pods {
		if isWorker(pod) {
			workers[replicaOf(pod)] = append(workers[replicaOf(pod)], pod)
		}
	}
	list := rankList{ports: map[string]balancing.PortRanks{}, extraPorts: map[string][]extraPort{}, isTaken: map[string]bool{}}
	portOf := entryPorts(c, of, l)
	for _, pod := range pods {
		if port := portOf(pod); port > 0 && !modelbackends.HasEnded(pod) {
			list.addReplica(pod, port, workers[replicaOf(pod)])
		}
	}
	if len(list.ports) == 0 {
		return ranks{}
	}
	return ranks{&balancing.Ranks{Ports: list.ports}, list.extraPorts}
}

// haveRanks reports whether any entry Pod has data-parallel ranks. It reads only one entry Pod per template, so the
// check is cheap for models without ranks.
func haveRanks(pods []*corev1.Pod) bool {
	isRead := map[modelbackends.Template]bool{}
	for _, pod := range pods {
		template := modelbackends.TemplateOf(pod)
		if isRead[template] || isWorker(pod) {
			continue
		}
		if engine.Read(&pod.Spec).Ranks() != (engine.Ranks{}) {
			return true
		}
		isRead[template] = true
	}
	return false
}

func isWorker(pod *corev1.Pod) bool {
	return pod.Labels[names.LabelModelServing] != "" && pod.Labels[names.LabelEntry] != names.EntryValue
}

// replicaOf returns a key that is the same for all Pods of one role replica. Each Pod of a VLLMService is its own
// replica.
func replicaOf(pod *corev1.Pod) string {
	if pod.Labels[names.LabelModelServing] == "" {
		return pod.Name
	}
	return pod.Labels[names.LabelGroup] + "/" + pod.Labels[names.LabelRoleID]
}

// entryPorts returns a function that gives the port on which a Pod receives a backend's requests. The port is 0 for
// worker Pods, and for roles that are behind a router role.
func entryPorts(c *objectindex.Cluster, of backends.ModelPort, l modelbackends.ServedRevisions) func(*corev1.Pod) int32 {
	portOf := func(pod *corev1.Pod) int32 { return cmp.Or(l.Ports[pod.Name], of.Port) }
	if of.Model.Kind != objectindex.ModelServing {
		return portOf
	}
	ms := c.ModelServings.Get(of.Model.NamespacedName)
	if ms == nil {
		return func(*corev1.Pod) int32 { return 0 }
	}
	if of.Disaggregated {
		origins, ofRoute := modelbackends.NewPodRevisions(ms, c.Revisions.Get(of.Model.NamespacedName)), route.ForModelServing(ms).Backend.Port
		portOf = func(pod *corev1.Pod) int32 { return origins.Port(pod, ofRoute) }
	}
	roles := []string{engine.RequestRole(ms), prefilldecode.Of(ms).PrefillRole}
	return func(pod *corev1.Pod) int32 {
		// After a role is renamed, only the manager's label or annotation shows that the old role's Pods are serving or
		// draining.
		if isWorker(pod) || !slices.Contains(roles, pod.Labels[names.LabelRole]) && !wasSelected(pod) {
			return 0
		}
		return portOf(pod)
	}
}

// rankList collects the ports of role replicas. If two replicas have the same address, the replica that is added first
// keeps it.
type rankList struct {
	ports      map[string]balancing.PortRanks
	extraPorts map[string][]extraPort
	isTaken    map[string]bool
}

// rankedPod is a Pod whose data-parallel ranks accept requests on consecutive ports, starting at port.
type rankedPod struct {
	*corev1.Pod
	port  int32
	ranks engine.Ranks
}

func (l rankList) addReplica(entry *corev1.Pod, port int32, workers []*corev1.Pod) {
	server := engine.Read(&entry.Spec)
	pods := rankedPods(entry, server, port, workers)
	for _, ip := range entry.Status.PodIPs {
		first := hostPort(ir.Endpoint{Address: ip.IP, Port: port})
		if l.isTaken[first] {
			continue
		}
		for _, pod := range pods {
			l.addPod(pod, first, entry, string(server.Engine.Protocol), utilnet.IPFamilyOfString(ip.IP))
		}
		l.isTaken[first] = true
	}
}

// rankedPods returns the Pods of a role replica that accept requests, or nil if the replica counts as a single server.
func rankedPods(entry *corev1.Pod, server *engine.Server, port int32, workers []*corev1.Pod) []rankedPod {
	own := server.RanksAt(port)
	if own == (engine.Ranks{}) {
		return nil
	}
	pods := []rankedPod{{entry, port, own}}
	if !own.AreOnWorkers() {
		return pods
	}
	for _, pod := range workers {
		worker := engine.Read(&pod.Spec)
		at := worker.RequestPort(port, server)
		switch {
		case !worker.Ranks().AreOnWorkers():
			return nil // The Pods' settings disagree, so it is unknown for which ranks the entry Pod accepts requests.
		case server.IsPortOfSidecar(port) && !worker.IsPortOfSidecar(at):
			// Skip this worker, because requests must not bypass a sidecar proxy that may check them.
		case !modelbackends.HasEnded(pod):
			pods = append(pods, rankedPod{pod, at, worker.RanksAt(at)})
		}
	}
	return pods
}

// addPod adds the ports on a Pod's address in one IP family. first is the HOST:PORT of the replica's entry Pod in that
// family.
func (l rankList) addPod(pod rankedPod, first string, entry *corev1.Pod, engineName string, family utilnet.IPFamily) {
	i := slices.IndexFunc(pod.Status.PodIPs, func(ip corev1.PodIP) bool { return utilnet.IPFamilyOfString(ip.IP) == family })
	if i < 0 {
		return
	}
	p := extraPort{Address: pod.Status.PodIPs[i].IP, isReady: true, size: engine.SizeOf(&pod.Spec)}
	if pod.Pod != entry {
		p.Draining, p.isReady, p.isLost = pod.DeletionTimestamp != nil, podReady(pod.Pod), podstate.HasLostReadiness(pod.Pod)
	}
	for n := range pod.ranks.PortCount() {
		p.Port = pod.port + int32(n)
		address := hostPort(p.Endpoint)
		if l.isTaken[address] {
			continue
		}
		l.isTaken[address] = true
		l.ports[address] = balancing.PortRanks{Engine: engineName, Count: pod.ranks.PerPort(), First: pod.ranks.First + n, Replica: entry.Name}
		if address != first {
			l.extraPorts[first] = append(l.extraPorts[first], p)
		}
	}
}

// endpoints returns the endpoints of the given entry Pods, plus the ready extra ports of their role replicas.
func (r ranks) endpoints(entries []ir.Endpoint) []ir.Endpoint {
	if len(r.extraPorts) == 0 {
		return entries
	}
	all := endpoints{}
	for _, entry := range entries {
		all.add(entry.Address, entry.Port, entry.Draining)
		for _, p := range r.extraPorts[hostPort(entry)] {
			if p.isReady {
				all.add(p.Address, p.Port, entry.Draining || p.Draining)
			}
		}
	}
	return all.list()
}

// servers returns an entry Pod's server, plus a copy of it for each extra port of its role replica. It skips the ports
// for which the counts function returns false.
func (r ranks) servers(entry balancing.Server, counts func(extraPort) bool) []balancing.Server {
	all := []balancing.Server{entry}
	for _, p := range r.extraPorts[entry.Address] {
		if counts(p) {
			server := entry
			server.Address, server.Draining = hostPort(p.Endpoint), entry.Draining || p.Draining
			all = append(all, server)
		}
	}
	return all
}

// names extends ofEntries, the model names that the entry Pods serve, to the extra ports. In the returned copy, each
// extra port serves the same model names as its entry Pod.
func (r ranks) names(ofEntries *balancing.Names) *balancing.Names {
	if ofEntries == nil || len(r.extraPorts) == 0 {
		return ofEntries
	}
	revisions := slices.Clone(ofEntries.Revisions)
	for i := range revisions {
		all := slices.Clone(revisions[i].Servers)
		for _, entry := range revisions[i].Servers {
			for _, p := range r.extraPorts[entry] {
				all = append(all, hostPort(p.Endpoint))
			}
		}
		slices.Sort(all)
		revisions[i].Servers = all
	}
	return &balancing.Names{Revisions: revisions}
}
