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

// With data parallelism, a role replica can take requests on its workers, and on several ports of each Pod. Yet the manager labels,
// drains and counts only entry Pods, and a Service has only their first port. So the other files find that port, and this one adds
// the further ports of its role replica. They come and go with it, in one change of the configuration.

// ranks are those of a model. They are zero if none of its Pods has any.
type ranks struct {
	// all is for data planes.
	all *balancing.Ranks
	// further has the other ports of each role replica, by the HOST:PORT of its entry Pod.
	further map[string][]furtherPort
}

// furtherPort is one of an entry Pod, or of a worker. The former is always in the state of the entry's first port.
type furtherPort struct {
	// Endpoint is Draining if the worker terminates.
	ir.Endpoint
	// isReady is false for a worker that is not. isLost says that it has been, and still runs.
	isReady, isLost bool
	size            demand.Size
}

func hostPort(e ir.Endpoint) string { return net.JoinHostPort(e.Address, strconv.Itoa(int(e.Port))) }

// ranksOf reads each Pod by itself, so a rollout from one layout to another needs no special case.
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
	list := rankList{ports: map[string]balancing.PortRanks{}, further: map[string][]furtherPort{}, isTaken: map[string]bool{}}
	portOf := entryPorts(c, of, l)
	for _, pod := range pods {
		if port := portOf(pod); port > 0 && !modelbackends.HasEnded(pod) {
			list.addReplica(pod, port, workers[replicaOf(pod)])
		}
	}
	if len(list.ports) == 0 {
		return ranks{}
	}
	return ranks{&balancing.Ranks{Ports: list.ports}, list.further}
}

// haveRanks reads one entry Pod of each template, so that the models without ranks pay almost nothing.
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

// replicaOf is equal for the Pods of one role replica. Each Pod of a VLLMService is a replica.
func replicaOf(pod *corev1.Pod) string {
	if pod.Labels[names.LabelModelServing] == "" {
		return pod.Name
	}
	return pod.Labels[names.LabelGroup] + "/" + pod.Labels[names.LabelRoleID]
}

// entryPorts returns a function for the port on which a Pod gets the requests of a backend. It is 0 for workers, and for the roles
// behind a router.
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
		// After the rename of a role, only the marks of the manager show that its Pods serve, or are being drained.
		if isWorker(pod) || !slices.Contains(roles, pod.Labels[names.LabelRole]) && !wasSelected(pod) {
			return 0
		}
		return portOf(pod)
	}
}

// rankList collects the ports of role replicas. The first one to have an address keeps it.
type rankList struct {
	ports   map[string]balancing.PortRanks
	further map[string][]furtherPort
	isTaken map[string]bool
}

// rankedPod is a Pod that takes requests from a port on.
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

// rankedPods returns the Pods of a role replica that take requests, or nil if it is one server.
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
			return nil // The Pods disagree, so nobody can tell for which ranks the entry takes requests.
		case server.IsPortOfSidecar(port) && !worker.IsPortOfSidecar(at):
			// Requests must not get around a proxy, which may check them.
		case !modelbackends.HasEnded(pod):
			pods = append(pods, rankedPod{pod, at, worker.RanksAt(at)})
		}
	}
	return pods
}

// addPod adds the ports at a Pod's address of one family. first is the address of its entry Pod in that family.
func (l rankList) addPod(pod rankedPod, first string, entry *corev1.Pod, engineName string, family utilnet.IPFamily) {
	i := slices.IndexFunc(pod.Status.PodIPs, func(ip corev1.PodIP) bool { return utilnet.IPFamilyOfString(ip.IP) == family })
	if i < 0 {
		return
	}
	p := furtherPort{Endpoint: ir.Endpoint{Address: pod.Status.PodIPs[i].IP}, isReady: true, size: engine.SizeOf(&pod.Spec)}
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
			l.further[first] = append(l.further[first], p)
		}
	}
}

// endpoints adds the further ports of some entry Pods.
func (r ranks) endpoints(entries []ir.Endpoint) []ir.Endpoint {
	if len(r.further) == 0 {
		return entries
	}
	all := endpoints{}
	for _, entry := range entries {
		all.add(entry.Address, entry.Port, entry.Draining)
		for _, p := range r.further[hostPort(entry)] {
			if p.isReady {
				all.add(p.Address, p.Port, entry.Draining || p.Draining)
			}
		}
	}
	return all.list()
}

// servers returns that of an entry Pod, and a copy for each of its further ports that counts.
func (r ranks) servers(entry balancing.Server, counts func(furtherPort) bool) []balancing.Server {
	all := []balancing.Server{entry}
	for _, p := range r.further[entry.Address] {
		if counts(p) {
			server := entry
			server.Address, server.Draining = hostPort(p.Endpoint), entry.Draining || p.Draining
			all = append(all, server)
		}
	}
	return all
}

// names returns a copy in which the further ports have the names of their entry Pod.
func (r ranks) names(ofEntries *balancing.Names) *balancing.Names {
	if ofEntries == nil || len(r.further) == 0 {
		return ofEntries
	}
	revisions := slices.Clone(ofEntries.Revisions)
	for i := range revisions {
		all := slices.Clone(revisions[i].Servers)
		for _, entry := range revisions[i].Servers {
			for _, p := range r.further[entry] {
				all = append(all, hostPort(p.Endpoint))
			}
		}
		slices.Sort(all)
		revisions[i].Servers = all
	}
	return &balancing.Names{Revisions: revisions}
}
