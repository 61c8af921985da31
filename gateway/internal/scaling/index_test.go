package scaling

import (
	"fmt"
	"slices"
	"testing"
	"time"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/kube/modelautoscalers"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

func noError(tb testing.TB, err error) {
	tb.Helper()
	if err != nil {
		tb.Fatal(err)
	}
}

// startCache starts a real informer cache with the transform and the copy behavior that the controller uses.
func startCache(tb testing.TB) cache.Cache {
	c, err := cache.New(server.Config, cache.Options{Scheme: kubetest.Scheme(), DefaultTransform: Strip, DefaultUnsafeDisableDeepCopy: new(true)})
	noError(tb, err)
	stopped := make(chan error, 1)
	go func() { stopped <- c.Start(tb.Context()) }()
	tb.Cleanup(func() { noError(tb, <-stopped) })
	c.WaitForCacheSync(tb.Context())
	return c
}

var apiVersions = map[string]string{
	"ModelServing": "workload.serving.volcano.sh/v1alpha1", "VLLMService": "aiinfra.example.com/v1alpha1", "RoleScalingAdapter": "gangway.dev/v1alpha1",
}

func newAutoscaler(namespace, name, kind, target string) *gangwayv1alpha1.ModelAutoscaler {
	return &gangwayv1alpha1.ModelAutoscaler{
		Namespace: namespace, Name: name,
		Spec: gangwayv1alpha1.ModelAutoscalerSpec{
			ScaleTargetRef: gangwayv1alpha1.ScaleTargetRef{APIVersion: apiVersions[kind], Kind: kind, Name: target}, MaxReplicas: 8, TargetRequests: 10,
		},
	}
}

func newHPA(namespace, name, kind, target string) *autoscalingv2.HorizontalPodAutoscaler {
	return &autoscalingv2.HorizontalPodAutoscaler{
		Namespace: namespace, Name: name,
		Spec: autoscalingv2.HorizontalPodAutoscalerSpec{
			ScaleTargetRef: autoscalingv2.CrossVersionObjectReference{APIVersion: apiVersions[kind], Kind: kind, Name: target}, MaxReplicas: 8,
		},
	}
}

func newAdapter(namespace, name, model, role string) *gangwayv1alpha1.RoleScalingAdapter {
	return &gangwayv1alpha1.RoleScalingAdapter{
		Namespace: namespace, Name: name,
		Spec: gangwayv1alpha1.RoleScalingAdapterSpec{ModelServing: model, Role: role, Replicas: new(int32(1))},
	}
}

func TestIndexFindsTheSameRivalsAsAFullList(t *testing.T) {
	const ms, vllm, role = "ModelServing", "VLLMService", "RoleScalingAdapter"
	ns, elsewhere := server.Namespace(t, nil), server.Namespace(t, nil)
	deleted := newAutoscaler(ns, "a-deleted", ms, "free")
	deleted.Finalizers = []string{"example.com/keep"}
	foreignKind := newHPA(ns, "foreign-kind", ms, "free")
	foreignKind.Spec.ScaleTargetRef.APIVersion = "example.com/v1"
	for _, o := range []client.Object{
		deleted, foreignKind, newAutoscaler(elsewhere, "a", ms, "free"), newHPA(elsewhere, "a", ms, "free"),
		newAdapter(ns, "prefill", "qwen", "prefill"), newAdapter(ns, "decode", "qwen", "decode"), newAdapter(ns, "decode-too", "qwen", "decode"),
		newAdapter(ns, "llama-decode", "llama", "decode"), newAdapter(ns, "llama-prefill", "llama", "prefill"), newHPA(ns, "hpa", role, "llama-decode"),
	} {
		noError(t, server.Client.Create(t.Context(), o))
	}
	noError(t, server.Client.Delete(t.Context(), deleted))

	const hpa = `HorizontalPodAutoscaler "hpa" scales RoleScalingAdapter "llama-decode"`
	cases := []struct{ name, kind, target, rival string }{
		{"b-decode", role, "decode", ""},
		{"c-other-role", role, "prefill", ""},
		{"d-same-role", role, "decode-too", `the older ModelAutoscaler "b-decode" scales RoleScalingAdapter "decode"`},
		{"e-whole-model", ms, "qwen", `the older ModelAutoscaler "b-decode" scales RoleScalingAdapter "decode"`},
		{"f-other-kind", vllm, "qwen", ""},
		{"g-missing-adapter", role, "missing", ""},
		{"h-same-missing-adapter", role, "missing", `the older ModelAutoscaler "g-missing-adapter" scales RoleScalingAdapter "missing"`},
		{"i-role-without-hpa", role, "llama-prefill", ""},
		{"j-model-with-hpa", ms, "llama", hpa},
		{"k-role-with-hpa", role, "llama-decode", hpa},
		{"l-free", ms, "free", ""},
	}
	var created []*gangwayv1alpha1.ModelAutoscaler
	for i, c := range cases {
		created = append(created, newAutoscaler(ns, c.name, c.kind, c.target))
		noError(t, server.Client.Create(t.Context(), created[i]))
	}
	all, err := modelautoscalers.Read(t.Context(), server.Client, ns)
	noError(t, err)
	for name, reader := range map[string]client.Reader{"with index": modelautoscalers.Indexed(startCache(t)), "without index": server.Client} {
		for i, a := range created {
			related, err := modelautoscalers.ReadForAutoscaler(t.Context(), reader, a)
			noError(t, err)
			competitor, err := related.Competitor(t.Context(), reader, a)
			noError(t, err)
			if competitor != cases[i].rival || related.SubjectOf(a) != all.SubjectOf(a) {
				t.Errorf("%s, %s: got %v with rival %q, want %v with rival %q", name, a.Name, related.SubjectOf(a), competitor, all.SubjectOf(a), cases[i].rival)
			}
			isUnrelated := func(other gangwayv1alpha1.ModelAutoscaler) bool {
				return all.SubjectOf(&other).Model != all.SubjectOf(a).Model
			}
			if slices.ContainsFunc(related.Items, isUnrelated) {
				t.Errorf("%s, %s: the result includes autoscalers of other models", name, a.Name)
			}
		}
	}
}

// createAutoscalers fills a new namespace with n autoscalers, each with its own model. Every second autoscaler scales a role
// through an adapter. There is also one unrelated HPA for every five autoscalers.
func createAutoscalers(b *testing.B, n int) (requests []ctrl.Request) {
	namespace := server.Namespace(b, nil)
	for i := range n {
		name := fmt.Sprint("model-", i)
		ms := gangwaytesting.MakeModelServing(name).Namespace(namespace).UID("").Role(gangwaytesting.MakeRole("decode").Obj()).Obj()
		noError(b, server.Client.Create(b.Context(), ms))
		ms.Status.ServingReplicas = 1
		noError(b, server.Client.Status().Update(b.Context(), ms))
		a := newAutoscaler(namespace, name, "ModelServing", name)
		if i%2 == 1 {
			adapter := newAdapter(namespace, name, name, "decode")
			noError(b, server.Client.Create(b.Context(), adapter))
			adapter.Status.Conditions = []metav1.Condition{{
				Type: gangwayv1alpha1.ConditionReady, Status: metav1.ConditionTrue, Reason: gangwayv1alpha1.ReasonScaled, LastTransitionTime: metav1.Now(),
			}}
			noError(b, server.Client.Status().Update(b.Context(), adapter))
			a = newAutoscaler(namespace, name, "RoleScalingAdapter", name)
		}
		if i%5 == 0 {
			noError(b, server.Client.Create(b.Context(), newHPA(namespace, name, "VLLMService", name)))
		}
		noError(b, server.Client.Create(b.Context(), a))
		requests = append(requests, ctrl.Request{NamespacedName: client.ObjectKeyFromObject(a)})
	}
	return requests
}

// BenchmarkPass compares the CPU time of one steady-state pass in namespaces with 25 and with 250 autoscalers. It alternates
// between the two namespaces, so that other load on the machine affects both equally.
func BenchmarkPass(b *testing.B) {
	const passesPerBatch = 250
	namespaces := [2][]ctrl.Request{createAutoscalers(b, 25), createAutoscalers(b, 250)}
	clock := clocktesting.NewFakeClock(time.Now())
	// The first passes write the status. They finish before the second cache starts, so the measured passes write nothing.
	setup := NewReconciler(server.Client, modelautoscalers.Indexed(startCache(b)), loads{}, clock, &events.FakeRecorder{}, nil)
	for _, request := range slices.Concat(namespaces[:]...) {
		_, err := setup.Reconcile(b.Context(), request)
		noError(b, err)
	}
	informers := startCache(b)
	// Like the manager's client, this client reads from a cache.
	cachedClient, err := client.New(server.Config, client.Options{Scheme: kubetest.Scheme(), Cache: &client.CacheOptions{Reader: informers}})
	noError(b, err)

	run := func(name string, reader client.Reader) {
		r := NewReconciler(cachedClient, reader, loads{}, clock, &events.FakeRecorder{}, nil)
		batch := func(b *testing.B, requests []ctrl.Request) time.Duration {
			before := gangwaytesting.CPUTime()
			for i := range passesPerBatch {
				if result, err := r.Reconcile(b.Context(), requests[i%len(requests)]); err != nil || result.RequeueAfter == retryAfter {
					b.Fatalf("the pass failed: %v, %v", result, err)
				}
			}
			return gangwaytesting.CPUTime() - before
		}
		b.Run(name, func(b *testing.B) {
			batch(b, namespaces[1]) // This waits for the informers to sync.
			var small, large time.Duration
			for b.Loop() {
				small += batch(b, namespaces[0])
				large += batch(b, namespaces[1])
			}
			passes := float64(b.N * passesPerBatch)
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(float64(small.Microseconds())/passes, "cpu-µs/pass-of-25")
			b.ReportMetric(float64(large.Microseconds())/passes, "cpu-µs/pass-of-250")
			b.ReportMetric(float64(large)/float64(small), "ratio")
		})
	}
	run("indexed", modelautoscalers.Indexed(informers))
	run("unindexed", informers)
}
