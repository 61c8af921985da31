package infra

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/nodes"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
)

// Replacing a proxy Pod loses the audit records that it cannot export, and a Pod with a wrong endpoint rejects every
// request. A change of the endpoint or its Secret is therefore rolled out in three steps:
//
//  1. The running Pods receive the new destination over xDS, and switch to it once it has accepted an export.
//  2. The Pods report the switch in their Leases. Until all have done so, the Deployment keeps the previous endpoint,
//     but gets all other changes.
//  3. The Deployment gets the new endpoint, and the Pods' Secret gets a copy of the destination for new Pods to fall
//     back to.

// +kubebuilder:rbac:groups=coordination.k8s.io,resources=leases,verbs=list;watch

// annotationAuditDestination marks a Secret that contains a confirmed audit log destination. Without it, the Secret
// would not be updated when the destination is removed, because annotationApplied does not cover data.
const annotationAuditDestination = "gangway.dev/audit-destination"

// auditReport is what a connected proxy Pod has reported about its audit log, as far as the rollout of a new
// destination needs it.
type auditReport struct {
	hasReported, hasAuditLog bool
	destination              string
}

func readAuditReport(lease *coordinationv1.Lease) (_ auditReport, isConnected bool) {
	r, until, err := nodes.Read(lease)
	if err != nil || !until.IsZero() {
		return auditReport{}, false
	}
	return auditReport{r.Load.CanReport, r.Load.AuditLog.Enabled, r.Load.AuditLog.Destination}, true
}

// auditReportChanged reports whether a Lease update matters to the audit log rollout. It returns false for the frequent
// updates that only concern load. A load report can be large, so it is not decoded for a Gateway without an audit log.
func (r *reconciler) auditReportChanged(e event.UpdateEvent) bool {
	if len(r.ofLease(context.Background(), e.ObjectNew)) == 0 {
		return false
	}
	before, wasConnected := readAuditReport(e.ObjectOld.(*coordinationv1.Lease))
	after, isConnected := readAuditReport(e.ObjectNew.(*coordinationv1.Lease))
	return before != after || wasConnected != isConnected
}

// ofLease maps a proxy Pod's Lease to its Gateway, if the Gateway's Deployment has the audit log enabled.
func (r *reconciler) ofLease(ctx context.Context, lease client.Object) []reconcile.Request {
	return r.gatewayIf(ctx, lease, func(d *appsv1.Deployment) bool { return auditTargetOf(&d.Spec.Template.Spec).Endpoint != "" })
}

// stageAuditLog decides which audit log destination the Deployment and the Secret get in this reconcile, and stores the
// decision in d.
func (r *reconciler) stageAuditLog(ctx context.Context, d *dataPlane) error {
	if !d.parameters.hasAuditLog() {
		d.auditDestination = nil
		return nil
	}
	// Read from the API server, because a stale cache could undo a change from the last reconcile.
	name, running, own := client.ObjectKey{Namespace: d.gateway.Namespace, Name: d.meta().Name}, &appsv1.Deployment{}, &corev1.Secret{}
	for _, object := range []client.Object{running, own} {
		if err := r.live.Get(ctx, name, object); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("read the audit log settings of the proxy Pods: %w", err)
		}
	}
	target, headers := auditlog.TargetOf(d.parameters.Settings), &corev1.Secret{}
	if target.Secret != "" {
		if err := r.live.Get(ctx, client.ObjectKey{Namespace: name.Namespace, Name: target.Secret}, headers); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("read Secret %s: %w", target.Secret, err)
		}
	}
	var leases coordinationv1.LeaseList
	if err := r.owned.List(ctx, &leases, client.InNamespace(name.Namespace), client.MatchingLabels(d.selector()), client.UnsafeDisableDeepCopy); err != nil {
		return fmt.Errorf("list the Leases of the proxy Pods: %w", err)
	}
	var reports []auditReport
	for i := range leases.Items {
		if report, isConnected := readAuditReport(&leases.Items[i]); isConnected {
			reports = append(reports, report)
		}
	}
	d.auditDestination = auditlog.DecodeDestination(own.Data[auditlog.ConfirmedKey])
	d.stageAuditDestination(target.WithSecret(string(headers.UID), headers.Data), reports, running)
	return nil
}

