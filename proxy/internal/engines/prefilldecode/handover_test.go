package prefilldecode

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

// frozen are Servers of which prefill answers after some time, and decode never.
type frozen struct {
	prefillTime time.Duration
	handOvers   int
}

func (f *frozen) Prefill(_ *responsewatch.Call, r *http.Request) (*http.Response, error) {
	select {
	case <-r.Context().Done():
		return nil, r.Context().Err()
	case <-time.After(f.prefillTime):
		responseBody := strings.NewReader(`{"kv_transfer_params":{"a":1}}`)
		return &http.Response{StatusCode: http.StatusOK, ContentLength: responseBody.Size(), Body: io.NopCloser(responseBody)}, nil
	}
}

func (f *frozen) Decode(r *http.Request, _ func()) (*http.Response, error) {
	return f.DecodeOnAnyServer(nil, r)
}

func (*frozen) DecodeOnAnyServer(_ *responsewatch.Call, r *http.Request) (*http.Response, error) {
	<-r.Context().Done()
	return nil, r.Context().Err()
}

func (*frozen) GiveUp(context.Context, string) {}

func (f *frozen) HandOver() func() {
	f.handOvers++
	return func() { f.handOvers-- }
}

func TestCallsWithoutAClientEnd(t *testing.T) {
	const leaves = time.Second
	for name, c := range map[string]struct {
		body              string
		prefillTime, ends time.Duration
	}{
		"prefill":     {`{}`, time.Hour, leaves + orphanTime},
		"the release": {`{}`, time.Minute, time.Minute + orphanTime},
		"an answer":   {`{}`, 0, nonStreamGrace},
		"a stream":    {`{"stream":true}`, 0, leaves + streamGrace},
	} {
		synctest.Test(t, func(t *testing.T) {
			// The budget has no room for the bodies of the calls.
			budget, servers := &body.Budget{Each: 20, Total: 20}, &frozen{prefillTime: c.prefillTime}
			ctx, leave := context.WithCancel(t.Context())
			r := httptest.NewRequestWithContext(ctx, http.MethodPost, "/v1/completions", http.NoBody)
			r.Body, _ = body.FromBytes([]byte(c.body), budget)
			p, _ := payload.Scan([]byte(c.body), "")
			x, _ := Model{
				Settings: &balancing.PrefillDecode{Protocol: balancing.VLLM}, Budget: budget,
				Series: NewMetrics(promauto.With(nil)).Series("", ""), Go: func(f func()) { go f() },
			}.Begin(&responsewatch.Call{Operation: inference.Of(http.MethodPost, "/v1/completions")}, r, p)

			start, ended := time.Now(), make(chan struct{})
			time.AfterFunc(leaves, leave)
			result := x.Send(r, Pair{Servers: servers})
			x.End()
			_ = r.Body.Close()
			x.AfterCalls(func() { close(ended) })
			<-ended
			if took, left := time.Since(start), budget.Used()+body.Overdraft.Used(); result.Err == nil || took != c.ends || servers.handOvers != 0 || left != 0 {
				t.Errorf("%s has ended with %v after %s, want %s. %d hand-overs and %d bytes are left", name, result.Err, took, c.ends, servers.handOvers, left)
			}
		})
	}
}
