package conformance

import (
	"cmp"
	"context"
	"debug/buildinfo"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/gateway-api/conformance"
	conformancev1 "sigs.k8s.io/gateway-api/conformance/apis/v1"
	"sigs.k8s.io/gateway-api/conformance/utils/suite"
	upstream "sigs.k8s.io/gateway-api/pkg/features"

	"github.com/gangway-serving/gangway/e2e/cluster"
	"github.com/gangway-serving/gangway/e2e/gateway/node"
	"github.com/gangway-serving/gangway/gateway/features"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

var keep = flag.Bool("keep", false, "keep the cluster running after the tests; the Gateways always stop")

const (
	className  = "gangway"
	projectURL = "https://github.com/gangway-serving/gangway"
)

func TestConformance(t *testing.T) {
	root, err := cluster.RepositoryRoot()
	if err != nil {
		t.Fatal(err)
	}
	// Destination ports are in the experimental channel only.
	t.Setenv("KUBECONFIG", startCluster(t, cluster.Options{StateDir: filepath.Join(root, ".cluster-conformance"), ExperimentalGatewayAPI: true}))

	options := conformance.DefaultOptions(t)
	options.GatewayClassName = className
	// The suite gives its namespaces 30 seconds to go, which can be too short while proxy Pods drain. They go with the
	// cluster instead.
	options.CleanupBaseResources = false
	if len(options.ConformanceProfiles) == 0 {
		options.ConformanceProfiles = []suite.ConformanceProfileName{
			suite.GatewayHTTPConformanceProfileName, suite.GatewayGRPCConformanceProfileName, suite.GatewayTLSConformanceProfileName,
			suite.GatewayTCPConformanceProfileName, suite.GatewayUDPConformanceProfileName,
		}
	}
	options.UsableNetworkAddresses = addresses("10.97.0.10") // in the LoadBalancerCIDR of the cluster
	options.UnusableNetworkAddresses = addresses("192.0.2.1")
	options.Implementation = implementation(t, root, options.Implementation.Version)
	conformance.RunConformanceWithOptions(t, options)
}

// implementation describes Gangway in a report. version is the value of the flag -version, which is for builds without
// version control, because those have no version of their own.
func implementation(t *testing.T, root, version string) conformancev1.Implementation {
	t.Helper()
	program, err := buildinfo.ReadFile(filepath.Join(root, "bin/gangway-gateway"))
	if err != nil {
		t.Fatalf("read the version of the Gateway: %v", err)
	}
	return conformancev1.Implementation{
		Organization: "gangway-serving", Project: "gangway", URL: projectURL,
		Version: cmp.Or(version, program.Main.Version), Contact: []string{projectURL},
	}
}

// startCluster starts a cluster with Gangway's Gateway until the end of the test, and returns its kubeconfig.
func startCluster(t *testing.T, o cluster.Options) string {
	t.Helper()
	options := node.Options{StateDir: o.StateDir, Out: os.Stderr}
	if err := node.Check(options); err != nil {
		t.Fatal(err)
	}
	o.Out = os.Stdout
	local, _, err := cluster.Up(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	if !*keep {
		t.Cleanup(func() {
			if _, err := cluster.Down(o.StateDir); err != nil {
				t.Error(err)
			}
		})
	}
	options.Kubeconfig = local.Kubeconfig()
	nodes, err := node.Start(t.Context(), options)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := nodes.Stop(); err != nil {
			t.Error(err)
		}
	})
	k8s, err := cluster.NewClient(local.Kubeconfig())
	if err != nil {
		t.Fatal(err)
	}
	if err := gatewayv1.Install(k8s.Scheme()); err != nil {
		t.Fatal(err)
	}
	// The namespace is part of config/default, which has Gangway's manager, too.
	namespace := &corev1.Namespace{Name: "gangway-system"}
	if err := client.IgnoreAlreadyExists(k8s.Create(t.Context(), namespace)); err != nil {
		t.Fatal(err)
	}
	if err := local.Apply(t.Context(), "config/gateway"); err != nil {
		t.Fatal(err)
	}
	// The suite reads the supported features before it waits for anything. They are old if the cluster was kept.
	gangwaytesting.Eventually(t, "the GatewayClass reports the supported features", func(ctx context.Context) error {
		class := &gatewayv1.GatewayClass{}
		if err := k8s.Get(ctx, client.ObjectKey{Name: className}, class); err != nil {
			return err
		}
		if got := class.Status.SupportedFeatures; !slices.EqualFunc(got, features.Supported(), equalNames) {
			return fmt.Errorf("it reports %v", got)
		}
		return nil
	})
	return local.Kubeconfig()
}

func equalNames(reported gatewayv1.SupportedFeature, supported upstream.FeatureName) bool {
	return string(reported.Name) == string(supported)
}

func addresses(ip string) []gatewayv1.GatewaySpecAddress {
	return []gatewayv1.GatewaySpecAddress{{Type: ptr.To(gatewayv1.IPAddressType), Value: ip}}
}
