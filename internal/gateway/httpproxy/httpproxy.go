// Package httpproxy reads the chart's value gateway.httpProxy: the flags that it becomes, and the Secret and the ConfigMap that
// it names.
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
)

// Settings are the values of the flags. The Secret and the ConfigMap are in the namespace of the control plane.
type Settings struct {
	URL, Secret, ConfigMap       string
	Namespaces, Bypass, Resolves []string
}

// AddFlags adds a flag for each field.
func (s *Settings) AddFlags(fs *pflag.FlagSet) {
	fs.StringVar(&s.URL, "http-proxy", "",
		"The `URL` of the HTTP proxy for issuers, providers and Wasm modules, without a password. Default: none, regardless of HTTPS_PROXY.")
	fs.StringVar(&s.Secret, "http-proxy-secret", "", "The `name` of a Secret that contains the HTTP proxy's credentials in the keys username and password.")
	fs.StringSliceVar(&s.Namespaces, "http-proxy-namespaces", nil, "The `names` of the namespaces whose proxy Pods receive the HTTP proxy password.")
	fs.StringSliceVar(&s.Bypass, "http-proxy-bypass", nil, "The `hosts` that bypass the HTTP proxy: domains, addresses and ranges.")
	fs.StringSliceVar(&s.Resolves, "http-proxy-resolves", nil, "The `domains` whose hosts are sent to the HTTP proxy even if Gangway cannot resolve them.")
	fs.StringVar(&s.ConfigMap, "http-proxy-ca-configmap", "", "The `name` of a ConfigMap with additional CA certificates.")
}

// Validate returns all errors. None of them quotes the URL, which may have a password.
func (s *Settings) Validate() (errs field.ErrorList) {
	check := func(flag string, isValid func(string) bool, rule string, values ...string) {
		for _, value := range values {
			if value != "" && !isValid(value) {
				errs = append(errs, field.Invalid(field.NewPath("--"+flag), value, rule))
			}
		}
	}
	if rule := s.ruleOfURL(); rule != "" {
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

// ruleOfURL returns the rule that the URL breaks, or "".
func (s *Settings) ruleOfURL() string {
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

// isDomain wants a letter in the last label. Otherwise the domain could cover 127.1, which a proxy reads as an address.
func isDomain(text string) bool {
	domain := egress.Domain(text)
	last := domain[strings.LastIndex(domain, ".")+1:]
	return isName(domain) && last[0] >= 'a'
}

// Read returns the Proxy. The Secret and the ConfigMap are nil if they do not exist in the namespace.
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

// loginIn ignores the end of a line, which a file usually has.
func loginIn(secret *corev1.Secret) egress.Login {
	if secret == nil {
		return ""
	}
	user := strings.TrimRight(string(secret.Data[corev1.BasicAuthUsernameKey]), "\r\n")
	password := strings.TrimRight(string(secret.Data[corev1.BasicAuthPasswordKey]), "\r\n")
	if user == "" || password == "" || strings.Contains(user, ":") {
		return ""
	}
	return egress.Login(user + ":" + password)
}

// authoritiesIn returns the certificates under all keys, since each tool that distributes them has its own name for the key. It
// leaves out all else, so that a private key in the same file reaches no data plane.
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

// certificatesIn also reads what Windows exports: DER, and PEM after a byte order mark.
func certificatesIn(file []byte) []*x509.Certificate {
	all, _ := x509.ParseCertificates(file) // It fails for PEM.
	file = []byte(strings.ReplaceAll(string(file), "\ufeff", ""))
	for block, rest := pem.Decode(file); block != nil; block, rest = pem.Decode(rest) {
		if certificate, err := x509.ParseCertificate(block.Bytes); err == nil {
			all = append(all, certificate)
		}
	}
	return all
}
