package fleet

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/names"
)

// These limits keep a condition below its maximum of 32 KiB, and a Lease below its maximum of 256 KiB. Pods beyond a
// limit are handled once earlier Pods have been deleted.
const (
	maxDrainsOfModel = 200
	maxDrains        = 1000
	maxHungOfModel   = 40
	// maxDrainKey is the maximum length of a drain key, and is more than the manager's keys need. The limit exists
	// because anyone who can edit a Pod can put arbitrary text into the annotation.
	maxDrainKey = 128
	// These limit the number and length of the model names in a report, because anyone who can edit a model can give it
	// any number of adapters, with names of any length.
	maxNamesOfModel, maxName = 32, 256
)

// index contains what one translation says about models. It is immutable once built.
type index struct {
	// models is keyed by modelinfo.ID.Key. A backend that has a queue but belongs to no model gets its own entry, under
	// the backend's name.
	models map[string]*model
	// routed contains the models that each Gateway routes to, by model key.
	routed map[types.NamespacedName]map[string]*routedModel
	envoy  map[types.NamespacedName]bool
	// queued finds the models that have a queue. It maps each KIND/NAMESPACE/NAME with which a policy can refer to such
	// a model to the model's key.
	queued map[string]string
}

type model struct {
	// gateways are the Gateways that route to the model, sorted by name.
	gateways []types.NamespacedName
	// isObject is true for a ModelServing or VLLMService, and false for a backend that has a queue but belongs to no
	// model.
	isObject bool
	// isCounted is true if a queue or an autoscaler needs the model's request counts. The counts of other models are
	// dropped, because they would only cause Lease writes.
	isCounted bool
	// serving is the model's object if the model is a ModelServing, and nil otherwise.
	serving *workloadv1alpha1.ModelServing
	// fixedSlots is the requestsPerServer value of the model's queue. It is 0 if there is no queue, or if the queue
	// follows the engines' own limits.
	fixedSlots int
	// pods are the model's Pods that can receive requests. An entry Pod represents its whole role replica.
	pods []*corev1.Pod
	// rankPorts maps each port with data-parallel ranks to the name of its role replica's entry Pod. The port itself
	// can be on one of that replica's workers.
	rankPorts map[demand.Server]string
	// draining and foreignPorts are the values for the fields Draining and ForeignPorts of demand.BackendAdvice.
	draining     map[string][]string
	foreignPorts map[string][]int32
	// loadQueryTime is when the manager asked for the model's per-server load. It is zero if no load query is pending.
	loadQueryTime time.Time
	// comparison identifies the running comparison of a new revision's errors with the old revision's. It is empty
	// unless a new revision is being analyzed.
	comparison string
}

// hasSameQuestions reports whether two index entries for a model have the same Gateways, and ask the proxy Pods to
// report on the same draining Pods, load query and revision comparison.
func (m *model) hasSameQuestions(other *model) bool {
	return slices.Equal(m.gateways, other.gateways) && maps.EqualFunc(m.draining, other.draining, slices.Equal) &&
		m.loadQueryTime.Equal(other.loadQueryTime) && m.comparison == other.comparison
}

// routedModel describes how one Gateway routes to a model.
type routedModel struct {
	backends []string
	hasQueue bool
}

func newIndex(r *input.Resources, result *translate.Result) *index {
	x := &index{models: map[string]*model{}, routed: map[types.NamespacedName]map[string]*routedModel{}, envoy: map[types.NamespacedName]bool{}}
	x.queued = map[string]string{}
	owners := map[types.NamespacedName]string{}
	for _, s := range r.Services {
		if id := modelinfo.ControllerOf(s); id.IsModel() {
			owners[types.NamespacedName{Namespace: s.Namespace, Name: s.Name}] = id.Key()
		}
	}
	for _, gateway := range slices.SortedFunc(maps.Keys(result.Snapshots), func(a, b types.NamespacedName) int { return cmp.Compare(a.String(), b.String()) }) {
		x.envoy[gateway] = meta.IsStatusConditionTrue(result.Gateways[gateway].Conditions, names.ConditionEnvoy)
		x.routed[gateway] = map[string]*routedModel{}
		for i := range result.Snapshots[gateway].Backends {
			b := &result.Snapshots[gateway].Backends[i]
			x.addBackend(gateway, b, modelOf(b, owners))
		}
	}
	for key, m := range x.models {
		m.isCounted = m.isCounted || r.AutoscaledModels.Has(key)
	}
	for _, ms := range r.ModelServings {
		if m := x.models[modelinfo.Of(ms).ID.Key()]; m != nil {
			m.serving = ms
		}
	}
	x.addPods(r.Pods)
	x.addLoadQueries(r)
	return x
}

// modelOf returns the key of the model whose requests a backend receives, or "". TCP and UDP backends do not count,
// because they receive connections rather than requests.
func modelOf(b *ir.Backend, owners map[types.NamespacedName]string) string {
	if !b.Model || b.Protocol == ir.TCP || b.Protocol == ir.UDP {
		return ""
	}
	switch id := modelinfo.ParseKey(b.Name); {
	case id.IsModel():
		return id.Key()
	case id.Kind == "Service":
		return owners[types.NamespacedName{Namespace: id.Namespace, Name: id.Name}]
	default:
		return ""
	}
}

