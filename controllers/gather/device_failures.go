package gather

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/gangway-serving/gangway/internal/pod/podstate"
)

// deviceEventReader is an optional interface of the live reader. It offers a cheaper way to find the Events that
// podstate.FindDeviceFailures needs.
type deviceEventReader interface {
	DeviceEvents(ctx context.Context, namespace string) ([]corev1.Event, error)
}

// readDeviceFailures finds the Pods whose DRA devices the kubelet cannot prepare. An error is only logged, because the
// model must still scale and recover.
func readDeviceFailures(ctx context.Context, live client.Reader, pods []*corev1.Pod) podstate.DeviceFailures {
	if !slices.ContainsFunc(pods, podstate.MayAwaitDevices) {
		return nil
	}
	events, err := readDeviceEvents(ctx, live, pods[0].Namespace)
	if err != nil {
		log.FromContext(ctx).V(1).Info("The Events of Pods with DRA devices cannot be read", "error", err)
		return nil
	}
	return podstate.FindDeviceFailures(pods, events)
}

func readDeviceEvents(ctx context.Context, live client.Reader, namespace string) ([]corev1.Event, error) {
	if reader, ok := live.(deviceEventReader); ok {
		return reader.DeviceEvents(ctx, namespace)
	}
	var events corev1.EventList
	err := live.List(ctx, &events, client.InNamespace(namespace))
	return events.Items, err
}
