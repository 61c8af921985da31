// Package controllers contains the manager's reconcilers. The ModelServing and VLLMService reconcilers read the current
// state with package gather, compute the necessary writes with package plan, and perform them with package apply. The
// reconcilers do not make decisions themselves.
package controllers

import (
	"context"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/gangway-serving/gangway/internal/foreignmutations"
	"github.com/gangway-serving/gangway/internal/kube/watchscope"
)

// Options configure the reconcilers. The zero value is suitable for production.
type Options struct {
	// Clock provides the current time to the planners. Default: the real clock.
	Clock clock.PassiveClock
	// MaxConcurrentReconciles is the number of objects of a kind that are reconciled in parallel. Default 4.
	MaxConcurrentReconciles int
	// MaxBackoff is the longest delay before a failed reconcile is retried. Default: 1 minute.
	MaxBackoff time.Duration
	// Namespaces are the namespaces that the manager's cache watches. An empty list means all namespaces.
	Namespaces []string
	// SkipNameValidation allows several managers in one process, for tests.
	SkipNameValidation bool
	// InjectPods leaves it to the Pod webhook to set the scheduler name and the gang annotations on Pods. By default,
	// the controller sets them itself, because the manager may not be serving the webhooks.
	InjectPods bool
	// MemoryLimit is the manager's memory limit in bytes, or 0 for no limit. The manager does not create Pods for a
	// ModelServing that would exceed it.
	MemoryLimit int64
	// RevisionHashes writes hashes instead of names to status.currentRevision and status.updateRevision.
	RevisionHashes bool
	// Kueue submits the Pods of models with the label kueue.x-k8s.io/queue-name to Kueue.
	Kueue bool
}

const (
	defaultConcurrency = 4
	// firstBackoff is the retry delay after the first failure. It doubles with each further failure.
	firstBackoff      = 200 * time.Millisecond
	defaultMaxBackoff = time.Minute
	// recorderName is the reportingController of Gangway's Events.
	recorderName = "gangway.dev/controller"
)

func (o Options) withDefaults() Options {
	if o.Clock == nil {
		o.Clock = clock.RealClock{}
	}
	if o.MaxConcurrentReconciles <= 0 {
		o.MaxConcurrentReconciles = defaultConcurrency
	}
	if o.MaxBackoff <= 0 {
		o.MaxBackoff = defaultMaxBackoff
	}
	return o
}

// backoff returns the rate limiter for retrying failed reconciles.
func (o Options) backoff() workqueue.TypedRateLimiter[reconcile.Request] {
	return workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](firstBackoff, o.MaxBackoff)
}

// controller returns the controller options that the reconcilers share.
func (o Options) controller() controller.Options {
	return controller.Options{
		MaxConcurrentReconciles: o.MaxConcurrentReconciles,
		RateLimiter:             o.backoff(),
		SkipNameValidation:      new(o.SkipNameValidation),
	}
}

// probeNamespace returns the namespace in which to list a kind to find out whether the cluster serves it. A manager
// with a watchscope.Scope lists all of its namespaces, because any single one may have been deleted.
func probeNamespace(mgr ctrl.Manager, opts Options) string {
	if len(opts.Namespaces) == 0 || watchscope.Of(mgr) != nil {
		return metav1.NamespaceAll
	}
	return opts.Namespaces[0]
}

// SetupWithManager registers all reconcilers. The manager's cache must be configured with CacheOptions.
func SetupWithManager(mgr ctrl.Manager, opts Options) error {
	opts = opts.withDefaults()
	capabilities := NewCapabilities(mgr.GetAPIReader(), mgr.GetCache())
	capabilities.usesKueue = opts.Kueue
	capabilities.namespace = probeNamespace(mgr, opts)
	routes, err := newRoutes(context.Background(), mgr, opts, capabilities)
	if err != nil {
		return err
	}
	downloads, err := newDownloads(context.Background(), mgr, opts.Namespaces)
	if err != nil {
		return err
	}
	gangScheduler, err := newSchedulerObjects(mgr)
	if err != nil {
		return err
	}
	policies := foreignmutations.NewTracker()
	if err := setupModelServing(mgr, opts, capabilities, routes, downloads, policies, gangScheduler); err != nil {
		return fmt.Errorf("set up the ModelServing controller: %w", err)
	}
	if err := setupVLLMService(mgr, opts, capabilities, routes, downloads, policies, gangScheduler); err != nil {
		return fmt.Errorf("set up the VLLMService controller: %w", err)
	}
	if err := setupRoleScaling(mgr, opts, capabilities); err != nil {
		return fmt.Errorf("set up the controller of RoleScalingAdapters: %w", err)
	}
	if err := setupClaimTemplates(mgr, opts); err != nil {
		return fmt.Errorf("set up the ResourceClaimTemplate controller: %w", err)
	}
	if err := setupSchemaChanges(mgr, opts, capabilities, policies); err != nil {
		return err
	}
	return capabilities.SetupWithManager(mgr, controller.Options{SkipNameValidation: new(opts.SkipNameValidation)})
}
