package otlpsettings

import (
	"strings"
	"testing"
)

func TestEndpoints(t *testing.T) {
	for text, want := range map[string]Endpoint{
		"http://c:4318":            {URL: "http://c:4318/v1/traces"},
		"HTTP://c:4318/":           {URL: "http://c:4318/v1/traces"},
		"https://c/otlp":           {URL: "https://c/otlp/v1/traces"},
		"http://c:4317/v1/traces/": {URL: "http://c:4317/v1/traces"},
		"grpc://[fd00::1]:4317":    {GRPC: true, URL: "http://[fd00::1]:4317"},
		"grpcs://c:443/":           {GRPC: true, URL: "https://c:443"},
	} {
		if got, err := ParseEndpoint(text); got != want || err != nil {
			t.Errorf("%s: got %+v and %v, want %+v", text, got, err, want)
		}
	}
	for text, rule := range map[string]string{
		"collector:4318":        "must be a URL such as",
		"http://:4318":          "must be a URL such as",
		"http://c:99999":        "must be a URL such as",
		"http://c/$(POD_NAME)":  "must be a URL such as",
		"https://user:secret@c": "not contain a user",
		"https://c?key=secret":  "not contain a user, query",
		"grpc://c":              "must have a port",
		"grpc://c:4317/v1":      "no path",
		"http://c:4317":         "use the grpc or grpcs scheme",
	} {
		if _, err := ParseEndpoint(text); err == nil || !strings.Contains(err.Error(), rule) {
			t.Errorf("%s: got %v, want %q", text, err, rule)
		}
	}
}

func TestRatios(t *testing.T) {
	for text, valid := range map[string]bool{"0": true, ".5": true, "1": true, "10": false, "10%": false, "-1": false, "NaN": false} {
		if _, err := ParseRatio(text); (err == nil) != valid {
			t.Errorf("%s: %v", text, err)
		}
	}
}
