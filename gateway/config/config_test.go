package config

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func read(t *testing.T, text string) (Config, error) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "config.yaml")
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return Read(file)
}

func TestFieldsHaveDefaults(t *testing.T) {
	for name, text := range map[string]string{"empty": "", "comment": "# none\n", "no values": "xds:\nlimits: {}\n"} {
		c, err := read(t, text)
		if diff := cmp.Diff(Default(), c); diff != "" || err != nil {
			t.Errorf("%s: %v\n%s", name, err, diff)
		}
	}
	c, err := read(t, "xds: {hosts: [10.0.0.1]}\nsettleMax: 1s\nleaderElection: {enabled: false}\nlimits: {routes: 0}\n")
	want := Default()
	want.XDS.Hosts = []string{"10.0.0.1"}
	want.SettleMax.Duration = time.Second
	want.LeaderElection.Enabled = false
	want.Limits.Routes = 0
	if diff := cmp.Diff(want, c); diff != "" || err != nil {
		t.Errorf("%v\n%s", err, diff)
	}
}

func TestMistakes(t *testing.T) {
	for name, test := range map[string]struct{ text, want string }{
		"not YAML":             {"xds: [", "is not valid YAML"},
		"key twice":            {"xds: {}\nxds: {}", `key "xds" already set`},
		"list":                 {"[]", "must be a map"},
		"unknown field":        {"leaderElect: true", "leaderElect: Forbidden: unknown field; use one of admin, controllerName, dataPlane"},
		"unknown nested field": {"xds: {address: x}", "xds.address: Forbidden: unknown field; use one of bindAddress, hosts"},
		"upper case":           {"Limits: {routes: 1}", "Limits: Forbidden: unknown field"},
		"string for a map":     {"limits: none", `limits: Invalid value: "none": must be a map`},
		"string for a number":  {"limits: {routes: many}", `limits.routes: Invalid value: "many": must be an integer`},
		"fraction":             {"limits: {routes: 0.5}", "limits.routes: Invalid value: 0.5: must be an integer"},
		"string for a bool":    {"leaderElection: {enabled: maybe}", `leaderElection.enabled: Invalid value: "maybe": must be true or false`},
		"string for a list":    {"xds: {hosts: a}", `xds.hosts: Invalid value: "a": must be a list of strings`},
		"number for a string":  {"metricsBindAddress: 18082", "metricsBindAddress: Invalid value: 18082: must be a string"},
		"duration, no unit":    {"settleDelay: 20", "settleDelay: Invalid value: 20: must be a duration with a unit, for example 20ms or 1m"},
		"no duration":          {"settleDelay: soon", `settleDelay: Invalid value: "soon": must be a duration`},
		"controller name":      {"controllerName: gangway", `controllerName: Invalid value: "gangway": must be a domain and a path`},
		"address":              {"xds: {bindAddress: localhost}", `xds.bindAddress: Invalid value: "localhost": must be host:port`},
		"port in use":          {"healthBindAddress: :18080", `healthBindAddress: Invalid value: ":18080": uses the same port as xds.bindAddress`},
		"host with port":       {`xds: {hosts: [a, "b:1"]}`, `xds.hosts[1]: Invalid value: "b:1": must be a DNS name or an IP address`},
		"negative limit":       {"limits: {endpoints: -1}", "limits.endpoints: Invalid value: -1: must not be negative"},
		"negative replicas":    {"dataPlane: {replicas: -1}", "dataPlane.replicas: Invalid value: -1"},
		"no host":              {`dataPlane: {controlPlaneAddress: ":1"}`, `dataPlane.controlPlaneAddress: Invalid value: ":1": must be host:port`},
		"negative delay":       {"settleDelay: -1s", `settleDelay: Invalid value: "-1s": must not be negative`},
		"delay above maximum":  {"settleDelay: 1s", `settleMax: Invalid value: "500ms": must not be less than settleDelay, which is 1s`},
		"no start":             {"startupTimeout: 0s", `startupTimeout: Invalid value: "0s": must be positive`},
		"no stop":              {"shutdownTimeout: 0s", `shutdownTimeout: Invalid value: "0s": must be positive`},
		"admin API for all":    {"admin: {kubernetesAuth: false}", "admin.kubernetesAuth: Invalid value: false: the admin API would be open to everyone"},
		"admin port in use":    {`admin: {bindAddress: ":18082"}`, "uses the same port as metricsBindAddress"},
		"default admin port":   {`metricsBindAddress: ":18081"`, `admin.bindAddress: Invalid value: ":18081": uses the same port as metricsBindAddress`},
		"no token file":        {"admin: {fullTokenFile: missing}", `admin.fullTokenFile: Invalid value: "missing": open missing`},
		"pprof address":        {"pprofBindAddress: localhost", `pprofBindAddress: Invalid value: "localhost": must be host:port`},
		"long debounce":        {"nodeStatus: {debounce: 3s}", `nodeStatus.debounceMax: Invalid value: "2s": must not be less than debounce, which is 3s`},
		"no queue":             {"nodeStatus: {queueSize: 0}", "nodeStatus.queueSize: Invalid value: 0: must be positive"},
		"name of the Lease":    {"leaderElection: {id: A/b}", `leaderElection.id: Invalid value: "A/b": must be a valid Lease name`},
		"renew deadline":       {"leaderElection: {renewDeadline: 2s}", `leaderElection.renewDeadline: Invalid value: "2s": must be more than 2.4s`},
		"retry period":         {"leaderElection: {retryPeriod: 0s}", `leaderElection.retryPeriod: Invalid value: "0s": must be positive`},
		"lease duration":       {"leaderElection: {leaseDuration: 9s}", `leaderElection.leaseDuration: Invalid value: "9s": must be 1s or more, and more than`},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := read(t, test.text)
			if err == nil || !strings.Contains(err.Error(), test.want) {
				t.Fatalf("the error is %v, want %s", err, test.want)
			}
			if many := utilerrors.Aggregate(nil); errors.As(err, &many) && len(many.Errors()) != 1 {
				t.Errorf("there are several errors: %v", err)
			}
		})
	}
}

func TestAllMistakesAreReportedAtOnce(t *testing.T) {
	_, err := read(t, "a: 1\nxds: {b: 1, hosts: 1}\nsettleDelay: 1\nlimits: {routes: -1, endpoints: x}\n")
	for _, path := range []string{"a", "xds.b", "xds.hosts", "settleDelay", "limits.routes", "limits.endpoints"} {
		if err == nil || !strings.Contains(err.Error(), path+": ") {
			t.Errorf("%s is not in the error: %v", path, err)
		}
	}
}

func TestDocumentationHasAllFields(t *testing.T) {
	document, err := json.Marshal(Default())
	if err != nil {
		t.Fatal(err)
	}
	content := map[string]any{}
	if err := json.Unmarshal(document, &content); err != nil {
		t.Fatal(err)
	}
	want := map[string]string{}
	var flatten func(prefix string, content map[string]any)
	flatten = func(prefix string, content map[string]any) {
		for name, value := range content {
			switch v := value.(type) {
			case map[string]any:
				flatten(prefix+name+".", v)
			case nil:
				want[prefix+name] = ""
			default:
				want[prefix+name] = fmt.Sprint(v)
			}
		}
	}
	flatten("", content)
	got := map[string]string{}
	for _, row := range gangwaytesting.MarkdownTable(t, "docs/flags.md", "## Control plane of the Gateway") {
		got[strings.Trim(row[0], "`")] = strings.Trim(row[1], "`")
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("docs/flags.md (-want +got):\n%s", diff)
	}
}
