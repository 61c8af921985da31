package inferenceprobe

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"strconv"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/pythonjson"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// maxBody is the maximum number of bytes that are read from a response. The largest responses are the metrics of an
// engine with many ranks.
const maxBody = 4 << 20

// sglangWait is the response time that separates the two meanings of SGLang's 503. SGLang returns 503 immediately
// during its warm-up, which can take many minutes, and by default after 20 s if its scheduler does not respond.
const sglangWait = time.Second

// forms are the smallest requests that run a model, one for each API. A server accepts only the APIs that its model
// supports.
var forms = []struct {
	path string
	body map[string]any
}{
	{"/v1/completions", map[string]any{"prompt": "Hi", "max_tokens": 1}},
	{"/v1/chat/completions", map[string]any{"messages": []map[string]string{{"role": "user", "content": "Hi"}}, "max_tokens": 1}},
	{"/v1/embeddings", map[string]any{"input": "Hi"}},
	{"/v1/rerank", map[string]any{"query": "Hi", "documents": []string{"Hi"}}},
}

// requestToken asks the engine for one token in the way that suits the engine, and classifies the response. It has no
// timeout of its own.
func (c *Check) requestToken(ctx context.Context) ResultWithStatus {
	status, models, err := c.exchange(ctx, "/v1/models", nil)
	if err != nil {
		return ResultWithStatus{Result: Unavailable}
	}
	// The first entry is the base model, because vLLM lists its adapters after the model.
	first := pythonjson.Get(models, "data.0")
	isSGLang := first.Get("owned_by").Str == "sglang"
	if isSGLang && c.Rank != nil {
		c.passesWhenBusy.Store(false)
		if v, canTell := c.askSGLangRank(ctx); canTell {
			return v
		}
	}
	c.passesWhenBusy.Store(isSGLang)
	if isSGLang {
		return c.askSGLang(ctx)
	}
	if status == http.StatusUnauthorized {
		return ResultWithStatus{Refused, status}
	}
	return c.tryForms(ctx, cmp.Or(c.Settings.Model, first.Get("id").Str))
}

// askSGLang uses /health_generate, which makes SGLang generate a token itself. SGLang's prefill and decode servers
// cannot serve an ordinary request alone.
func (c *Check) askSGLang(ctx context.Context) ResultWithStatus {
	sent := time.Now()
	status, body, err := c.exchange(ctx, "/health_generate", nil)
	if err == nil && status == http.StatusServiceUnavailable && time.Since(sent) >= sglangWait {
		return ResultWithStatus{Silent, status}
	}
	return c.classify(status, body, err)
}

// tryForms sends the request variants in the forms list one at a time, until the server serves one of them or turns out
// to be busy or unavailable. It starts with the variant that last succeeded.
func (c *Check) tryForms(ctx context.Context, model string) (first ResultWithStatus) {
	start := int(c.form.Load())
	for i := range forms {
		index := (start + i) % len(forms)
		v := c.tryForm(ctx, index, model)
		switch {
		case v.Result == Working:
			c.form.Store(int32(index))
			return v
		case v.Result == Busy, v.Result == Unavailable:
			return v
		case i == 0, v.Result == Silent:
			first = v
		}
	}
	return first
}

func (c *Check) tryForm(ctx context.Context, index int, model string) ResultWithStatus {
	request := maps.Clone(forms[index].body)
	if model != "" {
		request["model"] = model
	}
	body, _ := json.Marshal(request) //nolint:errchkjson // It has only strings and numbers.
	return c.classify(c.exchange(ctx, forms[index].path, body))
}

func (c *Check) classify(status int, body []byte, err error) ResultWithStatus {
	if err != nil {
		return ResultWithStatus{Result: Unavailable}
	}
	f := inference.ReadError(status, string(body))
	if status/100 == 2 {
		// vLLM 0.10 returns an error with status 200 for an API that its model does not support.
		_, f = new(inference.Operation).ReadEvent("", body)
		if f == nil {
			c.Proven.Store(true)
			return ResultWithStatus{Result: Working}
		}
	}
	switch {
	case f.Full():
		return ResultWithStatus{Busy, f.Status}
	case f.EngineEnded(), f.Status == http.StatusInternalServerError && c.Proven.Load():
		return ResultWithStatus{Silent, f.Status}
	case f.Status > http.StatusNotImplemented:
		return ResultWithStatus{Unavailable, f.Status}
	default:
		return ResultWithStatus{Refused, f.Status}
	}
}

// exchange sends a request to the server, and returns the response's status and body. It uses POST, or GET if body is
// nil.
func (c *Check) exchange(ctx context.Context, path string, body []byte) (status int, response []byte, err error) {
	method, content := http.MethodGet, io.Reader(nil)
	if body != nil {
		method, content = http.MethodPost, bytes.NewReader(body)
	}
	r, err := http.NewRequestWithContext(ctx, method, path, content)
	if err != nil {
		return 0, nil, err
	}
	if body != nil {
		r.Header.Set("Content-Type", "application/json")
	}
	if body != nil && c.Rank != nil {
		r.Header.Set(balancing.RankHeader, strconv.Itoa(c.Rank.Local))
	}
	httpResponse, err := c.Server.Send(r)
	if err != nil {
		return 0, nil, err
	}
	defer httpResponse.Body.Close()
	response, err = io.ReadAll(io.LimitReader(httpResponse.Body, maxBody))
	return httpResponse.StatusCode, response, err
}
