package main

// This file has the models of a cluster, and does the work of Kubernetes for their Pods.

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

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
		Name: node, UID: types.UID(node), Labels: map[string]string{corev1.LabelHostname: node},
		Status: corev1.NodeStatus{
			Allocatable: corev1.ResourceList{"nvidia.com/gpu": resource.MustParse(gpus), corev1.ResourcePods: resource.MustParse("10")},
			Conditions:  []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}},
		},
	})
}

func podOf(model string) *corev1.Pod { return podOfReplica(model, 0) }

func podOfReplica(model string, ordinal int) *corev1.Pod {
	return &corev1.Pod{ObjectMeta: inDefault(fmt.Sprintf("%s-%d-server-0-0", model, ordinal))}
}

func (c modelCluster) awaitPod(t *testing.T, model string) *corev1.Pod {
	t.Helper()
	return c.awaitReplica(t, model, 0)
}

func (c modelCluster) awaitReplica(t *testing.T, model string, ordinal int) *corev1.Pod {
	t.Helper()
	pod := podOfReplica(model, ordinal)
	gangwaytesting.Eventually(t, model+" has a Pod", func(ctx context.Context) error { return c.Client.Get(ctx, client.ObjectKeyFromObject(pod), pod) })
	return pod
}

// runPod makes a model Ready, with the modelServer at an address.
func (c modelCluster) runPod(t *testing.T, model, address string) {
	t.Helper()
	c.runReplica(t, model, 0, address, time.Now())
	c.awaitCondition(t, model, workloadv1alpha1.ConditionReady, "")
}

// bindPod schedules a Pod to the node that it selects, or else to a node with the Pod's name.
func (c modelCluster) bindPod(t *testing.T, pod *corev1.Pod) {
	t.Helper()
	node := corev1.ObjectReference{Kind: "Node", Name: cmp.Or(pod.Spec.NodeSelector[corev1.LabelHostname], pod.Name)}
	noError(t, c.Client.SubResource("binding").Create(t.Context(), pod, &corev1.Binding{ObjectMeta: inDefault(pod.Name), Target: node}))
}

// startPod schedules a Pod and makes it Ready.
func (c modelCluster) startPod(t *testing.T, pod *corev1.Pod, address string, readySince time.Time) {
	t.Helper()
	c.bindPod(t, pod)
	before := pod.DeepCopy()
	pod.Status.Phase, pod.Status.PodIP, pod.Status.PodIPs = corev1.PodRunning, address, []corev1.PodIP{{IP: address}}
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(readySince)}}
	noError(t, c.Client.Status().Patch(t.Context(), pod, client.MergeFrom(before)))
}

// runReplica makes the Pod of one replica Ready, and adds it to the model's Service.
func (c modelCluster) runReplica(t *testing.T, model string, ordinal int, address string, readySince time.Time) {
	t.Helper()
	pod, service := c.awaitReplica(t, model, ordinal), &corev1.Service{ObjectMeta: inDefault(model)}
	c.startPod(t, pod, address, readySince)
	gangwaytesting.Eventually(t, model+" has a Service", func(ctx context.Context) error {
		return c.Client.Get(ctx, client.ObjectKeyFromObject(service), service)
	})
	port, slice := service.Spec.Ports[0], model
	if ordinal > 0 {
		slice = pod.Name
	}
	c.Store(t, &discoveryv1.EndpointSlice{ // The API rejects loopback addresses.
		Namespace: "default", Name: slice, UID: types.UID(slice), Labels: map[string]string{discoveryv1.LabelServiceName: model},
		AddressType: discoveryv1.AddressTypeIPv4,
		Ports:       []discoveryv1.EndpointPort{{Name: &port.Name, Protocol: &port.Protocol, Port: &port.Port}},
		Endpoints: []discoveryv1.Endpoint{{
			Addresses: []string{address}, TargetRef: &corev1.ObjectReference{Kind: "Pod", Namespace: "default", Name: pod.Name, UID: pod.UID},
		}},
	})
}

// refusePod says that no node has room for the Pod of a model.
func (c modelCluster) refusePod(t *testing.T, model string) {
	t.Helper()
	c.markUnschedulable(t, c.awaitPod(t, model))
}

func (c modelCluster) markUnschedulable(t *testing.T, pod *corev1.Pod) {
	t.Helper()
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
	// A model that was never Ready has no EndpointSlice.
	noError(t, client.IgnoreNotFound(c.Client.Delete(t.Context(), &discoveryv1.EndpointSlice{ObjectMeta: inDefault(model)})))
}

func (c modelCluster) endPod(t *testing.T, model string) {
	t.Helper()
	noError(t, c.Client.Delete(t.Context(), podOf(model), client.GracePeriodSeconds(0)))
}

// recreatePod deletes a Pod at once, and returns the Pod that the manager creates in its place.
func (c modelCluster) recreatePod(t *testing.T, old *corev1.Pod) *corev1.Pod {
	t.Helper()
	noError(t, c.Client.Delete(t.Context(), old.DeepCopy(), client.GracePeriodSeconds(0)))
	pod := &corev1.Pod{}
	gangwaytesting.Eventually(t, old.Name+" is recreated", func(ctx context.Context) error {
		err := c.Client.Get(ctx, client.ObjectKeyFromObject(old), pod)
		return errors.Join(err, gangwaytesting.Equal(true, pod.UID != old.UID))
	})
	return pod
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

// awaitModel waits until a model has reached a state, and returns the model.
func (c modelCluster) awaitModel(t *testing.T, name, state string, reached func(*workloadv1alpha1.ModelServing) bool) *workloadv1alpha1.ModelServing {
	t.Helper()
	model := &workloadv1alpha1.ModelServing{ObjectMeta: inDefault(name)}
	gangwaytesting.Eventually(t, name+" "+state, func(ctx context.Context) error {
		if err := c.Client.Get(ctx, client.ObjectKeyFromObject(model), model); err != nil || reached(model) {
			return err
		}
		return fmt.Errorf("the status is %+v", model.Status)
	})
	return model
}

// askModel sends a chat. Chats with the same message are one conversation.
func askModel(ctx context.Context, key, model, message string) (response, error) {
	body := fmt.Sprintf(`{"model": %q, "messages": [{"role": "user", "content": %q}]}`, model, message)
	return send(ctx, modelsURL+"/v1/chat/completions", body, withKey(key))
}
