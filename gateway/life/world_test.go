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
	// roundTime is short enough for the autoscaler, which distrusts what it has seen before a longer gap.
	roundTime = 10 * time.Second
	// A model is at rest after quietRounds without a write. That is longer than the drains and the delay of the autoscaler.
	quietRounds = 12
	maxRounds   = 500
	// Engines that keep crashing never come to rest, so a rest ends after crashRounds.
	crashRounds = 60
)

// cluster has what all models of a life share.
type cluster struct {
	usesDRA bool
	*store
	// team is nil unless the models share GPUs.
	team *team
	// machines are indexed by the name of the node.
	machines map[string]*machine

	kubectl      *kubectl
	observer     *observe.Observer
	controlPlane *cache
	translator   *translate.Translator
	// translated is the version of the store in the last translation.
	translated  int
	translation *translate.Result
	dataPlane   *dataPlane

	// The words before the colon of a violation identify its kind.
	violation error
	// transcript tells a person how to do the same on a cluster.
	transcript *strings.Builder
}

// world is a cluster as one model behind Gangway's own Gateway sees it.
type world struct {
	*cluster
	name string
	// peer is nil unless there is a second model.
	peer *world

	// isFull limits the Pods with a node to room.
	isFull     bool
	room       int
	deployment deployment
	pace       pace
	// spreads says that the scheduler prefers the emptiest node. With failsEverywhere, each start of an engine fails.
	spreads, failsEverywhere bool
	// crashes counts the exits of engines by the name of the Pod, but only of engines that have started since crashesSince.
	crashes      map[string]int
	crashesSince time.Time
	// load has the open requests by name. hasNoRequests says that there were none for scaleToZero.idleSeconds, and isIdle that
	// the route lets the model sleep.
	load                  map[string]int
	hasNoRequests, isIdle bool
	// answersAt has the Pods with an open request, and when the last one ends.
	answersAt map[types.UID]time.Time
	// chats counts the requests that each Pod has got.
	chats map[types.UID]int
	tally revisionerrors.Tally
	// faultyPod passes its probes and fails every request, because of its GPU.
	faultyPod types.UID
	// decided has the route's conditions for windows and, in a team, for sleep and turns.
	decided []metav1.Condition

	// warnings are those of the last admission.
	warnings []validating.Warning

	// planned is the version of the store in the manager's last pass, and faults are the writes that have failed in that pass.
	planned    int
	faults     []action.Fault
	lastWrite  action.Action
	requeueAt  time.Time
	autoscaler *autoscaler

	judge
}

func (c *cluster) newWorld(name string) *world {
	return &world{
		cluster: c, name: name, judge: newJudge(),
		load: map[string]int{}, crashes: map[string]int{}, answersAt: map[types.UID]time.Time{}, chats: map[types.UID]int{},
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
	c.put(&gatewayv1.GatewayClass{ObjectMeta: metav1.ObjectMeta{Name: "gangway"}, Spec: gatewayv1.GatewayClassSpec{ControllerName: names.GatewayController}})
	c.put(&schedulingv1beta1.Queue{ObjectMeta: metav1.ObjectMeta{Name: "default"}, Status: schedulingv1beta1.QueueStatus{State: schedulingv1beta1.QueueStateOpen}})
	c.put(&corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "models"},
		Spec:       corev1.PersistentVolumeClaimSpec{AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteMany}},
		Status:     corev1.PersistentVolumeClaimStatus{Phase: corev1.ClaimBound},
	})
	return c
}

func (c *cluster) addGateway(name string) {
	c.put(&gatewayv1.Gateway{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name},
		Spec:       gatewayv1.GatewaySpec{GatewayClassName: "gangway", Listeners: []gatewayv1.Listener{{Name: "http", Port: 80, Protocol: gatewayv1.HTTPProtocolType}}},
	})
}

// Either modelServing or vllmService is nil.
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

// argument is the model in a command.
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

// round lets each part of the cluster act once, and checks the promises after the manager and after the Pods.
func (w *world) round() {
	w.now = w.now.Add(roundTime)
	hasPlanned := w.runManager()
	w.checkHold() // This comes first, because checkServers excuses the Pods of a held version.
	w.publish()
	if hasPlanned {
		w.checkReady()
	}
	w.checkPromotedAliases()
	w.checkStandIns()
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
	w.decideSleep()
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

// rest lets rounds pass until nothing changes any more.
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

// isHealthy reports whether all Pods are Ready, and nothing keeps others from starting.
func (w *world) isHealthy() bool {
	m := editable(w.model())
	isNotReady := func(p *corev1.Pod) bool { return !isReady(p) || isEvicted(p) }
	return !w.isFull && !w.hasNodeTroubles() && !w.failsEverywhere && !m.neverStarts() && !slices.ContainsFunc(w.pods(), isNotReady)
}
