package fleet

import (
	"encoding/json"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/uuid"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/nodes"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/demand/exchange"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/names"
)

const (
	qwen    = "ModelServing/ai/qwen"
	service = "Service/ai/qwen/8000"
	direct  = "ModelServing/ai/qwen/8000"
)

var llm = types.NamespacedName{Namespace: "ai", Name: "llm"}

// bed has the Gateways llm and second, which route to the model qwen, and foreign, which does not. llm has the data planes a and b.
type bed struct {
	*testing.T
	*View
	cache      *kubetest.Cache
	pods       []*corev1.Pod
	servings   []*workloadv1alpha1.ModelServing
	last       *podreport.Report
	queue      balancing.Queue
	versions   *balancing.Versions
	ranks      *balancing.Ranks
	autoscaled sets.Set[string]
}

func run(t *testing.T, test func(*bed)) {
	synctest.Test(t, func(t *testing.T) {
		b := &bed{T: t, cache: new(kubetest.Cache).Put(&corev1.Pod{Namespace: "system", Name: "replica"})}
		b.View = New(b.cache, b.cache, "system", func(string) {})
		b.queue.RequestsPerServer = 8
		b.pods = []*corev1.Pod{server("qwen-0", "10.0.0.1"), server("qwen-1", "10.0.0.2")}
		b.publish()
		b.Lead()
		time.Sleep(ReconnectTime)
		b.start("llm", "a")
		b.start("llm", "b")
		test(b)
	})
}

func readyPod(name string, labels map[string]string) *corev1.Pod {
	return &corev1.Pod{
		Namespace: "ai", Name: name, UID: types.UID(name + "-uid"), Labels: labels,
		Status: corev1.PodStatus{Phase: corev1.PodRunning, Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}},
	}
}

func server(name, ip string) *corev1.Pod {
	pod := readyPod(name, map[string]string{names.LabelModelServing: "qwen", names.LabelEntry: names.EntryValue})
	pod.Status.PodIPs = []corev1.PodIP{{IP: ip}}
	return pod
}

func (b *bed) must(err error) {
	b.Helper()
	if err != nil {
		b.Fatal(err)
	}
}

func (b *bed) expect(what string, want, got any) {
	b.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		b.Errorf("%s (-want +got):\n%s", what, diff)
	}
}

func (b *bed) publish() {
	queue := &balancing.Settings{Queue: b.queue, Ranks: b.ranks, Versions: b.versions}
	result := &translate.Result{Snapshots: map[types.NamespacedName]*ir.Snapshot{}, Gateways: map[types.NamespacedName]*gatewayv1.GatewayStatus{}}
	for name, backends := range map[string][]ir.Backend{
		"llm":     {{Name: service, Model: true, Balancing: queue}},
		"second":  {{Name: service, Model: true, Balancing: queue}, {Name: direct, Model: true}, {Name: direct + "/TCP", Model: true, Protocol: ir.TCP}},
		"foreign": {{Name: "Service/ai/web/80"}},
	} {
		key := types.NamespacedName{Namespace: "ai", Name: name}
		result.Snapshots[key], result.Gateways[key] = &ir.Snapshot{Backends: backends}, &gatewayv1.GatewayStatus{}
	}
	owner := metav1.OwnerReference{APIVersion: workloadv1alpha1.GroupVersion.String(), Kind: "ModelServing", Name: "qwen", Controller: new(true)}
	owned := &corev1.Service{Namespace: "ai", Name: "qwen", OwnerReferences: []metav1.OwnerReference{owner}}
	b.Publish(&input.Resources{Services: []*corev1.Service{owned}, ModelServings: b.servings, Pods: b.pods, AutoscaledModels: b.autoscaled}, result)
}

// start adds a data plane without requests.
func (b *bed) start(gateway, name string) {
	pod := readyPod(name, map[string]string{names.LabelGateway: gateway, names.LabelManagedBy: names.ManagedByGangway})
	b.cache.Put(pod, &coordinationv1.Lease{Namespace: "ai", Name: name, UID: pod.UID})
	b.report(gateway, name, nil)
}

func (b *bed) change(name string, edit func(*corev1.Pod)) {
	pod := &corev1.Pod{}
	b.must(b.cache.Get(b.Context(), types.NamespacedName{Namespace: "ai", Name: name}, pod))
	edit(pod)
	b.cache.Put(pod)
}

