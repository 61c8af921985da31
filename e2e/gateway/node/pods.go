package node

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	corelisters "k8s.io/client-go/listers/core/v1"
	"k8s.io/client-go/tools/cache"
	"k8s.io/utils/ptr"
)

// pods runs the first container of each Pod that has an address, and an image that can run here.
type pods struct {
	k8s      kubernetes.Interface
	lister   corelisters.PodLister
	options  Options
	network  *network
	storage  *storage
	ctx      context.Context
	cancel   context.CancelFunc
	shutdown func()

	mu         sync.Mutex
	containers map[types.UID]*container
}

// runPods returns when all running Pods have their containers.
func runPods(ctx context.Context, k8s kubernetes.Interface, podNetwork *network, volumes *storage, o Options) (*pods, error) {
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	factory := informers.NewSharedInformerFactory(k8s, 0)
	p := &pods{
		k8s: k8s, lister: factory.Core().V1().Pods().Lister(), options: o, network: podNetwork, storage: volumes,
		ctx: ctx, cancel: cancel, shutdown: factory.Shutdown, containers: map[types.UID]*container{},
	}
	handler, err := factory.Core().V1().Pods().Informer().AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc:    func(o any) { p.observe(o.(*corev1.Pod)) },
		UpdateFunc: func(_, o any) { p.observe(o.(*corev1.Pod)) },
		DeleteFunc: func(o any) { p.remove(deleted[*corev1.Pod](o).UID) },
	})
	if err == nil {
		factory.Start(ctx.Done())
		err = waitForSync(ctx, handler.HasSynced)
	}
	if err != nil {
		cancel()
		return nil, fmt.Errorf("watch Pods: %w", err)
	}
	return p, nil
}

// close kills all containers.
func (p *pods) close() {
	p.cancel()
	p.shutdown()
	for uid := range p.containers {
		p.remove(uid)
	}
}

// observe handles a change of a Pod. The informer calls it sequentially.
func (p *pods) observe(pod *corev1.Pod) {
	switch c := p.container(pod.UID); {
	case pod.DeletionTimestamp != nil && (c == nil || c.killed.Err() != nil):
		p.release(pod)
	case pod.DeletionTimestamp != nil:
		c.terminate(seconds(ptr.Deref(pod.DeletionGracePeriodSeconds, 0)))
	case hasEnded(pod):
		if c != nil {
			c.kill() // It stays in the list, because the Pod keeps its logs.
		}
	case c == nil && pod.Status.PodIP != "" && (claimed(pod) || pod.Status.Phase == corev1.PodRunning):
		p.logError(pod, p.start(pod))
	case c != nil && *c.imageName.Load() != pod.Spec.Containers[0].Image:
		c.changeImage(pod)
	}
}

func (p *pods) start(pod *corev1.Pod) error {
	image := imageOf(pod)
	if image == nil && isWorker(pod) {
		image = modelServer // Its entry Pod may wait for it. The status is left to kwok.
	}
	if image == nil {
		return nil
	}
	c, err := p.newContainer(pod, image)
	if err != nil {
		return err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.containers[pod.UID] = c
	go c.run()
	return nil
}

// remove kills the container of a Pod. It waits for the end, because kwok gives the address to the next Pod.
func (p *pods) remove(uid types.UID) {
	p.mu.Lock()
	c := p.containers[uid]
	delete(p.containers, uid)
	p.mu.Unlock()
	if c != nil {
		c.kill()
		<-c.ended
	}
}

// container returns nil if the Pod has none.
func (p *pods) container(uid types.UID) *container {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.containers[uid]
}

// containerNamed returns the first container of a Pod or one of its init containers, or nil if that has no process.
func (p *pods) containerNamed(pod *corev1.Pod, name string) *container {
	c := p.container(pod.UID)
	if c == nil || name == pod.Spec.Containers[0].Name {
		return c
	}
	for i, initContainer := range c.initContainers {
		if pod.Spec.InitContainers[i].Name == name && initContainer.image != nil {
			return initContainer
		}
	}
	return nil
}

// process returns the latest process of a Pod.
func (p *pods) process(pod *corev1.Pod) (*process, error) {
	if c := p.container(pod.UID); c != nil && c.running.Load() != nil {
		return c.running.Load(), nil
	}
	return nil, fmt.Errorf("no program runs for Pod %s/%s", pod.Namespace, pod.Name)
}

// logError ignores nil, and requests that were cancelled because the container was killed.
func (p *pods) logError(pod *corev1.Pod, err error) {
	if err != nil && !errors.Is(err, context.Canceled) {
		_, _ = fmt.Fprintf(p.options.Out, "%s node: Pod %s/%s: %v\n", time.Now().Format(time.TimeOnly), pod.Namespace, pod.Name, err)
	}
}
