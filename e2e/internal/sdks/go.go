package sdks

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"sync"

	"github.com/anthropics/anthropic-sdk-go"
	anthropicoption "github.com/anthropics/anthropic-sdk-go/option"
	"github.com/openai/openai-go/v3"
	"github.com/openai/openai-go/v3/option"
	"github.com/openai/openai-go/v3/responses"
)

func runInGo(ctx context.Context, calls map[string]Call) map[string]Result {
	results := map[string]Result{}
	var mu sync.Mutex
	var wg sync.WaitGroup
	for name, call := range calls {
		wg.Go(func() {
			var r Result
			if err := r.ask(ctx, call); err != nil {
				r.setError(err)
			}
			mu.Lock()
			defer mu.Unlock()
			results[name] = r
		})
	}
	wg.Wait()
	return results
}

func (r *Result) setError(err error) {
	r.Error, r.Details = fmt.Sprintf("%T", err), err.Error()
	if e, ok := errors.AsType[*openai.Error](err); ok {
		r.Status, r.Details = e.StatusCode, e.RawJSON()
	} else if e, ok := errors.AsType[*anthropic.Error](err); ok {
		r.Status, r.Details = e.StatusCode, e.RawJSON()
	}
}

// withHost is an HTTP client that names a host, unless that is empty.
type withHost string

func (host withHost) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.Host = cmp.Or(string(host), r.Host)
	return (&http.Transport{DisableKeepAlives: true}).RoundTrip(r)
}

func (r *Result) ask(ctx context.Context, c Call) error {
	client := &http.Client{Transport: withHost(c.Host)}
	gpt := openai.NewClient(option.WithBaseURL("http://"+c.Address+"/v1"), option.WithAPIKey("none"), option.WithMaxRetries(0),
		option.WithHTTPClient(client), option.WithRequestBody("application/json", []byte(c.Body)))
	claude := anthropic.NewClient(anthropicoption.WithBaseURL("http://"+c.Address), anthropicoption.WithAPIKey("none"), anthropicoption.WithMaxRetries(0),
		anthropicoption.WithHTTPClient(client), anthropicoption.WithRequestBody("application/json", []byte(c.Body)))
	switch {
	case c.API == Chat && c.Stream && c.NoHelper:
		return follow(r, gpt.Chat.Completions.NewStreaming(ctx, openai.ChatCompletionNewParams{}), func(openai.ChatCompletionChunk) (any, error) { return nil, nil })
	case c.API == Chat && c.Stream:
		var all openai.ChatCompletionAccumulator
		return follow(r, gpt.Chat.Completions.NewStreaming(ctx, openai.ChatCompletionNewParams{}), func(chunk openai.ChatCompletionChunk) (any, error) {
			if !all.AddChunk(chunk) {
				return nil, errors.New("the accumulator refuses the chunk " + chunk.RawJSON())
			}
			return all.ChatCompletion, nil
		})
	case c.API == Completions && c.Stream:
		return follow(r, gpt.Completions.NewStreaming(ctx, openai.CompletionNewParams{}), func(openai.Completion) (any, error) { return nil, nil })
	case c.API == Responses && c.Stream:
		return follow(r, gpt.Responses.NewStreaming(ctx, responses.ResponseNewParams{}), func(e responses.ResponseStreamEventUnion) (any, error) {
			return json.RawMessage(cmp.Or(e.Response.RawJSON(), "null")), nil
		})
	case c.API == Messages && c.Stream:
		var all anthropic.Message
		return follow(r, claude.Messages.NewStreaming(ctx, anthropic.MessageNewParams{}), func(e anthropic.MessageStreamEventUnion) (any, error) {
			return &all, all.Accumulate(e)
		})
	case c.API == Chat:
		return r.take(gpt.Chat.Completions.New(ctx, openai.ChatCompletionNewParams{}))
	case c.API == Completions:
		return r.take(gpt.Completions.New(ctx, openai.CompletionNewParams{}))
	case c.API == Responses:
		return r.take(gpt.Responses.New(ctx, responses.ResponseNewParams{}))
	default:
		return r.take(claude.Messages.New(ctx, anthropic.MessageNewParams{}))
	}
}

type decoded interface{ RawJSON() string }

func (r *Result) take(answer decoded, err error) error {
	if err == nil {
		r.Whole = json.RawMessage(answer.RawJSON())
	}
	return err
}

type stream[Event any] interface {
	Next() bool
	Current() Event
	Err() error
	Close() error
}

// follow reads a stream. accumulate returns the answer so far.
func follow[Event decoded](r *Result, events stream[Event], accumulate func(Event) (any, error)) error {
	defer events.Close()
	for events.Next() {
		r.Events = append(r.Events, json.RawMessage(events.Current().RawJSON()))
		whole, err := accumulate(events.Current())
		if err == nil {
			r.Whole, err = json.Marshal(whole)
		}
		if err != nil {
			return err
		}
	}
	return events.Err()
}
