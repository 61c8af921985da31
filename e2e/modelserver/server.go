package modelserver

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/internal/testing/enginerecordings"
)

// ServedByHeader is a header of all responses with the name of the server.
const ServedByHeader = "X-Served-By"

// maxBody is the maximum size of a request in bytes.
const maxBody = 1 << 20

// Options of a server.
type Options struct {
	// Models are the names of the model. At least one is required.
	Models []string
	// Root is the path of the model in the response of /v1/models.
	Root string
	// ServedBy is the value of ServedByHeader. Default: no header.
	ServedBy string
	// TokenInterval is the time for each token. Default: 0.
	TokenInterval time.Duration

	// failsChats lets each valid chat completion fail with 500.
	failsChats bool
	// hasCache makes the server remember prompts, and report their cached tokens.
	hasCache bool
}

type server struct {
	Options
	engine      *engine
	cache       *prefixCache
	started     int64
	completions atomic.Int64
}

// New returns the handler of all paths.
func New(o Options) http.Handler { return newHandler(o, newEngine()) }

func newHandler(o Options, e *engine) http.Handler {
	s := &server{Options: o, engine: e, started: time.Now().Unix()}
	if o.hasCache {
		s.cache = &prefixCache{}
	}
	mux := http.NewServeMux()
	mux.HandleFunc("POST /engine/kill", func(http.ResponseWriter, *http.Request) { e.kill() })
	mux.HandleFunc("POST /engine/freeze", func(http.ResponseWriter, *http.Request) { e.freeze() })
	mux.HandleFunc("GET /health", s.health)
	mux.HandleFunc("GET /health_generate", s.healthGenerate)
	mux.HandleFunc("GET /metrics", s.metrics)
	mux.HandleFunc("GET /v1/models", s.models)
	mux.HandleFunc("POST /v1/chat/completions", s.chat)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if o.ServedBy != "" {
			w.Header().Set(ServedByHeader, o.ServedBy)
		}
		mux.ServeHTTP(w, r)
	})
}

// health does not notice a frozen engine.
func (s *server) health(w http.ResponseWriter, _ *http.Request) {
	if s.engine.dead.Err() != nil {
		w.WriteHeader(http.StatusInternalServerError)
	}
}

// healthGenerate notices a frozen engine. vLLM waits for it for 20 s, which no test needs.
func (s *server) healthGenerate(w http.ResponseWriter, _ *http.Request) {
	if s.engine.dead.Err() != nil || s.engine.frozen.Err() != nil {
		w.WriteHeader(http.StatusServiceUnavailable)
	}
}

func (s *server) metrics(w http.ResponseWriter, _ *http.Request) {
	const sample = "vllm:%s{engine=\"0\",model_name=%q} %d.0\n"
	_, _ = fmt.Fprintf(w, sample, "num_requests_running", s.Models[0], s.engine.running.Load())
	_, _ = fmt.Fprintf(w, sample, "generation_tokens_total", s.Models[0], s.engine.tokens.Load())
}

func (s *server) models(w http.ResponseWriter, _ *http.Request) {
	list := Models{Object: "list", Data: []Model{}}
	for _, name := range s.Models {
		list.Data = append(list.Data, Model{ID: name, Object: "model", Created: s.started, OwnedBy: "vllm", Root: s.Root})
	}
	writeJSON(w, http.StatusOK, list)
}

