package tokenlimit

import (
	"net/http"
	"strconv"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/clients/ratelimit"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// maxClientSleep is the wait from which a client should report an error. Some would sleep for an hour without a word.
const maxClientSleep = 2 * time.Minute

// rateLimited returns a refusal with the headers by which OpenAI's clients back off.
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

// reportBalances sets the headers that tell the client about its tightest limits.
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
