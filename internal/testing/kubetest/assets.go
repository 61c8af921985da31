package kubetest

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// assetsEnv is the environment variable that names the directory of etcd and kube-apiserver. controller-runtime's
// envtest reads the same variable.
const assetsEnv = "KUBEBUILDER_ASSETS"

// Assets returns the directory of etcd and kube-apiserver: $KUBEBUILDER_ASSETS, or bin/assets by
// default. It returns an error when one of them is missing.
func Assets() (string, error) {
	dir := os.Getenv(assetsEnv)
	if dir == "" {
		root, err := gangwaytesting.Root()
		if err != nil {
			return "", err
		}
		dir = filepath.Join(root, "bin", "assets")
	}
	for _, program := range []string{"etcd", "kube-apiserver"} {
		if _, err := os.Stat(filepath.Join(dir, program)); err != nil {
			return "", fmt.Errorf("%s is not in %s: run `make tools`, or set %s to a directory that contains etcd and kube-apiserver",
				program, dir, assetsEnv)
		}
	}
	return dir, nil
}

// crdFiles returns the CRD files to install in a test's API server: Gangway's own, and the files of Volcano and the
// Gateway API unless opts.Without lists them.
func crdFiles(opts APIServerOptions) ([]string, error) {
	root, err := gangwaytesting.Root()
	if err != nil {
		return nil, err
	}
	patterns := []string{"config/crd/bases/*.yaml"}
	for _, project := range []Optional{Volcano, GatewayAPI} {
		switch {
		case slices.Contains(opts.Without, project):
		case project == GatewayAPI && opts.ExperimentalGatewayAPI:
			patterns = append(patterns, "bin/manifests/gateway-api-experimental/gateway.*s.yaml")
		default:
			patterns = append(patterns, project.pattern())
		}
	}
	var files []string
	for _, pattern := range patterns {
		found, err := filepath.Glob(filepath.Join(root, pattern))
		if err != nil {
			return nil, err
		}
		if len(found) == 0 {
			return nil, fmt.Errorf("no CRD matches %s: run `make tools generate`", pattern)
		}
		files = append(files, found...)
	}
	return files, nil
}
