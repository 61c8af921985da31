// Package infra deploys the proxy Pods of Gateways. For each Gateway whose GatewayClass names this controller, it
// creates a ServiceAccount, a Secret with the client certificate, a Service, a PodDisruptionBudget and a Deployment,
// all in the Gateway's namespace.
//
// Errors are reported in the Gateway's status and Events, and leave the running Pods as they are.
//
// objects.go builds the objects, and inputs.go reads what they depend on. valkey.go gives each Gateway a user in the
// built-in Valkey. kueue.go moves a Deployment to another Kueue queue. service.go chooses the Service's name.
package infra

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"strings"
	"sync"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/identity"
	"github.com/gangway-serving/gangway/gateway/internal/workqueues"
	"github.com/gangway-serving/gangway/internal/foreignmutations"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/kube/crdwatch"
	"github.com/gangway-serving/gangway/internal/kube/watchscope"
	"github.com/gangway-serving/gangway/internal/pod/runasuser"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/plan/names"
)

// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=gatewayclasses;gateways;listenersets,verbs=list;watch
// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=gateways/finalizers,verbs=update
// +kubebuilder:rbac:groups="",resources=secrets;serviceaccounts;services,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=apps,resources=deployments,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=policy,resources=poddisruptionbudgets,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups="",resources=namespaces,verbs=list;watch
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create;patch
// +kubebuilder:rbac:groups="",resources=configmaps,verbs=get;list;watch
// +kubebuilder:rbac:groups="",namespace=gangway-system,resources=pods,verbs=get

// Options configures the controller that deploys proxy Pods.
type Options struct {
	// ControllerName selects the GatewayClasses that this controller manages.
	ControllerName gatewayv1.GatewayController
	// Namespace is the control plane's namespace. The ConfigMaps with GatewayClass parameters must be in this
	// namespace, because their authors choose the image that runs in all namespaces.
	Namespace string
	// ControlPlaneAddress is the HOST:PORT at which proxy Pods connect to the control plane.
	ControlPlaneAddress string
	// Identity issues the proxy Pods' certificates.
	Identity *identity.Identity
	// Defaults provides the parameters that a GatewayClass does not set. See DefaultParameters.
	Defaults Parameters
	// Pod is the name of the control plane's own Pod. If no image is configured, the proxy Pods use this Pod's image.
	Pod string
	// Report is called after each attempt to update a Gateway's proxy Pods. problem says why they are not up to date,
	// or is empty. invalidParameters is true if the Gateway's parametersRef is the cause.
	Report func(gateway *gatewayv1.Gateway, problem string, invalidParameters bool)
}

// userError is an error that retrying cannot fix. It persists until an object changes.
type userError struct {
	message string
	// inParameters is true if the Gateway's parametersRef is the cause.
	inParameters bool
}

func (e userError) Error() string { return e.message }

// reconciler creates and updates the objects that run each Gateway's proxy Pods. It runs only on the leader.
type reconciler struct {
	Options
	gateways client.Reader // cache of Gateways, GatewayClasses and namespaces
	owned    client.Reader // cache of the data plane objects, and of the ConfigMaps in the control plane's namespace
	live     client.Reader
	writer   client.Client
	admitted *foreignmutations.Tracker
	recorder events.EventRecorder
	// successors maps a successorKey to the configuration of a Deployment that is being recreated.
	successors sync.Map
}

// kinds returns an empty list for each kind of object that dataPlane.objects returns.
func kinds() []client.ObjectList {
	return []client.ObjectList{
		&appsv1.DeploymentList{}, &policyv1.PodDisruptionBudgetList{}, &corev1.ServiceList{}, &corev1.SecretList{}, &corev1.ServiceAccountList{},
	}
}

