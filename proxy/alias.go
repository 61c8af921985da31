package proxy

import (
	"net/http"
	"net/url"

	"github.com/gangway-serving/gangway/proxy/internal/alias"
)

// withAlias precedes all that counts a request or selects its server, so that a model has the same limits and the same
// prefix caches under all its names.
func withAlias(t target, next handler) handler {
	rules := t.rules()
	if rules.Alias == "" {
		return next
	}
	a := alias.New(rules.Alias, rules.Model)
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		if e.toGRPC() {
			return next(e, r)
		}
		if err := a.Resolve(&outgoing{e, r}); err != nil && !unreadable(err) {
			return nil, err
		}
		e.readsAnswer = true
		response, err := next(e, r)
		if err == nil {
			a.Restore(response)
		}
		return response, err
	}
}

func (o *outgoing) URL() *url.URL { return o.r.URL }
