package modelaccess

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/pythonjson"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// maxListSize limits the size in bytes of a backend's model list. It exceeds the longest list of any provider.
const maxListSize = 4 << 20

func isRead(r *http.Request) bool { return r.Method == http.MethodGet || r.Method == http.MethodHead }

// asksForList reports whether a request asks for the backend's model list, in OpenAI's or Ollama's API.
func asksForList(req *request.Request, r *http.Request) bool {
	if !isRead(r) {
		return false
	}
	path := decodedPath(req)
	return strings.HasSuffix(path, "/models") || strings.HasSuffix(path, "/api/tags")
}

// decodedPath returns the request path as engines interpret it: unescaped and without trailing slashes. Engines written
// in Python also ignore a trailing line feed.
func decodedPath(req *request.Request) string {
	path, _ := url.PathUnescape(req.BackendPath()) // The path is canonical, so its escapes are valid.
	return strings.TrimRight(path, "/\n")
}

// filterModelList replaces the body of a model list response, so that it contains only the models that the client may
// use.
func filterModelList(response *http.Response, client account.Accounts) {
	response.Body, response.ContentLength = &filteredList{ReadCloser: response.Body, client: client}, -1
	response.Header.Del("Content-Length")
	response.Header.Del("Etag")
}

// filteredList is the body of a filtered model list. On the first Read, it reads and filters the backend's whole
// response.
type filteredList struct {
	io.ReadCloser
	client   account.Accounts
	filtered *bytes.Reader
}

func (l *filteredList) Read(p []byte) (int, error) {
	if l.filtered == nil {
		text, err := io.ReadAll(io.LimitReader(l.ReadCloser, maxListSize+1))
		if err != nil {
			return 0, err
		}
		if len(text) > maxListSize {
			return 0, fmt.Errorf("the backend's model list is larger than %d bytes", maxListSize)
		}
		l.filtered = bytes.NewReader(withoutForbiddenModels(text, l.client))
	}
	return l.filtered.Read(p)
}

// withoutForbiddenModels removes the models that the client may not use from a JSON model list. It returns text that is
// not a JSON object unchanged, because no client would treat that as a list.
func withoutForbiddenModels(text []byte, client account.Accounts) []byte {
	var response map[string]json.RawMessage
	if json.Unmarshal(text, &response) != nil {
		return text
	}
	isOther := func(entry json.RawMessage) bool {
		return !client.MayUse(cmp.Or(pythonjson.Get(entry, "id").Str, pythonjson.Get(entry, "name").Str))
	}
	// llama.cpp includes both fields in the same response.
	for _, field := range []string{"data", "models"} {
		var entries []json.RawMessage
		if json.Unmarshal(response[field], &entries) == nil {
			response[field], _ = json.Marshal(slices.DeleteFunc(entries, isOther)) // The entries were just parsed as JSON, so this cannot fail.
		}
	}
	shortened, _ := json.Marshal(response)
	return shortened
}
