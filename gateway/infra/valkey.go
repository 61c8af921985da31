package infra

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"net"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/internal/valkeyacl"
	"github.com/gangway-serving/gangway/gateway/internal/workqueues"
	"github.com/gangway-serving/gangway/internal/textfile"
	"github.com/gangway-serving/gangway/internal/wire/valkeyurl"
	"github.com/gangway-serving/gangway/plan/names"
)

// The built-in Valkey is the server that config/gateway-store installs. If a Gateway's rateLimitStore points to it, the
// Gateway gets a password in its proxy Pods' Secret, and valkeyReconciler creates a Valkey user with that password. The
// control plane does not connect to any other Valkey address.

const (
	// builtInValkey is the name of the built-in Valkey's Service and Secret, in the control plane's namespace.
	builtInValkey = "gangway-gateway-store"
	// valkeyResync is how often the Valkey users are written to the running server again. This repairs a server whose
	// container restarted before the kubelet had updated its users file.
	valkeyResync = 10 * time.Second

	// annotationStoreUser marks a Secret that contains a Valkey user. Without it, the Secret would not be updated when
	// the user is removed, because annotationApplied does not cover data.
	annotationStoreUser = "gangway.dev/store-user"

	filePrefix = "prefix"
	fileUsers  = "users.acl"
)

func builtInValkeyAddress(namespace string) string {
	return net.JoinHostPort(builtInValkey+"."+namespace+".svc", "6379")
}

// assignValkeyUser gives the Gateway's proxy Pods their own Valkey user, if they use the built-in Valkey. existing is
// their current Secret, whose password is kept.
func (r *reconciler) assignValkeyUser(ctx context.Context, d *dataPlane, existing *corev1.Secret) error {
	url, err := valkeyurl.Parse(d.parameters.Settings[keyStore])
	if isBuiltIn := err == nil && url.Address == builtInValkeyAddress(r.Namespace); !isBuiltIn {
		return nil
	}
	name := client.ObjectKey{Namespace: d.gateway.Namespace, Name: d.meta().Name}
	if passwordIn(existing) == "" {
		// The last reconcile may have stored a password that is not in the cache yet.
		existing = &corev1.Secret{}
		if err := r.live.Get(ctx, name, existing); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("read Secret %s: %w", name, err)
		}
	}
	d.valkeyPassword, d.parameters.RateLimitStoreSecret = cmp.Or(passwordIn(existing), rand.Text()), name.Name
	return nil
}

// addValkeyUser adds the user name, password and key prefix for the built-in Valkey to the proxy Pods' Secret.
func (d dataPlane) addValkeyUser(secret *corev1.Secret) {
	if d.valkeyPassword == "" {
		return
	}
	gateway := client.ObjectKeyFromObject(d.gateway)
	secret.Data[corev1.BasicAuthUsernameKey] = []byte(valkeyacl.Name(gateway))
	secret.Data[corev1.BasicAuthPasswordKey] = []byte(d.valkeyPassword)
	secret.Data[filePrefix] = []byte(valkeyacl.Prefix(gateway))
	metav1.SetMetaDataAnnotation(&secret.ObjectMeta, annotationStoreUser, valkeyacl.Name(gateway))
}

// passwordIn returns the password in a Secret as proxy Pods read it.
func passwordIn(secret *corev1.Secret) string {
	return textfile.Password(secret.Data[corev1.BasicAuthPasswordKey])
}

// valkeyReconciler maintains the built-in Valkey's Secret and users, as long as its Service exists. It runs only on the
// leader, and all events map to a single reconcile request.
type valkeyReconciler struct {
	name    types.NamespacedName
	address string
	cached  client.Reader // cache of Gateways and Services
	owned   client.Reader // cache of the proxy Pods' Secrets
	live    client.Reader
	writer  client.Writer

	// administrator is the administrator password that was last read. It is restored if the Secret is deleted, because
	// the server still uses it.
	administrator string
	// failure is the last error from the Valkey server. It is kept so that a repeated error is logged only once.
	failure string
}

