package simulation

// The simulation does not reimplement the rate limiter. It computes an upper bound of each client's usage, and ignores
// the tokens that are replenished over time. While even that bound is within the limits, the limits excuse neither a
// wait nor a rejection.

// account is the scope to which a rate limit applies. Without Valkey, each proxy Pod counts separately.
type account struct {
	plane int
	// client is empty if all clients share the limit.
	client string
}

// usage is an upper bound of what an account has used of its limits.
type usage struct{ openRequests, spentTokens, reservedTokens int }

func (m *model) accountOf(r *request) account {
	if m.SharedLimit {
		return account{plane: r.plane}
	}
	return account{plane: r.plane, client: r.Name}
}

func (d *deployment) usage() map[account]usage {
	all := map[account]usage{}
	for a, tokens := range d.spent {
		all[a] = usage{spentTokens: tokens}
	}
	for _, r := range d.requests {
		u := all[d.accountOf(r)]
		u.openRequests++
		// A request that waits for a slot has not reserved any tokens.
		if r.delivered > 0 {
			u.reservedTokens += r.reservation()
			u.spentTokens += r.cost()
		}
		all[d.accountOf(r)] = u
	}
	return all
}

func (m *model) mayBeAtLimit(r *request, u usage) bool {
	return r.hasTooManyOpen(u) || m.exceedsTokenLimit(u.spentTokens+u.reservedTokens+r.reservation())
}

func (c *client) hasTooManyOpen(u usage) bool {
	return c.MaxOpenRequests > 0 && u.openRequests > c.MaxOpenRequests
}

func (m *model) exceedsTokenLimit(tokens int) bool {
	return m.TokensPerMinute > 0 && tokens > m.TokensPerMinute
}

// mostPromptTokens returns an upper bound of the tokens in one prompt. It allows for the number at the start of the
// prompt, and for the chat template.
func (c *client) mostPromptTokens() int { return c.PromptBytes/bytesPerToken + 32 }

// reservation returns the most tokens that the proxy may reserve for the request.
func (r *request) reservation() int {
	if r.NoMaxTokens {
		return r.sequences() * (r.mostPromptTokens() + reservedOutputTokens)
	}
	return r.sequences() * (r.mostPromptTokens() + r.tokens)
}

// cost returns the most tokens that the proxy may charge for the request. For a failed request, the proxy can only
// charge its estimate.
func (r *request) cost() int {
	if r.delivered > 0 && r.result != nil && r.result.outcome != completed {
		return r.reservation()
	}
	return r.delivered * (r.mostPromptTokens() + r.tokens)
}
