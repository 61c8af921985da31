package proxy

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	extprocv3 "github.com/envoyproxy/go-control-plane/envoy/service/ext_proc/v3"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/proxy/routing"
)

func TestRequestsWaitInTheQueueOfALivePicker(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		wait   time.Duration
		status int
	}{"live": {11 * time.Second, http.StatusOK}, "frozen": {time.Minute, http.StatusServiceUnavailable}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := &testPicker{frozen: name == "frozen", pick: func(ctx context.Context, _ map[string]string, _ string) (string, *extprocv3.ImmediateResponse, error) {
				queued, cancel := context.WithTimeout(ctx, c.wait)
				defer cancel()
				<-queued.Done()
				return "", nil, nil
			}}
			b := newBed(t, withPicker(p.start(t), false, backend(t, text("ok"))), func(o *Options) { o.PickerTimeout = 0 })
			if r, body := post(t, b.client(t), strings.NewReader("x")); r.StatusCode != c.status {
				t.Errorf("%s: %s", r.Status, body)
			}
		})
	}
}

func TestPickerSelectsAServerThatStartedWhileTheRequestWaited(t *testing.T) {
	b, started, p := newBed(t, snapshot()), backend(t, text("started")), &testPicker{}
	scaled := make(chan *routing.Resources, 1)
	p.pick = func(context.Context, map[string]string, string) (string, *extprocv3.ImmediateResponse, error) {
		return hostPort(started), nil, b.Apply(<-scaled)
	}
	at := p.start(t)
	for _, before := range [][]ir.Endpoint{nil, {backend(t, text("full"))}} {
		b.apply(t, withPicker(at, false, before...))
		scaled <- resources(t, withPicker(at, false, append(before, started)...))
		if _, got := post(t, b.client(t), strings.NewReader("x")); got != "started" {
			t.Errorf("with %d servers before: %s", len(before), got)
		}
	}
}

func TestPickerGetsTheResponseAfterTheClientHasLeft(t *testing.T) {
	want := strings.Repeat("data: "+strings.Repeat("x", 700)+"\n\n", 2000)
	for _, contentType := range []string{"text/event-stream", "application/json"} {
		parts := make(chan *extprocv3.HttpBody)
		p := &testPicker{pick: anyServer, observe: func(_ context.Context, part *extprocv3.HttpBody) error {
			parts <- part
			return nil
		}}
		post(t, newBed(t, withPicker(p.start(t), false, backend(t, answerWith(200, want, "Content-Type", contentType)))).client(t), strings.NewReader("x"))
		var got strings.Builder
		for complete := false; !complete; {
			select {
			case part := <-parts:
				got.Write(part.GetBody())
				complete = part.GetEndOfStream()
				if contentType == "text/event-stream" && !strings.HasSuffix(got.String(), "\n") {
					t.Errorf("a part ends within a line, after %d bytes", got.Len())
				}
			case <-time.After(time.Minute):
				t.Fatalf("%s: the copy has no end after %d bytes", contentType, got.Len())
			}
		}
		if got.String() != want {
			t.Errorf("%s: the picker got %d of %d bytes", contentType, got.Len(), len(want))
		}
	}
}

func TestResponsesOutliveTheirPicker(t *testing.T) {
	want := strings.Repeat("data: x\n\n", 5<<18)
	for name, observe := range map[string]func(context.Context, *extprocv3.HttpBody) error{
		"fails": func(context.Context, *extprocv3.HttpBody) error { return errors.New("restart") },
		"hangs": func(ctx context.Context, _ *extprocv3.HttpBody) error { <-ctx.Done(); return ctx.Err() },
	} {
		s := withPicker((&testPicker{pick: anyServer, observe: observe}).start(t), false, backend(t, answerWith(200, want)))
		if _, got := post(t, newBed(t, s).client(t), strings.NewReader("x")); got != want {
			t.Errorf("the picker %s: the client got %d of %d bytes", name, len(got), len(want))
		}
	}
}
