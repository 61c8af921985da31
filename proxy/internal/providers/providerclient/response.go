package providerclient

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/providers/anthropic"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// maxError is the size in bytes at which the body of an error response is truncated.
const maxError = 64 << 10

// ErrCredential replaces a 401 response from the provider, which the client would mistake for a problem with its own
// API key.
var ErrCredential = errors.New("the provider rejected the AIService's credential")

// translate converts the provider's response into the response for the client. It keeps only an allowlist of headers,
// because the others describe the provider's account or domain.
func (c *Call) translate(r *http.Response) (*http.Response, error) {
	out := &http.Response{StatusCode: r.StatusCode, ContentLength: r.ContentLength, Body: r.Body, Header: only(r.Header,
		"Content-Type", "Content-Encoding", "Cache-Control", "Retry-After", "Retry-After-Ms", "X-Should-Retry", "X-Request-Id", "Request-Id")}
	succeeded := r.StatusCode/100 == 2
	switch {
	case succeeded && !c.translated:
		return out, nil
	case succeeded && sse.Is(r.Header):
		out.ContentLength, out.Body = -1, struct {
			io.Reader
			io.Closer
		}{anthropic.Stream(r.Body, c.wanted, time.Now()), r.Body}
		return out, nil
	}
	defer r.Body.Close()
	var data []byte
	var err error
	switch {
	case succeeded:
		data, err = c.completion(r)
	case r.StatusCode == http.StatusUnauthorized:
		err = ErrCredential
	case r.StatusCode < http.StatusBadRequest:
		err = fmt.Errorf("status %d is not followed; set spec.endpoint of the AIService to the final URL", r.StatusCode)
	default:
		data, err = c.failure(out)
	}
	if err != nil {
		return nil, err
	}
	out.ContentLength, out.Body = int64(len(data)), io.NopCloser(bytes.NewReader(data))
	return out, nil
}

func (c *Call) completion(r *http.Response) ([]byte, error) {
	message := body.New(r.Body, r.ContentLength, c.Budget)
	defer message.Close()
	if err := message.Load(); errors.Is(err, body.ErrTooLarge) {
		return nil, errors.New("the response is larger than maxBufferedBodySize")
	} else if err != nil {
		return nil, err
	}
	data, _ := message.Bytes()
	return anthropic.Response(data, c.wanted, time.Now())
}

// failure reads the body of an error response and converts it to the client's API format. It redacts the AIService's
// credential, which some providers quote.
func (c *Call) failure(r *http.Response) ([]byte, error) {
	data, err := io.ReadAll(io.LimitReader(r.Body, maxError))
	// A key that is shorter than minLength is only a placeholder. It is not redacted, because it could match a part of
	// any word.
	const minLength = 8
	value := c.client.filter.Secret
	if key := value[bytes.LastIndexByte(value, ' ')+1:]; len(key) >= minLength {
		data = bytes.ReplaceAll(data, key, []byte("REDACTED"))
	}
	switch {
	case c.translated:
		r.StatusCode, data = anthropic.Error(r.StatusCode, data)
	case c.call.Dialect == inference.Anthropic && gjson.GetBytes(data, "type").Str != "error":
		// The error comes from an intermediate proxy, or from an engine that returns OpenAI-style errors on all of its
		// paths.
		message := cmp.Or(gjson.GetBytes(data, "error.message").Str, fmt.Sprint("the provider responded with status ", r.StatusCode))
		data = inference.Anthropic.Error(inference.Failure{Status: r.StatusCode, Code: "provider_error", Message: message}, "")
	default:
		return data, err
	}
	r.Header.Set("Content-Type", "application/json")
	r.Header.Del("Content-Encoding")
	return data, err
}
