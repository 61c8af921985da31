package source

import (
	"testing"

	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	inferencev1 "sigs.k8s.io/gateway-api-inference-extension/api/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

func TestOnePodChangesOneAssignment(t *testing.T) {
	server.InstallInferencePools(t) // Before the start, so that the first translation waits for the pool.
	f := newFixture(t, server)
	toModel := func(group gatewayv1.Group, kind gatewayv1.Kind, name string) *gatewayv1.HTTPRoute {
		r := route(name, "llm", name)
		ref := &r.Spec.Rules[0].BackendRefs[0]
		ref.Group, ref.Kind, ref.Port = &group, &kind, nil
		return r
	}
	pod := func(name string, labels map[string]string) *corev1.Pod {
		p := &corev1.Pod{Name: name, Labels: labels, Spec: gangwaytesting.PodTemplate(gangwaytesting.DefaultImage).Spec}
		p.Spec.NodeName = "node"
		return p
	}
	entry := pod("entry", map[string]string{names.LabelModelServing: "sample", names.LabelRole: "prefill", names.LabelEntry: names.EntryValue})
	vllm := pod("vllm", map[string]string{names.LabelVLLMService: "vllm"})
	member := pod("member", map[string]string{"app": "vllm"})
	f.create(
		class(), gateway("llm", http), entry, vllm, member, pod("other", nil),
		poolWithLabel("app"), toModel(inferencev1.GroupName, "InferencePool", "pool"),
		gangwaytesting.Sample().Namespace(f.namespace).Obj(), toModel(workloadv1alpha1.GroupName, "ModelServing", "sample"),
		&aiinfrav1alpha1.VLLMService{Name: "vllm", Spec: aiinfrav1alpha1.VLLMServiceSpec{
			Image: gangwaytesting.DefaultImage, ModelPath: "/models", ModelName: "vllm", Storage: aiinfrav1alpha1.Storage{PVCName: "models", MountPath: "/models"},
		}}, toModel(aiinfrav1alpha1.GroupName, "VLLMService", "vllm"),
	)
	subscription := f.store.Subscribe(types.NamespacedName{Namespace: f.namespace, Name: "llm"})
	defer subscription.Close()
	f.idle()
	before := update(t, subscription)
	for _, step := range []struct {
		change     func() error
		assignment string
	}{
		{func() error { return setReady(t, entry, "10.0.0.1") }, "ModelServing/" + f.namespace + "/sample/8000"},
		{func() error { return setReady(t, vllm, "10.0.0.2") }, "VLLMService/" + f.namespace + "/vllm/8000"},
		{func() error { return setReady(t, member, "10.0.0.3") }, "InferencePool/" + f.namespace + "/pool/8000"},
		// The Pod exists until its containers have ended.
		{func() error { return server.Client.Delete(t.Context(), vllm) }, "VLLMService/" + f.namespace + "/vllm/8000"},
	} {
		if err := step.change(); err != nil {
			t.Fatal(err)
		}
		after := update(t, subscription)
		checkChanged(t, before, after, resource.EndpointType+" "+step.assignment)
		before = after
	}
}

// The CRD accepts any text as the key of a label.
func TestInvalidSelectorOfAPoolStopsNoTranslation(t *testing.T) {
	f := newFixture(t, server)
	server.InstallInferencePools(t)
	f.create(class(), gateway("llm", http), poolWithLabel("my app"))
	subscription := f.store.Subscribe(types.NamespacedName{Namespace: f.namespace, Name: "llm"})
	defer subscription.Close()
	f.idle()
	update(t, subscription)
	f.create(route("later", "llm", "later"))
	update(t, subscription)
}

func poolWithLabel(key inferencev1.LabelKey) *inferencev1.InferencePool {
	return &inferencev1.InferencePool{Name: "pool", Spec: inferencev1.InferencePoolSpec{
		Selector:    inferencev1.LabelSelector{MatchLabels: map[inferencev1.LabelKey]inferencev1.LabelValue{key: "vllm"}},
		TargetPorts: []inferencev1.Port{{Number: 8000}},
		EndpointPickerRef: &inferencev1.EndpointPickerRef{
			Name: "picker", Port: &inferencev1.Port{Number: 9002}, FailureMode: inferencev1.EndpointPickerFailOpen,
		},
	}}
}

func setReady(t *testing.T, pod *corev1.Pod, address string) error {
	pod.Status = corev1.PodStatus{
		Phase: corev1.PodRunning, PodIP: address, PodIPs: []corev1.PodIP{{IP: address}},
		Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}},
	}
	return server.Client.Status().Update(t.Context(), pod)
}
