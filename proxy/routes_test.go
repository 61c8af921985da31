package proxy

import (
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/testing/enginerecordings"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/accesslog"
)

// recordedTasks has the recordings of calls that e2e/engines makes for each engine.
var recordedTasks = map[enginerecordings.Engine][]string{
	enginerecordings.VLLM:     {enginerecordings.Generation, enginerecordings.Embedding, enginerecordings.Classification},
	enginerecordings.SGLang:   {enginerecordings.Generation, enginerecordings.Embedding},
	enginerecordings.LlamaCpp: {enginerecordings.Generation, enginerecordings.Embedding, enginerecordings.Classification},
}

// harmlessPages are the paths that a client may GET because they only describe the model, its API or its health. The data
// plane lets any GET pass that it does not know, so read what a new route shows before you add it here.
var harmlessPages = []string{
	"/", "/health", "/v1/health", "/health_generate", "/ready", "/version",
	"/v1/models", "/v1/models/{model:path}", "/models", "/props", "/api/tags", "/model_info", "/get_model_info", "/tokenizer_info",
	"/inference/v1/render_fingerprint",
	"/openapi.json", "/docs", "/docs/oauth2-redirect", "/redoc", "/static", "/bundle.js", "/bundle.css",
}

// uncountedSocket runs a model, but costs only a request, as all WebSockets do.
const uncountedSocket = "WEBSOCKET /v1/realtime"

// uncalledPaths are counted, but the engines of the tests cannot answer them.
var uncalledPaths = map[enginerecordings.Engine][]string{
	enginerecordings.VLLM: {
		"/v1/audio/transcriptions", "/v1/audio/translations", // They need a real model, which TestVLLMGuideToSpeech downloads.
		"/v1/decisions", "/v1/systemone", // They need other architectures.
		"/cohere/v2/chat", // It needs Cohere's SDK.
	},
	enginerecordings.SGLang: {
		"/v1/audio/transcriptions",
		"/v1/classify", // It needs a model with labels.
	},
	enginerecordings.LlamaCpp: {
		"/v1/audio/transcriptions", "/audio/transcriptions",
		"/infill", // It needs special tokens.
	},
}

var pathParameter = regexp.MustCompile(`\{[^}]*\}|:\w+$`)

func readRecording[T any](t *testing.T, e enginerecordings.Engine, name string) (items []T) {
	t.Helper()
	if err := e.Read(name, &items); err != nil || len(items) == 0 {
		t.Fatalf("%s of %s has %d items: %v", name, e, len(items), err)
	}
	return items
}

func recordedCalls(t *testing.T, e enginerecordings.Engine) (calls []enginerecordings.Call) {
	t.Helper()
	for _, task := range recordedTasks[e] {
		calls = append(calls, readRecording[enginerecordings.Call](t, e, task)...)
	}
	return calls
}

func TestEachRouteOfAnEngineIsClosedFreeOrCounted(t *testing.T) {
	for _, e := range []enginerecordings.Engine{enginerecordings.VLLM, enginerecordings.SGLang, enginerecordings.LlamaCpp, enginerecordings.OldVLLM} {
		calls := recordedCalls(t, e)
		for _, route := range readRecording[string](t, e, enginerecordings.Routes) {
			method, pattern, _ := strings.Cut(route, " ")
			if method == "MOUNT" || method == "WEBSOCKET" {
				method = http.MethodGet
			}
			path := pathParameter.ReplaceAllString(pattern, "a")
			operation := inference.Of(method, path)
			isPage := (method == http.MethodGet || method == http.MethodHead) && slices.Contains(harmlessPages, pattern)
			isCalled := slices.ContainsFunc(calls, func(c enginerecordings.Call) bool { return c.Path == path })
			switch {
			case inference.OperatorPath(method, path) != "":
				if isPage || isCalled {
					t.Errorf("%s: %s is for clients, but closed", e, route)
				}
			case isPage, route == uncountedSocket:
			case !operation.Known():
				t.Errorf("%s: %s is unknown; add it to operator.go or operations.go in internal/inference, or to harmlessPages", e, route)
			case operation.Work != inference.NoWork && !isCalled && e != enginerecordings.OldVLLM && !slices.Contains(uncalledPaths[e], path):
				t.Errorf("%s: %s is counted, but no recording shows its charge; add a call to e2e/engines/calls_test.go", e, route)
			}
		}
	}
}

// replay sends a request through a data plane with a limit of tokens. The engine has the recorded answer to the request that it
// gets, so a request that the data plane changes needs a recording of its own. It returns the client's answer and the charge.
func replay(t *testing.T, calls []enginerecordings.Call, path, request string) (string, accesslog.Record) {
	t.Helper()
	engine := backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		got, _ := io.ReadAll(r.Body) // A part matches no recording.
		i := slices.IndexFunc(calls, func(c enginerecordings.Call) bool { return c.Path == r.URL.Path && c.Request == string(got) })
		if i < 0 {
			t.Errorf("no recording has %s %s", r.URL.Path, got)
			return
		}
		calls[i].Response.ServeHTTP(w, r)
	}))
	b := newObserved(t, addTokenPolicy(modelWith("", []ir.Endpoint{engine}), tokenpolicy.Config{TokensPerHour: 1e6}))
	response := expectStatus(t, b.begin(t, "80", strings.Replace(chatText(request), "/v1/chat/completions", path, 1)), http.StatusOK)
	answer, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return string(answer), b.logged(t, http.StatusOK, "")
}