func setUpValkey(mgr ctrl.Manager, owned cache.Cache, namespace string) error {
	r := &valkeyReconciler{
		name: types.NamespacedName{Namespace: namespace, Name: builtInValkey}, address: builtInValkeyAddress(namespace),
		cached: mgr.GetCache(), owned: owned, live: mgr.GetAPIReader(), writer: mgr.GetClient(),
	}
	store := handler.EnqueueRequestsFromMapFunc(func(context.Context, client.Object) []reconcile.Request {
		return []reconcile.Request{{NamespacedName: r.name}}
	})
	isStore := predicate.NewPredicateFuncs(func(o client.Object) bool { return client.ObjectKeyFromObject(o) == r.name })
	hasPassword := predicate.NewPredicateFuncs(func(o client.Object) bool { return passwordIn(o.(*corev1.Secret)) != "" })
	err := ctrl.NewControllerManagedBy(mgr).Named("gateway-store").WithOptions(workqueues.Infrastructure.Options()).
		WatchesRawSource(source.Kind[client.Object](mgr.GetCache(), &corev1.Service{}, store, isStore)).
		WatchesRawSource(source.Kind[client.Object](owned, &corev1.Secret{}, store, hasPassword)).
		Complete(r)
	if err != nil {
		return fmt.Errorf("create the Valkey controller: %w", err)
	}
	return nil
}

// Reconcile writes the Valkey users to the Secret, and then to the running server.
func (r *valkeyReconciler) Reconcile(ctx context.Context, _ reconcile.Request) (reconcile.Result, error) {
	if err := r.cached.Get(ctx, r.name, &corev1.Service{}); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	passwords, err := r.passwords(ctx)
	if err != nil {
		return reconcile.Result{}, err
	}
	users, err := r.writeSecret(ctx, passwords)
	if err != nil {
		return reconcile.Result{}, err
	}
	// Do not back off if the server is down: it reads the users from the Secret when it starts.
	err = users.Apply(ctx, r.address)
	if errors.Is(err, valkeyacl.ErrWrongPassword) {
		err = fmt.Errorf("%w in Secret %s; delete the Pod %s-0 so that its replacement reads the Secret", err, r.name, builtInValkey)
	}
	failure := fmt.Sprint(err)
	if err != nil && failure != r.failure {
		log.FromContext(ctx).Info("The running store does not get changes of its users", "reason", failure)
	}
	r.failure = failure
	return reconcile.Result{RequeueAfter: valkeyResync}, nil
}

// passwords returns the Valkey passwords in the proxy Pods' Secrets, by Gateway. Anyone can put the data plane labels
// on a Secret, so a password counts only for the Gateway that owns the Secret.
func (r *valkeyReconciler) passwords(ctx context.Context) (map[types.NamespacedName][]string, error) {
	secrets := &corev1.SecretList{}
	if err := r.owned.List(ctx, secrets, client.HasLabels{names.LabelGateway}, client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("list the data plane Secrets: %w", err)
	}
	passwords := map[types.NamespacedName][]string{}
	for i := range secrets.Items {
		secret, gateway := &secrets.Items[i], &gatewayv1.Gateway{}
		if passwordIn(secret) == "" {
			continue
		}
		name := types.NamespacedName{Namespace: secret.Namespace, Name: secret.Labels[names.LabelGateway]}
		if err := r.cached.Get(ctx, name, gateway); client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("read Gateway %s: %w", name, err)
		}
		if gateway.UID != "" && metav1.IsControlledBy(secret, gateway) {
			passwords[name] = append(passwords[name], passwordIn(secret))
		}
	}
	return passwords, nil
}

// writeSecret creates or updates the built-in Valkey's Secret if it differs, and returns the users in it. The Secret
// has no owner, so that an upgrade cannot lose the password.
func (r *valkeyReconciler) writeSecret(ctx context.Context, passwords map[types.NamespacedName][]string) (valkeyacl.Users, error) {
	secret := &corev1.Secret{}
	if err := r.live.Get(ctx, r.name, secret); client.IgnoreNotFound(err) != nil {
		return valkeyacl.Users{}, fmt.Errorf("read Secret %s: %w", r.name, err)
	}
	r.administrator = cmp.Or(string(secret.Data[corev1.BasicAuthPasswordKey]), r.administrator, rand.Text())
	users := valkeyacl.Users{Administrator: r.administrator, Gateways: passwords}
	before := secret.DeepCopy()
	secret.Data = map[string][]byte{corev1.BasicAuthPasswordKey: []byte(r.administrator), fileUsers: users.File()}
	var err error
	switch {
	case secret.UID == "":
		secret.ObjectMeta = metav1.ObjectMeta{Namespace: r.name.Namespace, Name: r.name.Name, Labels: map[string]string{names.LabelManagedBy: names.ManagedByGangway}}
		err = r.writer.Create(ctx, secret)
	case !maps.EqualFunc(before.Data, secret.Data, bytes.Equal):
		err = r.writer.Patch(ctx, secret, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
	}
	if err != nil {
		return valkeyacl.Users{}, fmt.Errorf("write Secret %s: %w", r.name, err)
	}
	return users, nil
}
