package source

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	inferencev1 "sigs.k8s.io/gateway-api-inference-extension/api/v1"

	"github.com/gangway-serving/gangway/gateway/translate"
)

// +kubebuilder:rbac:groups=inference.networking.k8s.io,resources=inferencepools,verbs=list;watch

// poolPods watches the Pods of InferencePools. Each selector has its own watch, because watching all Pods in the
// cluster would cost more.
type poolPods struct {
	source  *Source
	manager ctrl.Manager
	watched map[podSelector]*watchedPods
}

const podOfPool = "Pod of InferencePool"

type podSelector struct{ namespace, labels string }

type watchedPods struct {
	*kind[*corev1.Pod]
	stop context.CancelFunc
}

// objects returns the Pods that the pools select, and starts and stops watches as needed. It waits for the Pods of a
// new selector, because after a restart, a translation without those Pods would remove their addresses from the data
// plane.
func (p *poolPods) objects(ctx context.Context, pools []*inferencev1.InferencePool) ([]*corev1.Pod, error) {
	used := map[podSelector]bool{}
	for _, pool := range pools {
		selector := podSelector{pool.Namespace, translate.PoolSelector(pool)}
		if selector.labels == "" {
			continue // The selector is invalid, which the InferencePool's status reports.
		}
		used[selector] = true
		if p.watched[selector] != nil {
			continue
		}
		pods, err := newPods(p.source, p.manager, podOfPool, selector.namespace, selector.labels)
		if err != nil {
			return nil, fmt.Errorf("watch the Pods of InferencePool %s/%s: %w", pool.Namespace, pool.Name, err)
		}
		watching, stop := context.WithCancel(ctx)
		p.watched[selector] = &watchedPods{pods, stop}
		go pods.watch(watching)
	}
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	var all []*corev1.Pod
	for selector, pods := range p.watched {
		if !used[selector] {
			pods.stop()
			delete(p.watched, selector)
			continue
		}
		select {
		case <-pods.known:
			all = append(all, pods.objects()...)
		case <-ctx.Done():
			return nil, fmt.Errorf("read the Pods with the labels %s in namespace %s: %w", selector.labels, selector.namespace, ctx.Err())
		}
	}
	p.source.metrics.objects.WithLabelValues(podOfPool).Set(float64(len(all)))
	return all, nil
}