// stageAuditDestination confirms the wanted destination once the proxy Pods have switched to it. Until they have, it
// puts the running Deployment's endpoint and Secret back into the parameters.
func (d *dataPlane) stageAuditDestination(wanted auditlog.Destination, reports []auditReport, running *appsv1.Deployment) {
	hasAuditLog := slices.ContainsFunc(reports, func(r auditReport) bool { return r.hasAuditLog })
	isPending := slices.ContainsFunc(reports, func(r auditReport) bool { return !r.hasReported || r.hasAuditLog && r.destination != wanted.ID })
	switch current := auditTargetOf(&running.Spec.Template.Spec); {
	case d.auditDestination != nil && d.auditDestination.ID == wanted.ID:
	case hasAuditLog && !isPending:
		d.auditDestination = &wanted
	case current.Endpoint == "":
		d.auditDestination = nil
	default:
		d.parameters.set(keyAuditEndpoint, current.Endpoint)
		d.parameters.set(keyAuditSecret, current.Secret)
	}
}

// addAuditDestination adds the confirmed audit log destination, if any, to the proxy Pods' Secret.
func (d dataPlane) addAuditDestination(secret *corev1.Secret) {
	if confirmed := d.auditDestination; confirmed != nil {
		secret.Data[auditlog.ConfirmedKey] = confirmed.Encode()
		metav1.SetMetaDataAnnotation(&secret.ObjectMeta, annotationAuditDestination, confirmed.ID)
	}
}

// enforceAuditLog applies the GatewayClass's audit log settings to the running Deployment, and changes nothing else. It
// is used when a Gateway's own parameters are invalid, because the Gateway's owner could otherwise avoid the audit log
// by breaking them.
func (r *reconciler) enforceAuditLog(ctx context.Context, d *dataPlane, class *gatewayv1.GatewayClass) error {
	p, err := ClassParameters(ctx, r.owned, r.Namespace, class, r.Defaults)
	if err != nil {
		return err
	}
	running := &appsv1.Deployment{}
	if err := r.live.Get(ctx, client.ObjectKey{Namespace: d.gateway.Namespace, Name: d.meta().Name}, running); err != nil {
		return client.IgnoreNotFound(err)
	}
	next, err := lastApplied(running)
	if err != nil {
		return fmt.Errorf("read the applied fields of Deployment %s: %w", running.Name, err)
	}
	template, before := &next.Spec.Template, next.Spec.Template.DeepCopy()
	mayHaveOwnSettings := auditlog.HasParameter(p.OfGateways) && auditTargetOf(&template.Spec).Endpoint != ""
	if containers := template.Spec.Containers; mayHaveOwnSettings || len(containers) == 0 || !slices.Contains(containers[0].Command, proxyCommand) {
		return nil
	}
	p.Image, p.Resources = template.Spec.Containers[0].Image, template.Spec.Containers[0].Resources
	d.parameters = p
	if err := r.stageAuditLog(ctx, d); err != nil {
		return err
	}
	removeAuditLog(template)
	d.addAuditLog(template)
	if equality.Semantic.DeepEqual(before, template) {
		return nil
	}
	return r.apply(ctx, d.gateway, next)
}

// lastApplied returns a Deployment with only the fields that this controller has applied.
func lastApplied(running *appsv1.Deployment) (*appsv1.Deployment, error) {
	extracted, err := appsv1ac.ExtractDeployment(running, fieldOwner)
	if err != nil {
		return nil, err
	}
	encoded, err := json.Marshal(extracted)
	if err != nil {
		return nil, err
	}
	applied := &appsv1.Deployment{}
	err = json.Unmarshal(encoded, applied)
	delete(applied.Annotations, annotationApplied)
	return applied, err
}
