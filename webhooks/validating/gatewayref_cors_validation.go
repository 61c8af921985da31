package validating

import (
	"net"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/http/httpguts"
	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/gateway/corsorigins"
)

var (
	ruleCORSOrigin = newRule(Rule{
		ID: "gateway-cors-origin", Effect: Rejects, Field: "spec.gatewayRef.cors.allowOrigins",
		Requirement: `allowOrigins must contain either "*" alone or http or https origins without a path`,
		Example:     "allowOrigins: [https://chat.example.com/]",
		Fix:         "use the origin that the message suggests",
	})
	ruleCORSList = newRule(Rule{
		ID: "gateway-cors-list", Effect: Rejects, Field: "spec.gatewayRef.cors.{allowMethods,allowHeaders,exposeHeaders}",
		Requirement: `each entry must be a unique method or header name, and "*" cannot be combined with others`,
		Example:     "allowMethods: [post]",
		Fix:         "correct the entry, or remove the field to allow all methods or headers",
	})
	warnCORSCredentials = newRule(Rule{
		ID: "cors-credentials", Effect: Warns, Field: "spec.gatewayRef.cors.allowCredentials, " + serverArgsFields,
		Requirement: "credentials are allowed for all origins, so any website can call the model with a visitor's cookies and read the responses",
		Example:     `allowOrigins: ["*"] with allowCredentials: true`,
		Fix:         "list the origins, or remove allowCredentials, which API keys do not need",
	})
)

// corsOrigin is the Gateway API's pattern for a CORS origin. Its only capture group is the port.
var corsOrigin = regexp.MustCompile(`^https?://(?:(?:\*\.)?(?:[a-zA-Z0-9-]+\.)*[a-zA-Z0-9-]+|\*)(?::([0-9]{1,5}))?$`)

var corsMethods = []string{
	http.MethodGet, http.MethodHead, http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete,
	http.MethodOptions, http.MethodConnect, http.MethodTrace,
}

// validateCORS validates gatewayRef.cors. It rejects the settings that the HTTPRoute CRD would reject later.
func validateCORS(c *workloadv1alpha1.GatewayCORS, path *field.Path) (errs field.ErrorList) {
	if c == nil {
		return nil
	}
	if len(c.AllowOrigins) == 0 {
		errs = append(errs, ruleCORSOrigin.required(path.Child("allowOrigins"), "add the web page's origin, "+
			`for example "https://chat.example.com"`))
	}
	check := func(name string, list []string, fixOf func(string) string) {
		rule := ruleCORSList
		if name == "allowOrigins" {
			rule = ruleCORSOrigin
		}
		for i := range limited(len(list), &errs) {
			switch entry, at := list[i], path.Child(name).Index(i); {
			case slices.Contains(list[:i], entry):
				errs = append(errs, rule.duplicate(at, entry, "remove it"))
			case entry == "*" && len(list) > 1:
				errs = append(errs, rule.invalid(at, entry, "remove either this entry or the others"))
			case entry != "*" && fixOf(entry) != "":
				errs = append(errs, rule.invalid(at, entry, "%s", fixOf(entry)))
			}
		}
	}
	check("allowOrigins", c.AllowOrigins, originFix)
	check("allowMethods", c.AllowMethods, methodFix)
	check("allowHeaders", c.AllowHeaders, headerFix)
	check("exposeHeaders", c.ExposeHeaders, headerFix)
	if c.AllowCredentials && slices.Equal(c.ExposeHeaders, []string{"*"}) {
		errs = append(errs, ruleCORSList.invalid(path.Child("exposeHeaders").Index(0), "*",
			"browsers ignore it with allowCredentials: list the headers, or remove the field to expose the rate limit headers"))
	}
	return append(errs, notNegative(int64(c.MaxAge), path.Child("maxAge"))...)
}

// corsWarnings warns if credentials are allowed for all origins. Browsers reject credentials with "*", but that does
// not protect the model, because the Gateway responds with the page's own origin.
func corsWarnings(c *workloadv1alpha1.GatewayCORS) []Warning {
	if c == nil || !c.AllowCredentials || !slices.ContainsFunc(c.AllowOrigins, corsorigins.MatchesEveryHost) {
		return nil
	}
	return []Warning{warnCORSCredentials.warn(field.NewPath("spec", "gatewayRef", "cors", "allowCredentials"), "%s", warnCORSCredentials.Fix)}
}

// engineCORSWarnings warns if vLLM's own flags allow credentials for all origins. vLLM allows all origins by default.
func engineCORSWarnings(s server) []Warning {
	flag, allowsCredentials := s.Last("--allow-credentials")
	if s.Engine != engine.VLLM || !allowsCredentials || s.IsHeadless {
		return nil
	}
	allowed, hasList := s.Value("--allowed-origins")
	if hasList && !slices.Contains(strings.FieldsFunc(allowed, func(r rune) bool { return strings.ContainsRune(`[]", `, r) }), "*") ||
		!hasList && !s.ShowsAllFlags() {
		return nil
	}
	return []Warning{warnCORSCredentials.warn(s.pathOf(flag), "list the origins in --allowed-origins, or remove --allow-credentials, which API keys do not need")}
}

// originFix returns advice on how to correct a CORS origin, or "" if the origin is valid.
func originFix(entry string) string {
	if isOrigin(entry) {
		return ""
	}
	entry = strings.TrimSpace(entry)
	if !strings.Contains(entry, "://") {
		entry = likelyScheme(entry) + "://" + entry
	}
	if u, err := url.Parse(entry); err == nil && isOrigin(u.Scheme+"://"+u.Host) {
		return "use " + strconv.Quote(clip(u.Scheme+"://"+u.Host))
	}
	if scheme, _, _ := strings.Cut(strings.ToLower(entry), "://"); scheme != "http" && scheme != "https" {
		return `the Gateway API does not support other schemes: for an app or a browser extension, use "*" and require API keys, ` +
			"or remove cors and allow the origin in the engine"
	}
	return "use a form such as \"https://*.example.com\" or \"http://localhost:3000\""
}

// likelyScheme guesses the URL scheme of a web page whose address was written without one. Development servers on
// localhost or on an IP address rarely have a certificate.
func likelyScheme(address string) string {
	u, err := url.Parse("//" + strings.ToLower(address))
	if err != nil || u.Port() == "443" {
		return "https"
	}
	if host := u.Hostname(); u.Port() == "80" || strings.HasSuffix("."+host, ".localhost") || net.ParseIP(host) != nil {
		return "http"
	}
	return "https"
}

func isOrigin(text string) bool {
	match := corsOrigin.FindStringSubmatch(text)
	if match == nil {
		return false
	}
	port := match[1]
	_, err := strconv.ParseUint(port, 10, 16)
	return port == "" || err == nil && port[0] != '0'
}

func methodFix(entry string) string {
	if slices.Contains(corsMethods, entry) {
		return ""
	}
	return "use one of " + strings.Join(corsMethods, ", ")
}

func headerFix(entry string) string {
	switch {
	case !httpguts.ValidHeaderFieldName(entry):
		return `use a name without spaces, commas or colons, such as "Content-Type"`
	case strings.Contains(entry, "*"):
		return "browsers do not support patterns: list each header, or remove the field"
	}
	return ""
}
