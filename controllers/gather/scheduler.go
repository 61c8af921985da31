package gather

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kubernetes"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/plan/state"
)

// servedAPIs returns those of the gang schedulers that are installed.
func servedAPIs(support state.GangSupport) (apis []gang.API) {
	if support.PodGroups {
		apis = append(apis, volcano.API)
	}
	if schedulers.Of(gang.Support(support)).Kubernetes.Served {
		apis = append(apis, kubernetes.API)
	}
	return apis
}

// addScheduler observes Volcano, if the spec uses it.
func (g *ModelServings) addScheduler(ctx context.Context, s *state.Snapshot) (err error) {
	support := gang.Support(s.Gang)
	hasKubernetes := schedulers.Of(support).Kubernetes.Served
	if hasKubernetes {
		support.Scheduler = nil // It was made before the queue of the namespace was known.
	}
	if volcano.Enabled(s.ModelServing, support) {
		get := g.Scheduler
		if get == nil {
			get = func(ctx context.Context, key client.ObjectKey, into gang.Object) error {
				return g.Live.Get(ctx, key, into)
			}
		}
		support.Scheduler, err = volcano.Observe(ctx, get, support, s.ModelServing.Annotations)
	}
	if hasKubernetes {
		support.Scheduler = schedulers.WithKubernetes(support)
	}
	s.Gang = state.GangSupport(support)
	return err
}
