package tokenlimit

import (
	"net/http"
	"strconv"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/clients/ratelimit"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// maxClientSleep is the longest Retry-After for which a client is allowed to retry automatically. For longer waits it
// should report an error, because some clients would silently sleep for an hour.
const maxClientSleep = 2 * time.Minute

// rateLimited returns the 429 error for an exceeded limit, with the headers that OpenAI's clients use to back off.
func rateLimited(limit string, d ratelimit.Decision) error {
	wait, state := d.RetryAfter, "is reserved by requests that are still open"
	if d.UsedUp {
		state = "is used up"
	}
	seconds := strconv.FormatInt(int64(wait/time.Second)+1, 10)
	h := http.Header{"Retry-After": {seconds}, "Retry-After-Ms": {strconv.FormatInt(wait.Milliseconds()+1, 10)}}
	if wait > maxClientSleep {
		h.Set("X-Should-Retry", "false")
	}
	return &request.Error{
		Status: http.StatusTooManyRequests, Code: "rate_limit_exceeded", Format: request.API, ByPolicy: true, Header: h,
		Message: "the limit of " + limit + " " + state + "; try again in " + seconds + "s",
	}
}

// reportBalances sets the X-Ratelimit headers, which tell the client about its tightest request limit and token limit.
func (a *admission) reportBalances(h http.Header) {
	var requests, tokens ratelimit.Balance
	for i := range a.counters {
		d := &a.counters[i].decision
		requests, tokens = requests.Tighter(d.Requests), tokens.Tighter(d.Tokens)
	}
	reportBalance(h, "Requests", requests)
	reportBalance(h, "Tokens", tokens)
}

func reportBalance(h http.Header, unit string, b ratelimit.Balance) {
	if b.Limit == 0 {
		return
	}
	h.Set("X-Ratelimit-Limit-"+unit, strconv.FormatInt(b.Limit, 10))
	h.Set("X-Ratelimit-Remaining-"+unit, strconv.FormatInt(b.Remaining, 10))
	h.Set("X-Ratelimit-Reset-"+unit, b.Reset.Round(time.Millisecond).String())
}
