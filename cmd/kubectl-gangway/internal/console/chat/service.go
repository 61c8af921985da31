package chat

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan/names"
)

// FindService returns the Service of the target's Gateway, and the Service port for the target's listener. It finds the
// Service by the label that the Gateway API prescribes.
func FindService(ctx context.Context, from client.Reader, t Target) (*corev1.Service, corev1.ServicePort, error) {
	var services corev1.ServiceList
	if err := from.List(ctx, &services, client.InNamespace(t.Gateway.Namespace), client.MatchingLabels{names.LabelGateway: t.Gateway.Name}); err != nil {
		return nil, corev1.ServicePort{}, err
	}
	for i, s := range services.Items {
		for _, port := range s.Spec.Ports {
			if port.Port == t.Port() && port.Protocol == corev1.ProtocolTCP && len(s.Spec.Selector) > 0 {
				return &services.Items[i], port, nil
			}
		}
	}
	return nil, corev1.ServicePort{}, fmt.Errorf("no Service with port %d has the label %s=%s; use the curl example next to the chat",
		t.Port(), names.LabelGateway, t.Gateway.Name)
}

// findProxyPod returns a Ready Pod behind the Service of the target's Gateway, and the Pod's port for the target's
// listener.
func findProxyPod(ctx context.Context, from client.Reader, t Target) (pod types.NamespacedName, port int32, _ error) {
	service, listener, err := FindService(ctx, from, t)
	if err != nil {
		return pod, 0, err
	}
	var pods corev1.PodList
	if err := from.List(ctx, &pods, client.InNamespace(service.Namespace), client.MatchingLabels(service.Spec.Selector)); err != nil {
		return pod, 0, err
	}
	for i := range pods.Items {
		p := &pods.Items[i]
		if port := portOf(p, listener.TargetPort); port != 0 && p.DeletionTimestamp == nil && podstate.IsReady(p) {
			return client.ObjectKeyFromObject(p), port, nil
		}
	}
	return pod, 0, fmt.Errorf("none of its Pods is Ready; see kubectl gangway gateway nodes %s", t.Gateway)
}

// portOf resolves a Service's target port to a port number of the Pod. It returns 0 if target is a name that none of
// the Pod's ports has.
func portOf(pod *corev1.Pod, target intstr.IntOrString) int32 {
	for i := range pod.Spec.Containers {
		for _, port := range pod.Spec.Containers[i].Ports {
			if target.Type == intstr.String && port.Name == target.StrVal {
				return port.ContainerPort
			}
		}
	}
	return target.IntVal
}
