package life_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/observe"
	"github.com/gangway-serving/gangway/gateway/source"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/internal/wire/revisionerrors"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

const (
	namespace = "default"
	// roundTime is the simulated time between rounds. It is short enough for the autoscaler, which distrusts its load
	// history after a longer gap.
	roundTime = 10 * time.Second
	// quietRounds is the number of rounds without a write after which a model counts as at rest. Together they last
	// longer than a drain or the autoscaler's scale-down delay.
	quietRounds = 12
	maxRounds   = 500
	// crashRounds limits a "rest" step if engines keep crashing, because such a model never comes to rest.
	crashRounds = 60
)

// cluster holds what all models in a life share: the mock API server with its clock, the machines, the control plane
// and the data plane. It also records the first violation, which ends the life.
type cluster struct {
	usesDRA bool
	*store
	// team is nil unless the models share GPUs.
	team *team
	// machines holds the true state of each node, by node name.
	machines map[string]*machine

	kubectl      *kubectl
	observer     *observe.Observer
	controlPlane *cache
	translator   *translate.Translator
	// translated is the store's version at the control plane's last translation. Setting it to 0 forces a new
	// translation.
	translated  int
	translation *translate.Result
	dataPlane   *dataPlane

	// violation is the first invariant violation, or nil. The words before its first colon identify its kind.
	violation error
	// transcript lists the kubectl commands and events that reproduce the life on a real cluster. The tell method
	// appends to it.
	transcript *strings.Builder
}

// world is the simulation of one model behind Gangway's own Gateway. It holds the state of the model's mock Kubernetes
// components, its clients and its manager, and embeds the checker's state. Steps are functions on a world, and round
// advances it. The worlds of all models in a life share one cluster.
type world struct {
	*cluster
	name string
	// peer is the world of the second model, or nil if there is none.
	peer *world

	// isFull is true if the cluster is full, in which case at most podLimit of the model's Pods can have a node.
	isFull     bool
	podLimit   int
	deployment deployment
	pace       pace
	// spreads is true if the scheduler prefers the emptiest node. failsEverywhere is true if every engine startup
	// fails, on any node.
	spreads, failsEverywhere bool
	// crashes counts engine exits by Pod name, but only for engines that have started since crashesSince.
	crashes      map[string]int
	crashesSince time.Time
	// load holds the number of open requests by model name. hasNoRequests is true if there have been no requests for
	// scaleToZero.idleSeconds, and isIdle is true if the route's status lets the model scale to zero.
	load                  map[string]int
	hasNoRequests, isIdle bool
	// openUntil maps each Pod with an open request to the time at which its last request ends.
	openUntil map[types.UID]time.Time
	// chats counts the chat requests that each Pod has received.
	chats map[types.UID]int
	tally revisionerrors.Tally
	// faultyPod is a Pod that passes its probes but fails every request because of its GPU.
	faultyPod types.UID
	// decided holds the route conditions that the control plane's leader has set for schedule windows and, in a team,
	// for scaling to zero and swapping.
	decided []metav1.Condition

	// warnings holds the warnings from the last admission check.
	warnings []validating.Warning

	// planned is the store's version at the manager's last pass, and failedWrites holds the writes that failed in that
	// pass.
	planned      int
	failedWrites []action.Fault
	lastWrite    action.Action
	requeueAt    time.Time
	autoscaler   *autoscaler

	checker
}

func (c *cluster) newWorld(name string) *world {
	return &world{
		cluster: c, name: name, checker: newChecker(),
		load: map[string]int{}, crashes: map[string]int{}, openUntil: map[types.UID]time.Time{}, chats: map[types.UID]int{},
	}
}

func newCluster(k *kubectl) *cluster {
	c := &cluster{
		store:   &store{now: time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC), objects: map[reflect.Type][]client.Object{}},
		kubectl: k, machines: map[string]*machine{}, dataPlane: &dataPlane{}, transcript: &strings.Builder{},
		controlPlane: newCache(source.CacheOptions().DefaultTransform),
		translator:   translate.New(translate.Options{ControllerName: names.GatewayController}),
	}
	c.observer = must(observe.New(c.store))
	c.put(&gatewayv1.GatewayClass{Name: "gangway", Spec: gatewayv1.GatewayClassSpec{ControllerName: names.GatewayController}})
	c.put(&schedulingv1beta1.Queue{Name: "default", Status: schedulingv1beta1.QueueStatus{State: schedulingv1beta1.QueueStateOpen}})
	c.put(&corev1.PersistentVolumeClaim{
		Namespace: namespace, Name: "models",
		Spec:   corev1.PersistentVolumeClaimSpec{AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteMany}},
		Status: corev1.PersistentVolumeClaimStatus{Phase: corev1.ClaimBound},
	})
	return c
}