// SetupWithManager registers the controller. The manager's scheme must include the Kubernetes and Gateway API types.
func SetupWithManager(mgr ctrl.Manager, opts Options) error {
	// Select by the managed-by label too, because other Gateway implementations use the same Gateway API labels, and
	// their objects are also owned by a Gateway.
	ofDataPlanes, err := labels.Parse(names.LabelGatewayClass + "," + names.LabelManagedBy + "=" + names.ManagedByGangway)
	if err != nil {
		return fmt.Errorf("select the data plane objects: %w", err)
	}
	ofProxyPods, err := labels.Parse(names.LabelGatewayClass)
	if err != nil {
		return fmt.Errorf("select the Leases of proxy Pods: %w", err)
	}
	owned, err := watchscope.Of(mgr).NewCacheFor(mgr, cache.Options{
		DefaultLabelSelector: ofDataPlanes,
		DefaultTransform:     cache.TransformStripManagedFields(),
		ByObject: map[client.Object]cache.ByObject{
			&corev1.ConfigMap{}:     {Label: labels.Everything(), Namespaces: map[string]cache.Config{opts.Namespace: {}}},
			&coordinationv1.Lease{}: {Label: ofProxyPods},
		},
	})
	if err != nil {
		return fmt.Errorf("create the data plane cache: %w", err)
	}
	if err := mgr.Add(owned); err != nil {
		return fmt.Errorf("add the data plane cache: %w", err)
	}
	r := &reconciler{
		Options: opts, gateways: mgr.GetCache(), owned: owned, live: mgr.GetAPIReader(), writer: mgr.GetClient(),
		recorder: mgr.GetEventRecorder("gangway-gateway"), admitted: foreignmutations.NewTracker(),
	}
	all := handler.EnqueueRequestsFromMapFunc(r.allGateways)
	b := ctrl.NewControllerManagedBy(mgr).Named("gateway-infra").WithOptions(workqueues.Infrastructure.Options()).
		WatchesRawSource(crdwatch.Kind(mgr, &gatewayv1.Gateway{}, &handler.EnqueueRequestForObject{}, predicate.GenerationChangedPredicate{})).
		WatchesRawSource(r.crdUpgrades(mgr)).
		WatchesRawSource(crdwatch.Kind(mgr, &gatewayv1.GatewayClass{}, all, predicate.GenerationChangedPredicate{})).
		WatchesRawSource(crdwatch.Kind(mgr, &gatewayv1.ListenerSet{}, handler.EnqueueRequestsFromMapFunc(ofListenerSet))).
		WatchesRawSource(source.Kind[client.Object](owned, &corev1.ConfigMap{}, all)).
		WatchesRawSource(source.Kind[client.Object](owned, &coordinationv1.Lease{}, handler.EnqueueRequestsFromMapFunc(r.ofLease),
			predicate.Funcs{UpdateFunc: r.auditReportChanged})).
		WatchesRawSource(source.Kind[client.Object](owned, &corev1.Pod{}, handler.EnqueueRequestsFromMapFunc(r.ofQueuedPod))).
		Watches(&corev1.ConfigMap{}, handler.EnqueueRequestsFromMapFunc(r.ofConfigMap), builder.OnlyMetadata).
		Watches(&corev1.Namespace{}, handler.EnqueueRequestsFromMapFunc(r.ofNamespace), builder.WithPredicates(predicate.AnnotationChangedPredicate{})).
		WatchesRawSource(source.Channel(opts.Identity.Changes(), all))
	owner := handler.EnqueueRequestForOwner(mgr.GetScheme(), mgr.GetRESTMapper(), &gatewayv1.Gateway{}, handler.OnlyControllerOwner())
	for _, object := range (dataPlane{gateway: &gatewayv1.Gateway{}}).objects() {
		b = b.WatchesRawSource(source.Kind(owned, object, workqueues.AtOnce(owner)))
	}
	if err := b.Complete(r); err != nil {
		return fmt.Errorf("create the data plane controller: %w", err)
	}
	return setUpValkey(mgr, owned, opts.Namespace)
}

// crdUpgrades returns a source of all Gateways after an upgrade of their CRD, which can change them without a new
// generation.
func (r *reconciler) crdUpgrades(mgr ctrl.Manager) source.Source {
	return source.Func(func(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
		return crdwatch.RefreshAfterUpgrade(ctx, mgr, "gateways."+gatewayv1.GroupName, &gatewayv1.Gateway{}, func() {
			for _, request := range r.allGateways(ctx, nil) {
				queue.Add(request)
			}
		})
	})
}

