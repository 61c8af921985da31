package preview

import (
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/vllm"
)

func TestEditWithAScaleDownLooksPastGangwaysOwnPause(t *testing.T) {
	v := &aiinfrav1alpha1.VLLMService{
		Namespace: "team", Name: "qwen", UID: "qwen-uid",
		Spec: aiinfrav1alpha1.VLLMServiceSpec{Image: "vllm/vllm-openai:broken", ModelPath: "Org/a", Replicas: new(int32(4))},
	}
	s := vllm.Snapshot{VLLMService: v, Deployment: vllm.Deployment(v), Route: route.ForVLLMService(v)}
	s.Deployment.Status = appsv1.DeploymentStatus{Replicas: 4, UpdatedReplicas: 1, AvailableReplicas: 3, UnavailableReplicas: 1}
	v.Spec.Image, v.Spec.Replicas = "vllm/vllm-openai:v0.36.0", new(int32(2))
	if d := deployment(s, time.Now()); d.Problem != "" || d.Recreated != 2 || d.Deleted != 2 || d.Surge != 0 {
		t.Errorf("got %+v, want 2 Pods recreated and 2 deleted, without a surge", d)
	}
}
