package translate

import (
	"bytes"
	"crypto/tls"
	"encoding/pem"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/gateway/translate/input"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// TestCertificatesForEnvoy uses each testdata/certificates/*.pem in all four places. The golden file has what the status says with
// Envoy, and e2e/envoy checks that Envoy agrees. With gangway-proxy, all are valid.
func TestCertificatesForEnvoy(t *testing.T) {
	files, err := filepath.Glob("testdata/certificates/*.pem")
	if err != nil || len(files) == 0 {
		t.Fatalf("no test cases: %v", err)
	}
	name := types.NamespacedName{Namespace: "demo", Name: "gateway"}
	var golden strings.Builder
	for _, file := range files {
		r := resourcesWithCertificate(t, file)
		translator := New(Options{ControllerName: controllerName})
		if faults := certificateFaults(translator.Translate(r), name); len(faults) > 0 {
			t.Errorf("%s with gangway-proxy: %v", file, faults)
		}
		r.Parameters = map[types.NamespacedName]map[string]string{name: {"proxy": "envoy"}}
		result := translator.Translate(r)
		faults := certificateFaults(result, name)
		fmt.Fprintln(&golden, strings.Join(append([]string{filepath.Base(file)}, faults...), "\n  "))
		for _, s := range result.Snapshots[name].Secrets {
			if s.Name == "demo/tested" && !(isPlainPEM(s.Certificate, "CERTIFICATE") && isPlainPEM(s.Key, "PRIVATE KEY")) {
				t.Errorf("%s: Envoy gets\n%s%s", file, s.Certificate, s.Key)
			}
		}
	}
	gangwaytesting.Golden(t, "testdata/certificates/envoy.txt", []byte(golden.String()))
}

func resourcesWithCertificate(t *testing.T, file string) *input.Resources {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	pair, err := tls.X509KeyPair(text, text)
	if err != nil {
		t.Fatalf("%s: %v", file, err)
	}
	r := readResources(t, "testdata/cluster.yaml", "testdata/certificates/objects.yaml")
	r.Secrets[len(r.Secrets)-1].Data = map[string][]byte{"tls.crt": text, "tls.key": text}
	r.ConfigMaps[len(r.ConfigMaps)-1].Data = map[string]string{"ca.crt": string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: pair.Certificate[0]}))}
	return r
}

func certificateFaults(r *Result, gateway types.NamespacedName) (faults []string) {
	add := func(of string, conditions []metav1.Condition) {
		if c := meta.FindStatusCondition(conditions, "ResolvedRefs"); c.Status == metav1.ConditionFalse && c.Reason != "ListenersNotResolved" {
			faults = append(faults, fmt.Sprintf("%s: %s: %s", of, c.Reason, c.Message))
		}
	}
	for _, l := range r.Gateways[gateway].Listeners {
		add("listener "+string(l.Name), l.Conditions)
	}
	add("Gateway", r.Gateways[gateway].Conditions)
	add("BackendTLSPolicy", r.BackendTLSPolicies[types.NamespacedName{Namespace: "demo", Name: "a"}][0].Conditions)
	return faults
}

// isPlainPEM reports whether a text has nothing but blocks of one type without headers.
func isPlainPEM(text []byte, blockType string) bool {
	var plain []byte
	for block, rest := pem.Decode(text); block != nil; block, rest = pem.Decode(rest) {
		plain = append(plain, pem.EncodeToMemory(&pem.Block{Type: blockType, Bytes: block.Bytes})...)
	}
	return bytes.Equal(plain, text)
}
