package wasmfetch

import (
	"context"
	"sync"
)

// jobLimiter limits how many jobs run a step at the same time. A job first queues among the jobs of its own namespace,
// so a namespace with many plugins delays another namespace by only a few jobs.
type jobLimiter struct {
	all          chan struct{}
	perNamespace int

	mu sync.Mutex
	// queues contains a queue for each namespace that has a waiting or running job.
	queues map[string]*namespaceQueue
}

type namespaceQueue struct {
	front chan struct{}
	jobs  int
}

func newJobLimiter(total, perNamespace int) *jobLimiter {
	return &jobLimiter{all: make(chan struct{}, total), perNamespace: perNamespace, queues: map[string]*namespaceQueue{}}
}

// acquire waits until the job may run. Unless it returns ctx's error, the caller must call end when the job is done.
func (j *jobLimiter) acquire(ctx context.Context, namespace string) (end func(), err error) {
	l := j.join(namespace)
	select {
	case l.front <- struct{}{}:
	case <-ctx.Done():
		j.leave(namespace)
		return nil, ctx.Err()
	}
	select {
	case j.all <- struct{}{}:
	case <-ctx.Done():
		<-l.front
		j.leave(namespace)
		return nil, ctx.Err()
	}
	return func() {
		<-j.all
		<-l.front
		j.leave(namespace)
	}, nil
}

func (j *jobLimiter) join(namespace string) *namespaceQueue {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.queues[namespace] == nil {
		j.queues[namespace] = &namespaceQueue{front: make(chan struct{}, j.perNamespace)}
	}
	j.queues[namespace].jobs++
	return j.queues[namespace]
}

func (j *jobLimiter) leave(namespace string) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.queues[namespace].jobs--
	if j.queues[namespace].jobs == 0 {
		delete(j.queues, namespace)
	}
}
