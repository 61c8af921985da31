package main

import (
	"fmt"
	"math"
	"net/netip"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/validation/field"
	cliflag "k8s.io/component-base/cli/flag"

	"github.com/gangway-serving/gangway/internal/command"
	"github.com/gangway-serving/gangway/internal/wire/storeurl"
	"github.com/gangway-serving/gangway/proxy"
)

// traffic contains the values of the flags for load balancers and limits.
type traffic struct {
	trustedHops   int
	trustedRanges []string
	proxyProtocol bool
	privateRanges []string

	maxHeaderSize, maxBodySize, maxBufferedBodySize, bodyBufferBudget string
	maxConnections                                                    int
	clientTimeout, upstreamIdleTimeout, pickerTimeout                 time.Duration

	rateLimitStore, rateLimitStoreCredentials string
}

var defaults = proxy.Options{}.WithDefaults()

func quantity(bytes int64) string { return resource.NewQuantity(bytes, resource.BinarySI).String() }

func (t *traffic) addFlags(sets *cliflag.NamedFlagSets) {
	fs := sets.FlagSet("load balancer")
	fs.IntVar(&t.trustedHops, "trusted-hops", 0,
		"The `number` of proxies before this one whose X-Forwarded-For, -Host and -Proto are believed. Default: none.")
	fs.StringSliceVar(&t.trustedRanges, "trusted-ranges", nil,
		"The `CIDRs` of proxies whose X-Forwarded-For, -Host and -Proto are believed. With --trusted-hops, only the nearest must be in them. Default: none.")
	fs.BoolVar(&t.proxyProtocol, "proxy-protocol", false,
		"Require a header of the PROXY protocol, version 1 or 2, on all TCP connections, or on those from --trusted-ranges if that is set.")

	fs = sets.FlagSet("limit")
	fs.StringVar(&t.maxHeaderSize, "max-header-size", quantity(int64(defaults.MaxHeaderSize)),
		"Maximum `size` of the request line and the headers. Larger requests get status 431.")
	fs.StringVar(&t.maxBodySize, "max-body-size", "",
		"Maximum `size` of the body of a request. Larger ones get status 413. Default, or 0: no limit.")
	fs.StringVar(&t.maxBufferedBodySize, "max-buffered-body-size", quantity(defaults.MaxBufferedBodySize),
		"Maximum `size` of a body that is kept in memory. Larger ones are not repeated or mirrored, and are refused where a filter must read them.")
	fs.StringVar(&t.bodyBufferBudget, "body-buffer-budget", "",
		"Maximum `size` of all bodies in memory. Default: "+quantity(defaults.BodyBufferBudget)+", or a quarter of the memory limit if that is less.")
	fs.IntVar(&t.maxConnections, "max-connections", 0, fmt.Sprintf(
		"Maximum `number` of open connections of clients, and of open requests. Further ones get status 503. "+
			"Default: %d, or what the limits for memory and open files allow.", defaults.MaxConnections))
	fs.DurationVar(&t.clientTimeout, "client-timeout", defaults.BodyTimeout,
		"Maximum time for which a client can stall while it sends a request or reads a response.")
	fs.DurationVar(&t.upstreamIdleTimeout, "upstream-idle-timeout", defaults.UpstreamIdleTimeout,
		"Maximum time for which a connection to a server is kept without a request.")
	fs.StringVar(&t.rateLimitStore, "rate-limit-store", "",
		"The `URL` of a Valkey or Redis server through which data planes share the counters of TokenPolicies. Default: each has its own.")
	fs.StringVar(&t.rateLimitStoreCredentials, "rate-limit-store-credentials", "",
		"A `directory` that can have the files username, password, ca.crt, tls.crt and tls.key for --rate-limit-store. Default: none.")
	fs.DurationVar(&t.pickerTimeout, "picker-timeout", 0,
		"Maximum time for which a request waits for an endpoint picker. Default: no limit while the picker answers health checks.")
	fs.StringSliceVar(&t.privateRanges, "allowed-private-ranges", nil,
		"The `CIDRs` of the private addresses that AIServices can have. Loopback and link-local ones are always refused. Default: none.")
}

// parse returns the options that the flags set, and all errors in them.
func (t *traffic) parse() (proxy.Options, field.ErrorList) {
	var errs field.ErrorList
	check := func(valid bool, flag string, value any, rule string) {
		if !valid {
			errs = append(errs, command.Invalid(flag, value, rule))
		}
	}
	size := func(flag, value string, least, most int64, rule string) int64 {
		q, err := resource.ParseQuantity(value)
		check(value == "" || err == nil && q.CmpInt64(least) >= 0 && q.CmpInt64(most) <= 0 && q.CmpInt64(q.Value()) == 0, flag, value, rule)
		return q.Value()
	}
	const positive = "must be a positive number of bytes; for example 64Mi"
	o := proxy.Options{
		TrustedHops: t.trustedHops, ProxyProtocol: t.proxyProtocol, MaxConnections: t.maxConnections,
		BodyTimeout: t.clientTimeout, UpstreamIdleTimeout: t.upstreamIdleTimeout, PickerTimeout: t.pickerTimeout,
		RateLimitStore: t.rateLimitStore, RateLimitStoreCredentials: t.rateLimitStoreCredentials,

		MaxHeaderSize:       int(size("max-header-size", t.maxHeaderSize, 1<<10, 1<<20, "must be a number of bytes from 1Ki to 1Mi; for example 60Ki")),
		MaxBodySize:         size("max-body-size", t.maxBodySize, 0, math.MaxInt64, "must be a number of bytes, or 0 for no limit; for example 100Mi"),
		MaxBufferedBodySize: size("max-buffered-body-size", t.maxBufferedBodySize, 1, math.MaxInt64, positive),
		BodyBufferBudget:    size("body-buffer-budget", t.bodyBufferBudget, 1, math.MaxInt64, positive),
	}
	ranges := func(flag string, texts []string) (prefixes []netip.Prefix) {
		for _, text := range texts {
			prefix, err := netip.ParsePrefix(strings.TrimSpace(text))
			check(err == nil, flag, text, "must be a CIDR; for example 10.0.0.0/8, or 10.1.2.3/32 for one address")
			prefixes = append(prefixes, prefix)
		}
		return prefixes
	}
	o.TrustedRanges, o.AllowedPrivateRanges = ranges("trusted-ranges", t.trustedRanges), ranges("allowed-private-ranges", t.privateRanges)
	if _, err := storeurl.Parse(t.rateLimitStore); err != nil {
		check(t.rateLimitStore == "", "rate-limit-store", storeurl.Redact(t.rateLimitStore), err.Error())
	}
	check(t.trustedHops >= 0, "trusted-hops", t.trustedHops, "must not be negative; use 1 behind one load balancer")
	check(t.maxConnections >= 0, "max-connections", t.maxConnections, "must be positive; omit it for the default")
	check(t.clientTimeout > 0, "client-timeout", t.clientTimeout, "must be positive; for example 1m")
	check(t.pickerTimeout >= 0, "picker-timeout", t.pickerTimeout, "must be positive; omit it for no limit")
	check(t.upstreamIdleTimeout > 0, "upstream-idle-timeout", t.upstreamIdleTimeout, "must be positive; for example 4s")
	return o, errs
}
