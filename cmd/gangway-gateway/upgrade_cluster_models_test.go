package main

// This file has the models of a cluster, and does the work of Kubernetes for their Pods.

import (
	"context"
	"errors"
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const modelsURL = "http://models.example.com"

func inDefault(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: "default", Name: name}
}

// newModel returns a model whose only Pod needs the GPU of a node. routing has further fields of its gatewayRef.
func newModel(t *testing.T, name, node, routing string) *workloadv1alpha1.ModelServing {
	t.Helper()
	model := &workloadv1alpha1.ModelServing{ObjectMeta: inDefault(name)}
	noError(t, yaml.UnmarshalStrict(fmt.Appendf(nil, `
schedulerName: default-scheduler
gatewayRef: {name: llm, sectionName: http, host: models.example.com, paths: [/v1], drainSeconds: 1, models: [%s], %s}
template:
  roles:
  - name: server
    entryTemplate:
      spec:
        nodeSelector: {kubernetes.io/hostname: %s}
        containers: [{name: server, image: "llm:1", ports: [{containerPort: 28001}], resources: {limits: {nvidia.com/gpu: 1}}}]`,
		name, routing, node), &model.Spec))
	return model
}

// addModel creates a newModel and its node, which has one GPU.
func (c modelCluster) addModel(t *testing.T, name, node, routing string) {
	t.Helper()
	c.storeNode(t, node, "1")
	noError(t, c.Client.Create(t.Context(), newModel(t, name, node, routing)))
}

func (c modelCluster) storeNode(t *testing.T, node, gpus string) {
	t.Helper()
	c.Store(t, &corev1.Node{
		ObjectMeta: metav1.ObjectMeta{Name: node, UID: types.UID(node), Labels: map[string]string{corev1.LabelHostname: node}},
		Status: corev1.NodeStatus{
			Allocatable: corev1.ResourceList{"nvidia.com/gpu": resource.MustParse(gpus), corev1.ResourcePods: resource.MustParse("10")},
			Conditions:  []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}},
		},
	})
}

func podOf(model string) *corev1.Pod {
	return &corev1.Pod{ObjectMeta: inDefault(model + "-0-server-0-0")}
}

func (c modelCluster) awaitPod(t *testing.T, model string) *corev1.Pod {
	t.Helper()
	pod := podOf(model)
	gangwaytesting.Eventually(t, model+" has a Pod", func(ctx context.Context) error { return c.Client.Get(ctx, client.ObjectKeyFromObject(pod), pod) })
	return pod
}

// runPod makes a model Ready, with the modelServer at an address.
func (c modelCluster) runPod(t *testing.T, model, address string) {
	t.Helper()
	pod, service := c.awaitPod(t, model), &corev1.Service{ObjectMeta: inDefault(model)}
	node := corev1.ObjectReference{Kind: "Node", Name: pod.Spec.NodeSelector[corev1.LabelHostname]}
	noError(t, c.Client.SubResource("binding").Create(t.Context(), pod, &corev1.Binding{ObjectMeta: inDefault(pod.Name), Target: node}))
	before := pod.DeepCopy()
	pod.Status.Phase, pod.Status.PodIP, pod.Status.PodIPs = corev1.PodRunning, address, []corev1.PodIP{{IP: address}}
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.Now()}}
	noError(t, c.Client.Status().Patch(t.Context(), pod, client.MergeFrom(before)))

	gangwaytesting.Eventually(t, model+" has a Service", func(ctx context.Context) error {
		return c.Client.Get(ctx, client.ObjectKeyFromObject(service), service)
	})
	port := service.Spec.Ports[0]
	c.Store(t, &discoveryv1.EndpointSlice{ // The API rejects loopback addresses.
		ObjectMeta:  metav1.ObjectMeta{Namespace: "default", Name: model, UID: types.UID(model), Labels: map[string]string{discoveryv1.LabelServiceName: model}},
		AddressType: discoveryv1.AddressTypeIPv4,
		Ports:       []discoveryv1.EndpointPort{{Name: &port.Name, Protocol: &port.Protocol, Port: &port.Port}},
		Endpoints: []discoveryv1.Endpoint{{
			Addresses: []string{address}, TargetRef: &corev1.ObjectReference{Kind: "Pod", Namespace: "default", Name: pod.Name, UID: pod.UID},
		}},
	})
	c.awaitCondition(t, model, workloadv1alpha1.ConditionReady, "")
}

// refusePod says that no node has room for the Pod of a model.
func (c modelCluster) refusePod(t *testing.T, model string) {
	t.Helper()
	pod := c.awaitPod(t, model)
	before := pod.DeepCopy()
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable}}
	noError(t, c.Client.Status().Patch(t.Context(), pod, client.MergeFrom(before)))
}

// awaitTermination waits until the manager deletes the Pod of a model, and takes that Pod out of its Service.
func (c modelCluster) awaitTermination(t *testing.T, model string) {
	t.Helper()
	pod := podOf(model)
	gangwaytesting.Eventually(t, "the Pod of "+model+" terminates", func(ctx context.Context) error {
		err := c.Client.Get(ctx, client.ObjectKeyFromObject(pod), pod)
		return errors.Join(err, gangwaytesting.Equal(true, pod.DeletionTimestamp != nil))
	})
	noError(t, c.Client.Delete(t.Context(), &discoveryv1.EndpointSlice{ObjectMeta: inDefault(model)}))
}

func (c modelCluster) endPod(t *testing.T, model string) {
	t.Helper()
	noError(t, c.Client.Delete(t.Context(), podOf(model), client.GracePeriodSeconds(0)))
}

// awaitCondition waits until a condition of a model is True. An empty reason stands for any.
func (c modelCluster) awaitCondition(t *testing.T, name, conditionType, reason string) {
	t.Helper()
	gangwaytesting.Eventually(t, fmt.Sprintf("%s is %s %s", name, conditionType, reason), func(ctx context.Context) error {
		model := &workloadv1alpha1.ModelServing{ObjectMeta: inDefault(name)}
		err := c.Client.Get(ctx, client.ObjectKeyFromObject(model), model)
		found := meta.FindStatusCondition(model.Status.Conditions, conditionType)
		if found == nil || found.Status != metav1.ConditionTrue || reason != "" && found.Reason != reason {
			return errors.Join(err, fmt.Errorf("the condition is %v", found))
		}
		return nil
	})
}

// askModel sends a chat. Chats with the same message are one conversation.
func askModel(ctx context.Context, key, model, message string) (response, error) {
	body := fmt.Sprintf(`{"model": %q, "messages": [{"role": "user", "content": %q}]}`, model, message)
	return send(ctx, modelsURL+"/v1/chat/completions", body, withKey(key))
}