func (s *server) chat(w http.ResponseWriter, r *http.Request) {
	if s.engine.dead.Err() != nil {
		s.engine.failure(enginerecordings.Dead, false).ServeHTTP(w, r)
		return
	}
	if !s.engine.admit() {
		s.engine.failure(enginerecordings.Stopping, false).ServeHTTP(w, r)
		return
	}
	defer s.engine.open.Done()
	s.engine.running.Add(1)
	defer s.engine.running.Add(-1)
	var req chatRequest
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, maxBody)).Decode(&req); err != nil {
		if tooLarge := (&http.MaxBytesError{}); errors.As(err, &tooLarge) {
			writeError(w, http.StatusRequestEntityTooLarge, "", "the request is larger than %d bytes", maxBody)
			return
		}
		writeError(w, http.StatusBadRequest, "", "the request is not a chat completion: %v", err)
		return
	}
	if !slices.Contains(s.Models, req.Model) {
		writeError(w, http.StatusNotFound, "model", "the model %q does not exist; this server has: %s", req.Model, strings.Join(s.Models, ", "))
		return
	}
	if len(req.Messages) == 0 {
		writeError(w, http.StatusBadRequest, "messages", "messages is empty; add at least one")
		return
	}
	words, prompt, err := parseMessages(req)
	if err != nil {
		writeError(w, http.StatusBadRequest, "messages", "%v", err)
		return
	}
	if s.failsChats {
		writeError(w, http.StatusInternalServerError, "", "this version fails each chat")
		return
	}
	reason := "stop"
	if n, ok := req.limit(); ok {
		if n < 1 {
			writeError(w, http.StatusBadRequest, "max_tokens", "max_tokens is %d; use at least 1", n)
			return
		}
		if n < len(words) {
			words, reason = words[:n], "length"
		}
	}
	c := Completion{
		ID:      fmt.Sprintf("chatcmpl-%d", s.completions.Add(1)),
		Created: time.Now().Unix(),
		Model:   req.Model,
	}
	usage := &detailedUsage{
		PromptTokens: prompt, CompletionTokens: len(words), TotalTokens: prompt + len(words),
		Details: s.cache.add(req.Messages),
	}
	if req.Stream {
		if !req.StreamOptions.IncludeUsage {
			usage = nil
		}
		s.stream(w, r, c, words, reason, usage)
		return
	}
	for range words {
		if err := s.engine.work(r.Context(), s.TokenInterval); err != nil {
			s.engine.failure(enginerecordings.Dead, false).ServeHTTP(w, r) // After another error, nobody reads it.
			return
		}
	}
	c.Object = "chat.completion"
	c.Choices = []Choice{{Message: &Message{Role: "assistant", Content: strings.Join(words, " ")}, FinishReason: &reason}}
	writeJSON(w, http.StatusOK, finalCompletion{c, usage})
}

// parseMessages returns the words of the last message, and the number of words in all messages.
func parseMessages(req chatRequest) (words []string, prompt int, err error) {
	for i, m := range req.Messages {
		text, err := m.text()
		if err != nil {
			return nil, 0, fmt.Errorf("messages[%d].%w", i, err)
		}
		words = strings.Fields(text)
		prompt += len(words)
	}
	return words, prompt, nil
}

// stream sends server-sent events: the role, each token, the finish reason, the usage if requested, and [DONE].
func (s *server) stream(w http.ResponseWriter, r *http.Request, c Completion, words []string, reason string, usage *detailedUsage) {
	w.Header().Set("Content-Type", "text/event-stream; charset=utf-8")
	w.Header().Set("Cache-Control", "no-cache")
	// Writes fail when the client has disconnected. The engine then stops, too.
	flush := http.NewResponseController(w).Flush
	send := func(event any) {
		b, _ := json.Marshal(event) // All events can be encoded.
		_, _ = fmt.Fprintf(w, "data: %s\n\n", b)
		_ = flush()
	}
	c.Object = "chat.completion.chunk"
	chunk := func(delta Message, reason *string) {
		c.Choices = []Choice{{Delta: &delta, FinishReason: reason}}
		send(c)
	}
	generate := func() error {
		if err := s.engine.work(r.Context(), 0); err != nil {
			return err
		}
		chunk(Message{Role: "assistant"}, nil)
		for i, word := range words {
			if err := s.engine.work(r.Context(), s.TokenInterval); err != nil {
				return err
			}
			if i > 0 {
				word = " " + word
			}
			chunk(Message{Content: word}, nil)
		}
		chunk(Message{}, &reason)
		return nil
	}

	_ = flush() // vLLM has sent its status before the engine gets the request.
	if err := generate(); err != nil {
		_, _ = fmt.Fprint(w, s.engine.failure(enginerecordings.Dead, true).Body)
		return
	}
	if usage != nil {
		c.Choices = []Choice{}
		send(finalCompletion{c, usage})
	}
	_, _ = fmt.Fprint(w, "data: [DONE]\n\n")
}

func writeJSON(w http.ResponseWriter, code int, v any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(code)
	_ = json.NewEncoder(w).Encode(v) // The client has disconnected.
}

func writeError(w http.ResponseWriter, code int, param, format string, args ...any) {
	writeJSON(w, code, newError(code, param, fmt.Sprintf(format, args...)))
}

func newError(code int, param, message string) ErrorResponse {
	f := ErrorResponse{Error: ErrorDetail{Message: message, Type: strings.ReplaceAll(http.StatusText(code), " ", "") + "Error", Code: code}}
	if param != "" {
		f.Error.Param = &param
	}
	return f
}