func (b *bed) write(name, holder, state string) {
	lease := &coordinationv1.Lease{}
	b.must(b.cache.Get(b.Context(), types.NamespacedName{Namespace: "ai", Name: name}, lease))
	lease.Annotations, lease.Spec.HolderIdentity, lease.Spec.RenewTime = map[string]string{nodes.Annotation: state}, &holder, new(metav1.NowMicro())
	b.cache.Put(lease)
}

func (b *bed) report(gateway, name string, r demand.Report) demand.Advice {
	byModel, advice, err := b.Advise(b.Context(), &exchange.Message{Node: "ai/" + gateway + "/" + name, Report: r})
	b.must(err)
	state, err := json.Marshal(demand.Stored{ByModel: byModel, CanReport: true})
	b.must(err)
	b.write(name, "replica", string(state))
	return advice
}

func (b *bed) total() demand.Total {
	total, err := b.Total(b.Context(), qwen)
	b.must(err)
	return total
}

func (b *bed) servers() *podreport.Report {
	var err error
	b.last, _, err = b.Servers(b.Context(), qwen, llm, b.last)
	b.must(err)
	return b.last
}

// drain begins one of the first Pod.
func (b *bed) drain(since string) (key string) {
	b.pods[0].Annotations = map[string]string{podreport.AnnotationServedUntil: since}
	b.publish()
	return podreport.DrainKey(b.pods[0])
}

func open(n int) demand.Load { return demand.Load{Requests: [demand.Roles]demand.Requests{{Open: n}}} }

func TestOnlyGatewaysThatRouteToAModelReportOnIt(t *testing.T) {
	run(t, func(b *bed) {
		b.start("second", "c")
		b.start("foreign", "d")
		b.report("llm", "a", demand.Report{service: open(1), direct: open(1000), qwen: open(1000)})
		b.report("second", "c", demand.Report{service: open(2), direct: open(4), direct + "/TCP": open(1000)})
		b.expect("advice for a stranger", demand.Advice{}, b.report("foreign", "d", demand.Report{service: open(1000)}))
		sizes := map[string]demand.Size{"": {Slots: 8, Origin: demand.QueueLimit}}
		b.expect("total", demand.Total{Load: open(7), ReplicaSizes: sizes}, b.total())
		b.expect("others of b", []int{1, 6}, b.report("llm", "b", demand.Report{service: open(3)})[service].Others)
		b.expect("others of c", []int{1, 3}, b.report("second", "c", nil)[service].Others)
	})
}

func TestClaimsAndSequencesPassThroughLeases(t *testing.T) {
	run(t, func(b *bed) {
		load := open(2)
		load.Sequences[demand.Main].Open = 9
		load.Claims = []demand.Claim{{Priority: 1, Slots: 5}, {Slots: 4, Server: 1<<63 + 1}}
		b.report("llm", "a", demand.Report{service: load})
		want := demand.BackendAdvice{SlotClaims: [][]demand.Claim{load.Claims, nil}, Own: 1, Others: []int{2}}
		got := b.report("llm", "b", demand.Report{})[service]
		got.Draining = nil
		b.expect("advice", want, got)
		b.expect("sequences", load.Sequences, b.total().Sequences)
	})
}

func TestRequestsByNameAddUpBesideAReportWithoutThem(t *testing.T) {
	run(t, func(b *bed) {
		b.start("second", "c")
		named := open(5)
		named.ByName = map[string]int{"first": 3, "second": 1}
		b.report("llm", "a", demand.Report{service: named})
		b.report("llm", "b", demand.Report{service: named})
		b.report("second", "c", demand.Report{service: open(7)})
		want := open(17)
		want.ByName = map[string]int{"first": 6, "second": 2}
		b.expect("total", want, b.total().Load)
	})
}

func TestTheNamesOfAModelCannotFillTheLeases(t *testing.T) {
	run(t, func(b *bed) {
		load, want := open(10_000), map[string]int{}
		load.ByName = map[string]int{strings.Repeat("a", 250_000): 1000}
		for n := 1; n <= 100; n++ {
			name := strings.Repeat("a", n)
			load.ByName[name] = n
			if n > 100-maxNamesOfModel {
				want[name] = n
			}
		}
		b.report("llm", "a", demand.Report{service: load})
		b.expect("names", want, b.total().ByName)
	})
}

