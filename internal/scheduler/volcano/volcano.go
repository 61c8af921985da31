// Package volcano answers for the Volcano scheduler.
//
// Writes depend on Volcano's CRD, its queues and its PodGroups. Its configuration changes only messages, because the
// scheduler may use another one than that in the usual ConfigMap.
package volcano

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/internal/scheduler"
	"github.com/gangway-serving/gangway/plan/state"
)

// Scheduler implements scheduler.Scheduler.
type Scheduler struct {
	PodGroupAPI
	Support state.GangSupport
	Queue   Queue
	// Config is nil if it is not known.
	Config *Config
}

// Of returns the observed scheduler, or else a Volcano of which only the CRD is known.
func Of(support state.GangSupport) scheduler.Scheduler {
	if support.Scheduler != nil {
		return support.Scheduler
	}
	return &Scheduler{Support: support}
}

// Support returns what a PodGroup CRD supports, given which fields its spec has.
func Support(hasField func(string) (bool, error)) (state.GangSupport, error) {
	subGroups, err := hasField("subGroupPolicy")
	if err != nil || subGroups {
		return state.GangSupport{PodGroups: true, SubGroups: subGroups}, err
	}
	topology, err := hasField("networkTopology")
	return state.GangSupport{PodGroups: true, NoNetworkTopology: !topology}, err
}

// Observe reads the configuration, and the queue that the annotations of a model select. Missing permissions and
// missing APIs are no error. The result is usable after an error too.
func Observe(ctx context.Context, get scheduler.Get, support state.GangSupport, annotations map[string]string) (*Scheduler, error) {
	s := &Scheduler{Support: support}
	if err := s.Queue.read(ctx, get, queueName(annotations, support)); err != nil {
		return s, err
	}
	configMap := &corev1.ConfigMap{}
	switch err := get(ctx, types.NamespacedName{Namespace: ConfigNamespace, Name: ConfigName}, configMap); {
	case err == nil:
		s.Config = ParseConfig(configMap.Data[ConfigKey])
	case !apierrors.IsNotFound(err) && !IsHidden(err):
		return s, fmt.Errorf("get the configuration of Volcano: %w", err)
	}
	return s, nil
}

// IsHidden reports whether an error says that this client cannot read a kind.
func IsHidden(err error) bool { return apierrors.IsForbidden(err) || meta.IsNoMatchError(err) }
