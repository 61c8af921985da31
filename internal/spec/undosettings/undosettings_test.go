package undosettings

import (
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestScalingDoesNotChangeTheRecord(t *testing.T) {
	ms := gangwaytesting.Sample().GatewayRef("llm", "http", "llm.test").Obj()
	rev := Write(&appsv1.ControllerRevision{}, ms, false)
	ms.Spec.Replicas, ms.Spec.Template.Roles[0].Replicas = new(int32(9)), new(int32(9))
	if Read(rev) == nil || Write(rev, ms, true) != rev {
		t.Errorf("the annotations were %v, and are %v", rev.Annotations, Write(rev, ms, true).Annotations)
	}
}

func TestAnOversizedRecordIsRemoved(t *testing.T) {
	ms := gangwaytesting.Sample().Obj()
	rev := Write(&appsv1.ControllerRevision{}, ms, false)
	ms.Spec.Weights = &workloadv1alpha1.WeightsSpec{JobPod: &workloadv1alpha1.WeightsJobPod{Annotations: map[string]string{"a": strings.Repeat("a", maxBytes)}}}
	if rev = Write(rev, ms, true); len(rev.Annotations) > 0 || Write(rev, ms, true) != rev {
		t.Errorf("the revision has %d annotations, or is written again", len(rev.Annotations))
	}
}
