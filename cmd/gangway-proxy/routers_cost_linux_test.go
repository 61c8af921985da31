package main

import (
	"fmt"
	"math/rand/v2"
	"net"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// startBeforeFastEngines starts each router. The engines answer at once, as respond does to this query.
// The clients cannot send it themselves, because the other routers drop queries.
func startBeforeFastEngines(b *testing.B, routers []router, query string) (all []*contender) {
	chat := func(w http.ResponseWriter, r *http.Request) {
		r.URL.RawQuery = query
		respond(w, r)
	}
	var engines []*net.TCPAddr
	for range engineCount {
		engines = append(engines, serveAsVLLM(b, chat))
	}
	for _, r := range routers {
		all = append(all, r.start(b, engines))
	}
	return all
}

// compareCPU lets the routers take short turns, so that other load on the machine affects them alike.
func compareCPU(b *testing.B, routers []router) {
	const warmUp = 1
	table := newComparison(b, "µs of CPU time", routers)
	measure := func(name string, contenders []*contender, turns, clients, each int, work func(*client, int) error) {
		times := make([][]float64, len(contenders))
		for range warmUp + turns {
			for i, c := range contenders {
				times[i] = append(times[i], c.cpuPer(b, clients, each, work))
			}
		}
		table.add(name, slices.Min, func(i int) float64 { return mean(times[i][warmUp:]) })
	}
	answering := startBeforeFastEngines(b, routers, "")
	measure("request of 100 B", answering, 10, 8, 40, askWithBodiesOf(100))
	measure("request of 32 KiB", answering, 10, 8, 12, askWithBodiesOf(32<<10))
	measure("request of 256 KiB", answering, 10, 4, 6, askWithBodiesOf(256<<10))
	streaming := startBeforeFastEngines(b, routers, strconv.Itoa(eventsEach))
	measure("streamed event", streaming, 3, 100, eventsEach, func(c *client, n int) error {
		c.prepareChat(true)
		return c.listen(n)
	})
}

// askWithBodiesOf sends chats of which the first half is common, and the second is new to the router.
func askWithBodiesOf(size int) func(*client, int) error {
	const format, sentence = `{"model":"llm","messages":[{"role":"user","content":"%s%08x%s"}]}`, "A gangway leads from the quay to the deck. "
	half := strings.Repeat(sentence, size/len(sentence))[:(size-len(format))/2]
	return func(c *client, requests int) error {
		for range requests {
			c.body = fmt.Sprintf(format, half, rand.Uint32(), half)
			if err := c.ask(1); err != nil {
				return err
			}
		}
		return nil
	}
}

// compareMemory uses new processes, which have not yet filled their memory of prompts.
func compareMemory(b *testing.B, routers []router) {
	const open = 1000
	var idle, busy []float64
	for _, r := range routers {
		// Processes that run at the same time would share the pages of Python, and each would count only a part of them.
		c := startBeforeFastEngines(b, []router{r}, "1")[0]
		idle = append(idle, c.memoryWith(b, 1))
		busy = append(busy, c.memoryWith(b, open))
		c.stop()
	}
	table := newComparison(b, "memory", routers)
	table.add("MiB with 1,000 open streams", slices.Min, func(i int) float64 { return busy[i] })
	table.add("KiB for each open stream", slices.Min, func(i int) float64 { return (busy[i] - idle[i]) * 1024 / open })
}
