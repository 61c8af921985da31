// Package httpproxy configures the HTTP proxy for Gangway's outbound connections. It defines and validates the flags
// that the chart value gateway.httpProxy sets, and reads the Secret and the ConfigMap that they name.
package httpproxy

import (
	"crypto/x509"
	"encoding/pem"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/pflag"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/textfile"
)

// Settings holds the values of the HTTP proxy flags. Secret and ConfigMap name objects in the control plane's
// namespace.
type Settings struct {
	URL, Secret, ConfigMap       string
	Namespaces, Bypass, Resolves []string
}

// AddFlags registers a command-line flag for each field of s.
func (s *Settings) AddFlags(fs *pflag.FlagSet) {
	fs.StringVar(&s.URL, "http-proxy", "",
		"The `URL` of the HTTP proxy for issuers, providers and Wasm modules, without a password. Default: none, regardless of HTTPS_PROXY.")
	fs.StringVar(&s.Secret, "http-proxy-secret", "", "The `name` of a Secret that contains the HTTP proxy's credentials in the keys username and password.")
	fs.StringSliceVar(&s.Namespaces, "http-proxy-namespaces", nil, "The `names` of the namespaces whose proxy Pods receive the HTTP proxy password.")
	fs.StringSliceVar(&s.Bypass, "http-proxy-bypass", nil, "The `hosts` that bypass the HTTP proxy: domains, addresses and ranges.")
	fs.StringSliceVar(&s.Resolves, "http-proxy-resolves", nil, "The `domains` whose hosts are sent to the HTTP proxy even if Gangway cannot resolve them.")
	fs.StringVar(&s.ConfigMap, "http-proxy-ca-configmap", "", "The `name` of a ConfigMap with additional CA certificates.")
}

// Validate checks the flags' values and returns all errors. The errors never quote the URL, because it may contain a
// password.
func (s *Settings) Validate() (errs field.ErrorList) {
	check := func(flag string, isValid func(string) bool, rule string, values ...string) {
		for _, value := range values {
			if value != "" && !isValid(value) {
				errs = append(errs, field.Invalid(field.NewPath("--"+flag), value, rule))
			}
		}
	}
	if rule := s.urlProblem(); rule != "" {
		errs = append(errs, field.Invalid(field.NewPath("--http-proxy"), field.OmitValueType{}, rule))
	}
	check("http-proxy-secret", isName, "must be the name of a Secret", s.Secret)
	check("http-proxy-ca-configmap", isName, "must be the name of a ConfigMap", s.ConfigMap)
	check("http-proxy-namespaces", isNamespace, "must be the name of a namespace", s.Namespaces...)
	check("http-proxy-bypass", func(text string) bool { return isDomain(text) || len(egress.ParseRanges(text)) == 1 },
		"must be a domain, an address or a range, without a port, such as example.com or 10.20.0.0/16", s.Bypass...)
	check("http-proxy-resolves", isDomain, "must be a domain without a port, such as openai.com", s.Resolves...)
	return errs
}

// urlProblem returns the validation message for a missing or invalid proxy URL, or "" if there is no problem.
func (s *Settings) urlProblem() string {
	switch {
	case s.URL == "" && (s.Secret != "" || len(s.Namespaces)+len(s.Bypass)+len(s.Resolves) > 0):
		return "is missing, so the other HTTP proxy flags have no effect; set it, or remove them"
	case strings.Contains(s.URL, "@"):
		return "must not contain a username or password; put them in the Secret specified by --http-proxy-secret"
	case s.URL != "" && !isProxyURL(s.URL):
		return "must be http:// or https:// followed by a host and an optional port from 1 to 65535, such as http://proxy.example.com:3128"
	}
	return ""
}

func isProxyURL(text string) bool {
	u, err := url.Parse(text)
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Hostname() == "" {
		return false
	}
	port, err := strconv.ParseUint(u.Port(), 10, 16)
	hasValidPort := u.Port() == "" || err == nil && port > 0
	return hasValidPort && strings.TrimSuffix(text, "/") == u.Scheme+"://"+u.Host
}

func isName(text string) bool      { return len(validation.IsDNS1123Subdomain(text)) == 0 }
func isNamespace(text string) bool { return len(validation.IsDNS1123Label(text)) == 0 }

// isDomain reports whether text is a domain name whose last label starts with a letter. Without that rule, the domain
// could match 127.1, which an HTTP proxy interprets as an IP address.
func isDomain(text string) bool {
	domain := egress.Domain(text)
	last := domain[strings.LastIndex(domain, ".")+1:]
	return isName(domain) && last[0] >= 'a'
}

// Read builds the egress.Proxy from the settings and the objects that they name. secret and configMap are nil if they
// do not exist in namespace. Missing credentials or certificates are reported in the result's Problem.
func (s *Settings) Read(namespace string, secret *corev1.Secret, configMap *corev1.ConfigMap) egress.Proxy {
	p := egress.Proxy{URL: s.URL, Bypass: s.Bypass, Resolves: s.Resolves, Namespaces: s.Namespaces, NeedsLogin: s.Secret != ""}
	if s.ConfigMap != "" {
		p.Authorities = authoritiesIn(configMap)
		if p.Authorities == "" {
			p.Problem = "the HTTP proxy's CA certificate is missing; add it to the ConfigMap " + namespace + "/" + s.ConfigMap
		}
	}
	if p.NeedsLogin {
		p.Login = loginIn(secret)
		if p.Login == "" {
			p.Problem = "the HTTP proxy password is missing; provide the Secret " + namespace + "/" + s.Secret +
				" with the keys username and password; the username must not contain a colon"
		}
	}
	return p
}

// loginIn returns the proxy credentials in a Secret, or "" if they are missing or invalid.
func loginIn(secret *corev1.Secret) egress.Login {
	if secret == nil {
		return ""
	}
	user := textfile.Password(secret.Data[corev1.BasicAuthUsernameKey])
	password := textfile.Password(secret.Data[corev1.BasicAuthPasswordKey])
	if user == "" || password == "" || strings.Contains(user, ":") {
		return ""
	}
	return egress.Login(user + ":" + password)
}

// authoritiesIn returns the CA certificates in a ConfigMap as PEM. It reads all keys, because each tool that
// distributes certificates uses its own key name. It drops all other content, so that a private key in the same file
// never reaches a proxy Pod.
func authoritiesIn(configMap *corev1.ConfigMap) string {
	if configMap == nil {
		return ""
	}
	files := map[string][]byte{}
	maps.Copy(files, configMap.BinaryData)
	for key, text := range configMap.Data {
		files[key] = []byte(text)
	}
	var all strings.Builder
	for _, key := range slices.Sorted(maps.Keys(files)) {
		for _, certificate := range certificatesIn(files[key]) {
			all.Write(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate.Raw}))
		}
	}
	return all.String()
}

// certificatesIn parses the certificates in a PEM file, or in a DER file, which Windows exports by default.
func certificatesIn(file []byte) []*x509.Certificate {
	all, _ := x509.ParseCertificates(file) // This parses DER, and fails for PEM.
	for block, rest := pem.Decode(textfile.PEM(file)); block != nil; block, rest = pem.Decode(rest) {
		if certificate, err := x509.ParseCertificate(block.Bytes); err == nil {
			all = append(all, certificate)
		}
	}
	return all
}
