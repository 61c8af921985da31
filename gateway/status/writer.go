// Package status writes the status of GatewayClasses, Gateways, routes and policies.
//
// The conditions come from gateway/translate. This package adds what depends on the cluster's state: a Gateway's
// addresses, whether its proxy Pods have its configuration, and the time of each transition. It also stores the
// decisions of gateway/internal/scaletozero, so that a route's status has a single writer. Only the leader writes.
package status

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/lru"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/internal/fleet"
	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/gateway/internal/scaletozero"
	"github.com/gangway-serving/gangway/gateway/internal/workqueues"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/kube/modelautoscalers"
	"github.com/gangway-serving/gangway/internal/kube/watchscope"
	"github.com/gangway-serving/gangway/plan/names"
)

// Options configure a Writer.
type Options struct {
	// ControllerName identifies this controller in GatewayClasses and in the status entries of routes.
	ControllerName gatewayv1.GatewayController
	// Namespace is the control plane's namespace, which contains the parameters of GatewayClasses.
	Namespace string
	// ReplicasArePods is true if the control plane replicas that hold the proxy Pods' Leases are Pods in Namespace.
	ReplicasArePods bool
	// SkipNameValidation allows several Writers in one process, for tests.
	SkipNameValidation bool
}

// Writer writes the status from the last published translation to the cluster.
type Writer struct {
	loads   *fleet.View
	options Options
	client  client.Client
	live    client.Reader
	// dataPlanes caches the proxy Pods with their Leases and Services, and the ConfigMaps with the parameters of
	// GatewayClasses.
	dataPlanes cache.Cache
	gateways   workqueues.Trigger
	// modelRoutes triggers reconcileModel for a model's HTTPRoute.
	modelRoutes workqueues.Trigger
	scaleToZero *scaletozero.Loop
	shared      []*sharedStatusKind
	// checked caches the results of describeUnknownFields.
	checked *lru.Cache

	// schemas caches the results of unknownSchemaOf by CRD name. It has its own mutex, which is held while a CRD is read.
	schemasMu sync.Mutex
	schemas   map[string]unknownSchema

	mu      sync.Mutex
	result  *translate.Result
	history history
	// counting contains, by Gateway, the counts of attached routes whose write is being postponed.
	counting       map[types.NamespacedName]*pendingRouteCounts
	infrastructure map[types.NamespacedName]infrastructure
	lags           map[types.NamespacedName]lag
	auditHistories map[types.NamespacedName]*auditHistory
}

// SetupWithManager adds a Writer to the manager. Each kind has its own work queue, so that kinds do not wait for each
// other.
func SetupWithManager(mgr ctrl.Manager, o Options) (*Writer, error) {
	// Use a separate cache with a label selector. The manager's cache would contain all Leases, including node Leases,
	// which change every 10 seconds.
	ofGateways, err := labels.NewRequirement(gatewayv1.GatewayNameLabelKey, selection.Exists, nil)
	if err != nil {
		return nil, err
	}
	dataPlanes, err := watchscope.Of(mgr).NewCacheFor(mgr, cache.Options{
		DefaultLabelSelector: labels.NewSelector().Add(*ofGateways), DefaultTransform: cache.TransformStripManagedFields(),
		ByObject: map[client.Object]cache.ByObject{
			&corev1.ConfigMap{}: {Label: labels.Everything(), Namespaces: map[string]cache.Config{o.Namespace: {}}},
		},
	})
	if err != nil {
		return nil, fmt.Errorf("create the data plane cache: %w", err)
	}
	if err := mgr.Add(onAllReplicas{dataPlanes.Start}); err != nil {
		return nil, err
	}
	w := &Writer{
		options: o, client: mgr.GetClient(), live: mgr.GetAPIReader(), dataPlanes: dataPlanes, shared: sharedKinds(), checked: lru.New(maxChecked),
		counting: map[types.NamespacedName]*pendingRouteCounts{}, infrastructure: map[types.NamespacedName]infrastructure{},
		lags: map[types.NamespacedName]lag{}, auditHistories: map[types.NamespacedName]*auditHistory{}, schemas: map[string]unknownSchema{},
	}
	var replicas client.Reader
	if o.ReplicasArePods {
		replicas = w.live
	}
	w.loads = fleet.New(dataPlanes, replicas, o.Namespace, func(model string) { w.modelRoutes.Add(modelbackends.RouteOf(model)) })
	watcher, err := watchscope.NewClient(mgr)
	if err != nil {
		return nil, fmt.Errorf("create the client for model swapping: %w", err)
	}
	w.scaleToZero = scaletozero.New(w.loads, modelautoscalers.Indexed(mgr.GetCache()), watcher, ownRoutes{w}, mgr.GetEventRecorder("gangway-gateway"))
	if err := w.addControllers(mgr); err != nil {
		return nil, err
	}
	if err := mgr.Add(manager.RunnableFunc(func(ctx context.Context) error { return w.followUpgrades(ctx, mgr) })); err != nil {
		return nil, err
	}
	return w, nil
}

