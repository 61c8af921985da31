package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/certs"
	"github.com/gangway-serving/gangway/internal/command"
	"github.com/gangway-serving/gangway/internal/kube/cluster"
)

// ownResources are the custom resources without which the manager cannot start.
var ownResources = []schema.GroupVersionResource{
	workloadv1alpha1.GroupVersion.WithResource("modelservings"),
	aiinfrav1alpha1.GroupVersion.WithResource("vllmservices"),
}

// checkCertDir returns an error if cert-manager's certificate files exist but cannot be read. Missing files are not an
// error, because Gangway waits for them.
func checkCertDir(o options) error {
	if o.certMode != string(certs.CertManager) {
		return nil
	}
	for _, name := range []string{"tls.crt", "tls.key"} {
		if _, err := os.ReadFile(filepath.Join(o.certDir, name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return command.Invalid("cert-dir", o.certDir, fmt.Sprintf("%s cannot be read (%s); user %d needs permission to read it: "+
				"set fsGroup of the Pod, or defaultMode of the volume as in config/certmanager", name, command.Cause(err), os.Getuid()))
		}
	}
	return nil
}

// apiServerTimeout is how long Gangway waits for the API server at startup. It is shorter than the minute after which
// the liveness probe fails.
const apiServerTimeout = 45 * time.Second

// checkAPIs checks that the API server responds, accepts the credentials and serves Gangway's own APIs.
func checkAPIs(ctx context.Context, cfg *rest.Config) error {
	ctx, cancel := context.WithTimeout(ctx, apiServerTimeout)
	defer cancel()
	client, err := discovery.NewDiscoveryClientForConfig(cfg)
	if err != nil {
		return fmt.Errorf("create a client for %s: %w", cfg.Host, err)
	}
	var missing []string
	for _, resource := range ownResources {
		list, err := cluster.WaitForResources(ctx, client, resource.GroupVersion().String())
		switch {
		case err == nil:
			found := false
			for _, r := range list.APIResources {
				found = found || r.Name == resource.Resource
			}
			if !found {
				missing = append(missing, crdName(resource))
			}
		case apierrors.IsNotFound(err):
			missing = append(missing, crdName(resource))
		case apierrors.IsUnauthorized(err), apierrors.IsForbidden(err):
			return fmt.Errorf("the API server at %s rejects the credentials (%w): check the credentials in the kubeconfig or the ServiceAccount", cfg.Host, err)
		default:
			return fmt.Errorf("the API server at %s does not respond (%w): check that it is running and that the kubeconfig has the correct address", cfg.Host, err)
		}
	}
	if len(missing) > 0 {
		slices.Sort(missing)
		return fmt.Errorf("the cluster at %s does not have the CustomResourceDefinitions %s: install them with `kubectl apply -k config/crd` and restart Gangway",
			cfg.Host, strings.Join(missing, " and "))
	}
	return nil
}

func crdName(resource schema.GroupVersionResource) string { return resource.GroupResource().String() }
