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
	"github.com/gangway-serving/gangway/internal/wire/turn"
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
)

// world is a cluster with one model behind Gangway's own Gateway.
type world struct {
	*store
	name string
	// peer is nil unless there is a second model.
	peer *world

	// isFull limits the Pods with a node to room.
	isFull     bool
	room       int
	deployment deployment
	// load has the open requests by name. isIdle says that there were none for scaleToZero.idleSeconds.
	load   map[string]int
	isIdle bool
	// answersAt has the Pods with an open request, and when the last one ends.
	answersAt map[types.UID]time.Time
	// turn is stored in the route while the model takes turns with a neighbor.
	turn turn.Turn
	// gaveWay counts how often it has made room for that neighbor.
	gaveWay int

	// warnings are those of the last admission.
	warnings []validating.Warning

	kubectl  *kubectl
	observer *observe.Observer
	// planned is the version of the store in the manager's last pass, and translated that in the last translation.
	planned, translated int
	lastWrite           action.Action
	requeueAt           time.Time
	controlPlane        *cache
	translator          *translate.Translator
	dataPlane           *dataPlane
	autoscaler          *autoscaler

	judge
	// transcript tells a person how to do the same on a cluster.
	transcript *strings.Builder
}

func newWorld(k *kubectl) *world {
	w := &world{
		store:   &store{now: time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC), objects: map[reflect.Type][]client.Object{}},
		kubectl: k, load: map[string]int{}, answersAt: map[types.UID]time.Time{},
		judge: newJudge(), dataPlane: &dataPlane{}, transcript: &strings.Builder{},
		controlPlane: newCache(source.CacheOptions().DefaultTransform),
		translator:   translate.New(translate.Options{ControllerName: names.GatewayController}),
	}
	w.observer = must(observe.New(w.store))
	w.put(&gatewayv1.GatewayClass{ObjectMeta: metav1.ObjectMeta{Name: "gangway"}, Spec: gatewayv1.GatewayClassSpec{ControllerName: names.GatewayController}})
	w.put(&schedulingv1beta1.Queue{ObjectMeta: metav1.ObjectMeta{Name: "default"}, Status: schedulingv1beta1.QueueStatus{State: schedulingv1beta1.QueueStateOpen}})
	w.put(&corev1.Node{
		ObjectMeta: metav1.ObjectMeta{Name: "node-0"},
		Status:     corev1.NodeStatus{Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}},
	})
	w.put(&corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "models"},
		Spec:       corev1.PersistentVolumeClaimSpec{AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteMany}},
		Status:     corev1.PersistentVolumeClaimStatus{Phase: corev1.ClaimBound},
	})
	return w
}

func (w *world) addGateway(name string) {
	w.put(&gatewayv1.Gateway{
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

func (w *world) tell(format string, args ...any) {
	fmt.Fprintf(w.transcript, format+"\n", args...)
}

// round lets each part of the cluster act once, and checks the promises after the manager and after the Pods.
func (w *world) round() {
	w.now = w.now.Add(roundTime)
	hasPlanned := w.runManager()
	w.publish()
	if hasPlanned {
		w.checkReady()
	}
	w.runPeer()
	w.runKubelets()
	w.schedule()
	w.runDownloads()
	w.runDeployment()
	w.publish()
	w.runClients()
	w.autoscaler.run()
	w.runRoleScaling()
}

func (w *world) publish() {
	if w.translated != w.version {
		w.runControlPlane()
		w.translated = w.version
		w.checkNames()
		w.checkSharedNames()
		w.checkServers()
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
		if rounds == maxRounds {
			w.violate("no rest: objects still change after %d rounds; the manager's last write was %s", rounds, describeAction(w.lastWrite))
		}
	}
	w.checkForecast(forecast)
	w.checkAtRest()
	w.checkChoicesAtRest()
}

// isHealthy reports whether all Pods are Ready, and nothing keeps others from starting.
func (w *world) isHealthy() bool {
	m := editable(w.model())
	isNotReady := func(p *corev1.Pod) bool { return !isReady(p) }
	return !w.isFull && !m.neverStarts() && !slices.ContainsFunc(w.pods(), isNotReady)
}
