// Package podlog follows the logs of a model's Pods for the console.
//
// Browser tabs do not keep log streams open, because a browser allows only six connections across all tabs. Instead,
// the console keeps one stream for each log that some tab is showing, and stores its last lines. A tab receives those
// lines with each refresh of its view. The stream is closed when no tab has asked for it for a while.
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
	// idleTime is how long a stream stays open after its last read. A browser may let a background tab refresh only
	// once a minute, and a new stream would make that tab lose its lines and the user's scroll position.
	idleTime = 2 * time.Minute
	// RetryTime is the delay before reopening a stream that has failed, or that ended while its container was still
	// running.
	RetryTime = 5 * time.Second
	// arrivalTime is how long a new stream is given to deliver the log's existing lines before they are shown.
	arrivalTime = 100 * time.Millisecond
)

// Run identifies one run of a container. A restart, an exit or a new Pod with the same name results in a different Run,
// and therefore a new log stream.
type Run struct {
	Namespace, Pod string
	UID            types.UID
	Container      string
	Restarts       int32
	// IsPrevious selects the run before the last restart. HasEnded is true if the run is over, so its log does not need
	// to be followed.
	IsPrevious, HasEnded bool
}

// Options returns the options for requesting the run's log from the API server.
func (r Run) Options() *corev1.PodLogOptions {
	return &corev1.PodLogOptions{Container: r.Container, Previous: r.IsPrevious, Follow: !r.HasEnded, TailLines: new(int64(MaxLines))}
}

// Open is a function that opens the log stream of a run. The stream must end when the context is canceled.
type Open func(context.Context, Run) (io.ReadCloser, error)

// Tail holds the last lines of a log.
type Tail struct {
	Lines      []Line
	HasEarlier bool
	// Err explains why Lines is empty or out of date.
	Err error
}

// Follower manages the log streams that all browser tabs share. It is safe for concurrent use.
type Follower struct {
	ctx  context.Context
	open Open

	mu      sync.Mutex
	streams map[Run]*stream
}

type stream struct {
	idle *time.Timer
	// ready is closed once the stream has a first result to show: lines, an empty log, or an error.
	ready chan struct{}

	mu    sync.Mutex
	lines *lines
	err   error
}

// NewFollower returns a Follower whose streams are closed when ctx is canceled.
func NewFollower(ctx context.Context, open Open) *Follower {
	return &Follower{ctx: ctx, open: open, streams: map[Run]*stream{}}
}

// Read returns the last lines of the chosen log, with secrets masked. If ctx is done before the first lines arrive,
// Tail.Err is ttlcache.ErrPending.
func (f *Follower) Read(ctx context.Context, c Choice) Tail {
	if !c.HasStarted {
		return Tail{}
	}
	s := f.streamOf(c.Run)
	select {
	case <-s.ready:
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
	s := &stream{ready: make(chan struct{}), lines: &lines{}, err: ttlcache.ErrPending}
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

// follow reads the run's log until it is complete or ctx is canceled. After an interruption, it reads the whole tail
// again, because a log cannot be resumed at an exact line.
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

	// The lines from before an interruption stay visible until the new stream delivers output.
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

// show publishes new lines and an error to readers. If next is nil, the existing lines are kept.
func (s *stream) show(next *lines, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if next != nil {
		s.lines = next
	}
	s.err = err
	select {
	case <-s.ready:
	default:
		close(s.ready)
	}
}
