package upstream

import (
	"fmt"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/balancer"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/internal/simulation/prompts"
	"github.com/gangway-serving/gangway/proxy/routing"
)

func TestTheReceiptOfABackgroundJobShowsNoSpeed(t *testing.T) {
	chat := inference.Of("POST", "/v1/chat/completions")
	body, err := payload.Scan(prompts.Chats.Generate(8, 200)[0].AppendBody(nil), "")
	if err != nil {
		t.Fatal(err)
	}
	for _, background := range []bool{false, true} {
		withModel(t, 2, func(c *Cluster) {
			l, _ := c.pick(&Delivery{request: Request{Affinity: balancer.Affinity{Prompt: prefix.Of(&chat, nil, body)}, Call: &responsewatch.Call{Background: background}}}, 0)
			time.Sleep(time.Millisecond)
			l.Worked()
			l.release()
			if speed := c.load.PromptsAhead(l.Load, time.Second, time.Now()); (speed == 0) != background {
				t.Errorf("background is %t, and the speed %.0f bytes a second", background, speed)
			}
		})
	}
}

// BenchmarkPick hashes a prompt, picks its server, and ends the call.
func BenchmarkPick(b *testing.B) {
	chat := new(inference.Of("POST", "/v1/chat/completions"))
	var bodies []*payload.Request
	for _, c := range prompts.Chats.Generate(8, 200) {
		p, err := payload.Scan(c.AppendBody(nil), "")
		if err != nil {
			b.Fatal(err)
		}
		bodies = append(bodies, p)
	}
	for _, servers := range []int{8, 64, 1000} {
		b.Run(fmt.Sprint(servers, " servers"), func(b *testing.B) {
			c := cluster(routing.Cluster{Model: true}, nil, numbered(servers)...)
			b.ReportAllocs()
			for i := 0; b.Loop(); i++ {
				l, _ := c.pick(&Delivery{request: Request{Affinity: balancer.Affinity{Prompt: prefix.Of(chat, nil, bodies[i%len(bodies)])}}}, 0)
				l.Worked()
				l.release()
			}
		})
	}
}
