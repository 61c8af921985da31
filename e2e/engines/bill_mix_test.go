package engines

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// reported is how much of a request's usage vLLM has told the data plane when the client is done.
type reported int

const (
	reportsAll reported = iota
	// reportsOneCache stands for all but the cached tokens, which vLLM reports for only one prompt of a list.
	reportsOneCache
	// reportsPrompt stands for the input and its cached part.
	reportsPrompt
	reportsNothing
)

// use is a kind of request, and what its client does with the answer.
type use struct {
	name string
	// call has the path, and the members of the body. TEXT is a prompt, and LIMIT a short length of the answer.
	call     string
	client   func(b *billedModel, t *testing.T, path, body string)
	reported reported
}

func (u use) isCutShort() bool { return u.reported == reportsPrompt || u.reported == reportsNothing }

const (
	chat       = `/v1/chat/completions "messages":[{"role":"user","content":TEXT}],"max_tokens":`
	chatBatch  = `/v1/chat/completions/batch "messages":[[{"role":"user","content":TEXT}],[{"role":"user","content":TEXT}]],"max_tokens":`
	message    = `/v1/messages "messages":[{"role":"user","content":TEXT}],"max_tokens":`
	completion = `/v1/completions "prompt":TEXT,"max_tokens":`
	promptList = `/v1/completions "prompt":[TEXT,TEXT,TEXT],"max_tokens":`
	respond    = `/v1/responses "input":TEXT,"max_output_tokens":`

	short      = `LIMIT`
	endless    = `20000`
	streamed   = `,"stream":true`
	twice      = `,"n":2`
	background = `,"background":true`
	// stopsEarly ends an answer long before its limit, as a real model does. The random model writes words of two letters.
	stopsEarly = `400,"stop":["a","e","i"]`
	// backgroundLimit is the limit in stopsEarly.
	backgroundLimit = 400
)

var generatingUses = []use{
	{"a chat", chat + short, (*billedModel).read, reportsAll},
	{"a streamed chat", chat + short + streamed, (*billedModel).read, reportsAll},
	{"a streamed chat with its usage", chat + short + "," + withUsage, (*billedModel).read, reportsAll},
	{"a chat with n", chat + short + twice, (*billedModel).read, reportsAll},
	{"a streamed chat with n", chat + short + twice + streamed, (*billedModel).read, reportsAll},
	{"a completion", completion + short, (*billedModel).read, reportsAll},
	{"a streamed completion", completion + short + streamed, (*billedModel).read, reportsAll},
	{"a list", promptList + short, (*billedModel).read, reportsOneCache},
	{"a streamed list", promptList + short + streamed, (*billedModel).read, reportsOneCache},
	{"a batch of chats", chatBatch + short, (*billedModel).read, reportsAll},
	{"a message", message + short, (*billedModel).read, reportsAll},
	{"a streamed message", message + short + streamed, (*billedModel).read, reportsAll},
	{"a response that is fetched later", respond + short, (*billedModel).readAndFetch, reportsAll},
	{"a streamed response", respond + short + streamed, (*billedModel).read, reportsAll},
	{"a background response", respond + stopsEarly + background, (*billedModel).readAndFetch, reportsAll},
	{"a background stream", respond + stopsEarly + background + streamed, (*billedModel).readAndFetch, reportsAll},
	{"a background stream that is resumed", respond + `30` + background + streamed, (*billedModel).stopAndResume, reportsAll},

	{"a stopped chat", chat + endless + streamed, (*billedModel).stop, reportsPrompt},
	{"a stopped chat with its usage", chat + endless + "," + withUsage, (*billedModel).stop, reportsPrompt},
	{"a stopped chat with n", chat + endless + twice + streamed, (*billedModel).stop, reportsPrompt},
	{"a stopped message", message + endless + streamed, (*billedModel).stop, reportsPrompt},
	{"a stopped completion", completion + endless + streamed, (*billedModel).stop, reportsNothing},
	{"a stopped list", promptList + endless + streamed, (*billedModel).stop, reportsNothing},
	{"a stopped response", respond + endless + streamed, (*billedModel).stop, reportsNothing},
	{"a background response that nobody fetches", respond + stopsEarly + background, (*billedModel).read, reportsNothing},
	{"a chat that times out", chat + endless, (*billedModel).timeOut, reportsNothing},
	// On a busy machine, the timeout can come before the first event.
	{"a streamed chat that times out", chat + endless + streamed, (*billedModel).timeOut, reportsNothing},
}

