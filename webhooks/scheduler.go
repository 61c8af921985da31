package webhooks

import (
	"context"
	"slices"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kubernetes"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/kube/cluster"
	"github.com/gangway-serving/gangway/plan/names"
)

// observeGangs determines in the background which gang scheduler a ModelServing uses, and what that scheduler supports.
// Unlike observeScheduler, which only handles Volcano, it also covers Kueue and the default scheduler's native gangs.
func (c *clusterReader) observeGangs(ctx context.Context, ms *workloadv1alpha1.ModelServing) <-chan gang.Scheduler {
	if c.submitsToKueue(ms, ms.Spec.SchedulerName) {
		// observeKueue reports a missing Kueue installation, so this value is only used to list the fields that Kueue
		// ignores.
		return inBackground(ctx, func(context.Context) (gang.Scheduler, error) {
			return kueue.Scheduler{Enabled: true, Served: true}, nil
		})
	}
	if !kubernetes.IsAskedFor(ms) {
		return c.observeScheduler(ctx, ms.Spec.SchedulerName, ms.Namespace, ms.Annotations)
	}
	return inBackground(ctx, func(ctx context.Context) (gang.Scheduler, error) {
		served, err := cluster.CanList(ctx, c.live, kubernetes.API.NewGangList(), ms.Namespace)
		if err != nil {
			return nil, err
		}
		return kubernetes.Scheduler{Served: served}, nil
	})
}

// observeScheduler reads Volcano's features and the model's queue in the background, while the caller does its dry
// runs. The channel yields nil if name is another scheduler or Volcano is not installed.
func (c *clusterReader) observeScheduler(ctx context.Context, name, namespace string, annotations map[string]string) <-chan gang.Scheduler {
	if name != names.SchedulerVolcano {
		none := make(chan gang.Scheduler)
		close(none)
		return none
	}
	return inBackground(ctx, func(ctx context.Context) (gang.Scheduler, error) { return c.readScheduler(ctx, namespace, annotations) })
}

func inBackground(ctx context.Context, read func(context.Context) (gang.Scheduler, error)) <-chan gang.Scheduler {
	result := make(chan gang.Scheduler, 1)
	go func() {
		ctx, cancel := context.WithTimeout(ctx, dryRunTimeout)
		defer cancel()
		s, err := read(ctx)
		if err != nil {
			ctrl.LoggerFrom(ctx).Error(err, "Queue and features of the gang scheduler not validated")
		}
		result <- s
	}()
	return result
}

func (c *clusterReader) readScheduler(ctx context.Context, namespace string, annotations map[string]string) (gang.Scheduler, error) {
	support, err := c.volcanoSupport(ctx)
	if err != nil || !support.PodGroups {
		return nil, err
	}
	if namespace != "" {
		ns := namespaceMetadata()
		if err := c.cached.Get(ctx, client.ObjectKey{Name: namespace}, ns); client.IgnoreNotFound(err) != nil {
			return nil, err
		}
		support.NamespaceQueue = ns.Annotations[names.AnnotationQueue]
	}
	// Bypass the cache, because a queue and its models are often applied together.
	get := func(ctx context.Context, key client.ObjectKey, into gang.Object) error {
		return c.live.Get(ctx, key, into)
	}
	return volcano.Observe(ctx, get, support, annotations)
}

// podGroupCRD caches the features that one resourceVersion of Volcano's PodGroup CRD supports.
type podGroupCRD struct {
	resourceVersion string
	support         volcano.Support
}

// volcanoSupport returns the features that the installed Volcano PodGroup CRD supports. It reads the CRD's schema
// again only when the CRD has changed.
func (c *clusterReader) volcanoSupport(ctx context.Context) (volcano.Support, error) {
	current := crdMetadata()
	if err := c.cached.Get(ctx, client.ObjectKey{Name: crdPodGroups}, current); err != nil {
		return volcano.Support{}, client.IgnoreNotFound(err)
	}
	if known := c.podGroups.Load(); known != nil && known.resourceVersion == current.ResourceVersion {
		return known.support, nil
	}
	crd, err := cluster.DetectCRD(ctx, c.live, crdPodGroups, "v1beta1")
	if err != nil || !crd.Available {
		return volcano.Support{}, err
	}
	support, err := volcano.DetectSupport(func(field string) (bool, error) { return slices.Contains(crd.SpecFields, field), nil })
	c.podGroups.Store(&podGroupCRD{current.ResourceVersion, support})
	return support, err
}