func isWithinATenth(got, truth int64) bool { return 10*got >= 9*truth && 10*got <= 11*truth }

// usageOption is in the recorded requests whose streams have no usage without it.
const usageOption = `,"stream_options":{"include_usage":true}`

func TestACallIsChargedWhatTheEngineHasDone(t *testing.T) {
	for e := range recordedTasks {
		calls := recordedCalls(t, e)
		for i := range calls {
			// Each answer is as long as its limit, which would cap a wrong estimate of Ollama's streams at the truth.
			calls[i].Request = strings.Replace(calls[i].Request, `"num_predict":64`, `"num_predict":6400`, 1)
		}
		for _, c := range calls {
			t.Run(string(e)+c.Path, func(t *testing.T) {
				// The data plane must ask for the usage itself.
				_, charge := replay(t, calls, c.Path, strings.Replace(c.Request, usageOption, "", 1))
				charged := charge.InputTokens + charge.OutputTokens
				answers, reads := repetitions(e, c.Request)
				prompts := c.Work.Input / reads
				if e == enginerecordings.LlamaCpp && c.Work.Input > 0 && !reportsInput.MatchString(c.Response.Body) {
					// Only an estimate is possible, and this model has a token for each byte instead of the usual four.
					prompts = estimatedInput(c.Request)
				}
				// Most APIs report a prompt once, and some for each of its answers.
				if !isWithinATenth(charged, prompts+c.Work.Output) && !isWithinATenth(charged, answers*prompts+c.Work.Output) {
					t.Errorf("%s is charged %d and %d tokens for %+v", c.Request, charge.InputTokens, charge.OutputTokens, c.Work)
				}
				if isExact := charged == prompts+c.Work.Output || charged == answers*prompts+c.Work.Output; !isExact && !charge.Estimated {
					t.Errorf("%s is charged %d and %d tokens for %+v, and not marked as an estimate", c.Request, charge.InputTokens, charge.OutputTokens, c.Work)
				}
			})
		}
	}
}

var (
	reportsInput    = regexp.MustCompile(`"(prompt_tokens|input_tokens|prompt_n)":`)
	numberOfAnswers = regexp.MustCompile(`"(?:n|n_cmpl)":(\d+)`)
)

// estimatedInput is a token for 4 bytes of a request, in which a query counts for each text.
func estimatedInput(request string) int64 {
	repeats := max(0, gjson.Get(request, "texts.#").Int()-1)
	return (int64(len(request)) + repeats*int64(len(gjson.Get(request, "query").Raw)) + 3) / 4
}

// repetitions returns how many answers a request wants for each prompt, and how often the engine counts each prompt.
func repetitions(e enginerecordings.Engine, request string) (answers, reads int64) {
	match := numberOfAnswers.FindStringSubmatch(request)
	if match == nil {
		return 1, 1
	}
	answers = gjson.Parse(match[1]).Int()
	if e == enginerecordings.SGLang {
		return answers, answers + 1 // Before it starts the answers, it puts the prompt into its cache.
	}
	return answers, answers
}

func TestTheTableKnowsTheSequencesOfACall(t *testing.T) {
	for e := range recordedTasks {
		for _, c := range recordedCalls(t, e) {
			p, err := payload.Scan([]byte(c.Request), "")
			if err != nil {
				t.Fatal(err)
			}
			operation := inference.Of(http.MethodPost, c.Path)
			answers, reads := repetitions(e, c.Request)
			if got, want := operation.Sequences(p), c.Work.Sequences/reads*answers; got != want {
				t.Errorf("%s: %s %s starts %d sequences, not %d", e, c.Path, c.Request, want, got)
			}
		}
	}
}

// eventsWithUsage returns the positions of the events of a stream that have a usage.
func eventsWithUsage(stream string) (positions []int) {
	for i, event := range strings.Split(stream, "\n\n") {
		if gjson.Get(strings.TrimPrefix(event, "data: "), "usage").IsObject() {
			positions = append(positions, i)
		}
	}
	return positions
}

func TestContinuousUsageReachesAClientAsItWouldWithoutTheGateway(t *testing.T) {
	for e := range recordedTasks {
		calls, tested := recordedCalls(t, e), 0
		for _, c := range calls {
			if strings.Contains(c.Request, `"stream_options":{"continuous_usage_stats":true}`) {
				tested++
				if got, _ := replay(t, calls, c.Path, c.Request); !slices.Equal(eventsWithUsage(got), eventsWithUsage(c.Response.Body)) {
					t.Errorf("%s: the client got\n%s\nand would directly get\n%s", e, got, c.Response.Body)
				}
			}
		}
		if tested == 0 {
			t.Errorf("%s has no such recording", e)
		}
	}
}
