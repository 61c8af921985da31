package life_test

import (
	"context"

	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/scaling"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// autoscaler runs the real reconciler of ModelAutoscalers. It is that reconciler's client, and its source of loads.
type autoscaler struct {
	// Client is nil: the reconciler needs only the methods below.
	client.Client
	world      *world
	cache      *cache
	reconciler *scaling.Reconciler
}

func (w *world) addAutoscaler() {
	kind := kindOf(w.model())
	object := &gangwayv1alpha1.ModelAutoscaler{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: w.name},
		Spec: gangwayv1alpha1.ModelAutoscalerSpec{
			ScaleTargetRef: gangwayv1alpha1.ScaleTargetRef{APIVersion: kind.GroupVersion().String(), Kind: kind.Kind, Name: w.name},
			MinReplicas:    new(int32(1)), MaxReplicas: 5, TargetRequests: 4, ScaleDownDelay: "30s",
		},
	}
	w.tellManifest(object)
	w.put(object)
	a := &autoscaler{world: w, cache: newCache(scaling.Strip)}
	a.reconciler = scaling.NewReconciler(a, a.cache, a, w.store, &events.FakeRecorder{}, nil)
	w.autoscaler = a
}

// run does nothing if a is nil.
func (a *autoscaler) run() {
	if a == nil {
		return
	}
	a.cache.follow(a.world.store, func(o client.Object) bool {
		pod, isPod := o.(*corev1.Pod)
		return !isPod || pod.Spec.NodeName == ""
	})
	must(a.reconciler.Reconcile(context.Background(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(a.world.model())}))
}

// Total counts the requests that reach a server or wait for one.
func (a *autoscaler) Total(context.Context, string) (total demand.Total, _ error) {
	total.ByName = map[string]int{}
	for name, requests := range a.world.load {
		got := a.world.ask(name)
		if got.failure != "" && !got.wakes {
			continue
		}
		total.Requests[demand.Main].Open += requests
		if got.restrictedTo != "" {
			total.ByName[got.restrictedTo] += requests
		}
	}
	return total, nil
}

func (a *autoscaler) Get(ctx context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	return a.world.Get(ctx, key, into)
}

func (a *autoscaler) Status() client.SubResourceWriter { return subresources{world: a.world} }
func (a *autoscaler) SubResource(string) client.SubResourceClient {
	return subresources{world: a.world}
}

// subresources are the scale of the model, and the status of its autoscaler.
type subresources struct {
	client.SubResourceClient
	world *world
}

func (s subresources) Get(_ context.Context, _, into client.Object, _ ...client.SubResourceGetOption) error {
	scale := into.(*autoscalingv1.Scale)
	scale.UID, scale.Spec.Replicas = s.world.model().GetUID(), **editable(s.world.model()).replicas
	return nil
}

func (s subresources) Update(_ context.Context, _ client.Object, opts ...client.SubResourceUpdateOption) error {
	replicas := (&client.SubResourceUpdateOptions{}).ApplyOptions(opts).SubResourceBody.(*autoscalingv1.Scale).Spec.Replicas
	m := editable(clone(s.world.model()))
	*m.replicas = &replicas
	s.world.tell("# The autoscaler sets %d replicas.", replicas)
	s.world.put(m.Object)
	return nil
}

func (s subresources) Patch(_ context.Context, updated client.Object, _ client.Patch, _ ...client.SubResourcePatchOption) error {
	s.world.put(clone(updated))
	return nil
}
