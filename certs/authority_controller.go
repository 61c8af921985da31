package certs

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/gangway-serving/gangway/internal/pki"
)

// +kubebuilder:rbac:groups=admissionregistration.k8s.io,resources=validatingwebhookconfigurations,resourceNames=gangway-validating,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=admissionregistration.k8s.io,resources=mutatingwebhookconfigurations,resourceNames=gangway-mutating,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups="",namespace=gangway-system,resources=secrets,resourceNames=gangway-webhook-tls,verbs=list;watch;update
// +kubebuilder:rbac:groups="",namespace=gangway-system,resources=secrets,verbs=create

const (
	managedByLabel = "app.kubernetes.io/managed-by"
	managedBy      = "gangway"
)

// authority reconciles the Secret that stores the self-managed CA and serving certificate. Renewals are left to the
// leader. Other replicas issue a certificate only if the Secret has no valid one, which is necessary during a switch
// between modes, when the leader may be a replica that uses cert-manager.
type authority struct {
	reader  client.Reader // a cache of the Secret and the webhook configurations only
	writer  client.Writer
	elected <-chan struct{} // closed when this replica becomes the leader
	secret  client.ObjectKey
	hosts   []string
	policy  Policy
	clock   clock.PassiveClock
}

// Reconcile performs the next step of the certificate rotation. Writing the Secret causes a watch event, which triggers
// the following step.
func (a *authority) Reconcile(ctx context.Context, _ reconcile.Request) (reconcile.Result, error) {
	secret := &corev1.Secret{}
	err := a.reader.Get(ctx, a.secret, secret)
	absent := apierrors.IsNotFound(err)
	if err != nil && !absent {
		return reconcile.Result{}, fmt.Errorf("read Secret %s: %w", a.secret, err)
	}
	if owner := secret.Annotations[pki.CertManagerAnnotation]; owner != "" {
		return reconcile.Result{}, reconcile.TerminalError(fmt.Errorf("secret %s is managed by the cert-manager Certificate %q; "+
			"run with --cert-mode=%s, or delete the Certificate and the Secret", a.secret, owner, CertManager))
	}

	now := a.clock.Now()
	if !isClosed(a.elected) {
		if _, err := parseCertificate(secret.Data, a.hosts[0], now); err == nil {
			return reconcile.Result{RequeueAfter: time.Minute}, nil
		}
	}
	existing, err := readConfigurations(ctx, a.reader)
	if err != nil {
		return reconcile.Result{}, err
	}
	existing = ofInstallation(existing, a.secret.Namespace)
	in := Input{Data: secret.Data, Hosts: a.hosts, Policy: a.policy, Trusted: allTrust(existing, parse(secret.Data).cas)}
	decision := Decide(in, now)
	if decision.Step == Keep {
		return reconcile.Result{RequeueAfter: max(decision.NextCheck.Sub(now), time.Second)}, nil
	}
	data, err := applyStep(decision.Step, in, now)
	if err != nil {
		return reconcile.Result{}, err
	}
	if err := a.write(ctx, secret, absent, data); err != nil {
		return reconcile.Result{}, ignoreStaleCache(err)
	}
	log.FromContext(ctx).Info("Renewed the webhook certificate", "step", decision.Step, "reason", decision.Reason)
	return reconcile.Result{}, nil
}

// write stores data in the Secret, and creates the Secret if absent is true. It returns a conflict error if the Secret
// has changed since it was read.
func (a *authority) write(ctx context.Context, secret *corev1.Secret, absent bool, data map[string][]byte) error {
	secret.Data = data
	if !absent {
		if err := a.writer.Update(ctx, secret); err != nil {
			return fmt.Errorf("update Secret %s: %w", a.secret, err)
		}
		return nil
	}
	secret.Namespace, secret.Name = a.secret.Namespace, a.secret.Name
	secret.Type = corev1.SecretTypeTLS
	secret.Labels = map[string]string{managedByLabel: managedBy}
	if err := a.writer.Create(ctx, secret); err != nil {
		return fmt.Errorf("create Secret %s: %w", a.secret, err)
	}
	return nil
}

// ignoreStaleCache drops Conflict and AlreadyExists errors, which are caused by a stale cache. The watch event that
// updates the cache triggers another reconcile.
func ignoreStaleCache(err error) error {
	return utilerrors.FilterOut(err, apierrors.IsConflict, apierrors.IsAlreadyExists)
}
