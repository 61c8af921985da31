package metering

import (
	"fmt"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/clients/ledger"
	"github.com/gangway-serving/gangway/proxy/internal/clients/usage"
	"github.com/gangway-serving/gangway/proxy/internal/knownfilters"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// Fetches returns the middleware that corrects the bill for a background response. It does so when a client fetches or
// cancels that response and the result includes the token usage.
func Fetches(bills *ledger.Ledger) middleware.Func {
	return func(t middleware.Target, next middleware.Handler) middleware.Handler {
		if len(t.Filters(knownfilters.TokenPolicy)) == 0 {
			return next
		}
		return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
			if req.Operation().ResponseID == "" || !req.Client.Accounts.KeepUsage() {
				return next(req, attempt, r)
			}
			attempt.NeedPlainResponse(r)
			response, err := next(req, attempt, r)
			if err == nil && response.StatusCode == http.StatusOK {
				usage.Meter(response, usage.Options{Stored: true}, fetch{req, bills})
			}
			return response, err
		}
	}
}

// fetch is the usage.Observer for a request that fetches or cancels a background response. It corrects the ledger once
// the final usage is known.
type fetch struct {
	req    *request.Request
	ledger *ledger.Ledger
}

func (fetch) Generated(int64) {}

func (f fetch) Ended(r usage.Result) {
	if r.EndsBackground() {
		f.ledger.Correct(backgroundID(f.req, billOf(f.req).Usage, f.req.Operation().ResponseID), r.Tokens)
	}
}

// backgroundID returns the ledger's key for a background response. vLLM lets a client choose the response ID, so the
// key also includes the client and the server or provider.
func backgroundID(req *request.Request, payer ledger.Charge, id string) string {
	_, server := req.Attempt.Sent()
	return fmt.Sprintf("%q", []string{payer.Owner, payer.Client.FoundBy, payer.Client.Name, server, id})
}
