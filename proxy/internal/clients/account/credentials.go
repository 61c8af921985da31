package account

import (
	"net/http"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/clients/oidc"
)

// KeyHeaders are the headers in which the clients of OpenAI, Anthropic and Azure send their API key.
var KeyHeaders = [...]string{"Authorization", "X-Api-Key", "Api-Key"}

const (
	// ProtocolHeader has the subprotocols of a WebSocket.
	ProtocolHeader = "Sec-Websocket-Protocol"
	// ProtocolPrefix is how OpenAI's client offers a key where a WebSocket cannot have headers, as in a browser.
	ProtocolPrefix = "openai-insecure-api-key."
)

// places counts where a request can have a credential: the KeyHeaders, and the subprotocols.
const places = len(KeyHeaders) + 1

// Credentials are what a request has sent to say who it is from. They belong to that request.
type Credentials struct {
	isRead bool
	// values has a credential or "" for each of the places, and hashes the tokenpolicy.Hash of each credential.
	values, hashes [places]string
	// verified is the last token that a policy has accepted.
	verified string
	signIn   oidc.Request
	// keepsUser says that the user of a token counts also under policies that do not ask for users.
	keepsUser bool
	// header belongs to the request, and userHeaders has the values that policies have read from it.
	header, userHeaders http.Header
}

// Read takes the credentials from the headers. Only the first call counts, so a host with many models hashes a key once.
func (c *Credentials) Read(h http.Header) {
	if c.isRead {
		return
	}
	c.isRead, c.header = true, h
	const scheme = "Bearer "
	for i, name := range KeyHeaders {
		value := h.Get(name)
		if len(value) > len(scheme) && strings.EqualFold(value[:len(scheme)], scheme) {
			value = strings.TrimSpace(value[len(scheme):])
		}
		c.values[i] = value
	}
	c.values[len(KeyHeaders)] = strings.TrimPrefix(KeyProtocol(h), ProtocolPrefix)
	for i, value := range c.values {
		if value != "" {
			c.hashes[i] = tokenpolicy.Hash(value)
		}
	}
}

func (c *Credentials) isEmpty() bool { return c.values == [places]string{} }

// KeyProtocol returns the first subprotocol that has a key, or "".
func KeyProtocol(h http.Header) string {
	offered := Protocols(h)
	if i := slices.IndexFunc(offered, func(p string) bool { return strings.HasPrefix(p, ProtocolPrefix) }); i >= 0 {
		return offered[i]
	}
	return ""
}

// Protocols returns the subprotocols that a request offers.
func Protocols(h http.Header) (offered []string) {
	for _, list := range h[ProtocolHeader] {
		for protocol := range strings.SplitSeq(list, ",") {
			offered = append(offered, strings.TrimSpace(protocol))
		}
	}
	return offered
}
