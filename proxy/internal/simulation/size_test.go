package simulation

import (
	"testing"
	"time"
)

// The flood fits into the stated slots, so without a measured size the chat would wait behind all of it, for 12 seconds.
func TestEnginesWithFullCachesStayFairAndBusy(t *testing.T) {
	onEachPlacement(t, func(t *testing.T, planes []int) {
		flood := &client{Name: "flood", Priority: 1, Planes: planes, Workers: 100, Tokens: 15, ExtraTokens: 10}
		chat := &client{Name: "chat", Priority: 1, Planes: bothPlanes, From: 20 * time.Second, Until: 55 * time.Second, PerSecond: 0.5, Tokens: 3}
		m := &model{Engines: 2, Slots: 8, StatedSlots: 64, Clients: []*client{flood, chat}}
		w := runModel(t, time.Minute, m)
		w.expectAnswers(t, chat, 1, 3*time.Second)
		for _, e := range w.deployments[0].engines {
			if most := m.Slots * int(time.Minute/step); e.generatedTokens < most*97/100 {
				t.Errorf("%s has generated %d of %d tokens", e.name, e.generatedTokens, most)
			}
		}
	})
}
