package gateway

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// drainsALongAnswer removes a server whose answer outlasts the grace period of its Pod. No engine could finish that by itself.
func (f *fleet) drainsALongAnswer(t *testing.T) {
	leave := f.streamOnEachServer(t)
	s := f.startStreams(t, f.client(t))
	f.edit(t, func() { *f.replicas = new(**f.replicas - 1) })
	gangwaytesting.EventuallyWithin(t, engineWaitLimit, "a server outlasts its grace period", func(context.Context) error {
		if !slices.ContainsFunc(f.pods(t), isKeptAfterItsGracePeriod) {
			return fmt.Errorf("none of %d does", len(f.pods(t)))
		}
		return nil
	})
	leave()
	s.waitOpenOn(t, f.waitSettled(t)...)
	s.wantAllComplete(t)
}

func isKeptAfterItsGracePeriod(p corev1.Pod) bool {
	if p.DeletionTimestamp != nil || p.Annotations[names.AnnotationServedUntil] == "" {
		return false
	}
	return time.Since(retiredAt(&p)) > time.Duration(*p.Spec.TerminationGracePeriodSeconds)*time.Second
}

// streamOnEachServer begins streams that must last until leave is called, or the test ends. It needs one server that
// streams in each replica.
func (f *fleet) streamOnEachServer(t *testing.T) (leave func()) {
	ctx, leave := context.WithCancel(t.Context())
	var clients sync.WaitGroup
	t.Cleanup(clients.Wait)
	unlimited := httpClient(f.gateway, nil)
	c := f.clientOf(t, unlimited)
	unlimited.Timeout = 0 // The client keeps its patience for each chunk.
	streaming, n := sets.New[string](), 0
	gangwaytesting.Eventually(t, "servers with a stream", func(context.Context) error {
		n++
		prompt, first := words(fmt.Sprint("endless ", n), promptWords), make(chan string, 1)
		clients.Go(func() {
			defer close(first)
			var once sync.Once
			err := c.stream(ctx, prompt, endless, func(server string) { once.Do(func() { first <- server }) })
			if ctx.Err() == nil {
				t.Errorf("a stream has ended before its client left: %v", err)
			}
		})
		if server, begun := <-first; begun {
			streaming.Insert(server)
		}
		return gangwaytesting.Equal(int(**f.replicas), len(streaming))
	})
	return leave
}
