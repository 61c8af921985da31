package redact

import "testing"

func TestReport(t *testing.T) {
	for reason, want := range map[string]string{
		`RouteConfiguration "a": routes[0] "b": value "Bearer \"key\"" of header X`: `RouteConfiguration "a": routes[0] "b": value [hidden] of header X`,
		"match.headers[0]: error parsing regexp: missing closing ): `a`key(`":       "match.headers[0]: error parsing regexp: missing closing ): [hidden]",
		`regex 'key{999}' RE2 program size of 1003`:                                 `[hidden]`,
		`header { key: "a" value: "a key that is cut o\`:                            `header { key: [hidden] value: [hidden]`,
		`listen tcp :80: it isn't free`:                                             `listen tcp :80: it isn't free`,
	} {
		if got := Report(reason); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
