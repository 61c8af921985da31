package main

import "testing"

func TestProgressIsTheShareOfTheSource(t *testing.T) {
	p := newProgress(map[string]int64{"a": 30, "b": 30, "c": 60})
	for _, step := range []struct {
		line string
		want int64
	}{
		{"", 0},
		{"a", 25},
		{"a", 25}, // It counts once.
		{"b", 50},
		{"c", 100},
	} {
		p.started(step.line)
		if got := p.percent(); got != step.want {
			t.Errorf("after %q: %d%%, want %d%%", step.line, got, step.want)
		}
	}
}
