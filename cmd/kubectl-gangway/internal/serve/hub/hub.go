// Package hub reads the metadata of a model from Hugging Face, from a mirror of it, or from a local folder.
//
// The hub and the authors of models are strangers. Each answer has a limit of size and time, and errors repeat none of
// their words.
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
)

const (
	publicEndpoint = "https://huggingface.co"
	// maxBytes limits an answer. The largest real ones are tokenizer configurations of a few megabytes.
	maxBytes     = 16 << 20
	maxRedirects = 5
)

// Hub is an endpoint, and the user's credentials for it.
type Hub struct {
	// Timeout limits the time of Read.
	Timeout time.Duration
	// Transport can be nil, for the default of Go.
	Transport http.RoundTripper

	// endpoint has no user, so that it can be shown.
	endpoint url.URL
	user     *url.Userinfo
	token    string
}

// FromEnvironment returns the hub that Hugging Face's own tools would use.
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

// userToken returns that of the environment, or else the one that hf auth login has saved.
func userToken() string {
	token := cmp.Or(os.Getenv("HF_TOKEN"), os.Getenv("HUGGING_FACE_HUB_TOKEN"))
	if token == "" {
		home, _ := os.UserHomeDir()
		cache := cmp.Or(os.Getenv("XDG_CACHE_HOME"), filepath.Join(home, ".cache"))
		folder := cmp.Or(os.Getenv("HF_HOME"), filepath.Join(cache, "huggingface"))
		saved, _ := os.ReadFile(cmp.Or(os.Getenv("HF_TOKEN_PATH"), filepath.Join(folder, "token"))) // Most users have none.
		token = string(saved)
	}
	return strings.Trim(token, " \t\r\n\"'\ufeff")
}

// Endpoint returns the URL of the hub without its user and password.
func (h *Hub) Endpoint() string { return h.endpoint.String() }

// IsMirror is false for the public hub.
func (h *Hub) IsMirror() bool { return h.Endpoint() != publicEndpoint }

// HasPassword reports whether the URL of the hub has credentials.
func (h *Hub) HasPassword() bool { return h.user != nil }

// Credentials returns the keys of a Secret with which a download has the same access; none if the user has no credentials.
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

// statusError is an answer with another status than 200.
type statusError struct {
	status int
	// code is the hub's name for the error. It is compared, and never shown.
	code string
}

func (r statusError) Error() string { return fmt.Sprintf("it returned status %d", r.status) }

func (r statusError) isDenial() bool {
	return r.status == http.StatusUnauthorized || r.status == http.StatusForbidden
}

// get returns the body for a path, and the query of the next page if there is one. Its errors continue "cannot read it:".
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

// checkRedirect keeps the credentials at the endpoint. Go would also send them to its subdomains and to its other ports.
func (h *Hub) checkRedirect(next *http.Request, earlier []*http.Request) error {
	if len(earlier) > maxRedirects {
		return errors.New("it redirects in a loop")
	}
	if next.URL.Scheme != h.endpoint.Scheme || next.URL.Host != h.endpoint.Host {
		next.Header.Del("Authorization")
	}
	return nil
}

// nextPage takes only the query of the link, so that the hub cannot send the token elsewhere.
func nextPage(header http.Header) (query string) {
	for link := range strings.SplitSeq(header.Get("Link"), ",") {
		target, relation, _ := strings.Cut(link, ";")
		if next, err := url.Parse(strings.Trim(target, " <>")); err == nil && strings.Contains(relation, `"next"`) {
			return next.RawQuery
		}
	}
	return ""
}

// cause returns an error of the network without its URL. It can quote a broken answer, so it is escaped.
func (h *Hub) cause(err error) error {
	if errors.Is(err, context.DeadlineExceeded) {
		return fmt.Errorf("it did not respond within %s", h.Timeout)
	}
	if request, has := errors.AsType[*url.Error](err); has {
		err = request.Err
	}
	return errors.New(strings.Trim(fmt.Sprintf("%+.200q", h.withoutToken([]byte(err.Error()))), `"`))
}

// withoutToken covers a hub that repeats the token. A very short one is no secret, and would match ordinary text.
func (h *Hub) withoutToken(text []byte) []byte {
	if len(h.token) < 8 {
		return text
	}
	return bytes.ReplaceAll(text, []byte(h.token), []byte("***"))
}
