package main

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/mod/modfile"
)

const testImage = "registry.example/tool"

// newProvider returns a provider of the program "tool" in version 1.2.3, and what it prints. Nothing is
// published; the program prints "built" and its version.
func newProvider(t *testing.T) (*provider, *bytes.Buffer) {
	t.Helper()
	p := &provider{root: t.TempDir(), cache: t.TempDir(), links: "assets", out: &bytes.Buffer{}, catalogue: []program{{
		name: "tool", module: "tools", versionOf: "example.org/pinned",
		pkg: "./tool", stamps: stamp("main.version"), image: testImage,
	}}}
	module := p.path("hack", "tools", "tools")
	if err := os.CopyFS(module, os.DirFS("testdata/tools")); err != nil {
		t.Fatal(err)
	}
	return p, p.out.(*bytes.Buffer)
}

func TestInterruptedBuildLeavesNoProgram(t *testing.T) {
	p, out := newProvider(t)
	ctx, cancel := context.WithCancel(t.Context())
	p.out = writerFunc(func(b []byte) (int, error) {
		cancel()
		return out.Write(b)
	})
	if err := p.provide(ctx, []string{"tool"}); !errors.Is(err, context.Canceled) {
		t.Errorf("an interrupted build returns %v", err)
	}
	for _, file := range []string{"tool-v1.2.3", "assets/tool"} {
		if _, err := os.Lstat(p.path("bin", file)); !errors.Is(err, os.ErrNotExist) {
			t.Errorf("bin/%s after the interruption: %v", file, err)
		}
	}
	// A run that was killed leaves its folder.
	if err := os.MkdirAll(filepath.Join(p.cache, ".build-killed", "tool"), 0o755); err != nil {
		t.Fatal(err)
	}
	p.out = out
	provide(t, p)
	if got := runTool(t, p); got != "built v1.2.3" {
		t.Errorf("after a second run the program prints %q", got)
	}
	if left, err := filepath.Glob(filepath.Join(p.cache, ".build-*")); err != nil || len(left) > 0 {
		t.Errorf("left: %v, %v", left, err)
	}
}

type writerFunc func([]byte) (int, error)

func (f writerFunc) Write(b []byte) (int, error) { return f(b) }

func TestNewVersionReplacesTheLink(t *testing.T) {
	p, _ := newProvider(t)
	provide(t, p)
	goMod := p.path("hack", "tools", "tools", "go.mod")
	b, err := os.ReadFile(goMod)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(goMod, bytes.Replace(b, []byte("v1.2.3"), []byte("v1.3.0"), 1), 0o600); err != nil {
		t.Fatal(err)
	}
	provide(t, p)
	if got := runTool(t, p); got != "built v1.3.0" {
		t.Errorf("after the version was raised the program prints %q", got)
	}
}

func TestChangedSourceIsBuiltAgain(t *testing.T) {
	p, out := newProvider(t)
	provide(t, p)
	out.Reset()
	provide(t, p)
	if out.Len() > 0 {
		t.Errorf("a second run prints %q", out)
	}
	changed := "package main\n\nfunc init() { version = \"again\" }\n"
	if err := os.WriteFile(p.path("hack", "tools", "tools", "tool", "init.go"), []byte(changed), 0o600); err != nil {
		t.Fatal(err)
	}
	provide(t, p)
	if got := runTool(t, p); got != "built again" {
		t.Errorf("after a change of the source the program prints %q", got)
	}
}

func TestUnknownNameIsRefused(t *testing.T) {
	p, _ := newProvider(t)
	err := p.provide(t.Context(), []string{"tol"})
	if err == nil || !strings.Contains(err.Error(), `"tol" is not known; use one of crds, tool`) {
		t.Errorf("got %v", err)
	}
}

func TestBuildReportsTheCompilersError(t *testing.T) {
	p, _ := newProvider(t)
	if err := os.WriteFile(p.path("hack", "tools", "tools", "tool", "main.go"), []byte("package main\n\nfunc main() { missing() }\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	err := p.provide(t.Context(), []string{"tool"})
	if err == nil || !strings.Contains(err.Error(), "build tool v1.2.3") || !strings.Contains(err.Error(), "undefined: missing") {
		t.Errorf("got %v", err)
	}
}

func TestEveryProgramIsPinned(t *testing.T) {
	p := &provider{root: filepath.Join("..", ".."), catalogue: catalogue}
	if _, err := p.lookUp(names(catalogue)[1:]); err != nil {
		t.Error(err)
	}
	for _, m := range crds {
		if _, err := pinnedVersion(p.path(m.goMod), m.module); err != nil {
			t.Error(err)
		}
	}
}

func TestNewestKubernetesIsThatOfGangwaysLibraries(t *testing.T) {
	p := &provider{root: filepath.Join("..", ".."), catalogue: withNewestKubernetes(catalogue)}
	targets, err := p.lookUp([]string{"kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubectl", "kubelet"})
	if err != nil {
		t.Fatal(err)
	}
	want := strings.Replace(versions(t, "../../go.mod")["k8s.io/api"], "v0.", "v1.", 1)
	for _, target := range targets {
		if target.version != want {
			t.Errorf("got %s, want %s", target, want)
		}
	}
}

// A package that Gangway and the programs of the cluster use is compiled once only if its module has the
// same version for all of them. Volcano does not compile with the newest Kubernetes and Prometheus clients.
func TestClusterModulesHaveGangwaysVersions(t *testing.T) {
	gangway := versions(t, "../../go.mod")
	olderInVolcano := []string{"k8s.io/", "sigs.k8s.io/controller-runtime", "github.com/prometheus/client_golang"}
	for module, except := range map[string][]string{"cluster": nil, "cert-manager": nil, "../chart": nil, "volcano": olderInVolcano} {
		shared := 0
		for path, version := range versions(t, "../tools/"+module+"/go.mod") {
			want, ok := gangway[path]
			if !ok || slices.ContainsFunc(except, func(prefix string) bool { return strings.HasPrefix(path, prefix) }) {
				continue
			}
			shared++
			if version != want {
				t.Errorf("hack/tools/%s has %s %s, but Gangway has %s; run in that folder: go get %[2]s@%[4]s && go mod tidy, and first exclude a later version that the tool requires", module, path, version, want)
			}
		}
		if shared < 40 {
			t.Errorf("hack/tools/%s shares only %d modules with Gangway", module, shared)
		}
	}
}

// versions returns the version of each module that a go.mod names, and its replacement: with -trimpath, both count.
func versions(t *testing.T, goMod string) map[string]string {
	t.Helper()
	b, err := os.ReadFile(goMod)
	if err != nil {
		t.Fatal(err)
	}
	f, err := modfile.Parse(goMod, b, nil)
	if err != nil {
		t.Fatal(err)
	}
	all := map[string]string{}
	for _, r := range f.Require {
		all[r.Mod.Path] = r.Mod.Version
	}
	for _, r := range f.Replace {
		if required, ok := all[r.Old.Path]; ok && required != r.New.Version {
			all[r.Old.Path] += " => " + r.New.Version
		}
	}
	return all
}
