// Package enginerecordings contains recorded responses of the real engines, for tests and mocks that do not run an engine.
// The tests in e2e/engines verify the recordings, and rewrite them with -update.
package enginerecordings

import (
	"embed"
	"fmt"
	"io"
	"net/http"
	"path"

	"sigs.k8s.io/yaml"
)

//go:embed testdata
var files embed.FS

// Engine identifies an inference engine by the name of its directory of recordings.
type Engine string

// The engines that the end-to-end tests run and record.
const (
	VLLM     Engine = "vllm"
	SGLang   Engine = "sglang"
	LlamaCpp Engine = "llama.cpp"
)

// OldVLLM is an old vLLM version that the tests do not run. Its recordings are kept because users run old images.
const OldVLLM Engine = "vllm-0.10.2"

// Read decodes the engine's recording with the given name into the value that into points to.
func (e Engine) Read(name string, into any) error {
	text, err := files.ReadFile(e.inPackage(name))
	if err == nil {
		err = yaml.UnmarshalStrict(text, into)
	}
	if err != nil {
		return fmt.Errorf("read the recording %s of %s: %w", name, e, err)
	}
	return nil
}

// File returns the path of a recording, relative to the repository root.
func (e Engine) File(name string) string {
	return path.Join("internal/testing/enginerecordings", e.inPackage(name))
}

func (e Engine) inPackage(name string) string { return path.Join("testdata", string(e), name+".yaml") }

// Format encodes value as the content of a recording file.
func Format(value any) ([]byte, error) {
	text, err := yaml.Marshal(value)
	return append([]byte("# Written by the tests in e2e/engines.\n"), text...), err
}

// Response is an engine's recorded HTTP response. As an http.Handler, it replays that response.
type Response struct {
	// Status is the HTTP status code, or 0 if no headers arrived.
	Status      int    `json:"status,omitempty"`
	ContentType string `json:"contentType,omitempty"`
	Body        string `json:"body,omitempty"`
	// End is empty for a complete response.
	End End `json:"end,omitempty"`
}

// End describes how an incomplete response ends.
type End string

const (
	// Closed means that the engine closed the connection.
	Closed End = "closed"
	// Refused means that the engine refused the connection. ServeHTTP cannot do that, so it closes the connection
	// instead.
	Refused End = "refused"
	// Hangs means that the engine kept the connection open but sent nothing more.
	Hangs End = "hangs"
)

// ServeHTTP replays the recorded response, including the way in which it ended.
func (a Response) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	_, _ = io.Copy(io.Discard, r.Body) // The server notices a disconnected client only after the body has been read.
	if a.Status != 0 {
		w.Header().Set("Content-Type", a.ContentType)
		w.WriteHeader(a.Status)
		// An error here only means that the client has disconnected.
		_, _ = io.WriteString(w, a.Body)
		_ = http.NewResponseController(w).Flush()
	}
	switch a.End {
	case Hangs:
		<-r.Context().Done()
	case Closed, Refused:
		panic(http.ErrAbortHandler)
	}
}
