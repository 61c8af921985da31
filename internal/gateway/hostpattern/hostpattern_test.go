package hostpattern

import "testing"

func TestOverlap(t *testing.T) {
	tests := map[string]struct {
		listener, host string
		want           bool
	}{
		"a listener without hostname matches every host":     {"", "a.x", true},
		"a listener without hostname matches every wildcard": {"", "*.x", true},
		"the same exact host":                                {"a.x", "a.x", true},
		"case is ignored":                                    {"A.x", "a.X", true},
		"another exact host":                                 {"a.x", "b.x", false},
		"a wildcard matches one label":                       {"*.x", "a.x", true},
		"a wildcard matches several labels":                  {"*.x", "a.b.x", true},
		"a wildcard does not match its base domain":          {"*.x", "x", false},
		"a wildcard does not match a part of a label":        {"*.b.x", "ab.x", false},
		"a wildcard route matches an exact listener":         {"a.x", "*.x", true},
		"a wildcard route does not match its base domain":    {"x", "*.x", false},
		"the same wildcard":                                  {"*.x", "*.x", true},
		"a narrower wildcard route":                          {"*.x", "*.a.x", true},
		"a wider wildcard route":                             {"*.a.x", "*.x", true},
		"wildcards of different domains":                     {"*.a.x", "*.b.x", false},
		"wildcards whose labels have the same end":           {"*.bx.y", "*.x.y", false},
		"an exact host that ends with a part of the suffix":  {"*.example.com", "badexample.com", false},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			if got := Overlap(tc.listener, tc.host); got != tc.want {
				t.Errorf("Overlap(%q, %q) = %t, want %t", tc.listener, tc.host, got, tc.want)
			}
		})
	}
}
