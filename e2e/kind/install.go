package kind

import (
	"context"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/gangway-serving/gangway/e2e/cluster"
)

// gatewayConfig has the manifests of traefik.
//
//go:embed config/gateway.yaml
var gatewayConfig string

// limit is the time for the Pods of a chart to become ready.
const limit = 5 * time.Minute

// install installs everything at the same time, except that Gangway's chart requires cert-manager and the Gateway API.
func (c *Cluster) install(ctx context.Context, p *cluster.Progress) error {
	if _, err := c.run(ctx, nil, "kubectl", "apply", "--server-side", "--filename=bin/manifests/gateway-api/"); err != nil {
		return err
	}
	g, ctx := errgroup.WithContext(ctx)
	phase := func(name string, f func(context.Context) error) error {
		return p.Phase(name, func() error { return f(ctx) })
	}
	g.Go(func() error { return phase("GPUs of the nodes", c.advertiseGPUs) })
	g.Go(func() error { return phase("traefik", c.installGateway) })
	g.Go(func() error { return phase("Volcano", c.installVolcano) })
	g.Go(func() error {
		if err := phase("cert-manager", c.installCertManager); err != nil {
			return err
		}
		return phase("Gangway", c.installGangway)
	})
	return g.Wait()
}

// A module has a chart. It is pinned by a go.mod of the repository.
type module struct {
	Version, Dir string
}

// module returns a module, and downloads it if necessary.
func (c *Cluster) module(ctx context.Context, goModDir, path string) (m module, err error) {
	out, err := c.run(ctx, nil, "go", "-C", goModDir, "mod", "download", "-json", path)
	if err != nil {
		return m, err
	}
	if err := json.Unmarshal([]byte(out), &m); err != nil {
		return m, fmt.Errorf("read the location of %s: %w", path, err)
	}
	return m, nil
}

func (c *Cluster) certManager(ctx context.Context) (module, error) {
	return c.module(ctx, ".", "github.com/cert-manager/cert-manager")
}

func (c *Cluster) volcano(ctx context.Context) (module, error) {
	return c.module(ctx, "hack/tools/volcano", "volcano.sh/volcano")
}

func (c *Cluster) helmInstall(ctx context.Context, name, namespace, chart string, values ...string) error {
	args := []string{"install", name, chart, "--namespace=" + namespace, "--create-namespace", "--wait", "--timeout=" + limit.String()}
	for _, v := range values {
		args = append(args, "--set="+v)
	}
	_, err := c.run(ctx, nil, "helm", args...)
	return err
}

func (c *Cluster) installCertManager(ctx context.Context) error {
	m, err := c.certManager(ctx)
	if err != nil {
		return err
	}
	chart := filepath.Join(c.dir, "cert-manager-chart")
	if err := errors.Join(os.RemoveAll(chart), os.CopyFS(chart, os.DirFS(filepath.Join(m.Dir, "deploy/charts/cert-manager")))); err != nil {
		return fmt.Errorf("copy cert-manager's chart: %w", err)
	}
	// The module's Chart.yaml has no version, and depends on an optional chart that only a registry provides.
	metadata := fmt.Appendf(nil, "{apiVersion: v2, name: cert-manager, version: %[1]s, appVersion: %[1]s}", m.Version)
	if err := os.WriteFile(filepath.Join(chart, "Chart.yaml"), metadata, 0o600); err != nil {
		return fmt.Errorf("set the version of cert-manager's chart: %w", err)
	}
	// The program has no /livez.
	return c.helmInstall(ctx, "cert-manager", "cert-manager", chart, "crds.enabled=true", "config.gatewayAPI.enabled=true", "livenessProbe.enabled=false")
}

// volcanoChart returns the folder of Volcano's chart, and its values for the images of the nodes. They have none for its
// webhooks, whose image needs a shell, OpenSSL and kubectl.
func (c *Cluster) volcanoChart(ctx context.Context) (chart string, values []string, err error) {
	m, err := c.volcano(ctx)
	return filepath.Join(m.Dir, "installer/helm/chart/volcano"),
		[]string{"basic.image_tag_version=" + m.Version, "basic.image_pull_policy=IfNotPresent", "custom.admission_enable=false"}, err
}

func (c *Cluster) installVolcano(ctx context.Context) error {
	chart, values, err := c.volcanoChart(ctx)
	if err != nil {
		return err
	}
	return c.helmInstall(ctx, "volcano", "volcano-system", chart, values...)
}

func (c *Cluster) installGateway(ctx context.Context) error {
	if _, err := c.run(ctx, strings.NewReader(gatewayConfig), "kubectl", "apply", "--server-side", "--filename=-"); err != nil {
		return err
	}
	_, err := c.run(ctx, nil, "kubectl", "--namespace=traefik", "rollout", "status", "deployment/traefik", "--timeout="+limit.String())
	return err
}

// installGangway does the same as `make install`.
func (c *Cluster) installGangway(ctx context.Context) error {
	_, err := c.run(ctx, nil, "env", "IMAGE="+gangwayImage, "VALUES=e2e/kind/config/values.yaml", "hack/install.sh", c.asset("helm"))
	return err
}
