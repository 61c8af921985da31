package proxy

import (
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

func TestAClientThatLeavesALongAnswerEarlyEjectsNobody(t *testing.T) {
	for _, balancer := range []string{balancing.PrefixAware, balancing.RoundRobin} {
		t.Run(balancer, func(t *testing.T) {
			t.Parallel()
			b := newEngines(t, nil, func(s *ir.Snapshot) {
				server := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
					text, _ := io.ReadAll(r.Body)
					if gjson.GetBytes(text, "max_tokens").Int() != 8 {
						<-r.Context().Done()
					}
					answerWith(http.StatusOK, "{}")(w, r)
				})
				s.Backends[0].Balancing.Type = balancer
				s.Endpoints[0].Addresses = []ir.Endpoint{backend(t, server), backend(t, server)}
			})
			// This says nothing about the time for a long answer.
			b.expectChat(t, http.StatusOK, `{"max_tokens":8}`)
			<-b.records

			editor := *b.client(t)
			editor.Timeout = time.Second
			chat, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, "http://llm/v1/chat/completions", strings.NewReader("{}"))
			if _, err := editor.Do(chat); err == nil {
				t.Fatal("the long answer has come")
			}
			<-b.records
			b.expectEjected(t, 0)
		})
	}
}