// Reconcile applies the objects that run a Gateway's proxy Pods, and deletes the objects that are no longer needed.
// When the Gateway is deleted, the garbage collector removes them.
func (r *reconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	gateway := &gatewayv1.Gateway{}
	if err := r.gateways.Get(ctx, req.NamespacedName, gateway); err != nil || !gateway.DeletionTimestamp.IsZero() {
		r.forgetSuccessors(req.NamespacedName)
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	class := &gatewayv1.GatewayClass{}
	err := r.gateways.Get(ctx, client.ObjectKey{Name: string(gateway.Spec.GatewayClassName)}, class)
	switch {
	case apierrors.IsNotFound(err):
		// Keep the proxy Pods: a GatewayClass that was deleted by mistake must not stop its Gateways' traffic.
		return reconcile.Result{}, nil
	case err != nil:
		return reconcile.Result{}, fmt.Errorf("read GatewayClass %s: %w", gateway.Spec.GatewayClassName, err)
	case class.Spec.ControllerName != r.ControllerName:
		return reconcile.Result{}, r.deleteExcept(ctx, gateway, "")
	}
	if err := r.Identity.Ready(nil); err != nil {
		r.Report(gateway, err.Error(), false)
		return reconcile.Result{}, nil // Identity.Changes triggers a reconcile once the CA is ready.
	}
	renewAt, err := r.run(ctx, gateway, class)
	if errors.Is(ctx.Err(), context.Canceled) {
		return reconcile.Result{}, nil // The control plane is shutting down, which is not a problem with the Gateway. The next leader continues.
	}
	if apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) {
		return reconcile.Result{}, nil // The namespace is being deleted, so the Gateway will be too.
	}
	next := reconcile.Result{}
	if !renewAt.IsZero() {
		next.RequeueAfter = max(time.Until(renewAt), time.Minute)
	}
	if r.hasProxyPod(ctx, gateway, kueue.IsGated) {
		next.RequeueAfter = recheckQueue
	}
	if err == nil {
		r.Report(gateway, "", false)
		return next, nil
	}
	message, byUser := eventNote(err), userError{}
	r.recorder.Eventf(gateway, nil, corev1.EventTypeWarning, "DataPlaneNotUpdated", "UpdateDataPlane", "%s", message)
	isByUser := errors.As(err, &byUser)
	r.Report(gateway, message, byUser.inParameters)
	if isByUser {
		return next, nil // A retry would fail, too.
	}
	return reconcile.Result{}, err
}

// eventNote returns an error's message, truncated to the length that the API server accepts in an Event. Conditions
// allow longer messages.
func eventNote(err error) string {
	const limit = 1024
	if message := err.Error(); len(message) > limit {
		return strings.ToValidUTF8(message[:limit-3], "") + "..."
	}
	return err.Error()
}

// run applies the objects that run a Gateway's proxy Pods. It returns the time at which their certificate must be
// renewed, or the zero time after some errors.
func (r *reconciler) run(ctx context.Context, gateway *gatewayv1.Gateway, class *gatewayv1.GatewayClass) (time.Time, error) {
	for kind, name := range map[string]string{"Gateway": gateway.Name, "GatewayClass": class.Name} {
		if len(name) > names.MaxLength {
			return time.Time{}, userError{message: fmt.Sprintf("the name of %s %s is %d characters long, but the labels of its proxy Pods are limited to %d; "+
				"create one with a shorter name", kind, name, len(name), names.MaxLength)}
		}
	}
	name := names.DataPlane(gateway.Name, class.Name)
	secret, certificate, renewAt, err := r.certificate(ctx, r.owned, gateway, name)
	if err == nil && !bytes.Equal(certificate[corev1.TLSCertKey], secret.Data[corev1.TLSCertKey]) {
		// The last reconcile may have stored a new certificate that is not in the cache yet.
		secret, certificate, renewAt, err = r.certificate(ctx, r.live, gateway, name)
	}
	if err != nil {
		return time.Time{}, err
	}
	d := dataPlane{gateway: gateway, controlPlaneAddress: r.ControlPlaneAddress, certificate: certificate, secretUID: secret.UID}
	d.auditDestination = auditlog.DecodeDestination(secret.Data[auditlog.ConfirmedKey])
	if err := r.createSuccessor(ctx, gateway, name); err != nil {
		return renewAt, cmp.Or(r.renewSecret(ctx, d, secret), err)
	}
	if d.parameters, err = r.parameters(ctx, gateway, class); err == nil {
		d.listenerSets, err = r.listenerSets(ctx, gateway)
	}
	if err != nil {
		var auditErr error
		if byUser, _ := errors.AsType[userError](err); byUser.inParameters {
			auditErr = r.enforceAuditLog(ctx, &d, class)
		}
		if err := errors.Join(auditErr, r.renewSecret(ctx, d, secret)); err != nil {
			return time.Time{}, err
		}
		return renewAt, err
	}
	namespace := &corev1.Namespace{}
	if err := r.gateways.Get(ctx, client.ObjectKey{Name: gateway.Namespace}, namespace); err != nil {
		return time.Time{}, fmt.Errorf("read namespace %s: %w", gateway.Namespace, err)
	}
	d.user = runasuser.In(namespace)
	d.parameters.Resources, err = r.withoutDefaultDevices(ctx, gateway.Namespace, d.parameters.Resources)
	if err != nil {
		return time.Time{}, err
	}
	if err := r.assignValkeyUser(ctx, &d, secret); err != nil {
		return time.Time{}, err
	}
	if err := r.stageAuditLog(ctx, &d); err != nil {
		return time.Time{}, err
	}
	var errs []error
	for _, object := range d.objects() {
		if service, isService := object.(*corev1.Service); isService {
			errs = append(errs, r.applyService(ctx, gateway, service))
		} else {
			errs = append(errs, r.apply(ctx, gateway, object))
		}
	}
	if err := errors.Join(errs...); err != nil {
		return time.Time{}, err
	}
	deployment := &appsv1.Deployment{}
	if err := r.owned.Get(ctx, client.ObjectKey{Namespace: gateway.Namespace, Name: name}, deployment); client.IgnoreNotFound(err) != nil {
		return time.Time{}, fmt.Errorf("read Deployment %s: %w", name, err)
	}
	if err := r.leaveObsoleteQueue(ctx, d, deployment); err != nil {
		return renewAt, err
	}
	if deployment.Status.AvailableReplicas == 0 {
		// Until a new Pod is available, the proxy Pods of a previous GatewayClass keep running. The Deployment's status
		// change starts another reconcile.
		return renewAt, stalled(deployment)
	}
	return renewAt, cmp.Or(r.deleteExcept(ctx, gateway, name), stalled(deployment))
}

