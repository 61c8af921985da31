package proxy

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// slowModels is a host with the models "a" and "b" of two namespaces. Their server takes requests and never answers.
type slowModels struct {
	*bed
	client  *http.Client
	arrived chan struct{}
}

func newSlowModels(t *testing.T, version func(*http.Protocols, bool), option func(*Options)) *slowModels {
	b := &slowModels{arrived: make(chan struct{}, 1)}
	server := backend(t, http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		b.arrived <- struct{}{}
		<-r.Context().Done()
	}))
	s := hostOfModels(t, "a", "b")
	for _, route := range s.Tables[0].Hosts[0].Routes {
		name := "ModelServing/" + route.Name + "/chat/8000"
		route.Backends[0].Backend = name
		s.Backends = append(s.Backends, ir.Backend{Name: name, Protocol: ir.HTTP1, Model: true})
		s.Endpoints = append(s.Endpoints, ir.Endpoints{Backend: name, Addresses: []ir.Endpoint{server}})
	}
	b.bed = newBed(t, s, option)
	b.client = b.bed.client(t, version)
	return b
}

// flood sends one request after another until one is refused. It returns the later results of those that have reached the
// server, and the refusal.
func (b *slowModels) flood(t *testing.T, model string, size int) (open []chan string, refusal string) {
	question := fmt.Sprintf(`%-*s"}`, size-2, `{"model":"`+model+`","prompt":"`)
	for {
		result := make(chan string, 1)
		go func() { result <- b.ask(t.Context(), question) }()
		select {
		case <-b.arrived:
			open = append(open, result)
		case refusal = <-result:
			gangwaytesting.Eventually(t, "the refused request has ended", func(context.Context) error {
				return gangwaytesting.Equal(true, int64(b.limits.conns.count()) <= b.limits.requests.Load())
			})
			return open, refusal
		}
	}
}

func (b *slowModels) ask(ctx context.Context, question string) string {
	r, _ := http.NewRequestWithContext(ctx, http.MethodPost, "http://llm.example.com/v1/completions", strings.NewReader(question))
	r.Close = b.client.Transport.(*http.Transport).Protocols.HTTP1()
	response, err := b.client.Do(r)
	if err != nil {
		return err.Error()
	}
	defer response.Body.Close()
	text, _ := io.ReadAll(response.Body)
	return fmt.Sprint(response.StatusCode, " ", string(text))
}

func TestASlowModelLeavesAnotherTeamItsHalfOfEachPool(t *testing.T) {
	const places, size = 32, 20_000
	for name, c := range map[string]struct {
		limit   func(*Options)
		message string
	}{
		"bodies":                   {func(o *Options) { o.BodyBufferBudget = places * size }, "no memory left"},
		"connections and requests": {func(o *Options) { o.MaxConnections = places }, "at its limit of 32 open"},
	} {
		t.Run(name, func(t *testing.T) {
			bothVersions(t, func(t *testing.T, version func(*http.Protocols, bool)) {
				b := newSlowModels(t, version, c.limit)
				expectRefusal := func(got string) {
					t.Helper()
					if !strings.HasPrefix(got, "503") || !strings.Contains(got, c.message) {
						t.Errorf("the refusal is %q", got)
					}
				}
				slow, refusal := b.flood(t, "b", size)
				expectRefusal(refusal)
				other, refusal := b.flood(t, "a", size)
				expectRefusal(refusal)
				// Near the end, the body that is being read can take the last place.
				if len(slow) != places*15/16 || len(other) < places/2-1 || len(other) > places/2 {
					t.Fatalf("the first team got %d places and the second %d", len(slow), len(other))
				}
				for _, evicted := range slow[places/2+1:] {
					expectRefusal(<-evicted)
				}
				for i, kept := range slow[:places/2-1] {
					if len(kept) > 0 {
						t.Errorf("the old request %d has ended: %s", i, <-kept)
					}
				}
			})
		})
	}
}

func TestAnIdleConnectionMakesRoomForAnotherModel(t *testing.T) {
	b := newBed(t, hostOfModels(t, "a", "b"), func(o *Options) { o.MaxConnections = 4 })
	for range 4 {
		expectStatus(t, b.begin(t, "80", chatText(`{"model":"b"}`)), http.StatusOK)
	}
	if r := expectStatus(t, b.begin(t, "80", chatText(`{"model":"a"}`)), http.StatusOK); r.Close || b.limits.conns.count() > 4 {
		t.Errorf("the new connection is closed: %t; %d are open", r.Close, b.limits.conns.count())
	}
}

func TestAnEvictedUploadGetsItsRefusalAtOnce(t *testing.T) {
	b := newBed(t, hostOfModels(t, "a", "b"), func(o *Options) { o.MaxConnections = 2 })
	stalled := strings.TrimSuffix(chatText(`{"model":"b"}`), "}")
	var newest io.Reader
	for i := range int64(2) {
		newest = b.begin(t, "80", stalled)
		gangwaytesting.Eventually(t, "the upload has begun", func(context.Context) error {
			return gangwaytesting.Equal(i+1, b.limits.requestPool.Used())
		})
	}
	b.expectChat(t, http.StatusOK, `{"model":"a"}`)
	if got, err := io.ReadAll(newest); !strings.HasPrefix(string(got), "HTTP/1.1 503") {
		t.Errorf("the upload got %q: %v", got, err)
	}
}
