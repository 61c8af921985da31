package proxy

import (
	"flag"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/openai/openai-go/v3"
	"github.com/openai/openai-go/v3/option"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

var llamaModel = flag.String("gguf", "", "the `file` of the model for BenchmarkFirstToken")

// BenchmarkFirstToken compares prefix-aware picking with least request, on 4 servers of llama.cpp behind two data planes.
// The two take turns, so that other load affects both alike.
func BenchmarkFirstToken(b *testing.B) {
	if *llamaModel == "" {
		b.Skip("it needs llama.cpp and -gguf; make bench-first-token provides both")
	}
	const rounds, users = 8, 4
	servers := []ir.Endpoint{startLlamaCpp(b), startLlamaCpp(b), startLlamaCpp(b), startLlamaCpp(b)}
	for _, shape := range []string{"chats", "no sharing"} {
		b.Run(shape, func(b *testing.B) {
			aware, least := newChatters(b, modelWith("", servers)), newChatters(b, modelWith(balancing.LeastRequest, servers))
			for round := range uint64(rounds) {
				for _, c := range []*chatters{aware, least} {
					var wg sync.WaitGroup
					for user := range uint64(users) {
						wg.Go(func() { c.chat(b, rand.New(rand.NewPCG(round, user)), shape == "chats") })
					}
					wg.Wait()
				}
			}
			b.ReportMetric(aware.median(), "ms")
			b.ReportMetric(aware.median()/least.median(), "time/least-request")
			b.ReportMetric(float64(aware.computed)/float64(least.computed), "computed/least-request")
			b.ReportMetric(0, "ns/op")
		})
	}
}

func startLlamaCpp(b *testing.B) ir.Endpoint {
	address := startLlamaServer(b, *llamaModel, 4096)
	return ir.Endpoint{Address: address.Addr().String(), Port: int32(address.Port())}
}

// chatters are the users of one configuration.
type chatters struct {
	planes [2]openai.Client

	mu    sync.Mutex
	waits []time.Duration
	// computed are the tokens of prompts that were in no cache.
	computed int64
}

func newChatters(b *testing.B, s *ir.Snapshot) *chatters {
	c := &chatters{}
	for i := range c.planes {
		c.planes[i] = openai.NewClient(option.WithBaseURL("http://llm.example.com/v1"), option.WithHTTPClient(newBed(b, s).client(b)), option.WithMaxRetries(0))
	}
	return c
}

func (c *chatters) median() float64 {
	return slices.Sorted(slices.Values(c.waits))[len(c.waits)/2].Seconds() * 1000
}

// chat sends five requests with pauses. Each continues the conversation, or starts another.
func (c *chatters) chat(b *testing.B, pace *rand.Rand, continues bool) {
	request := openai.ChatCompletionNewParams{Model: "llm", MaxTokens: openai.Int(16)}
	request.StreamOptions.IncludeUsage = openai.Bool(true)
	for turn := range 5 {
		if turn == 0 || !continues {
			request.Messages = []openai.ChatCompletionMessageParamUnion{openai.UserMessage(randomLetters(1500))}
		}
		<-time.After(time.Duration(pace.ExpFloat64() * float64(300*time.Millisecond)))
		var answer openai.ChatCompletionAccumulator
		var wait time.Duration
		start := time.Now()
		stream := c.planes[pace.IntN(len(c.planes))].Chat.Completions.NewStreaming(b.Context(), request)
		for stream.Next() {
			answer.AddChunk(stream.Current())
			if wait == 0 && len(answer.Choices) > 0 && answer.Choices[0].Message.Content != "" {
				wait = time.Since(start)
			}
		}
		_ = stream.Close()
		c.mu.Lock()
		c.waits, c.computed = append(c.waits, wait), c.computed+answer.Usage.PromptTokens-answer.Usage.PromptTokensDetails.CachedTokens
		c.mu.Unlock()
		if stream.Err() != nil || wait == 0 {
			b.Errorf("no complete answer: %v", stream.Err())
			return
		}
		request.Messages = append(request.Messages, openai.AssistantMessage(answer.Choices[0].Message.Content), openai.UserMessage(randomLetters(60)))
	}
}

func randomLetters(n int) string {
	text := make([]byte, n)
	for i := range text {
		text[i] = 'a' + rand.N[byte](26)
	}
	return string(text)
}
