package ledger

import (
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/proxy/internal/clients/oidc"
)

// Client identifies a client as a whole, or one of its users.
type Client struct {
	// FoundBy is the NAMESPACE/NAME of the policy that identified the client.
	FoundBy string `json:"foundBy"`
	Name    string `json:"name"`
	// User is the user's name, or empty for the client as a whole.
	User string `json:"user,omitempty"`
}

// Whole returns c without its user. The result identifies the client as a whole.
func (c Client) Whole() Client { return Client{FoundBy: c.FoundBy, Name: c.Name} }

// others returns the catch-all user (spending.OtherUsers) for the client's users who are not tracked by name.
func (c Client) others() Client { return Client{c.FoundBy, c.Name, spending.OtherUsers} }

// size returns the bytes in the client and user names, which can come from a request.
func (c Client) size() int { return len(c.Name) + len(c.User) }

func (c Client) isNamedUser() bool { return c.User != "" && c.User != spending.OtherUsers }

// isUnlisted reports whether the client is not listed in the policy, and therefore takes its name from an OIDC token.
func (c Client) isUnlisted() bool { return oidc.GroupOf(c.Name) != c.Name }

// memoryLimit returns how much of the given memory may be in use before c is denied a new row. Unlisted clients and
// named users get only seven eighths, because there can be very many of them. The remainder is reserved for the clients
// in the configuration. A client's row for spending.OtherUsers is always granted.
func (c Client) memoryLimit(memory int) int {
	if c.isUnlisted() || c.isNamedUser() {
		return memory / 8 * 7
	}
	return memory
}
