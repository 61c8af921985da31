// Package controllers holds the reconcilers. Each one reads the current state with gather, computes the
// writes with plan and does them with apply. It decides nothing itself.
package controllers

import (
	"context"
	"fmt"
	"time"

	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/gangway-serving/gangway/internal/foreignmutations"
)

// Options configure the reconcilers. The zero value is suitable for production.
type Options struct {
	// Clock is the clock of the planners. Default: the real clock.
	Clock clock.PassiveClock
	// MaxConcurrentReconciles is the number of objects of a kind that are reconciled in parallel. Default 4.
	MaxConcurrentReconciles int
	// ParallelWrites is the number of parallel writes for one object. Default 32.
	ParallelWrites int
	// MaxBackoff is the longest wait before a failed pass is retried. Default 1 min.
	MaxBackoff time.Duration
	// Namespaces are the namespaces of the manager's cache; none means all.
	Namespaces []string
	// SkipNameValidation allows several managers in one process, for tests.
	SkipNameValidation bool
	// InjectPods leaves the scheduler and the gang annotations of Pods to the Pod webhook. By default, Pods are
	// created complete, because the manager may not serve the webhooks.
	InjectPods bool
	// MemoryLimit is the memory of the manager in bytes. A ModelServing that needs more gets no Pods. 0: no limit.
	MemoryLimit int64
	// RevisionHashes writes hashes instead of names to status.currentRevision and status.updateRevision.
	RevisionHashes bool
	// Kueue submits the Pods of models with the label kueue.x-k8s.io/queue-name to Kueue.
	// Since: Gangway 0.8.0.
	Kueue bool
}

const (
	defaultConcurrency = 4
	// firstBackoff is the wait after the first failure; each further one doubles it.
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

// backoff returns the rate limiter for failed passes.
func (o Options) backoff() workqueue.TypedRateLimiter[reconcile.Request] {
	return workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](firstBackoff, o.MaxBackoff)
}

// controller returns the options of every controller.
func (o Options) controller() controller.Options {
	return controller.Options{
		MaxConcurrentReconciles: o.MaxConcurrentReconciles,
		RateLimiter:             o.backoff(),
		SkipNameValidation:      ptr.To(o.SkipNameValidation),
	}
}

// SetupWithManager registers all reconcilers. The manager's cache must have the CacheOptions.
func SetupWithManager(mgr ctrl.Manager, opts Options) error {
	opts = opts.withDefaults()
	capabilities := NewCapabilities(mgr.GetAPIReader(), mgr.GetCache())
	capabilities.usesKueue = opts.Kueue
	if len(opts.Namespaces) > 0 {
		capabilities.namespace = opts.Namespaces[0]
	}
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
	return capabilities.SetupWithManager(mgr, controller.Options{SkipNameValidation: ptr.To(opts.SkipNameValidation)})
}
