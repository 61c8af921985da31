package identity

import (
	"context"
	"crypto"
	"crypto/tls"
	"errors"
	"fmt"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/fields"
	certutil "k8s.io/client-go/util/cert"
	"k8s.io/client-go/util/keyutil"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/gangway-serving/gangway/internal/pki"
	"github.com/gangway-serving/gangway/plan/names"
)

// +kubebuilder:rbac:groups="",namespace=gangway-system,resources=secrets,resourceNames=gangway-gateway-ca,verbs=list;watch;update
// +kubebuilder:rbac:groups="",namespace=gangway-system,resources=secrets,verbs=create

// authority reconciles the CA's Secret. It runs on all replicas, but only the leader writes the Secret.
type authority struct {
	*Identity
	reader  client.Reader // reads only the CA's Secret
	writer  client.Writer
	elected <-chan struct{} // closed when this replica becomes the leader
}

// replicaCache is a cache that runs on every replica, not only on the leader.
type replicaCache struct{ cache.Cache }

func (replicaCache) NeedLeaderElection() bool { return false }

// SetupWithManager registers the controller that loads and renews the CA.
func (i *Identity) SetupWithManager(mgr ctrl.Manager) error {
	watched, err := cache.New(mgr.GetConfig(), cache.Options{
		Scheme: mgr.GetScheme(), Mapper: mgr.GetRESTMapper(), HTTPClient: mgr.GetHTTPClient(),
		ByObject: map[client.Object]cache.ByObject{&corev1.Secret{}: {
			Namespaces: map[string]cache.Config{i.opts.Namespace: {FieldSelector: fields.OneTermEqualSelector("metadata.name", SecretName)}},
		}},
	})
	if err != nil {
		return fmt.Errorf("create the cache of the Gateway's CA: %w", err)
	}
	if err := mgr.Add(replicaCache{watched}); err != nil {
		return fmt.Errorf("add the cache of the Gateway's CA: %w", err)
	}
	logger := mgr.GetLogger().WithName("gateway-identity")
	ctl, err := controller.New("gateway-identity", mgr, controller.Options{
		Reconciler:         &authority{Identity: i, reader: watched, writer: mgr.GetClient(), elected: mgr.Elected()},
		NeedLeaderElection: new(false),
		LogConstructor:     func(*reconcile.Request) logr.Logger { return logger },
	})
	if err != nil {
		return fmt.Errorf("create the controller of the Gateway's CA: %w", err)
	}
	// Enqueue a first request at startup, because a missing Secret causes no event.
	start := source.Func(func(_ context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
		queue.Add(reconcile.Request{NamespacedName: i.secret()})
		return nil
	})
	for _, s := range []source.Source{start, source.Kind(watched, &corev1.Secret{}, &handler.TypedEnqueueRequestForObject[*corev1.Secret]{})} {
		if err := ctl.Watch(s); err != nil {
			return fmt.Errorf("watch the Gateway's CA: %w", err)
		}
	}
	return nil
}

func (i *Identity) secret() client.ObjectKey {
	return client.ObjectKey{Namespace: i.opts.Namespace, Name: SecretName}
}

// Reconcile loads the CA from its Secret. On the leader, it also creates the CA, and renews it when it is due.
func (a *authority) Reconcile(ctx context.Context, _ reconcile.Request) (reconcile.Result, error) {
	secret := &corev1.Secret{}
	err := a.reader.Get(ctx, a.secret(), secret)
	absent := apierrors.IsNotFound(err)
	if err != nil && !absent {
		return reconcile.Result{}, fmt.Errorf("read Secret %s: %w", a.secret(), err)
	}
	now := a.opts.Clock.Now()
	ca, invalid := parse(secret.Data, now)
	certificate := secret.Annotations[pki.CertManagerAnnotation]
	// Replacing malformed data would only make cert-manager write the same data again.
	if certificate != "" && invalid != nil && !errors.Is(invalid, errExpired) {
		return reconcile.Result{}, reconcile.TerminalError(fmt.Errorf("secret %s of the cert-manager Certificate %q: %w; "+
			"see its status, or delete the Certificate and the Secret", a.secret(), certificate, invalid))
	}
	if invalid == nil && now.Before(dueAt(secret, ca)) {
		result, err := a.adopt(ctx, ca, now)
		result.RequeueAfter = min(result.RequeueAfter, dueAt(secret, ca).Sub(now))
		return result, err
	}
	select {
	case <-a.elected:
		// The write causes a watch event, which starts the next reconcile.
		return reconcile.Result{}, a.renew(ctx, secret, absent, ca, invalid)
	default:
	}
	// Poll until the leader has renewed the CA, or this replica becomes the leader.
	retry := reconcile.Result{RequeueAfter: time.Second}
	if invalid != nil {
		return retry, nil
	}
	_, err = a.adopt(ctx, ca, now)
	return retry, err
}