func (x *index) addBackend(gateway types.NamespacedName, b *ir.Backend, of string) {
	hasQueue := b.Balancing != nil && b.Balancing.Queue.RequestsPerServer > 0
	if of == "" && !hasQueue {
		return
	}
	key := cmp.Or(of, b.Name)
	if x.models[key] == nil {
		x.models[key] = &model{isObject: of != ""}
	}
	routed := x.routed[gateway][key]
	if routed == nil {
		routed = &routedModel{}
		x.routed[gateway][key], x.models[key].gateways = routed, append(x.models[key].gateways, gateway)
	}
	routed.backends, routed.hasQueue = append(routed.backends, b.Name), routed.hasQueue || hasQueue
	x.models[key].isCounted = x.models[key].isCounted || hasQueue
	if hasQueue {
		x.addQueue(b, key)
	}
	if b.Balancing != nil && b.Balancing.Versions != nil {
		x.models[key].comparison = b.Balancing.Versions.Comparison
	}
	if b.Balancing != nil && b.Balancing.Ranks != nil {
		x.models[key].addRanks(b.Balancing.Ranks)
	}
}

func (x *index) addQueue(b *ir.Backend, key string) {
	parts := strings.Split(b.Name, "/")
	object := strings.Join(parts[:min(3, len(parts))], "/")
	x.queued[key], x.queued[object] = key, key
	if q := b.Balancing.Queue; !q.FollowsEngines {
		x.models[key].fixedSlots = q.RequestsPerServer
	}
}

func (x *index) addPods(pods []*corev1.Pod) {
	var draining []*corev1.Pod
	for _, pod := range pods {
		if m := x.models[servedBy(pod)]; m != nil {
			m.pods = append(m.pods, pod)
			if key := podreport.DrainKey(pod); key != "" && len(key) <= maxDrainKey && pod.DeletionTimestamp == nil {
				draining = append(draining, pod)
			}
		}
	}
	// Sort the Pods, so that all control plane replicas select the same Pods within the limits.
	slices.SortFunc(draining, func(a, b *corev1.Pod) int { return cmp.Compare(a.UID, b.UID) })
	remaining := maxDrains
	for _, pod := range draining {
		if m := x.models[servedBy(pod)]; remaining > 0 && len(m.draining) < maxDrainsOfModel {
			if remaining--; m.draining == nil {
				m.draining = map[string][]string{}
			}
			m.addDrain(pod)
		}
	}
}

// servedBy returns the key of the model for which a Pod can receive requests, or "".
func servedBy(pod *corev1.Pod) string {
	if name := pod.Labels[names.LabelVLLMService]; name != "" {
		return modelinfo.NewID(aiinfrav1alpha1.VLLMServiceKind, pod.Namespace, name).Key()
	}
	if pod.Labels[names.LabelEntry] == names.EntryValue {
		return modelinfo.NewID(workloadv1alpha1.ModelServingKind, pod.Namespace, pod.Labels[names.LabelModelServing]).Key()
	}
	return ""
}

func ipsOf(pod *corev1.Pod) (ips []string) {
	for _, ip := range pod.Status.PodIPs {
		ips = append(ips, ip.IP)
	}
	return ips
}

// keepBusiestNames drops overlong model names and all but the busiest names, to limit the space that a model takes in a
// Lease. The autoscaler counts the requests for dropped names as if any server could serve them.
func keepBusiestNames(byName map[string]int) {
	maps.DeleteFunc(byName, func(name string, _ int) bool { return len(name) > maxName })
	if len(byName) <= maxNamesOfModel {
		return
	}
	busiestFirst := func(a, b string) int { return cmp.Or(cmp.Compare(byName[b], byName[a]), cmp.Compare(a, b)) }
	for _, name := range slices.SortedFunc(maps.Keys(byName), busiestFirst)[maxNamesOfModel:] {
		delete(byName, name)
	}
}

// accept returns the model's load in a proxy Pod's report, summed over the model's backends. It drops entries about
// Pods that do not belong to the model.
func (m *model) accept(report demand.Report, backends []string) demand.Load {
	loads := make([]demand.Load, len(backends))
	for i, name := range backends {
		loads[i] = report[name]
	}
	l := demand.Add(loads)
	if !m.isCounted {
		l = demand.Load{Draining: l.Draining, Hung: l.Hung}
	}
	maps.DeleteFunc(l.Draining, func(key string, _ int) bool { _, asked := m.draining[key]; return !asked })
	keepBusiestNames(l.ByName)
	l.Survey, l.Evidence = m.acceptLoadQuery(loads), m.evidenceIn(loads)
	var hung []string
	for _, address := range l.Hung {
		if pod := m.podAt(address); pod != "" {
			hung = append(hung, pod)
		}
	}
	slices.Sort(hung)
	l.Hung = slices.Compact(hung)
	l.Hung = l.Hung[:min(len(l.Hung), maxHungOfModel)]
	return l
}
