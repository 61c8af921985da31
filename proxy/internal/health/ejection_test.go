package health

import (
	"net/http"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
)

func TestAnErrorResponseEndsOnlyTheEjectionOfAnUnreachableServer(t *testing.T) {
	serverError := &http.Response{StatusCode: http.StatusInternalServerError}
	respond := func(c *Call) { c.Responded(serverError) }
	for name, tc := range map[string]struct {
		before, after FailureMode
		probe         func(*Call)
	}{
		"unavailable":                 {Unavailable, Healthy, respond},
		"lost":                        {Lost, Healthy, respond},
		"failing":                     {Failing, Failing, respond},
		"silent":                      {Silent, Silent, respond},
		"the connection breaks again": {Unavailable, Unavailable, func(c *Call) { c.Broke(t.Context(), http.ErrAbortHandler) }},
		"the engine is still dead": {Lost, Lost, func(c *Call) {
			c.Failed(inference.ReadError(serverError.StatusCode, `{"error":{"message":"EngineCore encountered an issue. See stack trace (above) for the root cause."}}`))
			respond(c)
		}},
	} {
		withModel(t, 2, func(m *model) {
			s, earlier := m.members[0].Server, ask(m, "0")
			m.eject(s, tc.before, time.Now())
			if respond(earlier); s.ejectedFor != tc.before {
				t.Errorf("%s: a request from before the ejection has ended it", name)
			}
			time.Sleep(time.Until(s.nextProbe))
			if tc.probe(ask(m, "0")); s.ejectedFor != tc.after {
				t.Errorf("%s: the fault after the probe is %d, want %d", name, s.ejectedFor, tc.after)
			}
		})
	}
}
