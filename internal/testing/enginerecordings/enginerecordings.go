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

// Engine is the name of a folder of recordings.
type Engine string

// The engines that the tests run.
const (
	VLLM     Engine = "vllm"
	SGLang   Engine = "sglang"
	LlamaCpp Engine = "llama.cpp"
)

// OldVLLM no longer runs in the tests. Its recordings stay, because users run old images.
const OldVLLM Engine = "vllm-0.10.2"

// Read decodes a recording.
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

// File returns the path of a recording in the repository.
func (e Engine) File(name string) string {
	return path.Join("internal/testing/enginerecordings", e.inPackage(name))
}

func (e Engine) inPackage(name string) string { return path.Join("testdata", string(e), name+".yaml") }

// Format returns the text of a recording.
func Format(value any) ([]byte, error) {
	text, err := yaml.Marshal(value)
	return append([]byte("# Written by the tests in e2e/engines.\n"), text...), err
}

// Response is a response of an engine.
type Response struct {
	// Status is 0 if no headers came.
	Status      int    `json:"status,omitempty"`
	ContentType string `json:"contentType,omitempty"`
	Body        string `json:"body,omitempty"`
	// End is empty for a complete response.
	End End `json:"end,omitempty"`
}

// End says how an incomplete response ends.
type End string

const (
	// Closed says that the engine closed the connection.
	Closed End = "closed"
	// Refused says that it accepted no connection. ServeHTTP can only close one.
	Refused End = "refused"
	// Hangs says that nothing more came.
	Hangs End = "hangs"
)

// ServeHTTP answers as the engine did.
func (a Response) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	_, _ = io.Copy(io.Discard, r.Body) // Only then does the server notice a client that leaves.
	if a.Status != 0 {
		w.Header().Set("Content-Type", a.ContentType)
		w.WriteHeader(a.Status)
		// Errors say that the client has left.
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
