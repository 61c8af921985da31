// Package valkeyurl parses the URL of the Valkey or Redis server through which proxy Pods share their rate limits.
package valkeyurl

import (
	"cmp"
	"errors"
	"net"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// URL is a parsed Valkey URL of the form redis://HOST[:PORT][/DATABASE][?timeout=DURATION].
type URL struct {
	// Address is the server's HOST:PORT.
	Address  string
	TLS      bool
	Database int
	// Timeout is how long a request waits for the server.
	Timeout time.Duration
}

var usesTLS = map[string]bool{"redis": false, "valkey": false, "rediss": true, "valkeys": true}

// Parse parses a Valkey or Redis URL. Its error states the rule that the text violates.
func Parse(text string) (URL, error) {
	if strings.Contains(text, "@") {
		return URL{}, errors.New("must not contain a username or password; put them in the Secret specified by the rateLimitStoreSecret parameter")
	}
	invalid := errors.New("must be a URL such as redis://valkey.ai.svc:6379, or rediss://HOST:PORT/DATABASE?timeout=500ms with TLS")
	u, err := url.Parse(text)
	if err != nil {
		return URL{}, invalid
	}
	secure, known := usesTLS[u.Scheme]
	port, portErr := strconv.ParseUint(cmp.Or(u.Port(), "6379"), 10, 16)
	database, databaseErr := strconv.ParseUint(cmp.Or(strings.TrimPrefix(u.Path, "/"), "0"), 10, 16)
	duration, found := strings.CutPrefix(cmp.Or(u.RawQuery, "timeout=500ms"), "timeout=")
	timeout, timeoutErr := time.ParseDuration(duration)
	if !known || u.Hostname() == "" || port == 0 || !found || timeout <= 0 || errors.Join(portErr, databaseErr, timeoutErr) != nil {
		return URL{}, invalid
	}
	return URL{net.JoinHostPort(u.Hostname(), strconv.FormatUint(port, 10)), secure, int(database), timeout}, nil
}

var onlyTimeout = regexp.MustCompile(`^timeout=[^&]*$`)

// Redact masks the parts of a rejected URL that may contain a credential, so that the URL can be shown in a message.
func Redact(text string) string {
	if at := strings.LastIndex(text, "@"); at >= 0 {
		if strings.Contains(text[:at], "?") {
			return "***" // Either the "?" is part of a password, or the "@" is part of the query.
		}
		text = "***" + text[at:]
	}
	if before, query, found := strings.Cut(text, "?"); found && !onlyTimeout.MatchString(query) {
		return before + "?***"
	}
	return text
}
