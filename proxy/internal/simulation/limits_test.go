package simulation

// The simulation does not copy the limiter. It counts the most that a client can have used, without what time gives back. While
// even that is within the limits, they excuse neither a wait nor a refusal.

// account is whom a limit applies to. Without a store, each data plane counts by itself.
type account struct {
	plane int
	// client is empty if all clients share the limit.
	client string
}

// usage is the most that an account can have used.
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
		// A request that waits for a slot has reserved nothing.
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

// mostPromptTokens leaves room for the number in a prompt, and for the template of a chat.
func (c *client) mostPromptTokens() int { return c.PromptBytes/bytesPerToken + 32 }

// reservation returns the most that a data plane may expect the request to cost.
func (r *request) reservation() int {
	if r.NoMaxTokens {
		return r.sequences() * (r.mostPromptTokens() + reservedOutputTokens)
	}
	return r.sequences() * (r.mostPromptTokens() + r.tokens)
}

// cost returns the most that a data plane may charge. For a request that has failed, it has only its estimate.
func (r *request) cost() int {
	if r.delivered > 0 && r.result != nil && r.result.outcome != answered {
		return r.reservation()
	}
	return r.delivered * (r.mostPromptTokens() + r.tokens)
}