var embeddingUses = []use{
	{"an embedding", `/v1/embeddings "input":TEXT`, (*billedModel).read, reportsAll},
	{"a list of embeddings", `/v1/embeddings "input":[TEXT,TEXT,TEXT]`, (*billedModel).read, reportsAll},
	{"a reranking", `/v1/rerank "query":TEXT,"documents":[TEXT,TEXT]`, (*billedModel).read, reportsAll},
}

// mixOf returns each use that is cut short once and each other use four times, with their prompts and in a random order.
// So about one request in eight is cut short.
func mixOf(uses []use, seed uint64) (mix []use) {
	random := rand.New(rand.NewPCG(seed, 0))
	words := func(least, most int) string {
		var text []byte
		for range least + random.IntN(most-least) {
			text = append(text, ' ', byte('a'+random.IntN(26)), byte('a'+random.IntN(26)))
		}
		return string(text)
	}
	instructions := []string{words(200, 300), words(300, 500)}
	for _, u := range uses {
		times := 1
		if !u.isCutShort() {
			times = 4
		}
		for range times {
			filled, prefix := u, instructions[random.IntN(len(instructions))]
			filled.call = strings.Replace(u.call, short, strconv.Itoa(4+random.IntN(28)), 1)
			for strings.Contains(filled.call, "TEXT") {
				filled.call = strings.Replace(filled.call, "TEXT", strconv.Quote(prefix+words(20, 200)), 1)
			}
			mix = append(mix, filled)
		}
	}
	random.Shuffle(len(mix), func(i, j int) { mix[i], mix[j] = mix[j], mix[i] })
	return mix
}

// send returns an answer up to the event with a number. With 0, it returns all of it.
func (b *billedModel) send(t *testing.T, method, path, body string, lastEvent int) string {
	t.Helper()
	b.sent++
	response, err := b.gateway.open(t.Context(), method, path, body)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	var answer strings.Builder
	lines := bufio.NewScanner(response.Body)
	for events := 0; (lastEvent == 0 || events < lastEvent) && lines.Scan(); {
		fmt.Fprintln(&answer, lines.Text())
		if strings.HasPrefix(lines.Text(), "data:") {
			events++
		}
	}
	if lines.Err() != nil || response.StatusCode != http.StatusOK {
		t.Fatalf("%s %s: status %d, error %v: %s", method, path, response.StatusCode, lines.Err(), &answer)
	}
	return answer.String()
}

func (b *billedModel) read(t *testing.T, path, body string) {
	b.send(t, http.MethodPost, path, body, 0)
}

// A client that stops a stream has read eventsBeforeStop. In each API, at least tokensBeforeStop of these have text.
const eventsBeforeStop, tokensBeforeStop = 16, 12

func (b *billedModel) stop(t *testing.T, path, body string) {
	b.send(t, http.MethodPost, path, body, eventsBeforeStop)
}

var responseID = regexp.MustCompile(`resp_\w+`)

// readAndFetch fetches the finished response twice.
func (b *billedModel) readAndFetch(t *testing.T, path, body string) {
	path += "/" + responseID.FindString(b.send(t, http.MethodPost, path, body, 0))
	gangwaytesting.Eventually(t, "the response has its usage", func(context.Context) error {
		return gangwaytesting.Equal(true, gjson.Get(b.send(t, http.MethodGet, path, "", 0), "usage").IsObject())
	})
	b.send(t, http.MethodGet, path, "", 0)
}

func (b *billedModel) stopAndResume(t *testing.T, path, body string) {
	id := responseID.FindString(b.send(t, http.MethodPost, path, body, 1))
	b.send(t, http.MethodGet, path+"/"+id+"?stream=true&starting_after=0", "", 0)
}

func (b *billedModel) timeOut(t *testing.T, path, body string) {
	b.sent++
	response, err := b.gateway.open(t.Context(), http.MethodPost, path+"?"+hurried+"=true", body)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	if err == nil && !strings.Contains(string(answer), "timeout") {
		t.Fatalf("want a timeout, got status %d: %s", response.StatusCode, answer)
	}
}
