// Package volcano implements gang scheduling with the Volcano scheduler. It builds PodGroups, and explains why they are
// not scheduled.
//
// What Gangway writes depends on Volcano's CRD, queues and PodGroups. Volcano's configuration affects only messages,
// because the scheduler may be using a configuration other than the one in the usual ConfigMap.
package volcano

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
)

// Scheduler implements gang.Scheduler for Volcano, as observed for one model.
type Scheduler struct {
	PodGroupAPI
	Support Support
	Queue   Queue
	// Config is the Volcano scheduler's configuration, or nil if it is unknown.
	Config *Config
}

// Support describes the features of the installed Volcano. The zero value means that Volcano is not installed.
type Support struct {
	// PodGroups is true if the CRD podgroups.scheduling.volcano.sh is served.
	PodGroups bool
	// SubGroups is true if the PodGroup schema has spec.subGroupPolicy (Volcano 1.14 and later).
	SubGroups bool
	// NoNetworkTopology is true if the PodGroup schema lacks spec.networkTopology (Volcano before 1.12).
	NoNetworkTopology bool
	// NamespaceQueue is the queue named in the annotation of the model's namespace, or "" if there is none.
	NamespaceQueue string
}

// FormsGangs implements gang.Scheduler.
func (s *Scheduler) FormsGangs(_ *workloadv1alpha1.ModelServing, schedulerName string) bool {
	return schedulerName == s.SchedulerName() && s.Support.PodGroups
}

// WhyNoGangs implements gang.Scheduler.
func (s *Scheduler) WhyNoGangs(ms *workloadv1alpha1.ModelServing) *gang.Refusal {
	switch {
	case ms.Spec.SchedulerName != s.SchedulerName():
		return gang.NotAskedFor(ms)
	case !s.Support.PodGroups:
		return &gang.Refusal{Reason: workloadv1alpha1.ReasonVolcanoNotInstalled, Message: "the CRD podgroups.scheduling.volcano.sh is not installed, " +
			"so Pods are created without gang scheduling; install Volcano, or set schedulerName to another scheduler"}
	default:
		return nil
	}
}

// DetectSupport returns the features that the installed PodGroup CRD supports. hasField reports whether the CRD's spec
// has a field.
func DetectSupport(hasField func(string) (bool, error)) (Support, error) {
	subGroups, err := hasField("subGroupPolicy")
	if err != nil || subGroups {
		return Support{PodGroups: true, SubGroups: subGroups}, err
	}
	topology, err := hasField("networkTopology")
	return Support{PodGroups: true, NoNetworkTopology: !topology}, err
}

// Observe reads Volcano's configuration, and the queue that a model's annotations select. Missing permissions and
// missing APIs are not errors. The returned Scheduler is usable even if there is an error.
func Observe(ctx context.Context, get gang.Get, support Support, annotations map[string]string) (*Scheduler, error) {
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

// IsHidden reports whether an error means that this client cannot read a kind, because it lacks permission or the API
// is not installed.
func IsHidden(err error) bool { return apierrors.IsForbidden(err) || meta.IsNoMatchError(err) }
