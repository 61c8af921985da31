// Package hubtest is a mock of the Hugging Face Hub for download tests, and can inject the failures that the real Hub
// has. It does not implement the Xet protocol.
//
// Like the real Hub, it responds with 401 for an unknown model unless the caller has a token, lists files in pages, and
// redirects downloads of weights to a storage server at another origin.
package hubtest

import (
	"crypto/sha1"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"os"
	"sync"
	"testing"
)

// Files maps the file paths in a commit to their content.
type Files map[string][]byte

// Hub is a mock of the Hugging Face Hub. Add models with Push, and inject failures with Fail.
type Hub struct {
	// URL is the value for HF_ENDPOINT. Start sets it.
	URL string

	storageURL string
	servers    []*http.Server

	mu        sync.Mutex
	models    map[string]*model
	tokens    map[string]bool
	faults    []*Fault
	released  chan struct{} // Not nil after StallDownloads.
	stalled   int
	calls     map[Call]int
	downloads map[string]int
}

type model struct {
	commits map[string]map[string]file
	main    string
	// token is the token that may read the model, if the model is gated or private.
	token     string
	isPrivate bool
}

// New returns a Hub for the caller to serve as an http.Handler. Like a mirror, it serves weights without a redirect.
func New() *Hub {
	return &Hub{models: map[string]*model{}, tokens: map[string]bool{}, calls: map[Call]int{}, downloads: map[string]int{}}
}

// Start runs a Hub and its storage server on loopback addresses until the test ends. Like the real servers, they have
// different hosts, because huggingface_hub 1.33 mistakes another port on the same host for the Hub itself.
func Start(t testing.TB) *Hub {
	t.Helper()
	h := New()
	t.Cleanup(h.Close)
	h.storageURL = h.listen(t, "127.0.0.2", http.HandlerFunc(h.serveStorage))
	h.URL = h.listen(t, "127.0.0.1", h)
	return h
}

func (h *Hub) listen(t testing.TB, ip string, handler http.Handler) string {
	t.Helper()
	listener, err := net.Listen("tcp", net.JoinHostPort(ip, "0"))
	if err != nil {
		t.Fatal(err)
	}
	server := &http.Server{Handler: handler}
	h.servers = append(h.servers, server)
	go func() { _ = server.Serve(listener) }()
	return "http://" + listener.Addr().String()
}

// Close closes all connections and stops accepting new ones.
func (h *Hub) Close() {
	for _, server := range h.servers {
		_ = server.Close()
	}
}

// Push adds a commit with exactly these files to a model such as "org/name", moves the main branch to it, and returns
// the commit's hash.
func (h *Hub) Push(name string, files Files) string {
	stored := map[string]file{}
	for path, content := range files {
		stored[path] = newFile(path, content)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	m := h.ensureModel(name)
	m.main = fmt.Sprintf("%x", sha1.Sum([]byte(name+m.main)))
	m.commits[m.main] = stored
	return m.main
}

// Gate makes a model gated: downloading its files requires token, but anyone can still list them.
func (h *Hub) Gate(name, token string) { h.restrict(name, token, false) }

// MakePrivate hides a model from all callers that do not have token.
func (h *Hub) MakePrivate(name, token string) { h.restrict(name, token, true) }

func (h *Hub) restrict(name, token string, isPrivate bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	m := h.ensureModel(name)
	m.token, m.isPrivate = token, isPrivate
	h.tokens[token] = true
}

func (h *Hub) ensureModel(name string) *model {
	if h.models[name] == nil {
		h.models[name] = &model{commits: map[string]map[string]file{}}
	}
	return h.models[name]
}

// Calls returns how many calls of a kind have arrived.
func (h *Hub) Calls(call Call) int {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.calls[call]
}

// Downloads returns how often the Hub has begun to send the file with this path from its first byte.
func (h *Hub) Downloads(path string) int {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.downloads[path]
}

// ReadFiles returns all files below a directory.
func ReadFiles(t testing.TB, dir string) Files {
	t.Helper()
	files, root := Files{}, os.DirFS(dir)
	err := fs.WalkDir(root, ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		files[path], err = fs.ReadFile(root, path)
		return err
	})
	if err != nil {
		t.Fatalf("read %s: %v", dir, err)
	}
	return files
}
