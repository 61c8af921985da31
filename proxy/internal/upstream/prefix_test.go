package upstream

import (
	"fmt"
	"testing"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/testing/prompts"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// BenchmarkPick hashes a prompt, picks its server, and ends the call.
func BenchmarkPick(b *testing.B) {
	chat := new(inference.Of("POST", "/v1/chat/completions"))
	var bodies []*payload.Request
	for _, c := range prompts.Chats.Generate(8, 200) {
		p, err := payload.Scan(c.AppendBody(nil, true), "")
		if err != nil {
			b.Fatal(err)
		}
		bodies = append(bodies, p)
	}
	for _, servers := range []int{8, 64} {
		b.Run(fmt.Sprint(servers, " servers"), func(b *testing.B) {
			c := cluster(routing.Cluster{Model: true}, nil, numbered(servers)...)
			b.ReportAllocs()
			for i := 0; b.Loop(); i++ {
				l, _ := c.pick(&Attempts{Prompt: prefix.Of(chat, nil, bodies[i%len(bodies)])})
				l.Worked()
				l.release()
			}
		})
	}
}
