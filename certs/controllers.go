package certs

import (
	"context"
	"fmt"

	"github.com/go-logr/logr"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	ctrlsource "sigs.k8s.io/controller-runtime/pkg/source"
)

// replicaCache wraps a cache so that it runs on every replica, not only on the leader.
type replicaCache struct{ cache.Cache }

func (replicaCache) NeedLeaderElection() bool { return false }

// setup registers the installer controller, which puts certificates into use, and in self-managed mode also the
// authority controller, which issues them. They share a cache that contains only the two webhook configurations and the
// Secret.
func (c *Certificates) setup(mgr ctrl.Manager) error {
	watched, err := cache.New(mgr.GetConfig(), cacheOptions(mgr, c.opts.Namespace))
	if err != nil {
		return fmt.Errorf("create the cache of the webhook certificate: %w", err)
	}
	if err := mgr.Add(replicaCache{watched}); err != nil {
		return fmt.Errorf("add the cache of the webhook certificate: %w", err)
	}
	from, objects := directorySource(c.opts.Dir, c.opts.Namespace), configurations()
	if c.opts.Mode == SelfManaged {
		key := client.ObjectKey{Namespace: c.opts.Namespace, Name: SecretName}
		from, objects = secretSource(watched, key), append(objects, &corev1.Secret{})
		err := register(mgr, watched, objects, "webhook-authority", &authority{
			reader: watched, writer: mgr.GetClient(), elected: mgr.Elected(),
			secret: key, hosts: hosts(c.opts), policy: c.opts.Policy, clock: c.opts.Clock,
		})
		if err != nil {
			return err
		}
	}
	return register(mgr, watched, objects, "webhook-serving", &installer{
		source: from, reader: watched, writer: mgr.GetClient(), elected: mgr.Elected(),
		policy: c.opts.Policy, clock: c.opts.Clock, serving: c.serving,
		namespace: c.opts.Namespace, onConfigurations: c.opts.OnConfigurations,
	})
}

func cacheOptions(mgr ctrl.Manager, namespace string) cache.Options {
	named := func(name string) fields.Selector { return fields.OneTermEqualSelector("metadata.name", name) }
	return cache.Options{
		Scheme: mgr.GetScheme(), Mapper: mgr.GetRESTMapper(), HTTPClient: mgr.GetHTTPClient(),
		ByObject: map[client.Object]cache.ByObject{
			&corev1.Secret{}: {Namespaces: map[string]cache.Config{namespace: {FieldSelector: named(SecretName)}}},
			&admissionregistrationv1.ValidatingWebhookConfiguration{}: {Field: named(ValidatingConfiguration)},
			&admissionregistrationv1.MutatingWebhookConfiguration{}:   {Field: named(MutatingConfiguration)},
		},
		DefaultTransform: cache.TransformStripManagedFields(),
	}
}

// register runs r on every replica, for every event on the given objects. It also triggers a reconcile at startup,
// because a missing Secret does not cause an event, and again when the replica becomes the leader.
func register(mgr ctrl.Manager, watched cache.Cache, objects []client.Object, name string, r reconcile.Reconciler) error {
	request := reconcile.Request{Name: SecretName}
	logger := mgr.GetLogger().WithName(name) // The request's name never changes, so it is not logged.
	ctl, err := controller.New(name, mgr, controller.Options{
		Reconciler: r, MaxConcurrentReconciles: 1, NeedLeaderElection: new(false),
		LogConstructor: func(*reconcile.Request) logr.Logger { return logger },
	})
	if err != nil {
		return fmt.Errorf("create controller %q: %w", name, err)
	}
	toRequest := handler.EnqueueRequestsFromMapFunc(func(context.Context, client.Object) []reconcile.Request {
		return []reconcile.Request{request}
	})
	sources := []ctrlsource.Source{ctrlsource.Func(func(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
		queue.Add(request)
		go func() {
			select {
			case <-ctx.Done():
			case <-mgr.Elected():
				queue.Add(request)
			}
		}()
		return nil
	})}
	for _, object := range objects {
		sources = append(sources, ctrlsource.Kind(watched, object, toRequest))
	}
	for _, s := range sources {
		if err := ctl.Watch(s); err != nil {
			return fmt.Errorf("watch for controller %q: %w", name, err)
		}
	}
	return nil
}

// isClosed reports whether c is closed, without blocking. Callers pass the manager's Elected channel to find out
// whether this replica is the leader.
func isClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}
