package httpproxy

import (
	"encoding/pem"
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/pki"
)

func TestValidate(t *testing.T) {
	const proxy = "http://proxy.example.com:3128"
	for _, tc := range []struct {
		settings Settings
		want     string
	}{
		{Settings{}, ""},
		{Settings{ConfigMap: "ca"}, ""},
		{Settings{URL: "https://[fd00::1]/", Bypass: []string{".Example.com", "*.a.test", "10.0.0.0/8", "fd00::1"}, Resolves: []string{"com"}}, ""},
		{Settings{URL: "http://gangway:hunter2@proxy"}, "--http-proxy: Invalid value: must not contain a username or password"},
		{Settings{URL: "gangway:hunter2"}, "must be http:// or https://"},
		{Settings{URL: "proxy.example.com:3128"}, "must be http:// or https://"},
		{Settings{URL: "socks5://proxy"}, "must be http:// or https://"},
		{Settings{URL: proxy + "/proxy.pac"}, "must be http:// or https://"},
		{Settings{URL: "http://proxy:65536"}, "an optional port from 1 to 65535"},
		{Settings{Secret: "login"}, "--http-proxy: Invalid value: is missing"},
		{Settings{URL: proxy, Namespaces: []string{"*"}}, `--http-proxy-namespaces: Invalid value: "*"`},
		{Settings{URL: proxy, Bypass: []string{"example.com:443"}}, "without a port"},
		{Settings{URL: proxy, Resolves: []string{"*"}}, "must be a domain"},
		{Settings{URL: proxy, Resolves: []string{"."}}, "must be a domain"},
		{Settings{URL: proxy, Resolves: []string{"0.1"}}, "must be a domain"},
	} {
		errs := tc.settings.Validate()
		if got := fmt.Sprint(errs); !strings.Contains(got, tc.want) || tc.want == "" && len(errs) > 0 || strings.Contains(got, "hunter2") {
			t.Errorf("%+v: got %s, want %q", tc.settings, got, tc.want)
		}
	}
}

func TestLogin(t *testing.T) {
	s := Settings{Secret: "login"}
	for _, tc := range []struct{ user, password, want string }{
		{`CORP\gangway` + "\n", " a:b@ \r\n", `CORP\gangway: a:b@ `},
		{"\ufeffa\r\n", "\xff\xfeb\x00\r\x00\n\x00", "a:b"},
		{"gangway", "", ""},
		{"", "a", ""},
		{"a:b", "c", ""},
	} {
		p := s.Read("system", &corev1.Secret{Data: map[string][]byte{"username": []byte(tc.user), "password": []byte(tc.password)}}, nil)
		if string(p.Login) != tc.want || strings.Contains(p.Problem, "Secret system/login") != (tc.want == "") {
			t.Errorf("%+v: got %q with the problem %q", tc, string(p.Login), p.Problem)
		}
	}
}

func TestAuthoritiesAsPeopleSaveThem(t *testing.T) {
	ca, err := pki.NewCA("company", pki.Validity{})
	if err != nil {
		t.Fatal(err)
	}
	text := string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: ca.Certificate.Raw}))
	key := string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: []byte("key")}))
	s := Settings{ConfigMap: "ca"}
	for name, tc := range map[string]struct {
		configMap *corev1.ConfigMap
		want      string
	}{
		"two files":    {&corev1.ConfigMap{Data: map[string]string{"a.pem": strings.TrimSpace(text), "ca-bundle.crt": "# root\n" + text}}, text + text},
		"from Windows": {&corev1.ConfigMap{Data: map[string]string{"a": "\ufeff" + strings.ReplaceAll(text, "\n", "\r\n")}}, text},
		"UTF-16":       {&corev1.ConfigMap{BinaryData: map[string][]byte{"a": []byte("\xfe\xff" + strings.ReplaceAll(text, "", "\x00")[:2*len(text)])}}, text},
		"DER":          {&corev1.ConfigMap{BinaryData: map[string][]byte{"a.cer": ca.Certificate.Raw}}, text},
		"with its key": {&corev1.ConfigMap{Data: map[string]string{"a": key + text}}, text},
		"only a key":   {&corev1.ConfigMap{Data: map[string]string{"a": key}}, ""},
		"missing":      {nil, ""},
	} {
		p := s.Read("system", nil, tc.configMap)
		if p.Authorities != tc.want || strings.Contains(p.Problem, "ConfigMap system/ca") != (tc.want == "") {
			t.Errorf("%s: got %q with the problem %q", name, p.Authorities, p.Problem)
		}
	}
}