func TestRequestsAreStoredOnlyForAQueueOrAnAutoscaler(t *testing.T) {
	run(t, func(b *bed) {
		stored := func() demand.Report {
			b.publish()
			byModel, _, err := b.Advise(b.Context(), &exchange.Message{Node: "ai/llm/a", Report: demand.Report{service: open(5)}})
			b.must(err)
			return byModel
		}
		b.expect("with a queue", demand.Report{qwen: open(5)}, stored())
		b.queue = balancing.Queue{}
		b.expect("with neither", demand.Report{}, stored())
		b.autoscaled = sets.New(qwen)
		b.expect("with an autoscaler", demand.Report{qwen: open(5)}, stored())
	})
}

func TestALongAnnotationOfAPodCannotFillTheLeases(t *testing.T) {
	run(t, func(b *bed) {
		b.pods[0].Name, b.pods[0].UID = strings.Repeat("a", 63), uuid.NewUUID()
		for since, want := range map[string]int{time.Now().UTC().Format(time.RFC3339): 1, strings.Repeat("9", 250_000): 0} {
			b.drain(since)
			b.expect("drains", want, len(b.report("llm", "a", nil)[service].Draining))
		}
	})
}

func TestMissingReportsAreNamed(t *testing.T) {
	const busy = `{"load":{"` + qwen + `":{"requests":[{"open":5},{}]}},"reportsLoad":true}`
	for name, tc := range map[string]struct {
		fault   func(*bed)
		missing string
		open    int
	}{
		"none":            {func(*bed) {}, "", 6},
		"never reported":  {func(b *bed) { b.write("b", "replica", `{"version":"1","healthy":true,"demand":{"`+qwen+`":"Idle"}}`) }, "has not reported its requests", 1},
		"killed":          {func(b *bed) { b.write("b", "", busy) }, "ai/b is not connected", 1},
		"frozen":          {func(b *bed) { b.write("b", "replica", `{"reportsLoad":true}`) }, "ai/b has stopped reporting", 1},
		"lost replica":    {func(b *bed) { b.write("b", "lost", busy) }, "ai/b is not connected", 1},
		"too large":       {func(b *bed) { b.write("b", "replica", `{"reportsLoad":true,"loadTooLarge":true}`) }, "too large for its Lease", 1},
		"invalid Lease":   {func(b *bed) { b.write("b", "replica", "?") }, "ai/b is not connected", 1},
		"new leader":      {func(b *bed) { b.Lead() }, "to the new control plane leader", 6},
		"leader for long": {func(b *bed) { b.Lead(); time.Sleep(ReconnectTime) }, "", 6},
		"lost node": {func(b *bed) {
			b.change("b", func(pod *corev1.Pod) { pod.Status.Conditions = nil })
		}, "ai/b is not ready", 1},
		"replica cut off": {func(b *bed) {
			replica := &corev1.Pod{Namespace: "system", Name: "cut-off"}
			replica.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionFalse}}
			b.cache.Put(replica)
			b.write("b", replica.Name, busy)
		}, "ai/b is not connected", 1},
		"deleted long ago": {func(b *bed) {
			b.change("b", func(pod *corev1.Pod) { pod.DeletionTimestamp = new(metav1.Now()) })
			time.Sleep(time.Minute)
		}, "", 1},
	} {
		t.Run(name, func(t *testing.T) {
			run(t, func(b *bed) {
				b.report("llm", "a", demand.Report{service: open(1)})
				b.write("b", "replica", busy)
				tc.fault(b)
				got := b.total()
				if got.Requests[demand.Main].Open != tc.open || !strings.Contains(got.Missing, tc.missing) || (got.Missing == "") != (tc.missing == "") {
					b.Errorf("got %+v, want %d open requests and %q", got, tc.open, tc.missing)
				}
				if counted, err := b.missingReports(b.Context()); err != nil || (counted[llm.String()] > 0) != (tc.missing != "") {
					b.Errorf("the metric has the missing reports %v: %v", counted, err)
				}
			})
		})
	}
}

