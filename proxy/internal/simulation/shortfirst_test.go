package simulation

import (
	"net/http"
	"testing"
	"time"
)

// TestShortPromptsFirst keeps the engines busy with the prefill of long documents, while another client sends short
// chats.
func TestShortPromptsFirst(t *testing.T) {
	for name, change := range map[string]func(*model, *client){
		"chat completions":   func(*model, *client) {},
		"the Messages API":   func(_ *model, c *client) { c.API = messagesAPI },
		"one server":         func(m *model, c *client) { m.Engines, c.Workers = 1, c.Workers/2 },
		"two proxy Pods":     func(_ *model, c *client) { c.Planes = bothPlanes },
		"prefill and decode": func(m *model, _ *client) { m.PrefillDecode = true },
		"a held rollout": func(m *model, _ *client) {
			m.Rollout, m.MinReady, m.Defect = time.Second, time.Hour, defect{Status: http.StatusInternalServerError}
		},
		"a held rollout of prefill and decode": func(m *model, _ *client) {
			m.Rollout, m.MinReady, m.Defect = time.Second, time.Hour, defect{Status: http.StatusInternalServerError}
			m.PrefillDecode = true
		},
	} {
		t.Run(name, func(t *testing.T) {
			run := func(isOn bool) jobFigures {
				day := jobDay{from: 25 * time.Second, until: 55 * time.Second, drain: 20 * time.Second, model: func() *model {
					m := &model{Engines: 2, Slots: 64, StatedSlots: 64, PrefixAware: true, PromptsTakeTime: true, ShortPromptsFirst: isOn}
					documents := &client{Name: "documents", Workers: 24, PromptBytes: 16_000, Tokens: 1, Stream: true}
					chats := &client{Name: "chats", PerSecond: 1, PromptBytes: 400, Tokens: 1, Stream: true}
					change(m, documents)
					chats.API, chats.Planes = documents.API, documents.Planes
					m.Clients = []*client{documents, chats}
					return m
				}}
				return day.run(t, 1, false)
			}
			with, without := run(true), run(false)
			t.Logf("With the setting, %v. Without, %v.", with, without)
			if with.median("chats") > without.median("chats")/3 {
				t.Errorf("chats wait for %v with the setting, and for %v without it", with.median("chats"), without.median("chats"))
			}
			if float64(with.read) < leastThroughput*float64(without.read) {
				t.Errorf("the engines process %d prompt tokens with the setting, and %d without it", with.read, without.read)
			}
		})
	}
}
