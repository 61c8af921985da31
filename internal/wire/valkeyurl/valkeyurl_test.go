package valkeyurl

import (
	"strings"
	"testing"
	"time"
)

func TestParse(t *testing.T) {
	for text, want := range map[string]URL{
		"redis://store":                     {"store:6379", false, 0, 500 * time.Millisecond},
		"valkeys://[::1]:7000/3?timeout=2s": {"[::1]:7000", true, 3, 2 * time.Second},
	} {
		if got, err := Parse(text); got != want || err != nil {
			t.Errorf("%s: got %+v, %v", text, got, err)
		}
	}
	for _, text := range []string{
		"", "store:6379", "http://store", "redis://", "redis://store:0", "redis://store:70000", "redis://store/x",
		"redis://store?timeout=0s", "redis://store?password=hidden", "redis://:hidden@store", "redis://a:hidden/?@store",
		"redis://store?password=p@hidden", "redis://store?user=a@b&password=hidden", "redis://a@store?password=p@hidden",
	} {
		if _, err := Parse(text); err == nil || strings.Contains(Redact(text)+err.Error(), "hidden") {
			t.Errorf("%s is shown as %s: %v", text, Redact(text), err)
		}
	}
}