func (c *cluster) addGateway(name string) {
	c.put(&gatewayv1.Gateway{
		Namespace: namespace, Name: name,
		Spec: gatewayv1.GatewaySpec{GatewayClassName: "gangway", Listeners: []gatewayv1.Listener{{Name: "http", Port: 80, Protocol: gatewayv1.HTTPProtocolType}}},
	})
}

// modelServing returns the model if it is a ModelServing, and nil if it is a VLLMService.
func (w *world) modelServing() *workloadv1alpha1.ModelServing {
	return named[*workloadv1alpha1.ModelServing](w.store, w.name)
}

func (w *world) vllmService() *aiinfrav1alpha1.VLLMService {
	return named[*aiinfrav1alpha1.VLLMService](w.store, w.name)
}

func (w *world) route() *gatewayv1.HTTPRoute {
	return named[*gatewayv1.HTTPRoute](w.store, names.HTTPRoute(w.name))
}

func (w *world) model() client.Object {
	if ms := w.modelServing(); ms != nil {
		return ms
	}
	return w.vllmService()
}

// argument returns the model's name as a kubectl argument, such as "ms/m".
func (w *world) argument() string {
	if w.modelServing() != nil {
		return "ms/" + w.name
	}
	return "vllm/" + w.name
}

func (w *world) conditions() []metav1.Condition {
	if ms := w.modelServing(); ms != nil {
		return ms.Status.Conditions
	}
	return w.vllmService().Status.Conditions
}

func (c *cluster) tell(format string, args ...any) {
	fmt.Fprintf(c.transcript, format+"\n", args...)
}

// round advances the clock by roundTime and lets each part of the cluster act once. It checks the invariants after the
// manager has acted, and again after the Pods have changed.
func (w *world) round() {
	w.now = w.now.Add(roundTime)
	hasPlanned := w.runManager()
	w.checkHold() // This comes first, because checkServers excuses the Pods of a held version.
	w.publish()
	if hasPlanned {
		w.checkReady()
	}
	w.checkPromotedAliases()
	w.checkReplacements()
	w.runPeer()
	w.runNodes()
	w.runKubelets()
	w.schedule()
	w.runDownloads()
	w.runDeployment()
	w.publish()
	w.noteServers()
	w.runClients()
	w.sendChats()
	w.autoscaler.run()
	w.checkWindows()
	w.decideScaleToZero()
	w.runRoleScaling()
}

func (w *world) publish() {
	if w.translated != w.version {
		w.runControlPlane(w.both())
		w.checkNames()
		w.checkSharedNames()
		w.checkServers()
		w.checkDrafts()
	}
}

// rest runs rounds until no object has changed for quietRounds, and then runs the checks that apply to a model at rest.
func (w *world) rest() {
	forecast := w.forecast()
	w.alarm = ""
	for rounds, quiet := 0, 0; quiet < quietRounds && w.violation == nil; rounds++ {
		before := w.version
		w.round()
		quiet++
		if w.version != before {
			quiet = 0
		}
		if crashesNeverRest.Applies(rounds >= crashRounds && w.keepsCrashing()) {
			break
		}
		if rounds == maxRounds {
			w.violate("no rest: objects still change after %d rounds; the manager's last write was %s", rounds, describeAction(w.lastWrite))
		}
	}
	w.checkForecast(forecast)
	w.checkAtRest()
	w.checkChoicesAtRest()
	w.checkWhyNamesNode()
}

// isHealthy reports whether all of the model's Pods are Ready, and nothing would keep new Pods from starting.
func (w *world) isHealthy() bool {
	m := editable(w.model())
	isNotReady := func(p *corev1.Pod) bool { return !isReady(p) || isEvicted(p) }
	return !w.isFull && !w.hasNodeTroubles() && !w.failsEverywhere && !m.neverStarts() && !slices.ContainsFunc(w.pods(), isNotReady)
}
