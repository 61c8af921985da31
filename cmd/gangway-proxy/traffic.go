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
	"github.com/gangway-serving/gangway/internal/wire/valkeyurl"
	"github.com/gangway-serving/gangway/proxy"
)

// traffic contains the values of the flags that configure request limits and the load balancers in front of the proxy.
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
		"The `number` of proxies in front of this one whose X-Forwarded-For, -Host and -Proto headers are trusted. Default: none.")
	fs.StringSliceVar(&t.trustedRanges, "trusted-ranges", nil,
		"The `CIDRs` of proxies whose X-Forwarded-For, -Host and -Proto headers are trusted. With --trusted-hops, only the nearest proxy must be in these ranges. Default: none.")
	fs.BoolVar(&t.proxyProtocol, "proxy-protocol", false,
		"Require a PROXY protocol header, version 1 or 2, on all TCP connections, or only on connections from --trusted-ranges if that flag is set.")

	fs = sets.FlagSet("limit")
	fs.StringVar(&t.maxHeaderSize, "max-header-size", quantity(int64(defaults.MaxHeaderSize)),
		"Maximum `size` of the request line and headers. Larger requests are rejected with status 431.")
	fs.StringVar(&t.maxBodySize, "max-body-size", "",
		"Maximum `size` of a request body. Larger requests are rejected with status 413. Default, or 0: no limit.")
	fs.StringVar(&t.maxBufferedBodySize, "max-buffered-body-size", quantity(defaults.MaxBufferedBodySize),
		"Maximum `size` of a body buffered in memory. Larger bodies are not retried or mirrored, and are rejected if a filter must read them.")
	fs.StringVar(&t.bodyBufferBudget, "body-buffer-budget", "",
		"Maximum total `size` of the bodies buffered in memory. Default: "+quantity(defaults.BodyBufferBudget)+", or a quarter of the memory limit if that is less.")
	fs.IntVar(&t.maxConnections, "max-connections", 0, fmt.Sprintf(
		"Maximum `number` of open client connections, and of open requests. Additional ones are rejected with status 503. "+
			"Default: %d, or what the limits for memory and open files allow.", defaults.MaxConnections))
	fs.DurationVar(&t.clientTimeout, "client-timeout", defaults.BodyTimeout,
		"Maximum time that a client can stall while sending a request or reading a response.")
	fs.DurationVar(&t.upstreamIdleTimeout, "upstream-idle-timeout", defaults.UpstreamIdleTimeout,
		"Maximum time that an idle connection to a server stays open.")
	fs.StringVar(&t.rateLimitStore, "rate-limit-store", "",
		"The `URL` of a Valkey or Redis server in which proxy Pods share TokenPolicy counters. Default: each proxy Pod counts separately.")
	fs.StringVar(&t.rateLimitStoreCredentials, "rate-limit-store-credentials", "",
		"A `directory` with the optional files username, password, ca.crt, tls.crt and tls.key for --rate-limit-store. Default: none.")
	fs.DurationVar(&t.pickerTimeout, "picker-timeout", 0,
		"Maximum time that a request waits for an endpoint picker. Default: no limit while the picker responds to health checks.")
	fs.StringSliceVar(&t.privateRanges, "allowed-private-ranges", nil,
		"The `CIDRs` of private addresses that AIServices can use. Loopback and link-local addresses are always rejected. Default: none.")
}

// parse returns the proxy options that the flags set, and all errors in the flags.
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
	if _, err := valkeyurl.Parse(t.rateLimitStore); err != nil {
		check(t.rateLimitStore == "", "rate-limit-store", valkeyurl.Redact(t.rateLimitStore), err.Error())
	}
	check(t.trustedHops >= 0, "trusted-hops", t.trustedHops, "must not be negative; use 1 behind one load balancer")
	check(t.maxConnections >= 0, "max-connections", t.maxConnections, "must be positive; omit it for the default")
	check(t.clientTimeout > 0, "client-timeout", t.clientTimeout, "must be positive; for example 1m")
	check(t.pickerTimeout >= 0, "picker-timeout", t.pickerTimeout, "must be positive; omit it for no limit")
	check(t.upstreamIdleTimeout > 0, "upstream-idle-timeout", t.upstreamIdleTimeout, "must be positive; for example 4s")
	return o, errs
}
