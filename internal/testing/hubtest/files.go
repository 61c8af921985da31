package hubtest

import (
	"bytes"
	"crypto/sha1"
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strconv"
	"time"
)

// Signature is part of every storage URL. It grants access to the file, so it should not appear in any log.
const Signature = "c2lnbmVkLWJ5LXRoZS1odWI"

// weightsExtensions lists the extensions of the files that are kept in the storage, as a repository's .gitattributes
// would.
var weightsExtensions = []string{".safetensors", ".bin", ".pt", ".pth", ".gguf", ".onnx"}

type file struct {
	path    string
	content []byte
	blobID  string
	// sha256 is set only for weights files. Git stores an LFS pointer for such a file, and blobID is the hash of that
	// pointer.
	sha256 string
}

func newFile(name string, content []byte) file {
	f := file{path: name, content: content}
	blob := content
	if slices.Contains(weightsExtensions, path.Ext(name)) {
		f.sha256 = fmt.Sprintf("%x", sha256.Sum256(content))
		blob = fmt.Appendf(nil, "oid sha256:%s\nsize %d\n", f.sha256, len(content))
	}
	f.blobID = fmt.Sprintf("%x", sha1.Sum(fmt.Appendf(nil, "blob %d\x00%s", len(blob), blob)))
	return f
}

func (f file) isWeights() bool { return f.sha256 != "" }

func (f file) treeEntry() map[string]any {
	entry := map[string]any{"type": "file", "path": f.path, "size": len(f.content), "oid": f.blobID}
	if f.isWeights() {
		entry["lfs"] = map[string]any{"oid": f.sha256, "size": len(f.content), "pointerSize": 134}
	}
	return entry
}

func (h *Hub) serveFile(w http.ResponseWriter, r *http.Request, f file, fault Fault) {
	w.Header().Set("ETag", strconv.Quote(f.blobID))
	if f.isWeights() {
		w.Header().Set("X-Linked-Etag", strconv.Quote(f.sha256))
		w.Header().Set("X-Linked-Size", strconv.Itoa(len(f.content)))
	}
	if f.isWeights() && h.storageURL != "" {
		query := url.Values{"name": {f.path}, "signature": {Signature}}
		http.Redirect(w, r, h.storageURL+"/"+f.sha256+"?"+query.Encode(), http.StatusFound)
		return
	}
	h.send(w, r, f, fault)
}

func (h *Hub) serveStorage(w http.ResponseWriter, r *http.Request) {
	name := r.URL.Query().Get("name")
	fault := h.record(Storage, name)
	f, exists := h.findWeights(name, path.Base(r.URL.Path))
	switch {
	case fault.replacesResponse():
		fault.respond(w, r)
	case r.Header.Get("Authorization") != "":
		http.Error(w, "a signed URL allows no other credentials", http.StatusBadRequest)
	case !exists || r.URL.Query().Get("signature") != Signature:
		http.Error(w, "access denied", http.StatusForbidden)
	default:
		h.send(w, r, f, fault)
	}
}

func (h *Hub) findWeights(name, checksum string) (file, bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, m := range h.models {
		for _, files := range m.commits {
			if files[name].sha256 == checksum {
				return files[name], true
			}
		}
	}
	return file{}, false
}

// send responds with a file or the requested range of it, and applies the fault's Cut and Corrupt settings.
func (h *Hub) send(w http.ResponseWriter, r *http.Request, f file, fault Fault) {
	if r.Method == http.MethodGet && r.Header.Get("Range") == "" {
		h.mu.Lock()
		h.downloads[f.path]++
		h.mu.Unlock()
	}
	content := f.content
	if fault.Corrupt && len(content) > 0 {
		content = bytes.Clone(content)
		content[len(content)-1]++
	}
	halfWay := func() {
		_ = http.NewResponseController(w).Flush()
		if fault.Cut {
			panic(http.ErrAbortHandler)
		}
		if f.isWeights() {
			h.waitForRelease(r.Context())
		}
	}
	w.Header().Set("Content-Type", "application/octet-stream")
	http.ServeContent(w, r, "", time.Time{}, halves{bytes.NewReader(content), halfWay})
}

// halves is a reader that calls halfWay between the first and the second half of its content, so that a download can be
// stalled or cut there.
type halves struct {
	*bytes.Reader
	halfWay func()
}

func (h halves) Read(buffer []byte) (int, error) {
	untilMiddle := h.Len() - int(h.Size()/2)
	if untilMiddle == 0 {
		h.halfWay()
	}
	if untilMiddle > 0 {
		buffer = buffer[:min(len(buffer), untilMiddle)]
	}
	return h.Reader.Read(buffer)
}
