package admin

import (
	"fmt"
	"net/http"
	"regexp"
	"testing"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

func TestKeyUseIsCompleteOnlyIfEveryProxyPodRecords(t *testing.T) {
	pod := func(writer, writers string, day int) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) {
			fmt.Fprintf(w, `{"writer": %q, "writers": [%s], "keys": {"k": {"lastUsed": "2026-12-0%dT00:00:00Z", "recordedSince": "2026-11-0%[3]dT00:00:00Z"}}}`, writer, writers, day)
		}
	}
	fixed := func(body string) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, body) }
	}
	const incomplete = `^{"keys":{"k":{"lastUsed":"2026-12-01T00:00:00Z"}}`
	a := pod("a", `"a"`, 1)
	for want, pods := range map[string][]http.HandlerFunc{
		`^{"keys":{"k":{"lastUsed":"2026-12-02T00:00:00Z","recordedSince":"2026-11-02T00:00:00Z"}}}`: {pod("b", `"a", "b"`, 2), a},
		incomplete + `.*plane-1 .* status 404`:                                                       {a, http.NotFound},
		incomplete + `.*stopped without saving`:                                                      {pod("a", `"a", "crashed"`, 1)},
		incomplete + `,"problems":\["no Valkey"\]`:                                                   {a, fixed(`{"problems": ["no Valkey"]}`)},
		incomplete + `}`:                        {a, fixed(`{"keys": {}}`)},
		`^{"keys":{},.*no proxy Pod is running`: nil,
	} {
		got := call(serverWithPlanes(t, pods...), adminapi.KeyUsePath+"?gateway=demo/llm").Body.String()
		if !regexp.MustCompile(want).MatchString(got) {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
