package certs

import (
	"context"
	"crypto/x509"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// installer puts a new certificate into use: it adds the CA to the webhook configurations, waits until API
// servers have received it, and then serves the certificate. It runs on all replicas, because during a
// rolling update their certificates can have different CAs.
type installer struct {
	source  source
	reader  client.Reader // a cache of the Secret and the webhook configurations only
	writer  client.Writer
	elected <-chan struct{} // closed when this replica becomes the leader
	policy  Policy
	clock   clock.PassiveClock
	serving *serving

	namespace        string // the namespace of this Gangway installation
	onConfigurations func(existing []client.Object)

	// untrustedAt is the last time that a webhook configuration was seen without the certificate's CA.
	untrustedAt time.Time
	// unusedSince records when each CA in caBundle was first seen to be unused by this replica. The keys are the CAs'
	// DER encodings.
	unusedSince map[string]time.Time
	// reported is the most recently logged reason for rejecting a certificate.
	reported string
}

// Reconcile takes the next step towards serving the source's certificate. Its writes cause watch events, which trigger
// the following step.
func (i *installer) Reconcile(ctx context.Context, _ reconcile.Request) (reconcile.Result, error) {
	now := i.clock.Now()
	data, err := i.source.read(ctx)
	if err != nil {
		return reconcile.Result{}, err
	}
	existing, err := readConfigurations(ctx, i.reader)
	if err != nil {
		return reconcile.Result{}, err
	}
	i.onConfigurations(existing)
	existing = ofInstallation(existing, i.namespace)
	next, invalid := parseCertificate(data, i.serving.host, now)
	i.report(ctx, invalid)

	current := i.serving.certificate()
	var wanted []*x509.Certificate
	for _, c := range []*certificate{next, current} {
		if c != nil {
			wanted = append(wanted, without(c.cas, wanted)...)
		}
	}
	again := i.source.period
	if len(wanted) > 0 {
		unused, nextCheck := i.unused(existing, wanted, now)
		again = sooner(again, nextCheck)
		// A conflict means that the cache is stale. The event that updates the cache triggers another reconcile.
		err = utilerrors.FilterOut(inject(ctx, i.writer, existing, wanted, unused), apierrors.IsConflict)
	}
	if next == nil {
		return reconcile.Result{RequeueAfter: again}, err
	}

	untrusted := checkTrust(existing, next, now)
	if untrusted != nil {
		i.untrustedAt = now
	}
	wait := i.untrustedAt.Add(i.policy.Propagation).Sub(now)
	if wait <= 0 || current == nil || !now.Before(current.pair.Leaf.NotAfter) {
		if i.serving.present(next) {
			leaf := next.pair.Leaf
			log.FromContext(ctx).Info("Serving a new webhook certificate", "serial", leaf.SerialNumber.Text(16), "notAfter", stamp(leaf.NotAfter))
		}
	}
	if wait <= 0 {
		i.serving.markTrusted()
		return reconcile.Result{RequeueAfter: again}, err
	}
	i.serving.markUntrusted(untrusted)
	return reconcile.Result{RequeueAfter: sooner(again, wait)}, err
}

// report records and logs why the source's certificate cannot be used. It does not log the same reason twice in a row.
func (i *installer) report(ctx context.Context, invalid error) {
	if invalid == nil {
		i.reported = ""
		return
	}
	i.serving.setProblem(i.source, invalid)
	if i.reported == invalid.Error() {
		return
	}
	i.reported = invalid.Error()
	message := "Waiting for a valid webhook certificate"
	if i.serving.certificate() != nil {
		message = "Keeping the current webhook certificate, because the new one is not valid"
	}
	log.FromContext(ctx).Info(message, "source", i.source.name, "reason", i.reported, "action", i.source.remedy)
}

// unused returns a predicate for the CAs to remove from caBundle, and the time until the next CA is due for removal (0
// if none is). Only the leader removes CAs, and only after Policy.Retention, because other replicas may still use them,
// for example during a switch between modes.
func (i *installer) unused(existing []client.Object, wanted []*x509.Certificate, now time.Time) (func(*x509.Certificate) bool, time.Duration) {
	if !isClosed(i.elected) {
		return func(*x509.Certificate) bool { return false }, 0
	}
	since := map[string]time.Time{}
	var again time.Duration
	for _, bundle := range bundles(existing) {
		for _, ca := range without(bundle, wanted) {
			first, ok := i.unusedSince[string(ca.Raw)]
			if !ok {
				first = now
			}
			since[string(ca.Raw)] = first
			again = sooner(again, first.Add(i.policy.Retention).Sub(now))
		}
	}
	i.unusedSince = since
	return func(ca *x509.Certificate) bool {
		first, ok := since[string(ca.Raw)]
		return ok && now.Sub(first) >= i.policy.Retention
	}, again
}

// without returns the CAs that are not in others.
func without(cas, others []*x509.Certificate) []*x509.Certificate {
	var out []*x509.Certificate
	for _, ca := range cas {
		if !contains(others, ca) {
			out = append(out, ca)
		}
	}
	return out
}

// sooner returns the shorter of two delays, ignoring any that is zero or negative. It returns 0 if neither is positive.
func sooner(a, b time.Duration) time.Duration {
	if a <= 0 || (b > 0 && b < a) {
		return max(b, 0)
	}
	return a
}
