package serve

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"golang.org/x/net/http/httpproxy"
	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/squid"
)

func variablesOf(ms *workloadv1alpha1.ModelServing) map[string]string {
	variables := map[string]string{}
	for _, v := range engineOf(ms).Env {
		variables[v.Name] = v.Value
	}
	return variables
}

func object(kind, name, field, key, value string) string {
	return fmt.Sprintf("{apiVersion: v1, kind: %s, metadata: {name: %s}, %s: {%s: %q}}", kind, name, field, key, value)
}

// createProxyObjects creates what the page on a company's proxy does before it calls serve.
func (w *world) createProxyObjects() {
	w.create(object("Secret", "download", "stringData", "HTTPS_PROXY", "http://127.0.0.1:1"))
	w.create(object("ConfigMap", "company-ca", "data", "company-ca.pem", string(server.Config.CAData)))
}

// behindSquid moves the hub to a name that only the real squid knows. The ConfigMap company-ca has the authority of squid.
func (w *world) behindSquid() *squid.Proxy {
	proxy := squid.Start(w, squid.Options{Servers: map[string]http.Handler{"hub.example.test": w.hub}, Intercepts: true})
	w.Setenv("HF_ENDPOINT", proxy.HTTPS("hub.example.test"))
	// The way of this machine is a proxy that is down, so that no name server is asked.
	w.Setenv("HTTPS_PROXY", "http://"+gangwaytesting.FreeAddress(w))
	w.Setenv("NO_PROXY", "")
	w.Setenv("no_proxy", "")
	w.create(object("ConfigMap", "company-ca", "data", "root.pem", string(proxy.Authority)))
	return proxy
}

func TestServeBehindSquid(t *testing.T) {
	w := newWorld(t)
	proxy := w.behindSquid()
	_, password, _ := strings.Cut(proxy.Password, "/")
	w.create(object("Secret", "proxy", "stringData", "HTTPS_PROXY", proxy.URLWithPassword()+"\n"))
	flags := []string{qwen, "--dry-run", "--proxy=" + proxy.URL, "--ca-bundle=company-ca"}

	ms := w.serve(append(flags, "--secret=proxy")...).succeeds("key: root.pem").lacks(password).admitted()
	variables, mount := variablesOf(ms), engineOf(ms).VolumeMounts[0]
	w.must(gangwaytesting.Equal([]string{"proxy", proxy.URL, mount.MountPath + "/ca.crt"},
		[]string{ms.Spec.Weights.SecretName, variables["HTTPS_PROXY"], variables["SSL_CERT_FILE"]}))

	w.serve(flags...).fails("the proxy " + strings.TrimPrefix(proxy.URL, "http://") + " failed: Proxy Authentication Required")

	t.Setenv("HTTPS_PROXY", proxy.URLWithPassword())
	w.serve(qwen, "--dry-run", "--ca-bundle=company-ca/root.pem").succeeds().lacks(password, "HTTPS_PROXY")

	proxy.Stop()
	down := w.serve(append(flags, "--secret=proxy")...)
	down.fails("the proxy", "connection refused")
	down.lacks(password)
}

func TestBothSpellingsOfNoProxyHaveAllHosts(t *testing.T) {
	w := newWorld(t)
	for flags, want := range map[string]string{
		"--env=no_proxy=.corp.example":                         ".corp.example,localhost,",
		"--env=no_proxy=.corp.example --env=NO_PROXY=.example": ".example,.corp.example,localhost,",
		"--env=no_proxy=.example --env=NO_PROXY=.example":      ".example,localhost,",
		"--env=no_proxy=":                          "localhost,",
		"--env=no_proxy=* --env=NO_PROXY=.example": "*",
	} {
		args := append([]string{qwen, "--dry-run", "--proxy=http://proxy.example.com:3128"}, strings.Fields(flags)...)
		v := variablesOf(w.serve(args...).succeeds().admitted())
		if v["NO_PROXY"] != v["no_proxy"] || !strings.HasPrefix(v["NO_PROXY"], want) {
			t.Errorf("%s: NO_PROXY is %q and no_proxy is %q, want both to begin with %q", flags, v["NO_PROXY"], v["no_proxy"], want)
		}
	}
}

func TestWhatBypassesTheProxy(t *testing.T) {
	w := newWorld(t)
	const proxy = "http://proxy.example.com:3128"
	v := variablesOf(w.serve(qwen, "--dry-run", "--nodes=2", "--proxy="+proxy+"/", "--env=NO_PROXY=.corp.example").succeeds().admitted())
	proxyFor := (&httpproxy.Config{HTTPProxy: v["HTTP_PROXY"], HTTPSProxy: v["HTTPS_PROXY"], NoProxy: v["NO_PROXY"]}).ProxyFunc()
	for address, isOutside := range map[string]bool{
		"https://huggingface.co":                  true,
		"http://mirror.example.com":               true,
		"https://mirror.corp.example":             false,
		"https://mirror.tools.svc":                false,
		"https://mirror.tools.svc.cluster.local":  false,
		"http://10.244.1.7:8000":                  false,
		"http://qwen-0-server-0-0." + w.namespace: false,
	} {
		target, err := url.Parse(address)
		w.must(err)
		if got, err := proxyFor(target); err != nil || (got != nil) != isOutside {
			t.Errorf("%s gets the proxy %v, %v", address, got, err)
		}
	}
}

