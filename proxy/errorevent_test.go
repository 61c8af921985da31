package proxy

import (
	"encoding/json"
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/openai/openai-go/v3/packages/ssestream"
	sdk "github.com/openai/openai-go/v3/responses"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

func TestClientsOfTheResponsesAPILearnWhyAStreamHasEnded(t *testing.T) {
	for code, server := range map[string]http.HandlerFunc{
		"betweenTokens_timeout": freezing(eventOf(`{"type":"response.output_text.delta","delta":"The"}`)),
		"no_event":              streaming(": ping\n\n"),
	} {
		b := newEngines(t, server, withOneServer, withTimeouts(balancing.Timeouts{BetweenTokens: time.Millisecond}))
		client := b.responses(t, "chat")
		stream := client.NewStreaming(t.Context(), client.params("Hello", ""))
		for stream.Next() {
			if kind := stream.Current().Type; kind != "response.output_text.delta" {
				t.Errorf("%s: the SDK took an event of the type %q for no error", code, kind)
			}
		}
		raised, ok := errors.AsType[*ssestream.StreamError](stream.Err())
		if !ok || !strings.Contains(raised.Message, code) {
			t.Fatalf("%s: the SDK reports %v", code, stream.Err())
		}
		// Codex chooses by the type, and shows the error of the response.
		var event sdk.ResponseStreamEventUnion
		if err := json.Unmarshal(raised.Event.Data, &event); err != nil {
			t.Fatal(err)
		}
		failed, ok := event.AsAny().(sdk.ResponseFailedEvent)
		if !ok || string(failed.Response.Error.Code) != code || failed.Response.Error.Message == "" {
			t.Errorf("%s: the last event is %s", code, raised.Event.Data)
		}
	}
}
