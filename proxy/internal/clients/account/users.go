package account

import (
	"fmt"
	"net/http"
	"slices"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// codeInvalidUser refuses a request whose credential is valid, but whose user has no usable name.
const codeInvalidUser = "invalid_user"

// userOfKey returns the user of a request with a key of a client as it was spelled, or "". Only an application's key may name a user
// in a header, so the holder of another key cannot charge a colleague.
func (p *Policy) userOfKey(client string, key tokenpolicy.Key, sent *Credentials) (string, *Refusal) {
	if !key.ForUsers {
		return key.User, nil
	}
	header := p.UserHeaders[client]
	values := sent.userHeader(header)
	if len(values) == 0 {
		return "", nil
	}
	if len(values) > 1 {
		// No value can be trusted: the user may have sent a false name, to which a proxy has appended the true name.
		return "", invalidUser("the request contains the header %s %d times; send it once, with the user's name", header, len(values))
	}
	name := values[0]
	if err := spending.CheckUserName(name); err != nil {
		return "", invalidUser("the user's name in the header %s %v", header, err)
	}
	if !utf8.ValidString(name) {
		// Browsers and Python's http.client send Latin-1. Decoding cannot fail, since each byte is valid in Latin-1.
		name, _ = charmap.ISO8859_1.NewDecoder().String(name)
	}
	if spending.NamesNobody(name) {
		// The request is not rejected, because an application also sends its placeholder when it lists models on nobody's behalf.
		return "", nil
	}
	return name, nil
}

// UserInBody returns the canonical name of the user that a request body names, or "". The caller can choose this name freely.
func UserInBody(p *payload.Request) string {
	name := p.Text(payload.SafetyIdentifier)
	if spending.NamesNobody(name) {
		name = p.Text(payload.User)
	}
	if spending.NamesNobody(name) {
		return ""
	}
	return spending.CanonicalUser(name)
}

func invalidUser(format string, args ...any) *Refusal {
	return &Refusal{codeInvalidUser, fmt.Sprintf(format, args...), knowsCredential}
}

// userHeader returns the values that the client has sent in a header. It remembers them, since the policies of a fallback ask
// again after the header was removed from the request.
func (c *Credentials) userHeader(name string) []string {
	values, isRead := c.userHeaders[name]
	if !isRead {
		values = c.header.Values(name)
		if c.userHeaders == nil {
			c.userHeaders = http.Header{}
		}
		c.userHeaders[name] = values
	}
	return values
}

// UserHeaders returns the headers that name users under any of the policies.
func UserHeaders(policies []*Policy) (names []string) {
	for _, p := range policies {
		for _, name := range p.UserHeaders {
			names = append(names, http.CanonicalHeaderKey(name))
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// KeepUserOf lets a request that leaves a route keep the user which it has there, so that a fallback's answer is on that user's bill.
func (c *Credentials) KeepUserOf(accounts Accounts) {
	c.keepsUser = c.keepsUser || accounts.Verified().User != ""
}

// asksForUsers reports whether usage is counted by the users that tokens name. Their names are personal data, so they are
// stored only if a policy of the request has a userClaim or a userBudget.
func (p *Policy) asksForUsers() bool {
	return p.HasUserClaim() || p.Spending != nil && p.Spending.UserBudgets.Exist()
}
