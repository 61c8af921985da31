package fairshare

import (
	"maps"
	"testing"
)

var (
	chat   = Owner{"a", "a/chat"}
	coder  = Owner{"a", "a/coder"}
	vision = Owner{"b", "b/vision"}
	speech = Owner{"c", "c/speech"}
)

func TestLargest(t *testing.T) {
	for name, c := range map[string]struct {
		holdings       map[Owner]int64
		newcomer, want Owner
	}{
		"the newcomer is alone":              {map[Owner]int64{chat: 1}, chat, chat},
		"another namespace holds more":       {map[Owner]int64{chat: 1, vision: 2}, chat, vision},
		"another model of its own namespace": {map[Owner]int64{chat: 1, coder: 2}, chat, coder},
		"namespaces come before models":      {map[Owner]int64{chat: 3, coder: 4, vision: 6}, vision, coder},
		"a tie of namespaces":                {map[Owner]int64{chat: 2, vision: 2}, vision, vision},
		"a tie of models":                    {map[Owner]int64{chat: 2, coder: 2}, coder, coder},
		"a tie of others":                    {map[Owner]int64{chat: 1, vision: 2, speech: 2}, chat, vision},
		"nobody holds anything":              {nil, chat, chat},
	} {
		t.Run(name, func(t *testing.T) {
			if got := Largest(maps.All(c.holdings), c.newcomer); got != c.want {
				t.Errorf("got %v, want %v", got, c.want)
			}
		})
	}
}

func TestOwnerOf(t *testing.T) {
	for cluster, want := range map[string]Owner{
		"ModelServing/a/chat": chat,
		"Service/a/chat/8000": chat,
		"invalid":             {Model: "invalid"},
		"":                    {},
	} {
		if got := OwnerOf(cluster); got != want {
			t.Errorf("%q: got %v, want %v", cluster, got, want)
		}
	}
}
