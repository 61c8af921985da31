package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
)

// manifests are the CRDs of another project, as its module has them.
type manifests struct {
	name, goMod, module string
	folders             []string
}

var crds = []manifests{
	{"volcano", "hack/tools/volcano/go.mod", "volcano.sh/volcano", []string{"config/crd/volcano/bases", "config/crd/jobflow/bases"}},
	{"gateway-api", "go.mod", "sigs.k8s.io/gateway-api", []string{"config/crd/standard"}},
	{"gateway-api-experimental", "go.mod", "sigs.k8s.io/gateway-api", []string{"config/crd/experimental"}},
	{"cert-manager", "go.mod", "github.com/cert-manager/cert-manager", []string{"deploy/crds"}},
	{"kueue", "hack/tools/kueue/go.mod", "sigs.k8s.io/kueue", []string{"config/components/crd/bases"}},
	// The local cluster installs Kueue from its own kustomization, which adds the webhooks and RBAC rules.
	{"kueue-config", "hack/tools/kueue/go.mod", "sigs.k8s.io/kueue", []string{"config"}},
	{"keda", "hack/tools/crds/go.mod", "github.com/kedacore/keda/v2", []string{"config/crd/bases"}},
	{"lws", "hack/tools/crds/go.mod", "sigs.k8s.io/lws", []string{"config/crd/bases"}},
}

// copyManifests copies CRDs into bin/manifests/NAME-VERSION and links them as bin/manifests/NAME.
func (p *provider) copyManifests(ctx context.Context, m manifests) error {
	version, err := pinnedVersion(p.path(m.goMod), m.module)
	if err != nil {
		return err
	}
	file := m.name + "-" + version
	out := p.path("bin", "manifests", file)
	if !exists(out) {
		if err := p.copyModule(ctx, m, version, out); err != nil {
			return fmt.Errorf("copy the CRDs of %s %s: %w", m.name, version, err)
		}
		p.printf("copied the CRDs of %s %s\n", m.name, version)
	}
	return link(file, p.path("bin", "manifests", m.name))
}

func (p *provider) copyModule(ctx context.Context, m manifests, version, out string) error {
	answer, err := goCommand(ctx, p.root, "mod", "download", "-json", m.module+"@"+version).Output()
	var module struct{ Dir, Error string }
	if jsonErr := json.Unmarshal(answer, &module); jsonErr == nil && module.Error != "" {
		return errors.New(module.Error)
	}
	if err != nil {
		return err
	}
	temporary := out + ".new"
	if err := os.RemoveAll(temporary); err != nil {
		return err
	}
	for _, folder := range m.folders {
		if err := os.CopyFS(temporary, os.DirFS(filepath.Join(module.Dir, folder))); err != nil {
			return err
		}
	}
	return os.Rename(temporary, out)
}