func TestADrainEndsWhenAllDataPlanesConfirmIt(t *testing.T) {
	run(t, func(b *bed) {
		b.expect("at rest", &podreport.Report{}, b.servers())
		key := b.drain("first")
		left := func(n int) demand.Report { return demand.Report{service: {Draining: map[string]int{key: n}}} }
		b.expect("question", map[string][]string{key: {"10.0.0.1"}}, b.report("llm", "a", nil)[service].Draining)
		b.report("llm", "a", left(0))
		b.expect("one answer", &podreport.Report{}, b.servers())

		b.report("llm", "b", left(3))
		busy := &podreport.Report{Draining: map[string]int{key: 3}, Time: time.Now()}
		b.expect("open requests", busy, b.servers())
		time.Sleep(podreport.Renewal - time.Second)
		b.expect("no write yet", busy, b.servers())
		time.Sleep(time.Second)
		b.expect("renewed", time.Now(), b.servers().Time)

		b.write("b", "", `{"reportsLoad":true}`)
		gone := &podreport.Report{Missing: "proxy Pod ai/b is not connected to the control plane", MissingSince: time.Now()}
		b.expect("disconnected", gone, b.servers())
		time.Sleep(time.Minute)
		b.expect("still disconnected", gone, b.servers())
		b.report("llm", "b", nil)
		back := &podreport.Report{Time: time.Now()}
		b.expect("connected again", back, b.servers())
		time.Sleep(time.Minute)
		b.expect("still no answer", back, b.servers())
		b.write("b", "replica", `{}`)
		b.expect("nothing is awaited from a Pod that has never reported", time.Time{}, b.servers().MissingSince)

		b.report("llm", "b", left(0))
		ended := &podreport.Report{Draining: map[string]int{key: 0}}
		b.expect("ended", ended, b.servers())
		b.write("b", "", `{}`)
		b.expect("it stays ended", ended, b.servers())
		b.report("llm", "b", left(0))
		b.drain("second")
		b.expect("the next drain of that Pod", &podreport.Report{}, b.servers())
	})
}

func TestAPodHangsOnlyForAllDataPlanes(t *testing.T) {
	run(t, func(b *bed) {
		hung := demand.Report{service: {Hung: []string{"10.0.0.2:8000", "10.9.9.9:8000", "?"}}}
		b.report("llm", "a", hung)
		b.expect("for one", &podreport.Report{}, b.servers())
		b.report("llm", "b", hung)
		b.expect("for all", &podreport.Report{Hung: []string{"qwen-1/qwen-1-uid"}, Time: time.Now()}, b.servers())
		b.Lead()
		b.expect("for a new leader", &podreport.Report{}, b.servers())
		time.Sleep(ReconnectTime)

		b.pods[0].Status.PodIPs = b.pods[1].Status.PodIPs
		b.publish()
		b.report("llm", "a", hung)
		b.expect("at an address of two Pods", &podreport.Report{}, b.servers())
	})
}

func TestPodsOnTheNetworkOfOneNodeDifferInTheirPorts(t *testing.T) {
	run(t, func(b *bed) {
		b.pods[1].Status.PodIPs = b.pods[0].Status.PodIPs
		for i, port := range []int32{8000, 9000} {
			b.pods[i].Spec.Containers = []corev1.Container{{Ports: []corev1.ContainerPort{{ContainerPort: port}}}}
		}
		key := b.drain("first")
		b.expect("question", map[string][]int32{key: {9000}}, b.report("llm", "a", nil)[service].ForeignPorts)
		for _, server := range []string{"10.0.0.1:9000", "10.0.0.1:9000/1"} {
			for _, plane := range []string{"a", "b"} {
				b.report("llm", plane, demand.Report{service: {Hung: []string{server}}})
			}
			b.expect(server, []string{"qwen-1/qwen-1-uid"}, b.servers().Hung)
		}
	})
}

func TestAPodThatFailsItsProbeCanHang(t *testing.T) {
	run(t, func(b *bed) {
		pod := &gangwaytesting.PodWrapper{Pod: *b.pods[1]}
		pod.Spec.Containers = []corev1.Container{{Name: "server"}}
		expect := func(what string, want ...string) {
			b.pods[1] = pod.DeepCopy()
			b.publish()
			for _, plane := range []string{"a", "b"} {
				b.report("llm", plane, demand.Report{service: {Hung: []string{"10.0.0.2:8000"}}})
			}
			b.expect(what, want, b.servers().Hung)
		}
		pod.Starting(time.Now().Add(-time.Hour)).Ready(time.Now().Add(-time.Minute)).NotReady(time.Now())
		expect("not Ready", "qwen-1/qwen-1-uid")
		pod.Restarted(time.Now())
		expect("restarted")
	})
}
