package resend

import (
	"net/http"
	"testing"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

func TestHowManyServersGetARequest(t *testing.T) {
	const chat, responses, servers = "/v1/chat/completions", "/v1/responses", 10
	for name, c := range map[string]struct {
		toModel    bool
		path, role string
		ending     Ending
		want       int
	}{
		"all accept no connection":      {true, responses, "", Unsent, servers},
		"all are full":                  {true, responses, "", Full, 3},
		"all are loading":               {true, chat, "", NotReady, 3},
		"all die":                       {true, responses, "", Dead, 2},
		"all fail a chat":               {true, chat, "", Errored, 2},
		"a response may have been kept": {true, responses, "", Broken, 1},
		"but not by prefill":            {true, responses, balancing.Prefill, Broken, 2},
		"an unknown path":               {true, "/train", "", Full, 1},
		"a backend that is no model":    {false, chat, "", Broken, 1},
	} {
		rules, got := RulesFor(http.MethodPost, c.toModel, new(inference.Of(http.MethodPost, c.path)), nil), 0
		for goesOn := true; goesOn && got < servers; got++ {
			rules.Note(c.ending)
			goesOn = rules.ToAnotherServer(c.ending, c.role, nil)
		}
		if got != c.want {
			t.Errorf("%s: %d servers get the request, want %d", name, got, c.want)
		}
	}
}
