package plugins

import (
	"context"
	"sync"
)

// turns limits how many jobs do something at the same time. A job first waits among those of its own namespace, so a
// namespace with many plugins delays another by only a few turns.
type turns struct {
	all          chan struct{}
	perNamespace int

	mu sync.Mutex
	// lines has the namespaces with a job that waits or has its turn.
	lines map[string]*line
}

type line struct {
	front chan struct{}
	jobs  int
}

func newTurns(total, perNamespace int) *turns {
	return &turns{all: make(chan struct{}, total), perNamespace: perNamespace, lines: map[string]*line{}}
}

// take waits for a turn. Unless it returns the error of ctx, the caller must call end.
func (t *turns) take(ctx context.Context, namespace string) (end func(), err error) {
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

func (t *turns) join(namespace string) *line {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.lines[namespace] == nil {
		t.lines[namespace] = &line{front: make(chan struct{}, t.perNamespace)}
	}
	t.lines[namespace].jobs++
	return t.lines[namespace]
}

func (t *turns) leave(namespace string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.lines[namespace].jobs--
	if t.lines[namespace].jobs == 0 {
		delete(t.lines, namespace)
	}
}
