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
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/names"
)

// These keep a condition below its 32 KiB, and a Lease below its 256 KiB. Further Pods get their turn as those are deleted.
const (
	maxDrainsOfModel = 200
	maxDrains        = 1000
	maxHungOfModel   = 40
	// maxDrainKey is more than the manager's keys need. Whoever can edit a Pod can put any text into its annotation.
	maxDrainKey = 128
	// Whoever can edit a model can give it any number of adapters, with names of any length.
	maxNamesOfModel, maxName = 32, 256
)

// index has what a translation says about models. It does not change.
type index struct {
	// models are by modelinfo.ID.Key. A backend with a queue that belongs to no model stands for itself, under its own name.
	models map[string]*model
	// routed has the models of each Gateway.
	routed map[types.NamespacedName]map[string]*routedModel
	envoy  map[types.NamespacedName]bool
	// queued has the keys of the models with a queue, by each KIND/NAMESPACE/NAME with which a policy can refer to them.
	queued map[string]string
}

type model struct {
	// gateways route to it. They are sorted.
	gateways []types.NamespacedName
	// isObject is false for a backend that stands for itself.
	isObject bool
	// isCounted says that a queue or an autoscaler needs its requests. Those of other models would only cause writes.
	isCounted bool
	// serving is nil unless it is a ModelServing.
	serving *workloadv1alpha1.ModelServing
	// fixedSlots is requestsPerServer of its queue, or 0.
	fixedSlots int
	// pods are those that can get requests. An entry Pod stands for its role replica.
	pods []*corev1.Pod
	// rankPorts has the name of that Pod for each port with data-parallel ranks, which can be one of its workers.
	rankPorts map[demand.Server]string
	// draining and foreignPorts are as in demand.BackendAdvice.
	draining     map[string][]string
	foreignPorts map[string][]int32
	// surveyAsked is zero unless the manager wants a survey.
	surveyAsked time.Time
	// comparison is empty unless a new version is being judged.
	comparison string
}

// hasSameQuestions reports whether two versions of a model ask the same of the same Gateways.
func (m *model) hasSameQuestions(other *model) bool {
	return slices.Equal(m.gateways, other.gateways) && maps.EqualFunc(m.draining, other.draining, slices.Equal) &&
		m.surveyAsked.Equal(other.surveyAsked) && m.comparison == other.comparison
}

// routedModel is a model in one Gateway.
type routedModel struct {
	backends []string
	hasQueue bool
}

func newIndex(r *translate.Resources, result *translate.Result) *index {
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
	x.addQuestions(r)
	return x
}

// modelOf returns the model whose requests a backend gets, or nothing. Connections are not requests.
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
	// All replicas of the control plane must select the same ones.
	slices.SortFunc(draining, func(a, b *corev1.Pod) int { return cmp.Compare(a.UID, b.UID) })
	room := maxDrains
	for _, pod := range draining {
		if m := x.models[servedBy(pod)]; room > 0 && len(m.draining) < maxDrainsOfModel {
			if room--; m.draining == nil {
				m.draining = map[string][]string{}
			}
			m.addDrain(pod)
		}
	}
}

// servedBy returns the model that a Pod can get requests for, or nothing.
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

// keepBusiestNames limits the room that a model takes in a Lease. The autoscaler counts the requests for the other names as if
// any server could answer them.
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

// accept returns the load of the model in the report of a data plane, without the Pods of other models.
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
	l.Survey, l.Evidence = m.acceptSurvey(loads), m.evidenceIn(loads)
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
