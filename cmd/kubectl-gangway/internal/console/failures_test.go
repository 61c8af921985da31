package console

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/fixture"
	"github.com/gangway-serving/gangway/internal/testing/nodefixtures"
	"github.com/gangway-serving/gangway/plan/names"
)

func TestFaultsOfRealNodes(t *testing.T) {
	ns := server.Namespace(t, nil)
	for name, fault := range nodefixtures.Failures {
		role := gangwaytesting.MakeRole("server").Obj()
		f := fixture.New(t, gangwaytesting.MakeModelServing(name).Namespace(ns).SchedulerName("default-scheduler").Role(role)).Converge()
		named := metav1.ObjectMeta{Namespace: ns, Name: name, Labels: map[string]string{names.LabelVLLMService: name}}
		ofService := &corev1.Pod{ObjectMeta: named, Spec: f.Pods[0].Spec}
		for _, pod := range []*corev1.Pod{f.Pods[0], ofService} {
			event := fault.Inject(pod)
			if event != nil {
				server.Store(t, event)
			}
		}
		storeFixture(t, f)
		server.Store(t, ofService)
		server.Store(t, &aiinfrav1alpha1.VLLMService{ObjectMeta: named, Spec: aiinfrav1alpha1.VLLMServiceSpec{Image: "vllm", ModelPath: "org/model", ModelName: name}})
	}
	c := run(t, "--kubeconfig="+server.KubeConfig(t, "admin", "system:masters"), "--cache-dir="+t.TempDir(), "--namespace="+ns)
	for name, fault := range nodefixtures.Failures {
		for _, kind := range []string{"/ms/", "/vllm/"} {
			c.await(t, "/models/"+ns+kind+name, fault.Cause)
			c.await(t, "/models/"+ns+kind+name, fault.Remedy)
		}
	}
}
