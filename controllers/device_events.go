package controllers

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/pod/podstate"
)

// deviceEventsLifetime is how long Events are cached. It is shorter than the planners' polling interval, so that each poll sees new
// Events.
const deviceEventsLifetime = podstate.DeviceCheckInterval / 2

// liveReader reads from the API server, and limits how often it lists the Events of a namespace. The API server reads all of them
// from etcd for each list, and a model with many starting Pods is reconciled several times a second.
type liveReader struct {
	client.Reader
	events *cache.Expiring
}

func newLiveReader(api client.Reader) liveReader {
	return liveReader{Reader: api, events: cache.NewExpiring()}
}

// DeviceEvents returns the Events about the Pods whose DRA devices the kubelet has failed to prepare.
func (r liveReader) DeviceEvents(ctx context.Context, namespace string) ([]corev1.Event, error) {
	if events, isCached := r.events.Get(namespace); isCached {
		return events.([]corev1.Event), nil
	}
	events, err := r.listDeviceEvents(ctx, namespace)
	r.events.Set(namespace, events, deviceEventsLifetime)
	return events, err
}

func (r liveReader) listDeviceEvents(ctx context.Context, namespace string) (events []corev1.Event, _ error) {
	var failures corev1.EventList
	err := r.List(ctx, &failures, client.InNamespace(namespace), client.MatchingFields{"reason": podstate.ReasonDevicesNotPrepared})
	if err != nil {
		return nil, fmt.Errorf("list the Events about DRA devices: %w", err)
	}
	if len(failures.Items) == 0 {
		return nil, nil
	}
	// Also read the other Events of these Pods, because only they show whether the kubelet has succeeded since the failure.
	const pageSize = 500
	failing := podstate.EventsByPod(failures.Items)
	for next := ""; ; {
		var page corev1.EventList
		err := r.List(ctx, &page, client.InNamespace(namespace), client.MatchingFields{"involvedObject.kind": "Pod"}, client.Limit(pageSize), client.Continue(next))
		if err != nil {
			return nil, fmt.Errorf("list the Events about Pods: %w", err)
		}
		for _, e := range page.Items {
			if failing[e.InvolvedObject.Name] != nil {
				events = append(events, e)
			}
		}
		if next = page.Continue; next == "" {
			return events, nil
		}
	}
}
