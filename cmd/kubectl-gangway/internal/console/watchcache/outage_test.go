package watchcache

import (
	"context"
	"io"
	"testing"
	"testing/synctest"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

func TestAWatchThatDoesNotResumeIsAnOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var p Heartbeat
		c := newCollection(scope{})
		go p.Run(t.Context(), func(context.Context) error { return nil }, c.interruption)
		start := time.Now()
		time.Sleep(heartbeatInterval / 2)
		for i, step := range []struct {
			err      error
			isOutage bool
		}{{io.EOF, false}, {io.EOF, true}, {nil, false}, {io.EOF, false}, {nil, false}} {
			c.setInterruption(step.err)
			time.Sleep(heartbeatInterval)
			if o := p.Outage(); (o != nil) != step.isOutage || o != nil && !o.Since.Equal(start) {
				t.Errorf("step %d: the outage is %v", i, o)
			}
		}
	})
}

// The console falls back to one namespace for as long as it is refused all.
func TestARefusalOutlastsAnOutage(t *testing.T) {
	c := newCollection(scope{})
	c.listFailed(apierrors.NewForbidden(schema.GroupResource{}, "", io.EOF))
	c.listFailed(apierrors.NewUnauthorized("expired"))
	if _, _, err := c.list(t.Context()); !apierrors.IsForbidden(err) {
		t.Errorf("got %v", err)
	}
}