// certificate returns the proxy Pods' Secret, which is empty if it does not exist, and the certificate files that the
// Secret should contain until renewAt.
func (r *reconciler) certificate(ctx context.Context, from client.Reader, gateway *gatewayv1.Gateway, name string) (
	secret *corev1.Secret, files map[string][]byte, renewAt time.Time, err error,
) {
	secret = &corev1.Secret{}
	if err := from.Get(ctx, client.ObjectKey{Namespace: gateway.Namespace, Name: name}, secret); client.IgnoreNotFound(err) != nil {
		return nil, nil, time.Time{}, fmt.Errorf("read Secret %s: %w", name, err)
	}
	files, renewAt, err = r.Identity.DataPlane(client.ObjectKeyFromObject(gateway), secret.Data)
	return secret, files, renewAt, err
}

// stalled returns an error that says why a Deployment's rollout is stuck, for example because a PriorityClass does not
// exist. It returns nil if the rollout is not stuck.
func stalled(d *appsv1.Deployment) error {
	if s := &d.Status; s.ObservedGeneration != d.Generation || s.Replicas > 0 && s.UpdatedReplicas == s.Replicas {
		return nil
	}
	var err error
	for _, c := range d.Status.Conditions {
		switch {
		case c.Type == appsv1.DeploymentReplicaFailure && c.Status == corev1.ConditionTrue:
			return userError{message: fmt.Sprintf("Deployment %s cannot create Pods: %s", d.Name, c.Message)}
		case c.Type == appsv1.DeploymentProgressing && c.Status == corev1.ConditionFalse:
			err = userError{message: fmt.Sprintf("the new Pods of Deployment %s are not becoming ready; check their Events and logs", d.Name)}
		}
	}
	return err
}

// renewSecret updates only the Secret of existing proxy Pods, so that their certificate is still renewed while the
// other objects cannot be applied. The Pods keep running while their parameters are invalid.
func (r *reconciler) renewSecret(ctx context.Context, d dataPlane, existing *corev1.Secret) error {
	if !metav1.IsControlledBy(existing, d.gateway) {
		return nil
	}
	d.valkeyPassword = passwordIn(existing)
	secret := d.secret()
	files := maps.Clone(existing.Data)
	delete(files, auditlog.ConfirmedKey)
	maps.Copy(files, secret.Data)
	secret.Data = files
	return r.apply(ctx, d.gateway, secret)
}

// deleteExcept deletes the Gateway's data plane objects, except for the objects with the given name and the Service
// named prefixedServiceName(name). Objects with another name were created for a previous GatewayClass.
func (r *reconciler) deleteExcept(ctx context.Context, gateway *gatewayv1.Gateway, name string) error {
	for _, list := range kinds() {
		if err := r.owned.List(ctx, list, client.InNamespace(gateway.Namespace), client.MatchingLabels{names.LabelGateway: gateway.Name}); err != nil {
			return fmt.Errorf("list the objects of Gateway %s: %w", gateway.Name, err)
		}
		err := meta.EachListItem(list, func(item runtime.Object) error {
			object := item.(client.Object)
			if object.GetName() == name || object.GetName() == prefixedServiceName(name) || !metav1.IsControlledBy(object, gateway) {
				return nil
			}
			uid := object.GetUID()
			return client.IgnoreNotFound(r.writer.Delete(ctx, object, client.Preconditions{UID: &uid}))
		})
		if err != nil {
			return fmt.Errorf("delete the objects that a previous GatewayClass created for Gateway %s: %w", gateway.Name, err)
		}
	}
	return nil
}
