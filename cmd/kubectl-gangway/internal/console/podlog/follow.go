// Package podlog follows the logs of a model's Pods.
//
// A tab holds no stream, because a browser has only six connections for all tabs. The console holds one stream for each log that
// some tab shows, and keeps its last lines. A tab gets them with each update of its view. The stream ends when no tab asks
// for it any more.
package podlog

import (
	"bufio"
	"context"
	"errors"
	"io"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/secretmask"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/ttlcache"
)

const (
	// idleTime is how long a stream outlives the last view of it. A browser may let a tab in the background ask only once
	// a minute. With a new stream, that tab would lose its lines and its reader's place.
	idleTime = 2 * time.Minute
	// RetryTime is the pause after a stream has failed, or has ended before its container.
	RetryTime = 5 * time.Second
	// arrivalTime lets the earlier lines of a new stream arrive before they are shown.
	arrivalTime = 100 * time.Millisecond
)

// Run is one run of a container. A restart, an exit or a new Pod of the same name gives another Run, and so a new stream.
type Run struct {
	Namespace, Pod string
	UID            types.UID
	Container      string
	Restarts       int32
	// IsPrevious selects the run before the last restart.
	IsPrevious, HasEnded bool
}

// Options returns those with which the API server sends the log of the run.
func (r Run) Options() *corev1.PodLogOptions {
	return &corev1.PodLogOptions{Container: r.Container, Previous: r.IsPrevious, Follow: !r.HasEnded, TailLines: new(int64(MaxLines))}
}

// Open returns the log of a run, as a stream that ends with the context.
type Open func(context.Context, Run) (io.ReadCloser, error)

// Tail is the end of a log.
type Tail struct {
	Lines      []Line
	HasEarlier bool
	// Err is why the Lines are missing or old.
	Err error
}

// Follower has the streams of all tabs. It is safe for concurrent use.
type Follower struct {
	ctx  context.Context
	open Open

	mu      sync.Mutex
	streams map[Run]*stream
}

type stream struct {
	idle *time.Timer
	// answered is closed when there are lines or an error to show.
	answered chan struct{}

	mu    sync.Mutex
	lines *lines
	err   error
}

// NewFollower returns a Follower whose streams end with ctx.
func NewFollower(ctx context.Context, open Open) *Follower {
	return &Follower{ctx: ctx, open: open, streams: map[Run]*stream{}}
}

// Read returns the end of the chosen log. If ctx ends before the first lines arrive, its error is ttlcache.ErrPending.
func (f *Follower) Read(ctx context.Context, c Choice) Tail {
	if !c.HasStarted {
		return Tail{}
	}
	s := f.streamOf(c.Run)
	select {
	case <-s.answered:
	case <-ctx.Done():
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	tail := Tail{Err: s.err}
	tail.Lines, tail.HasEarlier = s.lines.read(func() secretmask.Filter { return secretmask.Of(c.spec) })
	return tail
}

func (f *Follower) streamOf(run Run) *stream {
	f.mu.Lock()
	defer f.mu.Unlock()
	if s := f.streams[run]; s != nil {
		s.idle.Reset(idleTime)
		return s
	}
	ctx, cancel := context.WithCancel(f.ctx)
	s := &stream{answered: make(chan struct{}), lines: &lines{}, err: ttlcache.ErrPending}
	s.idle = time.AfterFunc(idleTime, func() {
		f.mu.Lock()
		defer f.mu.Unlock()
		if f.streams[run] == s {
			delete(f.streams, run)
		}
		cancel()
	})
	f.streams[run] = s
	go s.follow(ctx, f.open, run)
	return s
}

// follow reads the whole tail again after a break, because a log cannot be continued at an exact line.
func (s *stream) follow(ctx context.Context, open Open, run Run) {
	for {
		err := s.copy(ctx, open, run)
		if err != nil {
			s.show(nil, err)
		} else if run.HasEnded {
			return
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(RetryTime):
		}
	}
}

func (s *stream) copy(ctx context.Context, open Open, run Run) error {
	body, err := open(ctx, run)
	if err != nil {
		return err
	}
	defer body.Close() //nolint:errcheck // Read only.

	// The lines from before a break stay until the new stream has some.
	log, silence := bufio.NewReader(body), time.AfterFunc(arrivalTime, func() { s.show(nil, nil) })
	_, err = log.Peek(1)
	silence.Stop()
	if err != nil && !errors.Is(err, io.EOF) {
		return err
	}

	next, ended := &lines{}, make(chan error, 1)
	go func() {
		_, err := io.Copy(next, log)
		ended <- err
	}()
	select {
	case err := <-ended:
		s.show(next, nil)
		return err
	case <-time.After(arrivalTime):
		s.show(next, nil)
		return <-ended
	}
}

// show keeps the earlier lines if next is nil.
func (s *stream) show(next *lines, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if next != nil {
		s.lines = next
	}
	s.err = err
	select {
	case <-s.answered:
	default:
		close(s.answered)
	}
}
