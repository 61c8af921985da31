package engines

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/enginerecordings"
)

// TestRoutes records the routes of each engine with all of its options on, and what calls to them make a generating model do.
// The tests in proxy/routes_test.go compare both with Gangway's table and its charges.
func TestRoutes(t *testing.T) {
	eachEngine(t, func(t *testing.T, e *engine) {
		var s *measuredServer
		var routes []string
		switch e {
		case vllm:
			s = withRouteList(e, "vllm.entrypoints.cli.main", "serve").startMeasured(t,
				[]string{"VLLM_SERVER_DEV_MODE=1", "VLLM_ALLOW_RUNTIME_LORA_UPDATING=1", "VLLM_ENABLE_RESPONSES_API_STORE=1"},
				"--enable-lora", "--enable-scale-out", "--enable-tokenizer-info-endpoint", "--enable-offline-docs", "--enable-server-load-tracking",
				fmt.Sprintf(`--profiler-config={"profiler":"torch","torch_profiler_dir":%q}`, t.TempDir()))
			routes = s.listedRoutes(t)
		case sglang:
			s = withRouteList(e, "sglang.launch_server", "--model-path").startMeasured(t, nil, "--enable-response-store")
			routes = s.listedRoutes(t)
		case llamaCpp:
			s = asOnVertexAI(e).startMeasured(t, nil, "--props", "--slots", "--slot-save-path", t.TempDir(), "--ui-mcp-proxy", "--tools", "read_file")
			routes = slices.Concat(s.probedRoutes(t), asRouter(e).start(t, nil).probedRoutes(t))
		}
		slices.SortFunc(routes, byPath)
		e.expectRecorded(t, enginerecordings.Routes, slices.Compact(routes))
		s.expectRecordedCalls(t, enginerecordings.Generation)
	})
}

// TestRoutesOfPoolingModels records the calls that need a model which generates nothing.
func TestRoutesOfPoolingModels(t *testing.T) {
	gangwaytesting.Variant(t)
	flags := map[*engine]map[string][]string{
		vllm: {
			enginerecordings.Embedding: {"--runner=pooling", "--convert=embed"},
			// The random model has no weights for labels.
			enginerecordings.Classification: {"--runner=pooling", "--convert=classify", "--load-format=dummy", `--hf-overrides={"num_labels":1}`},
		},
		sglang: {enginerecordings.Embedding: {"--is-embedding"}},
		llamaCpp: {
			enginerecordings.Embedding:      {"--embeddings", "--pooling", "mean"},
			enginerecordings.Classification: {"--reranking"},
		},
	}
	eachEngine(t, func(t *testing.T, e *engine) {
		for _, task := range slices.Sorted(maps.Keys(flags[e])) {
			t.Run(task, func(t *testing.T) { e.startMeasured(t, nil, flags[e][task]...).expectRecordedCalls(t, task) })
		}
	})
}

func byPath(a, b string) int {
	methodA, pathA, _ := strings.Cut(a, " ")
	methodB, pathB, _ := strings.Cut(b, " ")
	return slices.Compare([]string{pathA, methodA}, []string{pathB, methodB})
}

// withRouteList returns an engine whose Python module runs inside list_routes.py. The arguments of the module are those of the
// usual command, from the one with a prefix on.
func withRouteList(e *engine, module, firstArgument string) *engine {
	wrapped := *e
	wrapped.command = func(t *testing.T) []string {
		usual := e.command(t)
		first := slices.IndexFunc(usual, func(arg string) bool { return strings.HasPrefix(arg, firstArgument) })
		return append([]string{usual[0], "python3", inRoot(t, "e2e/engines/list_routes.py"), module}, usual[first:]...)
	}
	return &wrapped
}

// listedRoutes asks a server of withRouteList for its routes.
func (s *server) listedRoutes(t *testing.T) (routes []string) {
	t.Helper()
	answer := s.ask(t, http.MethodGet, "/_routes", "")
	if err := json.Unmarshal([]byte(answer.Body), &routes); err != nil {
		t.Fatalf("%v in %+v", err, answer)
	}
	return routes
}

// asOnVertexAI returns llama.cpp with its route for Vertex AI. It then takes its port from a variable instead of the flag.
func asOnVertexAI(e *engine) *engine {
	const script = `[[ $* =~ --port\ ([0-9]+) ]] && AIP_MODE=PREDICTION AIP_HTTP_PORT=${BASH_REMATCH[1]} exec "$@"`
	onVertex := *e
	onVertex.command = func(t *testing.T) []string { return append([]string{"bash", "-c", script, "-"}, e.command(t)...) }
	return &onVertex
}

// asRouter returns llama.cpp without a model. It then has routes that load models.
func asRouter(e *engine) *engine {
	router := *e
	router.command = func(t *testing.T) []string {
		return []string{e.command(t)[0], "--models-dir", t.TempDir(), "--offline"}
	}
	return &router
}

// probedRoutes finds the routes of llama.cpp, which lists none. It tries each path in the program with each method.
func (s *server) probedRoutes(t *testing.T) (routes []string) {
	t.Helper()
	for _, path := range pathsInProgram(t, s.pid) {
		for _, method := range []string{http.MethodGet, http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete} {
			// A route refuses this body before it can do anything, and before it can miss what a body names.
			response, err := s.open(t.Context(), method, path, "{")
			if err != nil {
				t.Fatal(err)
			}
			_ = response.Body.Close() // Some are streams without an end.
			if response.StatusCode != http.StatusNotFound {
				routes = append(routes, method+" "+path)
			}
		}
	}
	return routes
}

var (
	mappedLlamaFile = regexp.MustCompile(`(?m)/\S*/(lib)?llama[^/\s]*$`)
	plausiblePath   = regexp.MustCompile(`^(/[a-z:_][\w.-]+)+$`)
	// The messages of assertions name hundreds of these.
	sourceFile = regexp.MustCompile(`\.[ch](pp)?$`)
)

// pathsInProgram returns the strings that look like paths in the program and libraries of a llama.cpp process. A linker
// keeps a string that ends another only once, so the ends count too.
func pathsInProgram(t *testing.T, pid int) []string {
	t.Helper()
	paths := map[string]bool{"/": true}
	files := mappedLlamaFile.FindAllString(readAbsolute(t, filepath.Join("/proc", fmt.Sprint(pid), "maps")), -1)
	for _, file := range slices.Compact(files) {
		for text := range strings.SplitSeq(readAbsolute(t, file), "\x00") {
			for i := strings.LastIndex(text, "/"); i >= 0; i = strings.LastIndex(text[:i], "/") {
				if !plausiblePath.MatchString(text[i:]) || sourceFile.MatchString(text[i:]) {
					break
				}
				paths[text[i:]] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(paths))
}

// readAbsolute reads a file outside the repository.
func readAbsolute(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