// Publish gives the Writer the result of a translation, and is called on all replicas. versions contains the version of
// each Gateway's published configuration. A Gateway has no version if its configuration could not be built.
func (w *Writer) Publish(result *translate.Result, versions map[types.NamespacedName]string) {
	w.mu.Lock()
	last := w.result
	w.result = result
	w.history.add(last, result, versions)
	w.mu.Unlock()

	for _, model := range w.scaleToZero.Publish(result) {
		w.modelRoutes.Add(modelbackends.RouteOf(model))
	}
	w.triggerGateways(result)
	if last != nil {
		w.triggerShared(last, result)
	}
}

func (w *Writer) triggerGateways(result *translate.Result) {
	for name := range result.Gateways {
		w.gateways.Add(name)
	}
}

// triggerShared triggers a reconcile for each route, policy and InferencePool whose translated status has changed.
func (w *Writer) triggerShared(last, result *translate.Result) {
	byKind := map[string]*sharedStatusKind{}
	for _, kind := range w.shared {
		byKind[kind.name] = kind
	}
	// If only endpoints have changed, both results share the same map of route statuses.
	if reflect.ValueOf(last.Routes).Pointer() != reflect.ValueOf(result.Routes).Pointer() {
		for _, name := range changed(last.Routes, result.Routes, func(a, b gatewayv1.RouteParentStatus) bool {
			return a.ParentRef == b.ParentRef && slices.Equal(a.Conditions, b.Conditions)
		}) {
			byKind[name.Kind].Add(name.NamespacedName)
		}
	}
	sameAncestor := func(a, b gatewayv1.PolicyAncestorStatus) bool {
		return slices.Equal(a.Conditions, b.Conditions) && (a.AncestorRef == b.AncestorRef || reflect.DeepEqual(a.AncestorRef, b.AncestorRef))
	}
	for _, name := range changed(last.Policies, result.Policies, sameAncestor) {
		byKind[name.Kind].Add(name.NamespacedName)
	}
	for _, name := range changed(last.BackendTLSPolicies, result.BackendTLSPolicies, sameAncestor) {
		byKind[policies.BackendTLSPolicy].Add(name)
	}
	for _, name := range changed(last.InferencePools, result.InferencePools, func(a, b gatewayv1.RouteParentStatus) bool {
		return a.ParentRef == b.ParentRef && slices.Equal(a.Conditions, b.Conditions)
	}) {
		byKind[kindPool].Add(name)
	}
}

// changed returns the keys whose values differ between the last and next maps. It compares values with the function
// named same, which may return false for values that are equal but come from different objects.
func changed[K comparable, V any](last, next map[K][]V, same func(a, b V) bool) []K {
	var keys []K
	for key, value := range next {
		if !slices.EqualFunc(last[key], value, same) {
			keys = append(keys, key)
		}
	}
	for key := range last {
		if _, exists := next[key]; !exists {
			keys = append(keys, key)
		}
	}
	return keys
}

// observedGeneration returns the generation that an object's translated conditions refer to, which is the same for all
// of them. It returns 0 if there are no conditions.
func observedGeneration(conditions []metav1.Condition) int64 {
	if len(conditions) == 0 {
		return 0
	}
	return conditions[0].ObservedGeneration
}

// optionalConditions are the condition types that this controller sets only sometimes, and removes when they no longer
// apply.
var optionalConditions = sets.New(
	string(gatewayv1.GatewayConditionInsecureFrontendValidationMode), string(gatewayv1.ListenerConditionOverlappingTLSConfig),
	string(gatewayv1.RouteConditionResolvedRefs), string(gatewayv1.RouteConditionPartiallyInvalid), conditions.IgnoredFields,
	conditions.DataPlanesBehind, conditions.DetachedGuard, conditions.StoreUnavailable, conditions.Slots, names.ConditionEnvoy,
	conditions.Closed, conditions.Shadowed, conditions.FallbackResolved, conditions.UsageAtRisk, conditions.UnpricedModels, conditions.UnmatchedPrices,
	conditions.GuardsDiffer, conditions.AuditLogReady, conditions.AuditRecordsLost, conditions.SharedCaches, conditions.ParametersIgnored,
)

// mergeConditions returns the current conditions with this controller's conditions updated to next. A transition time
// changes only if the condition's status does. Conditions of other controllers keep their values and order, because
// otherwise the controllers would keep undoing each other's changes.
func mergeConditions(current, next []metav1.Condition) []metav1.Condition {
	result := slices.DeleteFunc(slices.Clone(current), func(c metav1.Condition) bool {
		return optionalConditions.Has(c.Type) && meta.FindStatusCondition(next, c.Type) == nil
	})
	for _, c := range next {
		meta.SetStatusCondition(&result, c)
	}
	return result
}

// update writes an object's status. A conflict is not an error, because the other client's change will reach the cache
// and trigger the next reconcile.
func (w *Writer) update(ctx context.Context, o client.Object) (written bool, err error) {
	err = w.updateKeepingUnknownFields(ctx, o)
	if apierrors.IsConflict(err) || apierrors.IsNotFound(err) {
		return false, nil
	}
	return err == nil, err
}