// dueAt returns when the leader renews the CA in secret.
//
// cert-manager's annotation stays on the Secret after the Certificate or cert-manager itself is removed, so it does not
// prove that the CA will be renewed. The leader therefore leaves such a CA alone only until 5% of its validity remains.
// By then, a running cert-manager has renewed it: with 10% left for the chart's Certificate, and a third by default.
func dueAt(secret *corev1.Secret, ca pki.CA) time.Time {
	c := ca.Certificate
	if secret.Annotations[pki.CertManagerAnnotation] == "" {
		return pki.RenewAt(c)
	}
	return c.NotAfter.Add(-c.NotAfter.Sub(c.NotBefore) / 20)
}

// adopt issues a new serving certificate if the CA has changed or the certificate is due for renewal. The result
// requeues the request for the certificate's next renewal.
func (a *authority) adopt(ctx context.Context, ca pki.CA, now time.Time) (reconcile.Result, error) {
	current := a.current.Load()
	changed := current == nil || !current.ca.Certificate.Equal(ca.Certificate)
	if changed || !now.Before(current.renewAt) {
		if err := a.use(ca); err != nil {
			return reconcile.Result{}, err
		}
	}
	if changed {
		caExpiry.Set(float64(ca.Certificate.NotAfter.Unix()))
		log.FromContext(ctx).Info("Using the CA of the Gateway", "expires", ca.Certificate.NotAfter)
		select {
		case a.changes <- event.GenericEvent{Object: &corev1.Secret{}}:
		default:
		}
	}
	return reconcile.Result{RequeueAfter: max(a.current.Load().renewAt.Sub(now), time.Minute)}, nil
}

// renew writes a new CA certificate to the Secret. It keeps the existing CA's key if that CA is still valid.
func (a *authority) renew(ctx context.Context, secret *corev1.Secret, absent bool, ca pki.CA, invalid error) error {
	var err error
	if invalid == nil {
		ca, err = ca.Renew(a.validity(caLifetime))
	} else {
		ca, err = pki.NewCA(SecretName, a.validity(caLifetime))
	}
	if err != nil {
		return err
	}
	certificate, err := certutil.EncodeCertificates(ca.Certificate)
	if err != nil {
		return fmt.Errorf("encode the CA: %w", err)
	}
	key, err := keyutil.MarshalPrivateKeyToPEM(ca.Key)
	if err != nil {
		return fmt.Errorf("encode the key of the CA: %w", err)
	}
	secret.Data = map[string][]byte{corev1.TLSCertKey: certificate, corev1.TLSPrivateKeyKey: key, CABundle: certificate}
	// Later renewals do not wait for cert-manager. If cert-manager returns, it restores its annotation.
	delete(secret.Annotations, pki.CertManagerAnnotation)
	if absent {
		secret.Namespace, secret.Name = a.opts.Namespace, SecretName
		secret.Type = corev1.SecretTypeTLS
		secret.Labels = map[string]string{names.LabelManagedBy: names.ManagedByGangway}
		err = a.writer.Create(ctx, secret)
	} else {
		err = a.writer.Update(ctx, secret)
	}
	switch {
	case apierrors.IsConflict(err), apierrors.IsAlreadyExists(err):
		return nil // The cache is stale. Its next event starts another reconcile.
	case err != nil:
		return fmt.Errorf("write Secret %s: %w", a.secret(), err)
	}
	log.FromContext(ctx).Info("Renewed the CA of the Gateway", "expires", ca.Certificate.NotAfter)
	return nil
}

var errExpired = errors.New("expired")

// parse returns the CA in a Secret's data, or an error if the CA is malformed or has expired by now.
func parse(data map[string][]byte, now time.Time) (pki.CA, error) {
	pair, err := tls.X509KeyPair(data[corev1.TLSCertKey], data[corev1.TLSPrivateKeyKey])
	if err != nil {
		return pki.CA{}, fmt.Errorf("%s and %s are missing or invalid: %w", corev1.TLSCertKey, corev1.TLSPrivateKeyKey, err)
	}
	key, ok := pair.PrivateKey.(crypto.Signer)
	switch {
	case !ok:
		return pki.CA{}, fmt.Errorf("%s cannot sign", corev1.TLSPrivateKeyKey)
	case !pair.Leaf.IsCA:
		return pki.CA{}, fmt.Errorf("%s is not a CA", corev1.TLSCertKey)
	case !now.Before(pair.Leaf.NotAfter):
		return pki.CA{}, fmt.Errorf("%s %w on %s", corev1.TLSCertKey, errExpired, pair.Leaf.NotAfter.UTC().Format(time.RFC3339))
	}
	return pki.CA{Certificate: pair.Leaf, Key: key}, nil
}
