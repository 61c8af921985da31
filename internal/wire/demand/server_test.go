package demand

import "testing"

func TestParseServer(t *testing.T) {
	for text, want := range map[string]Server{
		"10.0.0.1:8000":    {"10.0.0.1", 8000, NoRank},
		"[fd00::1]:8000/0": {"fd00::1", 8000, 0},
		"10.0.0.1:8000/3":  {"10.0.0.1", 8000, 3},
		"10.0.0.1":         {},
		"10.0.0.1:http":    {},
		"10.0.0.1:8000/-1": {},
	} {
		if got := ParseServer(text); got != want {
			t.Errorf("%q is %+v, want %+v", text, got, want)
		}
	}
}
