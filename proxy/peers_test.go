package proxy

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	"google.golang.org/grpc"

	"github.com/gangway-serving/gangway/gateway/discovery"
	xdsstore "github.com/gangway-serving/gangway/gateway/store"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/modelrenames"
	"github.com/gangway-serving/gangway/proxy/ads"
)

// sharePrompts returns when the data planes have met at a control plane.
func sharePrompts(t *testing.T, planes ...*bed) {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	controlPlane := discovery.New(xdsstore.New(prometheus.NewRegistry()), logr.Discard(), prometheus.NewRegistry()).GRPC(nil)
	go func() { _ = controlPlane.Serve(l) }()
	t.Cleanup(controlPlane.Stop)
	for i, b := range planes {
		go b.SharePrompts(t.Context(), func() (*grpc.ClientConn, error) { return ads.Connect(l.Addr().String(), "") }, fmt.Sprint("ai/llm/", i))
	}
	for _, b := range planes {
		gangwaytesting.Eventually(t, "the data planes meet", func(context.Context) error {
			if peers := b.upstream.Peers().Peers(); peers != len(planes)-1 {
				return fmt.Errorf("one has %d peers", peers)
			}
			return nil
		})
	}
}

func (b *bed) awaitServersWithPrompts(t *testing.T, want int) {
	t.Helper()
	gangwaytesting.Eventually(t, "the prompts ahead", func(context.Context) error {
		got, estimates := 0, b.latest.Load().Clusters["llm"].Picker().Explain(modelrenames.Name{})
		for _, e := range estimates {
			got += min(1, e.Ahead)
		}
		if got != want {
			return fmt.Errorf("want them on %d servers: %+v", want, estimates)
		}
		return nil
	})
}

func TestARequestAvoidsTheLongPromptOfAnotherDataPlaneUntilItsFirstToken(t *testing.T) {
	const long, short = 60_000, 300
	firstToken := make(chan struct{})
	engine := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		size, _ := io.Copy(io.Discard, r.Body)
		w.Header().Set("Content-Type", "text/event-stream")
		w.Header().Set("Server", fmt.Sprint(r.Context().Value(http.LocalAddrContextKey)))
		w.(http.Flusher).Flush()
		if size < long {
			time.Sleep(300 * time.Millisecond) // At this speed, the long prompt is expected to take a minute.
		} else {
			select {
			case <-firstToken:
			case <-r.Context().Done():
			}
		}
		_, _ = io.WriteString(w, `data: {"choices":[{"delta":{"content":"a"}}]}`+"\n\n")
		w.(http.Flusher).Flush()
		<-r.Context().Done()
	})
	s := snapshot(backend(t, engine), backend(t, engine))
	s.Backends[0].Model = true
	a, b := newBed(t, s), newBed(t, s)
	sharePrompts(t, a, b)
	ask := func(plane *bed, letter string, size int) (server string) {
		text := fmt.Sprintf(`{"model":"llm","stream":true,"messages":[{"role":"user","content":%q}]}`, strings.Repeat(letter, size))
		return plane.startPost(t, "chat/completions", text).Header.Get("Server")
	}
	ask(b, "a", short)
	b.awaitServersWithPrompts(t, 0)

	busy := ask(a, "b", long)
	b.awaitServersWithPrompts(t, 1)
	for _, letter := range []string{"c", "d", "e"} {
		if ask(b, letter, short) == busy {
			t.Error("a short prompt was sent behind the long one")
		}
	}
	close(firstToken)
	a.awaitServersWithPrompts(t, 0)
	b.awaitServersWithPrompts(t, 0)
}
