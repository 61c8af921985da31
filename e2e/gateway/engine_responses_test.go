package gateway

import (
	"encoding/json"
	"maps"
	"math/rand/v2"
	"net/http"
	"strings"
	"testing"

	"github.com/tidwall/gjson"
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const (
	chatPath        = "/v1/chat/completions"
	completionsPath = "/v1/completions"
	// promptWords are several blocks of vLLM's cache, and enough for prefix-aware picking.
	promptWords = 120
)

// endless is a number of tokens that no test waits for.
const endless = 20000

var streamed = members{"stream": true, "stream_options": members{"include_usage": true}}

// members are those of the body of a request.
type members map[string]any

func (m members) with(more members) members {
	all := maps.Clone(m)
	maps.Copy(all, more)
	return all
}

func (m members) String() string {
	body, _ := json.Marshal(m) // It has only values of JSON.
	return string(body)
}

// chatRequest has the messages of the user and the assistant in turn. The model's default is to answer greedily.
func chatRequest(turns ...string) members {
	var messages []members
	for i, content := range turns {
		messages = append(messages, members{"role": []string{"user", "assistant"}[i%2], "content": content})
	}
	return members{"model": "llm", "max_tokens": 6, "messages": messages}
}

// completionRequest asks for a greedy answer, because SGLang uses the model's default only for chats.
func completionRequest(prompt any) members {
	return members{"model": "llm", "max_tokens": 6, "temperature": 0, "prompt": prompt}
}

// words returns a text that is the same for the same name, with a token and three bytes for each word.
func words(name string, n int) string {
	var seed [32]byte
	copy(seed[:], name)
	random := rand.New(rand.NewChaCha8(seed))
	var text []byte
	for range n {
		text = append(text, ' ', byte('a'+random.IntN(26)), byte('a'+random.IntN(26)))
	}
	return string(text)
}

// answer is what a client reads from a response of any API that generates, streamed or not.
type answer struct {
	Code int
	// Texts has one for each choice.
	Texts                      map[int64]string
	PromptTokens, CachedTokens int64
}

func answerOf(r modelserver.Response) answer {
	a := answer{Code: r.Code, Texts: map[int64]string{}}
	for line := range strings.Lines(string(r.Body)) {
		data := strings.TrimPrefix(line, "data: ")
		if !gjson.Valid(data) {
			continue
		}
		event := gjson.Parse(data)
		for _, c := range event.Get("choices").Array() {
			a.Texts[c.Get("index").Int()] += c.Get("text").Str + c.Get("message.content").Str + c.Get("delta.content").Str
		}
		// These are the texts of /v1/messages and of /v1/responses, each whole and in a stream.
		for _, path := range []string{"content.0.text", "delta.text", "output.0.content.0.text", "delta"} {
			if text := event.Get(path).Str; text != "" {
				a.Texts[0] += text
			}
		}
		if usage := event.Get("usage"); usage.IsObject() {
			a.PromptTokens, a.CachedTokens = usage.Get("prompt_tokens").Int(), usage.Get("prompt_tokens_details.cached_tokens").Int()
		}
	}
	return a
}

// answersAs checks that each API gives the same answer through the Gateway as a Pod gives directly.
func (f *fleet) answersAs(t *testing.T, direct *corev1.Pod) {
	stream := members{"stream": true}
	response := func(input string) members {
		return members{"model": "llm", "max_output_tokens": 6, "temperature": 0, "input": input}
	}
	for _, tc := range []struct {
		name, path string
		request    members
		wantCode   int
	}{
		{"a chat", chatPath, chatRequest(words("first", 20), words("second", 5), "Grüße, \"you\" <&>"), 200},
		{"a streamed chat", chatPath, chatRequest(words("streamed", 20)).with(streamed), 200},
		{"a stream without usage", chatPath, chatRequest(words("no usage", 20)).with(stream), 200},
		{"a completion", completionsPath, completionRequest(words("completion", 20)), 200},
		{"a streamed completion", completionsPath, completionRequest(words("streamed completion", 20)).with(streamed), 200},
		{"a message", "/v1/messages", chatRequest(words("message", 20)), 200},
		{"a streamed message", "/v1/messages", chatRequest(words("streamed message", 20)).with(stream), 200},
		{"a response", "/v1/responses", response(words("response", 20)), 200},
		{"a streamed response", "/v1/responses", response(words("streamed response", 20)).with(stream), 200},
		{"a bad request", chatPath, chatRequest(words("bad", 20)).with(members{"temperature": -1}), 400},
	} {
		t.Run(tc.name, func(t *testing.T) {
			// The Gateway's request comes first, so that its server finds nothing in its cache.
			through := f.send(t, nil, http.MethodPost, tc.path, tc.request.String())
			got, want := answerOf(through), answerOf(f.send(t, direct, http.MethodPost, tc.path, tc.request.String()))
			if want.Code != tc.wantCode || (want.Texts[0] == "" && tc.wantCode == http.StatusOK) {
				t.Fatalf("the direct answer is %+v, so the test shows nothing", want)
			}
			got.CachedTokens = want.CachedTokens
			if err := gangwaytesting.Equal(want, got); err != nil {
				t.Errorf("%v\n%s", err, through.Body)
			}
		})
	}
}

func (f *fleet) answersAsItsServers(t *testing.T) { f.answersAs(t, &f.pods(t)[0]) }