func TestTheEngineGetsThePasswordOfTheProxyOnlyIfItLeavesTheCompany(t *testing.T) {
	w := newWorld(t)
	w.create(`{apiVersion: v1, kind: Secret, metadata: {name: s3}, stringData: {AWS_ACCESS_KEY_ID: a, HTTPS_PROXY: "http://me:hunter2@127.0.0.1:1"}}`)
	flags := []string{"--dry-run", "--secret=s3", "--proxy=http://127.0.0.1:1"}
	sourceOfProxy := func(args ...string) *corev1.EnvVarSource {
		for _, v := range engineOf(w.serve(append(args, flags...)...).succeeds().lacks("hunter2").admitted()).Env {
			if v.Name == "HTTPS_PROXY" {
				return v.ValueFrom
			}
		}
		t.Fatalf("%v gives the engine no proxy", args)
		return nil
	}
	w.must(gangwaytesting.Equal(nil, sourceOfProxy(qwen)))
	w.must(gangwaytesting.Equal("s3", sourceOfProxy("s3://models/support-8b", "--like="+qwen).SecretKeyRef.Name))
	w.serve(append(flags, qwen, "--", "--tokenizer="+qwen)...).succeeds("downloads it again", "secretKeyRef")

	w.serveAdapter("org/sql", nil)
	w.must(gangwaytesting.Equal(nil, sourceOfProxy("org/sql")))
	w.serve(append(flags, qwen, "--", "--lora-modules=sql=org/sql")...).succeeds("secretName: s3").lacks("secretKeyRef")
}

func TestBadFlagsForTheNetwork(t *testing.T) {
	w := newWorld(t)
	w.create(`{apiVersion: v1, kind: ConfigMap, metadata: {name: two}, data: {a.der: "0\x82", b.pem: ""}}`)
	for flags, want := range map[string]string{
		"--proxy=http://me:hunter2@proxy:3128":              "store the full URL as HTTPS_PROXY in a Secret",
		"--proxy=me:hunter2/@proxy:3128":                    "store the full URL as HTTPS_PROXY in a Secret",
		"--proxy=proxy:3128":                                "as in --proxy=http://proxy.example.com:3128",
		`--proxy="http://proxy:3128"`:                       "as in --proxy=http://proxy.example.com:3128",
		"--proxy=http://proxy/proxy.pac":                    "only the scheme, host and port",
		"--proxy=http://127.0.0.1:1 --env=https_proxy=else": "remove one of them",
		"--ca-bundle=./ca.crt":                              "specify a ConfigMap in the namespace",
		"--ca-bundle=absent":                                `has no ConfigMap "absent"`,
		"--ca-bundle=two":                                   `has no key "ca.crt", only ["a.der" "b.pem"]`,
		"--ca-bundle=two/a.der":                             "does not contain a PEM certificate",
	} {
		c := w.serve(append([]string{qwen, "--wait=false"}, strings.Fields(flags)...)...)
		c.fails(want)
		c.lacks("hunter2", "created")
	}
	w.serve(qwen, "--dry-run", "--ca-bundle=absent").succeeds(`note: the namespace ` + w.namespace + ` has no ConfigMap "absent"`).admitted()
}

func TestANearBucketIsReadWithoutTheProxy(t *testing.T) {
	w := newWorld(t)
	w.create(object("Secret", "near", "stringData", "AWS_ENDPOINT_URL", "https://minio.minio.svc:9000"))
	w.create(`{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {AWS_ACCESS_KEY_ID: a, HTTPS_PROXY: "http://me:hunter%232@127.0.0.1:1"}}`)
	serve := func(flags string) *call {
		return w.serve(strings.Fields("s3://models/support --dry-run --proxy=http://127.0.0.1:1 --like=" + qwen + " " + flags)...).lacks("hunter")
	}
	const proxy, endpoint = "name: HTTPS_PROXY", "--env=AWS_ENDPOINT_URL=https://"
	for _, flags := range []string{"--secret=near", endpoint + "minio:9000", endpoint + "10.96.0.7", endpoint + "s3.corp.example --env=NO_PROXY=.corp.example"} {
		serve(flags).succeeds("the engine is configured without a proxy").lacks(proxy)
	}
	serve(endpoint + "s3.example.com").succeeds(proxy).lacks("streamer")
	serve(endpoint + "minio --secret=login").succeeds(proxy + `, value: ""`).lacks("escapes").admitted()
	serve("--secret=login").succeeds(proxy, "does not decode escapes")
	serve("--secret=absent").succeeds(proxy, "omit --proxy")
	serve("--secret=near -- --tokenizer="+qwen).succeeds(proxy, "the proxy must also be able to reach the bucket")
}
