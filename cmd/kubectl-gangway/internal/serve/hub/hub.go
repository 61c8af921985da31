// Package hub reads a model's metadata from the Hugging Face Hub, from a mirror, or from a local directory.
//
// The Hub and the authors of models are not trusted. Each response is limited in size and time, and errors do not
// repeat the Hub's error messages or the content of a model's files.
package hub

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/net/http/httpguts"

	"github.com/gangway-serving/gangway/internal/textfile"
)

const (
	publicEndpoint = "https://huggingface.co"
	// maxBytes limits the size of a response. The largest real responses are tokenizer configurations of a few
	// megabytes.
	maxBytes     = 16 << 20
	maxRedirects = 5
)

// Hub is a client for the Hugging Face Hub or a mirror. It holds the endpoint and the user's credentials.
type Hub struct {
	// Timeout limits the total duration of a call to Read.
	Timeout time.Duration
	// Transport sends the requests. If it is nil, http.DefaultTransport is used.
	Transport http.RoundTripper

	// endpoint is the Hub's URL without its username and password, so that it is safe to print.
	endpoint url.URL
	user     *url.Userinfo
	token    string
}

// FromEnvironment returns a Hub with the endpoint and token that Hugging Face's own tools would use.
func FromEnvironment() (*Hub, error) {
	endpoint, err := url.Parse(strings.TrimRight(cmp.Or(strings.TrimSpace(os.Getenv("HF_ENDPOINT")), publicEndpoint), "/"))
	if err != nil || endpoint.Host == "" || endpoint.RawQuery != "" || endpoint.Scheme != "https" && endpoint.Scheme != "http" {
		return nil, errors.New("HF_ENDPOINT is not a valid URL: set it to a URL such as https://mirror.example.com/hub, or unset it")
	}
	h := &Hub{Timeout: 30 * time.Second, endpoint: *endpoint, user: endpoint.User, token: userToken()}
	h.endpoint.User = nil
	if strings.Contains(h.token, " ") || !httpguts.ValidHeaderFieldValue(h.token) {
		return nil, errors.New("HF_TOKEN, or the token file from hf auth login, contains more than a token: set HF_TOKEN to only the token")
	}
	return h, nil
}

// userToken returns the Hugging Face token from the environment, or else the token that hf auth login has saved.
func userToken() string {
	token := cmp.Or(os.Getenv("HF_TOKEN"), os.Getenv("HUGGING_FACE_HUB_TOKEN"))
	if token == "" {
		home, _ := os.UserHomeDir()
		cache := cmp.Or(os.Getenv("XDG_CACHE_HOME"), filepath.Join(home, ".cache"))
		folder := cmp.Or(os.Getenv("HF_HOME"), filepath.Join(cache, "huggingface"))
		saved, _ := os.ReadFile(cmp.Or(os.Getenv("HF_TOKEN_PATH"), filepath.Join(folder, "token"))) // Most users do not have this file.
		token = string(saved)
	}
	return unquote(token)
}

// unquote returns a setting that may have come from a file, without the quotes that echo writes on Windows.
func unquote(setting string) string { return strings.Trim(textfile.Value([]byte(setting)), ` "'`) }

// Endpoint returns the Hub's URL without its username and password.
func (h *Hub) Endpoint() string { return h.endpoint.String() }

// IsMirror reports whether the endpoint is a mirror, rather than huggingface.co.
func (h *Hub) IsMirror() bool { return h.Endpoint() != publicEndpoint }

// HasPassword reports whether the endpoint's URL contains credentials.
func (h *Hub) HasPassword() bool { return h.user != nil }

// Credentials returns the data for a Secret that gives a download the same access as the user has. It returns nil if
// the user has no credentials.
func (h *Hub) Credentials() map[string][]byte {
	if h.token == "" && h.user == nil {
		return nil
	}
	data := map[string][]byte{}
	if h.token != "" {
		data["HF_TOKEN"] = []byte(h.token)
	}
	if h.IsMirror() {
		endpoint := h.endpoint
		endpoint.User = h.user
		data["HF_ENDPOINT"] = []byte(endpoint.String())
	}
	return data
}

// statusError is the error for a response with a status other than 200.
type statusError struct {
	status int
	// code is the Hub's error code. It is untrusted, so it is only compared and never printed.
	code string
}

func (e statusError) Error() string { return fmt.Sprintf("it returned status %d", e.status) }

func (e statusError) isDenial() bool {
	return e.status == http.StatusUnauthorized || e.status == http.StatusForbidden
}

// get requests a path, and returns the response body and the query string for the next page, if there is one. Its
// errors are worded to follow "cannot read it:".
func (h *Hub) get(ctx context.Context, path, query string) (body []byte, nextQuery string, err error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, h.Endpoint()+path, http.NoBody)
	if err != nil {
		return nil, "", err
	}
	request.URL.RawQuery = query
	if password, _ := h.user.Password(); h.user != nil {
		request.SetBasicAuth(h.user.Username(), password)
	} else if h.token != "" {
		request.Header.Set("Authorization", "Bearer "+h.token)
	}
	response, err := (&http.Client{Transport: h.Transport, CheckRedirect: h.checkRedirect}).Do(request)
	if err != nil {
		return nil, "", h.cause(err)
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return nil, "", statusError{response.StatusCode, response.Header.Get("X-Error-Code")}
	}
	body, err = io.ReadAll(io.LimitReader(response.Body, maxBytes+1))
	switch {
	case err != nil:
		return nil, "", h.cause(err)
	case len(body) > maxBytes:
		return nil, "", fmt.Errorf("a response is larger than %d MiB, which is too large for metadata", maxBytes>>20)
	}
	return h.withoutToken(body), nextPage(response.Header), nil
}

// checkRedirect limits the number of redirects, and removes the credentials from a redirect that leaves the endpoint.
// By default, Go would also send them to the endpoint's subdomains and to its other ports.
func (h *Hub) checkRedirect(next *http.Request, earlier []*http.Request) error {
	if len(earlier) > maxRedirects {
		return errors.New("it redirects in a loop")
	}
	if next.URL.Scheme != h.endpoint.Scheme || next.URL.Host != h.endpoint.Host {
		next.Header.Del("Authorization")
	}
	return nil
}

// nextPage returns the query string of the "next" link in a response's Link header, or "". It ignores the rest of the
// URL, so that the Hub cannot direct a request with the token elsewhere.
func nextPage(header http.Header) (query string) {
	for link := range strings.SplitSeq(header.Get("Link"), ",") {
		target, relation, _ := strings.Cut(link, ";")
		if next, err := url.Parse(strings.Trim(target, " <>")); err == nil && strings.Contains(relation, `"next"`) {
			return next.RawQuery
		}
	}
	return ""
}

// cause returns a network error without its URL, in a form that is safe to print. The text is escaped and truncated,
// because it can quote a malformed response.
func (h *Hub) cause(err error) error {
	if errors.Is(err, context.DeadlineExceeded) {
		return fmt.Errorf("it did not respond within %s", h.Timeout)
	}
	if request, has := errors.AsType[*url.Error](err); has {
		err = request.Err
	}
	return errors.New(strings.Trim(fmt.Sprintf("%+.200q", h.withoutToken([]byte(err.Error()))), `"`))
}

// withoutToken masks the user's token in text, in case the Hub echoes it. A very short token is not masked, because it
// is not a real secret and would match ordinary text.
func (h *Hub) withoutToken(text []byte) []byte {
	if len(h.token) < 8 {
		return text
	}
	return bytes.ReplaceAll(text, []byte(h.token), []byte("***"))
}
