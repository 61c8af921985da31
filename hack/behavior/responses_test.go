package behavior

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// answer is what a client gets, and what its request has asked of the engines.
type answer struct {
	Status  int               `json:"status"`
	Headers map[string]string `json:"headers"`
	Body    any               `json:"body,omitempty"`
	Calls   []call            `json:"calls,omitempty"`
}

// answers starts a data plane, and returns its answers by client and request.
func (ns *namespace) answers(t *testing.T, clients []apiClient, requests []request) map[string]answer {
	t.Helper()
	if len(clients) == 0 {
		return nil
	}
	listener, answers := ns.startDataPlane(t, ns.name), map[string]answer{}
	for _, c := range clients {
		gangwaytesting.Eventually(t, c.Host+" answers in "+ns.name, func(ctx context.Context) error {
			a, err := c.send(ctx, listener, requests[0], "")
			if err == nil && a.Status != cmp.Or(c.Status, http.StatusOK) {
				err = fmt.Errorf("the answer is %d %v", a.Status, a.Body)
			}
			return err
		})
		for _, r := range requests {
			name := cmp.Or(c.Name, c.Host) + " " + r.Name
			a, err := c.send(t.Context(), listener, r, name)
			noError(t, err)
			a.Calls = ns.engines.callsOf(name)
			if len(a.Calls) == 0 {
				a.Body = withoutMessage(a.Body)
			}
			answers[name] = a
		}
	}
	return answers
}

// send makes a request. The engines note its calls if it has a name.
func (c apiClient) send(ctx context.Context, listener string, r request, name string) (answer, error) {
	ctx, cancel := context.WithTimeout(ctx, gangwaytesting.WaitLimit)
	defer cancel()
	method, header := http.MethodGet, http.Header{requestHeader: {name}}
	if r.Body != "" {
		method = http.MethodPost
		header.Set("Content-Type", "application/json")
	}
	if c.Key != "" {
		header.Set("Authorization", "Bearer "+c.Key)
	}
	for key, value := range r.Headers {
		header.Set(key, value)
	}
	request, err := http.NewRequestWithContext(ctx, cmp.Or(r.Method, method), "http://"+listener+r.Path, strings.NewReader(strings.ReplaceAll(r.Body, "MODEL", c.Model)))
	if err != nil {
		return answer{}, err
	}
	request.Host, request.Header = c.Host, header
	response, err := direct.RoundTrip(request)
	if err != nil {
		return answer{}, err
	}
	body, err := io.ReadAll(response.Body)
	return answer{Status: response.StatusCode, Headers: stableHeaders(response.Header), Body: decodeBody(body)}, errors.Join(err, response.Body.Close())
}

// direct uses no proxy of the environment, and follows no redirect.
var direct = &http.Transport{DisableKeepAlives: true}

// timedHeader matches those whose values depend on the clock.
var timedHeader = regexp.MustCompile(`^(Retry-After.*|X-Ratelimit-(Remaining|Reset).*)$`)

func stableHeaders(header http.Header) map[string]string {
	stable := map[string]string{}
	for key, values := range header {
		switch {
		case key == "Date", key == "Content-Length", key == requestHeader:
		case timedHeader.MatchString(key):
			stable[key] = "TIMED"
		default:
			stable[key] = strings.Join(values, ", ")
		}
	}
	return stable
}

// decodeBody returns the value of JSON, and any other body as text.
func decodeBody(body []byte) any {
	if len(body) == 0 {
		return nil
	}
	decoder := json.NewDecoder(bytes.NewReader(body))
	decoder.UseNumber()
	var value any
	if !json.Valid(body) || decoder.Decode(&value) != nil {
		return string(body)
	}
	return value
}

// withoutMessage removes the text of an error of the Gateway, which a release does not promise.
func withoutMessage(body any) any {
	fields, isObject := body.(map[string]any)
	if !isObject {
		return nil
	}
	if details, isError := fields["error"].(map[string]any); isError {
		delete(details, "message")
	}
	return fields
}
