package prefix

import (
	"encoding/base64"
	"slices"
	"strings"
	"testing"
)

// During an upgrade, data planes tell those of the last release of their prompts, and must find the same homes.
func TestTextHasTheHashesOfTheLastRelease(t *testing.T) {
	const released = "AAAAAAAAAAAAAAlohjo480a7R1EAAAAJM5U8eEqPV6gAAAEJP1AMK86BHJoAAAJVIKbtehOrWa4AAAVVdYfmF3ZEXyQAAAlo"
	if got, _ := promptOf(t, `"model":"llm","tools":[{"a":1}],`+chat(text(0, 300), text(1, 2000), "yes")).MarshalText(); string(got) != released {
		t.Errorf("got %s", got)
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
		"out of order":    mark{size: 1}.appendTo(mark{size: 2}.appendTo(mark{size: 3}.appendTo(nil))),
		"a longer prefix": mark{size: 2}.appendTo(mark{size: 1}.appendTo(nil)),
	} {
		if err := new(Prompt).UnmarshalText(base64.StdEncoding.AppendEncode(nil, data)); err == nil {
			t.Errorf("%s: it was accepted", name)
		}
	}
}
