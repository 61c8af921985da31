package status

import (
	"cmp"
	"context"
	"slices"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/gateway/nodes"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
)

// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=gateways,verbs=get;list;watch
// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=gateways/status,verbs=update
// +kubebuilder:rbac:groups=coordination.k8s.io,resources=leases,verbs=list;watch
// +kubebuilder:rbac:groups="",resources=services,verbs=list;watch

func (w *Writer) reconcileGateway(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	name := request.NamespacedName
	g := &gatewayv1.Gateway{}
	if err := w.client.Get(ctx, name, g); err != nil {
		if apierrors.IsNotFound(err) {
			w.forget(name)
		}
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	translated, versions := w.translated(name)
	infrastructure := w.infrastructureOf(name)
	if translated == nil || observedGeneration(translated.Conditions) != g.Generation || !infrastructure.known(g) {
		return reconcile.Result{}, nil // The next translation, or SetInfrastructure, triggers another reconcile.
	}
	services := &corev1.ServiceList{}
	if err := w.dataPlanes.List(ctx, services, ofGateway(name)...); err != nil {
		return reconcile.Result{}, err
	}
	reports, stale, err := w.reports(ctx, name)
	if err != nil {
		return reconcile.Result{}, err
	}
	translated = new(*translated)
	if translated.Conditions, err = w.withUnknownFields(ctx, g, translated.Conditions); err != nil {
		return reconcile.Result{}, err
	}
	lagging, lagDue, err := w.lagConditions(ctx, g)
	if err != nil {
		return reconcile.Result{}, err
	}
	translated.Conditions = slices.Concat(translated.Conditions, lagging)
	d := &dataPlanes{infrastructure, servicesOf(g, services.Items), versions, reports}
	var auditDue time.Duration
	if translated.Conditions, auditDue, err = w.withAuditLog(ctx, g, d, translated.Conditions); err != nil {
		return reconcile.Result{}, err
	}
	programmed := d.programmed(g)
	programmed.Message, err = w.withGatedPods(ctx, name, programmed.Message)
	if err != nil {
		return reconcile.Result{}, err
	}
	next := g.DeepCopy()
	next.Status = d.merge(g, translated, programmed)
	if loss := meta.FindStatusCondition(translated.Conditions, conditions.AuditRecordsLost); loss != nil {
		// Replace the merged condition. A further loss of audit records does not change the condition's status, so
		// merging would keep the transition time of the first loss.
		*meta.FindStatusCondition(next.Status.Conditions, loss.Type) = *loss
	}
	next.Status.Addresses = d.addresses(g)
	next.Status.AttachedListenerSets = translated.AttachedListenerSets
	changes := &changes{}
	changes.add(next, &g.Status, &next.Status)
	if err := w.addListenerSets(ctx, changes, g, d); err != nil {
		return reconcile.Result{}, err
	}
	wait, err := w.write(ctx, name, changes)
	return reconcile.Result{RequeueAfter: cmp.Or(wait, sooner(sooner(stale, lagDue), auditDue))}, err
}

func ofGateway(name types.NamespacedName) []client.ListOption {
	return []client.ListOption{client.InNamespace(name.Namespace), client.MatchingLabels{gatewayv1.GatewayNameLabelKey: name.Name}, client.UnsafeDisableDeepCopy}
}

// translated returns a Gateway's translated status, and the configuration versions that reflect this status. It returns
// nil if the last translation does not include the Gateway.
func (w *Writer) translated(name types.NamespacedName) (status *gatewayv1.GatewayStatus, versions []string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.result == nil || w.result.Gateways[name] == nil {
		return nil, nil
	}
	return w.result.Gateways[name], w.history.since(name, w.history.gateways[name])
}

// reports returns the unexpired reports of a Gateway's proxy Pods, sorted by name. stale is the time until the next
// report expires, or 0 if none will.
func (w *Writer) reports(ctx context.Context, name types.NamespacedName) (reports []*discovery.Report, stale time.Duration, err error) {
	leases := &coordinationv1.LeaseList{}
	if err := w.dataPlanes.List(ctx, leases, ofGateway(name)...); err != nil {
		return nil, 0, err
	}
	for i := range leases.Items {
		r, until, err := nodes.Read(&leases.Items[i])
		if err != nil {
			ctrl.LoggerFrom(ctx).Error(err, "Cannot read the state of a data plane")
			continue
		}
		if !until.IsZero() {
			left := time.Until(until)
			if left <= 0 {
				continue
			}
			stale = sooner(stale, left)
		}
		reports = append(reports, r)
	}
	slices.SortFunc(reports, func(a, b *discovery.Report) int { return cmp.Compare(a.Node, b.Node) })
	return reports, stale, nil
}

// merge returns a Gateway's status with updated conditions and listeners. It is also used for a ListenerSet that is
// passed as a Gateway. state is the Programmed condition to use if the spec is valid.
func (d *dataPlanes) merge(g *gatewayv1.Gateway, translated *gatewayv1.GatewayStatus, state metav1.Condition) gatewayv1.GatewayStatus {
	next := *g.Status.DeepCopy()
	conditions := slices.Clone(translated.Conditions)
	d.rejectInvalidParameters(conditions)
	if meta.FindStatusCondition(conditions, state.Type) == nil {
		conditions = append(conditions, state)
	}
	next.Conditions = mergeConditions(g.Status.Conditions, conditions)
	next.Listeners = slices.Clone(translated.Listeners)
	for i := range next.Listeners {
		l := &next.Listeners[i]
		before := gatewayv1.ListenerStatus{}
		if j := slices.IndexFunc(g.Status.Listeners, func(o gatewayv1.ListenerStatus) bool { return o.Name == l.Name }); j >= 0 {
			before = g.Status.Listeners[j]
		}
		conditions := slices.Clone(l.Conditions)
		if meta.FindStatusCondition(conditions, state.Type) == nil {
			conditions = append(conditions, d.ofListener(state, before.Conditions))
		}
		l.Conditions = mergeConditions(before.Conditions, conditions)
	}
	return next
}
