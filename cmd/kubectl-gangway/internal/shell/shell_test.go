package shell

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
)

func TestKubectlRepeatsTheClusterAndUserButNoCredentials(t *testing.T) {
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	if err := os.WriteFile(kubeconfig, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	t.Setenv("KUBECONFIG", kubeconfig)
	for flags, want := range map[string]string{
		"--context=a":                                 "-n team --context=a",
		"--cluster=a --user=b":                        "--cluster=a --user=b -n team",
		"-s https://a.example --token=secret":         "--server=https://a.example -n team",
		"-s https://me:secret@a.example":              "--server=https://a.example -n team",
		"--insecure-skip-tls-verify":                  "--insecure-skip-tls-verify=true -n team",
		"--tls-server-name=a":                         "--tls-server-name=a -n team",
		"--as=a --as-uid=1 --as-group=b --as-group=c": "--as=a --as-uid=1 --as-group=b --as-group=c -n team",
	} {
		o, cmd := cli.NewOptions(genericiooptions.IOStreams{}), &cobra.Command{}
		o.AddFlags(cmd)
		if err := cmd.ParseFlags(strings.Fields(flags + " -n team")); err != nil {
			t.Fatal(err)
		}
		if got := Kubectl(o, "team", "get", "pods"); got != "kubectl get pods "+want {
			t.Errorf("%s: got %q, want the flags %q", flags, got, want)
		}
	}
}
