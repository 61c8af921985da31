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
	// ProtocolHeader is the header that lists the subprotocols of a WebSocket.
	ProtocolHeader = "Sec-Websocket-Protocol"
	// ProtocolPrefix marks a subprotocol that carries an API key. OpenAI's client uses it where a WebSocket cannot set
	// headers, as in a browser.
	ProtocolPrefix = "openai-insecure-api-key."
)

// credentialSources is the number of locations in which a request can carry a credential: the KeyHeaders, and the
// WebSocket subprotocols.
const credentialSources = len(KeyHeaders) + 1

// Credentials holds the API keys and tokens that one request has sent to identify its sender. It must not be shared
// between requests.
type Credentials struct {
	isRead bool
	// values holds the credential from each of the credentialSources, or "". hashes holds the tokenpolicy.Hash of each
	// credential.
	values, hashes [credentialSources]string
	// verified is the last token that a policy has accepted.
	verified    string
	oidcRequest oidc.Request
	// keepsUser is true if a token's user must be recorded even under policies that do not track users. See KeepUserOf.
	keepsUser bool
	// header is the request's header. userHeaders caches the user name headers that policies have read from it.
	header, userHeaders http.Header
}

// Read extracts and hashes the credentials in the request headers. Later calls do nothing, so a key is hashed only once
// on a host with many models.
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

func (c *Credentials) isEmpty() bool { return c.values == [credentialSources]string{} }

// KeyProtocol returns the first WebSocket subprotocol that carries an API key, or "".
func KeyProtocol(h http.Header) string {
	offered := Protocols(h)
	if i := slices.IndexFunc(offered, func(p string) bool { return strings.HasPrefix(p, ProtocolPrefix) }); i >= 0 {
		return offered[i]
	}
	return ""
}

// Protocols returns the WebSocket subprotocols that a request offers.
func Protocols(h http.Header) (offered []string) {
	for _, list := range h[ProtocolHeader] {
		for protocol := range strings.SplitSeq(list, ",") {
			offered = append(offered, strings.TrimSpace(protocol))
		}
	}
	return offered
}
