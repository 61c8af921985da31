// Package otlpsettings parses and validates the settings with which proxy Pods export traces to an OpenTelemetry
// collector.
package otlpsettings

import (
	"errors"
	"net/url"
	"strconv"
	"strings"
)

const (
	tracesPath = "/v1/traces"
	grpcPort   = "4317"
)

// Endpoint is the address at which an OpenTelemetry collector receives OTLP exports.
type Endpoint struct {
	GRPC bool `json:"grpc,omitzero"`
	// URL has the scheme http or https, even for a gRPC endpoint.
	URL string `json:"url"`
}

// ErrCredentials means that a URL has a part that could contain a credential.
var ErrCredentials = errors.New("must not contain a user, query or fragment; use a collector in the cluster to add vendor credentials")

var schemes = map[string]string{"http": "http", "https": "https", "grpc": "http", "grpcs": "https"}

// ParseEndpoint parses a collector's http, https, grpc or grpcs URL. Its error states the rule that the text violates.
func ParseEndpoint(text string) (Endpoint, error) {
	u, err := url.Parse(text)
	// Reject dollar signs, because Kubernetes expands $(NAME) in a container's arguments.
	if err != nil || schemes[u.Scheme] == "" || !hasAddress(u) || strings.Contains(text, "$") {
		return Endpoint{}, errors.New("must be a URL such as http://collector.monitoring.svc:4318 or grpc://collector.monitoring.svc:4317; https and grpcs use TLS")
	}
	grpc, hasPath := strings.HasPrefix(u.Scheme, "grpc"), strings.Trim(u.Path, "/") != ""
	switch {
	case u.User != nil || u.RawQuery != "" || u.Fragment != "":
		return Endpoint{}, ErrCredentials
	case grpc && (hasPath || u.Port() == ""):
		return Endpoint{}, errors.New("must have a port and no path with gRPC, for example grpc://collector.monitoring.svc:4317")
	case !grpc && !hasPath && u.Port() == grpcPort:
		return Endpoint{}, errors.New("uses the port for OTLP over gRPC; use the grpc or grpcs scheme, or port 4318")
	}
	if u.Scheme, u.Path, u.RawPath = schemes[u.Scheme], strings.TrimRight(u.Path, "/"), ""; !grpc {
		u.Path = strings.TrimSuffix(u.Path, tracesPath) + tracesPath
	}
	return Endpoint{GRPC: grpc, URL: u.String()}, nil
}

func hasAddress(u *url.URL) bool {
	port, err := strconv.ParseUint(u.Port(), 10, 16)
	return u.Hostname() != "" && (u.Port() == "" || err == nil && port > 0)
}

// ParseRatio parses the fraction of requests to trace, which is a number from 0 to 1. Its error states the rule that
// the text violates.
func ParseRatio(text string) (float64, error) {
	ratio, err := strconv.ParseFloat(text, 64)
	if inRange := ratio >= 0 && ratio <= 1; err != nil || !inRange {
		return 0, errors.New("must be a number from 0 to 1, for example 0.1 for a tenth of the requests")
	}
	return ratio, nil
}
