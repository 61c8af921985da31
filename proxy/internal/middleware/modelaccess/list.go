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

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// maxListSize is more than the longest list of a provider.
const maxListSize = 4 << 20

func isRead(r *http.Request) bool { return r.Method == http.MethodGet || r.Method == http.MethodHead }

// asksForList reports whether a backend answers a request with its models, in the API of OpenAI or of Ollama.
func asksForList(req *request.Request, r *http.Request) bool {
	if !isRead(r) {
		return false
	}
	path := decodedPath(req)
	return strings.HasSuffix(path, "/models") || strings.HasSuffix(path, "/api/tags")
}

// decodedPath returns the path as engines read it. Those in Python also ignore a final line feed.
func decodedPath(req *request.Request) string {
	path, _ := url.PathUnescape(req.BackendPath()) // The path is canonical.
	return strings.TrimRight(path, "/\n")
}

// shorten leaves in a backend's list of models those that the client may use.
func shorten(response *http.Response, client account.Accounts) {
	response.Body, response.ContentLength = &list{ReadCloser: response.Body, client: client}, -1
	response.Header.Del("Content-Length")
	response.Header.Del("Etag")
}

// list reads all of the backend's answer when the client begins to read.
type list struct {
	io.ReadCloser
	client    account.Accounts
	shortened *bytes.Reader
}

func (l *list) Read(p []byte) (int, error) {
	if l.shortened == nil {
		text, err := io.ReadAll(io.LimitReader(l.ReadCloser, maxListSize+1))
		if err != nil {
			return 0, err
		}
		if len(text) > maxListSize {
			return 0, fmt.Errorf("the backend's model list is larger than %d bytes", maxListSize)
		}
		l.shortened = bytes.NewReader(withoutOthers(text, l.client))
	}
	return l.shortened.Read(p)
}

// withoutOthers returns any other text than a JSON object as it is, since no client takes that for a list.
func withoutOthers(text []byte, client account.Accounts) []byte {
	var answer map[string]json.RawMessage
	if json.Unmarshal(text, &answer) != nil {
		return text
	}
	isOther := func(entry json.RawMessage) bool {
		return !client.MayUse(cmp.Or(gjson.GetBytes(entry, "id").Str, gjson.GetBytes(entry, "name").Str))
	}
	// llama.cpp has both members in one answer.
	for _, member := range []string{"data", "models"} {
		var entries []json.RawMessage
		if json.Unmarshal(answer[member], &entries) == nil {
			answer[member], _ = json.Marshal(slices.DeleteFunc(entries, isOther)) // They were read as JSON.
		}
	}
	shortened, _ := json.Marshal(answer)
	return shortened
}
