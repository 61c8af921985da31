package infra

import (
	"cmp"
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/gangway-serving/gangway/internal/wire/otlpsettings"
	"github.com/gangway-serving/gangway/internal/wire/valkeyurl"
)

// setting describes a parameter that becomes a gangway-proxy flag.
type setting struct {
	flag string
	// parse converts a parameter's text to the flag's value. If the text is invalid, it returns the validation rule
	// that the text breaks. If the value is empty, the flag is omitted.
	parse func(text string) (value, rule string)
}

const keyTracingEndpoint = "tracingEndpoint"

var settings = map[string]setting{
	keyStore:              {"rate-limit-store", checked(valkeyurl.Parse)},
	"trustedHops":         {"trusted-hops", number(0, 100)},
	"trustedRanges":       {"trusted-ranges", ranges},
	"proxyProtocol":       {"proxy-protocol", boolean},
	"maxHeaderSize":       {"max-header-size", size("1Ki", "1Mi")},
	"maxBodySize":         {"max-body-size", size("0", "1Ti")},
	"maxBufferedBodySize": {"max-buffered-body-size", size("1Ki", "1Gi")},
	"bodyBufferBudget":    {"body-buffer-budget", size("1Ki", "1Ti")},
	"maxConnections":      {"max-connections", number(1, 10_000_000)},
	"clientTimeout":       {"client-timeout", positiveDuration},
	"pickerTimeout":       {"picker-timeout", positiveDuration},
	"upstreamIdleTimeout": {"upstream-idle-timeout", positiveDuration},

	keyTracingEndpoint:     {"tracing-endpoint", checked(otlpsettings.ParseEndpoint)},
	"tracingSampleRatio":   {"tracing-sample-ratio", checked(otlpsettings.ParseRatio)},
	"allowedPrivateRanges": {"allowed-private-ranges", ranges},
}

// envoyVariables maps the settings that Envoy also supports to the environment variables from which its bootstrap
// configuration reads them.
var envoyVariables = map[string]string{"trustedHops": "TRUSTED_HOPS", "trustedRanges": "TRUSTED_RANGES"}

// set parses text and stores it in Settings. It returns the rule that the text breaks, or "". An empty text removes the
// setting, which lets a Gateway unset its GatewayClass's value.
func (p *Parameters) set(key, text string) (rule string) {
	value := ""
	if text != "" {
		s, isGeneral := settings[key]
		if !isGeneral {
			s = auditSettings[key]
		}
		value, rule = s.parse(text)
	}
	if value == p.Settings[key] {
		return rule
	}
	next := map[string]string{} // Copy the map, because it is shared with the GatewayClass's parameters.
	maps.Copy(next, p.Settings)
	if next[key] = value; value == "" {
		delete(next, key)
	}
	p.Settings = next
	return rule
}

// flags returns the gangway-proxy flags for the drain timeout and the Settings. It omits settings that are not set,
// because the image may be an earlier version, which rejects unknown flags.
func (p *Parameters) flags() []string {
	flags := []string{"--drain-timeout=" + p.drainTimeout().String()}
	for _, key := range slices.Sorted(maps.Keys(p.Settings)) {
		if s, isGeneral := settings[key]; isGeneral { // addAuditLog adds the audit log flags.
			flags = append(flags, "--"+s.flag+"="+p.Settings[key])
		}
	}
	return flags
}

func (p *Parameters) preStop() time.Duration { return cmp.Or(p.PreStop, 10*time.Second) }

// parsePreStop parses the preStop parameter. The maximum is low because every Pod waits for the whole time, which also
// delays draining its node. The minimum is 1s because older API servers reject a sleep of 0 seconds.
func parsePreStop(p *Parameters, value string) string {
	d, err := time.ParseDuration(value)
	if err != nil || d < time.Second || d > 15*time.Minute {
		return "must be a duration from 1s to 15m, for example 150s"
	}
	p.PreStop = d
	return ""
}

func (p *Parameters) drainTimeout() time.Duration {
	switch {
	case p.DrainTimeout != 0:
		return p.DrainTimeout
	case p.Proxy == ProxyEnvoy:
		// The default for Envoy is short, because its Pods wait for the whole timeout even if they have no requests.
		// That wait also delays draining their node.
		return time.Minute
	default:
		return 10 * time.Minute
	}
}

func parseDrainTimeout(p *Parameters, value string) string {
	d, err := time.ParseDuration(value)
	if err != nil || d < time.Second || d > 24*time.Hour {
		return "must be a duration from 1s to 24h, for example 10m"
	}
	p.DrainTimeout = d
	return ""
}

// checked turns one of the proxy's own parsers into a setting parser, which returns the text unchanged if parse accepts
// it.
func checked[T any](parse func(string) (T, error)) func(string) (string, string) {
	return func(text string) (string, string) {
		if _, err := parse(text); err != nil {
			return "", err.Error()
		}
		return text, ""
	}
}

func number(least, most int64) func(string) (string, string) {
	return func(text string) (string, string) {
		n, err := strconv.ParseInt(text, 10, 64)
		if err != nil || n < least || n > most {
			return "", fmt.Sprintf("must be a number from %d to %d", least, most)
		}
		return unlessZero(n), ""
	}
}

func size(least, most string) func(string) (string, string) {
	return func(text string) (string, string) {
		rule := fmt.Sprintf("must be a number of bytes from %s to %s, for example 512Ki", least, most)
		if strings.ContainsAny(text, "eE") { // Reject exponents, because computing with a quantity such as 1e999999999 takes minutes.
			return "", rule
		}
		q, err := resource.ParseQuantity(text)
		// The last check rejects a quantity such as 32m, which is a fraction of a byte.
		if err != nil || q.Cmp(resource.MustParse(least)) < 0 || q.Cmp(resource.MustParse(most)) > 0 || q.CmpInt64(q.Value()) != 0 {
			return "", rule
		}
		return unlessZero(q.Value()), ""
	}
}

func unlessZero(n int64) string {
	if n == 0 {
		return ""
	}
	return strconv.FormatInt(n, 10)
}

func boolean(text string) (value, rule string) {
	switch text {
	case "true":
		return text, ""
	case "false":
		return "", ""
	default:
		return "", "must be true or false"
	}
}

func positiveDuration(text string) (value, rule string) {
	d, err := time.ParseDuration(text)
	if err != nil || d <= 0 {
		return "", "must be a positive duration, for example 30s"
	}
	return d.String(), ""
}

func ranges(text string) (value, rule string) {
	const most = 1000 // Linux limits the length of a command-line argument.
	list := split(text)
	if len(list) > most {
		return "", fmt.Sprintf("must have at most %d ranges; use larger ones", most)
	}
	for _, item := range list {
		if _, err := netip.ParsePrefix(item); err != nil {
			return "", fmt.Sprintf("must be a list of address ranges, for example 10.0.0.0/8, 192.0.2.1/32: %q is not one", item)
		}
	}
	return strings.Join(list, ","), ""
}
