package prefix

import (
	"encoding/base64"
	"slices"
	"strings"
	"testing"
)

func TestAMemoryForgetsWhatIsNotUsed(t *testing.T) {
	// Short prompts reach the limit of hashes, and long ones that of bytes.
	for size, count := range map[int]int{300: 2 * generationHashes, 100_000: 50} {
		var m Memory
		used, unused := promptOf(t, chat(text(-1, 10_000))), promptOf(t, chat(text(-2, 10_000)))
		m.Add(used)
		m.Add(unused)
		for i := range count {
			m.Add(promptOf(t, chat(text(i, size))))
			if uncached := m.Add(used); uncached > checkpointStep {
				t.Fatalf("after %d prompts of %d bytes, %d bytes of the one in use are unknown", i, size, uncached)
			}
		}
		if known := m.known(unused, 0); known != 0 {
			t.Errorf("after prompts of %d bytes, it still has %d checkpoints of an old one", size, known)
		}
	}
}

func TestAPromptOfManyMessagesReachesAnotherDataPlane(t *testing.T) {
	messages := strings.Repeat(`{"content":"`+text(0, 400)+`"},`, 10_000)
	sent, received := promptOf(t, `"prompt_cache_key":"k","messages":[`+messages+`{}]`), new(Prompt)
	encoded, _ := sent.MarshalText()
	if err := received.UnmarshalText(encoded); err != nil || len(encoded) > 8<<10 {
		t.Fatalf("%d bytes: %v", len(encoded), err)
	}
	if received.size != sent.size || received.session != sent.session || !slices.Equal(received.checkpoints, sent.checkpoints) {
		t.Errorf("got %+v", received)
	}
}

func TestMalformedPromptsAreRefused(t *testing.T) {
	for name, data := range map[string][]byte{
		"empty":           nil,
		"cut":             make([]byte, encodedMark+1),
		"too many hashes": make([]byte, encodedMark*(maxCheckpoints+1)),
		"a longer prefix": mark{size: 2}.appendTo(mark{size: 1}.appendTo(nil)),
	} {
		if err := new(Prompt).UnmarshalText(base64.StdEncoding.AppendEncode(nil, data)); err == nil {
			t.Errorf("%s: it was accepted", name)
		}
	}
}
