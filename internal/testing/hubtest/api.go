package hubtest

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// pageSize is the number of entries on a page of a file listing. It is so small that nearly every model needs several
// pages.
const pageSize = 3

// routes holds the URL pattern of each call. Every pattern captures the model, the revision and the file path.
var routes = map[Call]*regexp.Regexp{
	Revision: regexp.MustCompile(`^/api/models/([^/]+/[^/]+)(?:/revision/(.+))?()$`),
	Tree:     regexp.MustCompile(`^/api/models/([^/]+/[^/]+)/tree/([^/]+)/?()$`),
	Resolve:  regexp.MustCompile(`^/([^/]+/[^/]+)/resolve/([^/]+)/(.+)$`),
}

type request struct {
	call                         Call
	model, revision, path, token string
}

func (h *Hub) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	token := strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")
	for call, route := range routes {
		if match := route.FindStringSubmatch(r.URL.Path); match != nil {
			h.serve(w, r, request{call: call, model: match[1], revision: cmp.Or(match[2], "main"), path: match[3], token: token})
			return
		}
	}
	http.NotFound(w, r)
}

func (h *Hub) serve(w http.ResponseWriter, r *http.Request, asked request) {
	fault := h.record(asked.call, asked.path)
	if fault.replacesResponse() {
		fault.respond(w, r)
		return
	}
	commit, files, rejection := h.lookUp(asked)
	switch {
	case rejection != nil:
		rejection.write(w)
	case asked.call == Revision:
		writeJSON(w, http.StatusOK, map[string]string{"id": asked.model, "sha": commit})
	case asked.call == Tree:
		serveTree(w, r, files)
	default:
		w.Header().Set("X-Repo-Commit", commit)
		h.serveFile(w, r, files[asked.path], fault)
	}
}

// lookUp returns the commit that a request names and the commit's files, or the Hub's error if they do not exist or the
// request's token has no access.
func (h *Hub) lookUp(asked request) (commit string, files map[string]file, rejection *apiError) {
	h.mu.Lock()
	defer h.mu.Unlock()
	m, isLoggedIn := h.models[asked.model], h.tokens[asked.token]
	if m == nil || (m.isPrivate && asked.token != m.token) {
		switch {
		case isLoggedIn:
			return "", nil, &apiError{http.StatusNotFound, "RepoNotFound", "Repository not found"}
		case asked.token != "":
			return "", nil, &apiError{http.StatusUnauthorized, "", "Invalid credentials in Authorization header"}
		default:
			return "", nil, &apiError{http.StatusUnauthorized, "", "Invalid username or password."}
		}
	}
	mayDownload := m.token == "" || asked.token == m.token
	if asked.call == Resolve && !mayDownload {
		status := http.StatusUnauthorized
		if isLoggedIn {
			status = http.StatusForbidden
		}
		return "", nil, &apiError{status, "GatedRepo", "Access to model " + asked.model + " is restricted."}
	}
	commit = asked.revision
	if commit == "main" {
		commit = m.main
	}
	files = m.commits[commit]
	if files == nil {
		return "", nil, &apiError{http.StatusNotFound, "RevisionNotFound", "Invalid rev id: " + asked.revision}
	}
	if _, exists := files[asked.path]; asked.call == Resolve && !exists {
		return "", nil, &apiError{http.StatusNotFound, "EntryNotFound", "Entry not found"}
	}
	return commit, files, nil
}

func serveTree(w http.ResponseWriter, r *http.Request, files map[string]file) {
	entries := map[string]any{}
	for name, f := range files {
		entries[name] = f.treeEntry()
		if folder := path.Dir(name); folder != "." {
			entries[folder] = map[string]any{"type": "directory", "path": folder, "size": 0, "oid": f.blobID}
		}
	}
	query := r.URL.Query()
	names := slices.Sorted(maps.Keys(entries))
	if !strings.EqualFold(query.Get("recursive"), "true") {
		names = slices.DeleteFunc(names, func(name string) bool { return strings.Contains(name, "/") })
	}
	// The first page has no cursor.
	start, _ := strconv.Atoi(query.Get("cursor"))
	end := min(start+pageSize, len(names))
	if end < len(names) {
		query.Set("cursor", strconv.Itoa(end))
		scheme := "http"
		if r.TLS != nil {
			scheme = "https"
		}
		w.Header().Set("Link", fmt.Sprintf(`<%s://%s%s?%s>; rel="next"`, scheme, r.Host, r.URL.EscapedPath(), query.Encode()))
	}
	page := []any{}
	for _, name := range names[start:end] {
		page = append(page, entries[name])
	}
	writeJSON(w, http.StatusOK, page)
}

// apiError is an error response in the format of the Hugging Face Hub. The message is also sent in a header, because
// the response to a HEAD request has no body.
type apiError struct {
	status        int
	code, message string
}

func (e apiError) write(w http.ResponseWriter) {
	if e.code != "" {
		w.Header().Set("X-Error-Code", e.code)
	}
	w.Header().Set("X-Error-Message", e.message)
	writeJSON(w, e.status, map[string]string{"error": e.message})
}

func writeJSON(w http.ResponseWriter, status int, body any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	// This fails only if the client has disconnected.
	_ = json.NewEncoder(w).Encode(body)
}
