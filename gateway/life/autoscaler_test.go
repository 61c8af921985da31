package life_test

import (
	"cmp"
	"context"
	"reflect"
	"time"

	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/scaling"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/rolescaling"
)

const maxReplicas, targetRequests, scaleDownDelay = 5, 4, 30 * time.Second

// autoscaler runs the real ModelAutoscaler reconciler for one model. It also acts as the reconciler's Kubernetes client
// and as its source of load data.
type autoscaler struct {
	// Client is nil. It is embedded only to satisfy the interface, because the reconciler calls only the methods that
	// autoscaler defines.
	client.Client
	world      *world
	cache      *cache
	reconciler *scaling.Reconciler
}

// autoscale creates a ModelAutoscaler for the model, unless the model already had one. If what is "role" and the model
// is a ModelServing, the autoscaler scales the last role through a RoleScalingAdapter.
func (w *world) autoscale(what string) {
	if w.autoscaler != nil {
		return
	}
	if ms := w.modelServing(); ms != nil && what == "role" {
		roles := ms.Spec.Template.Roles
		adapter := &gangwayv1alpha1.RoleScalingAdapter{
			Namespace: namespace, Name: w.name,
			Spec: gangwayv1alpha1.RoleScalingAdapterSpec{ModelServing: w.name, Role: roles[len(roles)-1].Name},
		}
		w.tellManifest(adapter)
		w.put(adapter)
	}
	target, _ := w.scaleTarget()
	kind := kindOf(target)
	object := &gangwayv1alpha1.ModelAutoscaler{
		Namespace: namespace, Name: w.name,
		Spec: gangwayv1alpha1.ModelAutoscalerSpec{
			ScaleTargetRef: gangwayv1alpha1.ScaleTargetRef{APIVersion: kind.GroupVersion().String(), Kind: kind.Kind, Name: w.name},
			MinReplicas:    new(int32(1)), MaxReplicas: maxReplicas, TargetRequests: targetRequests,
			ScaleDownDelay: gangwayv1alpha1.PositiveDuration(scaleDownDelay.String()),
		},
	}
	w.tellManifest(object)
	w.put(object)
	w.autoscaler = &autoscaler{world: w, cache: newCache(scaling.Strip)}
	w.autoscaler.elect()
}

// elect simulates a leader election by starting a new reconciler, which has no load history.
func (a *autoscaler) elect() {
	a.reconciler = scaling.NewReconciler(a, a.cache, a, a.world.store, &events.FakeRecorder{}, nil)
}

// editAutoscaler applies change to the spec of the model's ModelAutoscaler. It does nothing if there is no
// ModelAutoscaler.
func (w *world) editAutoscaler(change func(*gangwayv1alpha1.ModelAutoscalerSpec)) {
	if stored := w.autoscaler.object(); stored != nil {
		edited := clone(stored)
		change(&edited.Spec)
		w.tellManifest(edited)
		w.put(edited)
	}
}

// scaleTarget returns a copy of the object that the autoscaler scales, and a pointer to the replicas field of that
// copy.
func (w *world) scaleTarget() (target client.Object, replicas **int32) {
	if adapter := named[*gangwayv1alpha1.RoleScalingAdapter](w.store, w.name); adapter != nil {
		adapter = clone(adapter)
		return adapter, &adapter.Spec.Replicas
	}
	m := editable(clone(w.model()))
	return m.Object, m.replicas
}

// runRoleScaling reconciles the model's RoleScalingAdapter, if there is one, and stores the changes that the manager
// would make.
func (w *world) runRoleScaling() {
	stored := named[*gangwayv1alpha1.RoleScalingAdapter](w.store, w.name)
	if stored == nil {
		return
	}
	d := rolescaling.Compute(w.modelServing(), []gangwayv1alpha1.RoleScalingAdapter{*stored})[0]
	if d.Change != nil {
		ms := clone(w.modelServing())
		ms.Spec.Template.Roles[d.Change.Index].Replicas = &d.Change.To
		if err := w.admit(ms); err != nil {
			d.Reject(err.Error())
		}
	}
	adapter := clone(stored)
	adapter.Spec.Replicas = cmp.Or(adapter.Spec.Replicas, d.Initial)
	adapter.Status.Replicas, adapter.Status.Conditions = d.Replicas, []metav1.Condition{d.Ready}
	if !reflect.DeepEqual(adapter, stored) {
		w.put(adapter)
	}
}

// run updates the autoscaler's cache and reconciles once. It does nothing if a is nil.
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

func (a *autoscaler) Total(context.Context, string) (demand.Total, error) { return a.total(), nil }

// total counts the model's open requests that either reach a server or wait for a cold start.
func (a *autoscaler) total() (total demand.Total) {
	total.ByName = map[string]int{}
	for name, requests := range a.world.load {
		got := a.world.ask(name)
		if got.failure != "" && !got.activates {
			continue
		}
		total.Requests[demand.Main].Open += requests
		if got.restrictedTo != "" {
			total.ByName[got.restrictedTo] += requests
		}
	}
	return total
}

func (a *autoscaler) Get(ctx context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	return a.world.Get(ctx, key, into)
}

// object returns the stored ModelAutoscaler. It returns nil if a is nil or the user has deleted the object.
func (a *autoscaler) object() *gangwayv1alpha1.ModelAutoscaler {
	if a == nil {
		return nil
	}
	return named[*gangwayv1alpha1.ModelAutoscaler](a.world.store, a.world.name)
}

func (a *autoscaler) Status() client.SubResourceWriter { return subresources{world: a.world} }
func (a *autoscaler) SubResource(string) client.SubResourceClient {
	return subresources{world: a.world}
}

// subresources is a mock client for the two subresources that the reconciler uses: the target's scale and the
// ModelAutoscaler's status.
type subresources struct {
	client.SubResourceClient
	world *world
}

func (s subresources) Get(_ context.Context, _, into client.Object, _ ...client.SubResourceGetOption) error {
	scale := into.(*autoscalingv1.Scale)
	target, replicas := s.world.scaleTarget()
	scale.UID, scale.Spec.Replicas = target.GetUID(), **replicas
	return nil
}

func (s subresources) Update(_ context.Context, _ client.Object, opts ...client.SubResourceUpdateOption) error {
	replicas := (&client.SubResourceUpdateOptions{}).ApplyOptions(opts).SubResourceBody.(*autoscalingv1.Scale).Spec.Replicas
	s.world.tell("# The autoscaler sets %d replicas.", replicas)
	target, field := s.world.scaleTarget()
	s.world.checkScaleDown(**field, replicas)
	s.world.checkDelayAfterWindow(**field, replicas)
	*field = &replicas
	s.world.put(target)
	return nil
}

func (s subresources) Patch(_ context.Context, updated client.Object, _ client.Patch, _ ...client.SubResourcePatchOption) error {
	s.world.put(clone(updated))
	return nil
}
