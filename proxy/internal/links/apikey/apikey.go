// Package apikey is the link that checks the API keys of a request, and removes them. It knows a key only by its tokenpolicy.Hash.
package apikey

import (
	"net/http"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/account"
)

const (
	protocolHeader = "Sec-Websocket-Protocol"
	// protocolPrefix is how OpenAI's client offers a key where a WebSocket cannot have headers, as in a browser.
	protocolPrefix = "openai-insecure-api-key."
)

// Sent has a hash or "" for each of the account.KeyHeaders, and one for the subprotocols of a WebSocket.
type Sent [len(account.KeyHeaders) + 1]string

// Of returns the keys by which a request can authenticate.
func Of(h http.Header) (sent Sent) {
	const scheme = "Bearer "
	for i, name := range account.KeyHeaders {
		key := h.Get(name)
		if len(key) > len(scheme) && strings.EqualFold(key[:len(scheme)], scheme) {
			key = strings.TrimSpace(key[len(scheme):])
		}
		if key != "" {
			sent[i] = tokenpolicy.Hash(key)
		}
	}
	if key := strings.TrimPrefix(Protocol(h), protocolPrefix); key != "" {
		sent[len(account.KeyHeaders)] = tokenpolicy.Hash(key)
	}
	return sent
}

// Client returns the client of the first known key, or "".
func (sent *Sent) Client(known tokenpolicy.Keys) string {
	for _, hash := range sent {
		if name := known[hash]; name != "" {
			return name
		}
	}
	return ""
}

// Protocol returns the first subprotocol that has a key, or "".
func Protocol(h http.Header) string {
	offered := protocols(h)
	if i := slices.IndexFunc(offered, func(p string) bool { return strings.HasPrefix(p, protocolPrefix) }); i >= 0 {
		return offered[i]
	}
	return ""
}

// SelectProtocol completes the handshake of a server that has selected no subprotocol: a browser that has offered any
// would close the connection. forwarded are the headers that the server got, and withKey is their earlier Protocol.
func SelectProtocol(response, forwarded http.Header, withKey string) {
	if response.Get(protocolHeader) == "" {
		response.Set(protocolHeader, append(protocols(forwarded), withKey)[0])
	}
}

func protocols(h http.Header) (offered []string) {
	for _, list := range h[protocolHeader] {
		for protocol := range strings.SplitSeq(list, ",") {
			offered = append(offered, strings.TrimSpace(protocol))
		}
	}
	return offered
}
