package observe

import (
	"context"

	"k8s.io/apimachinery/pkg/api/meta"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/kube/kueueobjects"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// addKueue adds Kueue's state to the snapshot of a VLLMService, as assumeKueue does for a ModelServing.
func (o *Observer) addKueue(ctx context.Context, s *vllm.Snapshot) error {
	v := s.VLLMService
	setting := kueue.InferSetting(v)
	if setting == kueue.SettingOff || setting == kueue.SettingUnknown && kueue.QueueOf(v) == "" {
		return nil
	}
	isServed, err := o.source.HasKind(kueue.API.GangKind())
	if err != nil {
		return err
	}
	scheduler := kueue.Scheduler{Enabled: setting == kueue.SettingOn || isServed, Served: isServed}
	s.Kueue, err = kueueobjects.ForDeployment(ctx, o.vllmServices.Cache, o.vllmServices.Live, scheduler, v, s.Deployment, s.Pods)
	c := meta.FindStatusCondition(v.Status.Conditions, workloadv1alpha1.ConditionGangSchedulingReady)
	isWaiting := c != nil && (c.Reason == workloadv1alpha1.ReasonWaitingForQuota || c.Reason == workloadv1alpha1.ReasonKueueUnavailable)
	if isWaiting && len(s.Kueue.Workloads) == 0 && (o.isFiles || len(o.missing.messages) > 0) {
		s.Kueue.Recalled = &gang.Refusal{Queue: kueue.QueueOf(v), Reason: c.Reason, Message: c.Message}
	}
	return err
}
