package ledger

import (
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/proxy/internal/clients/oidc"
)

// Client is a whole client, or one of its users.
type Client struct {
	// FoundBy is NAMESPACE/NAME of the policy that has found the client.
	FoundBy string `json:"foundBy"`
	Name    string `json:"name"`
	// User is empty for the whole client.
	User string `json:"user,omitempty"`
}

// Whole returns the client of a user.
func (c Client) Whole() Client { return Client{FoundBy: c.FoundBy, Name: c.Name} }

// others returns the users of the same client who do not count under their names.
func (c Client) others() Client { return Client{c.FoundBy, c.Name, spending.OtherUsers} }

// size returns the memory of the names that can come from a request.
func (c Client) size() int { return len(c.Name) + len(c.User) }

func (c Client) isNamedUser() bool { return c.User != "" && c.User != spending.OtherUsers }

// isUnlisted reports whether the client is not listed in a policy, and has its name from the token of an issuer.
func (c Client) isUnlisted() bool { return oidc.GroupOf(c.Name) != c.Name }

// shareOf returns how much of a memory limit may be in use before c gets no new row. Unlisted clients and named users get less
// than the whole limit, because there can be very many of them. The rest is for the clients of the configuration. A client's row
// for spending.OtherUsers is always granted.
func (c Client) shareOf(memory int) int {
	if c.isUnlisted() || c.isNamedUser() {
		return memory / 8 * 7
	}
	return memory
}
