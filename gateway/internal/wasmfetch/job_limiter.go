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
	lines map[string]*namespaceQueue
}

type namespaceQueue struct {
	front chan struct{}
	jobs  int
}

func newJobLimiter(total, perNamespace int) *jobLimiter {
	return &jobLimiter{all: make(chan struct{}, total), perNamespace: perNamespace, lines: map[string]*namespaceQueue{}}
}

// acquire waits until the job may run. Unless it returns ctx's error, the caller must call end when the job is done.
func (t *jobLimiter) take(ctx context.Context, namespace string) (end func(), err error) {
	l := t.join(namespace)
	select {
	case l.front <- struct{}{}:
	case <-ctx.Done():
		t.leave(namespace)
		return nil, ctx.Err()
	}
	select {
	case t.all <- struct{}{}:
	case <-ctx.Done():
		<-l.front
		t.leave(namespace)
		return nil, ctx.Err()
	}
	return func() {
		<-t.all
		<-l.front
		t.leave(namespace)
	}, nil
}

func (t *jobLimiter) join(namespace string) *namespaceQueue {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.lines[namespace] == nil {
		t.lines[namespace] = &namespaceQueue{front: make(chan struct{}, t.perNamespace)}
	}
	t.lines[namespace].jobs++
	return t.lines[namespace]
}

func (t *jobLimiter) leave(namespace string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.lines[namespace].jobs--
	if t.lines[namespace].jobs == 0 {
		delete(t.lines, namespace)
	}
}
