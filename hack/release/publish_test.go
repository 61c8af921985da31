package main

import (
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/registry"
	"github.com/google/go-containerregistry/pkg/v1/remote"
)

func TestPublish(t *testing.T) {
	const version = "v0.9.0-rc.1"
	tinyGangway(t)
	// A worktree, a second tag and an ignored file must not change what is published.
	worktree := t.TempDir()
	shell(t, "git tag -a -m candidate "+version+"; git tag v0.9.0; git worktree add --detach "+worktree+"; git commit --allow-empty -m later")
	t.Chdir(worktree)
	shell(t, "touch charts/gangway/ignored.out")
	server := startRegistry(t)
	o := options{publish: true, version: version, registry: server.host + "/team", platforms: "linux/amd64,linux/arm64"}

	server.refusesCharts.Store(true)
	wantError(t, run(t.Context(), o, t.Output()), "run the command again")
	server.refusesCharts.Store(false)
	must(t, run(t.Context(), o, io.Discard))

	tag, err := name.NewTag(o.registry + "/gangway:" + version)
	must(t, err)
	index, err := remote.Index(tag)
	must(t, err)
	digest, err := index.Digest()
	must(t, err)
	image := o.registry + "/gangway@" + digest.String()

	t.Run("image", func(t *testing.T) {
		manifest, err := index.IndexManifest()
		must(t, err)
		got := []string{manifest.Annotations["org.opencontainers.image.version"], manifest.Annotations["org.opencontainers.image.revision"]}
		for _, m := range manifest.Manifests {
			got = append(got, m.Platform.String())
		}
		wantEqual(t, got, version, shell(t, "git rev-parse HEAD"), "linux/amd64", "linux/arm64")
	})

	t.Run("chart", func(t *testing.T) {
		other := "sha256:" + strings.Repeat("0", 64)
		for values, want := range map[string]string{
			"":                                 image,
			"image.tag=fix":                    o.registry + "/gangway:fix",
			"image.digest=" + other:            o.registry + "/gangway@" + other,
			"image.registry=r.example":         "r.example/gangway:" + version,
			"image.repository=r.example/a/own": "r.example/a/own:" + version,
			"image.repository=own,image.tag=a": "own:a",
		} {
			objects := execute(t, "helm", "template", "oci://"+o.registry+"/charts/gangway", "--version=0.9.0-rc.1", "--plain-http",
				"--set=gateway.enabled=true,"+values)
			wantEqual(t, imagesIn(objects), want, want)
		}
		if files := shell(t, "tar -tf dist/release/*.tgz"); strings.Contains(files, "ignored.out") {
			t.Errorf("the chart has a file that Git ignores:\n%s", files)
		}
	})

	t.Run("files", func(t *testing.T) {
		t.Chdir(dist)
		want := []string{"gangway-0.9.0-rc.1.tgz", "gangway.yaml", "install.yaml"}
		for _, pattern := range []string{"gangway_%s.cdx.json", "gangway-gateway_%s.cdx.json", "gangway-proxy_%s.cdx.json", "kubectl-gangway_%s.tar.gz"} {
			want = append(want, fmt.Sprintf(pattern, version+"_linux_amd64"), fmt.Sprintf(pattern, version+"_linux_arm64"))
		}
		slices.Sort(want)
		wantEqual(t, strings.Fields(shell(t, "sha256sum -c checksums.txt | cut -d: -f1 | LC_ALL=C sort")), want...)
		wantEqual(t, imagesIn(shell(t, "cat install.yaml")), image)
		wantEqual(t, strings.Fields(shell(t, "grep -m1 ^kind: install.yaml")), "kind:", "Namespace")
	})

	t.Run("subjects of the attestation", func(t *testing.T) {
		chart, err := name.NewTag(o.registry + "/charts/gangway:0.9.0-rc.1")
		must(t, err)
		manifest, err := remote.Head(chart)
		must(t, err)
		want := append(strings.Split(shell(t, "cd "+dist+" && sha256sum *"), "\n"),
			digest.Hex+"  "+o.registry+"/gangway", manifest.Digest.Hex+"  "+o.registry+"/charts/gangway")
		got := strings.Split(shell(t, "cat "+subjectsFile), "\n")
		wantEqual(t, slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(want))...)
	})

	pushed := server.manifests.Load()
	t.Run("another run gives the same files", func(t *testing.T) {
		before := shell(t, "cat dist/release/checksums.txt; rm -r dist")
		must(t, run(t.Context(), o, io.Discard))
		wantEqual(t, []string{shell(t, "cat dist/release/checksums.txt")}, before)
	})
	t.Run("a moved tag is refused", func(t *testing.T) {
		shell(t, "git commit --allow-empty -m fix; git tag --force "+version)
		wantError(t, run(t.Context(), o, io.Discard), "is already published as "+digest.String())
	})
	if more := server.manifests.Load() - pushed; more != 0 {
		t.Errorf("%d manifests were pushed after the release was complete", more)
	}
}

// The repository has no code, so a build would fail with another error.
func TestPublishRefusesBeforeTheBuild(t *testing.T) {
	locked := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("WWW-Authenticate", `Basic realm="test"`)
		w.WriteHeader(http.StatusUnauthorized)
	}))
	defer locked.Close()
	host := locked.Listener.Addr().String()
	for _, tt := range []struct{ prepare, version, platforms, want string }{
		{"", "", platforms, "has no tag"},
		{"git tag 0.1.0", "", platforms, `the tag "0.1.0" is invalid`},
		{"git tag v0.1", "", platforms, `the tag "v0.1" is invalid`},
		{"git tag v0.1.0+a", "", platforms, `the tag "v0.1.0+a" is invalid`},
		{"git tag v0.1.0; git tag v0.2.0", "", platforms, "choose one with VERSION="},
		{"git tag v0.1.0; git commit --allow-empty -m later", "v0.1.0", platforms, "not a tag of the current commit"},
		{"git tag v0.1.0; touch new.go", "", platforms, "the working tree has changes"},
		{"git tag v0.1.0", "", "darwin/arm64", "the image needs Linux"},
		{"git tag v0.1.0", "", platforms, "`docker login " + host + "`"},
	} {
		t.Run(tt.want, func(t *testing.T) {
			newRepository(t, t.TempDir())
			shell(t, tt.prepare)
			wantError(t, run(t.Context(), options{publish: true, registry: host, version: tt.version, platforms: tt.platforms}, io.Discard), tt.want)
		})
	}
}

func TestRegistryTags(t *testing.T) {
	image, chart, err := registryTags("r.example:5000/team/", "v0.1.0")
	must(t, err)
	wantEqual(t, []string{image.Name(), chart.Name()}, "r.example:5000/team/gangway:v0.1.0", "r.example:5000/team/charts/gangway:0.1.0")
	for _, invalid := range []string{"", "/", "team", "oci://r.example", "https://r.example", "r.example/Team", "r.example/gangway:v1", "r.example//a"} {
		_, _, err := registryTags(invalid, "v0.1.0")
		wantError(t, err, "as in REGISTRY=")
	}
}

type testRegistry struct {
	host          string
	refusesCharts atomic.Bool
	// manifests counts the pushes of manifests.
	manifests atomic.Int32
}

func startRegistry(t *testing.T) *testRegistry {
	r, handler := &testRegistry{}, registry.New(registry.Logger(log.New(io.Discard, "", 0)))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		if req.Method == http.MethodPut && strings.Contains(req.URL.Path, "/manifests/") {
			r.manifests.Add(1)
			if r.refusesCharts.Load() && strings.Contains(req.URL.Path, "/charts/") {
				http.Error(w, "quota exceeded", http.StatusForbidden)
				return
			}
		}
		handler.ServeHTTP(w, req)
	}))
	t.Cleanup(server.Close)
	r.host = server.Listener.Addr().String()
	return r
}

// tinyGangway changes to a repository with Gangway's chart and image builder, and with programs that compile in seconds.
func tinyGangway(t *testing.T) {
	t.Helper()
	dir := t.TempDir()
	must(t, os.CopyFS(dir, os.DirFS("../image/testdata/program")))
	must(t, os.CopyFS(filepath.Join(dir, "cmd", program), os.DirFS("../image/testdata/program/cmd/gangway")))
	shell(t, "tar -C ../.. -c .gitignore Dockerfile LICENSE charts config/manager hack/image hack/release | tar -x -C "+dir)
	newRepository(t, dir)
}

// newRepository changes to a folder, and commits its files. The user's settings and logins have no effect there.
func newRepository(t *testing.T, dir string) {
	t.Helper()
	t.Chdir(dir)
	settings := t.TempDir()
	for _, key := range []string{"DOCKER_CONFIG", "HELM_CONFIG_HOME", "HELM_CACHE_HOME"} {
		t.Setenv(key, settings)
	}
	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	shell(t, "git init; git config user.name test; git config user.email test; git add .; git commit --allow-empty -m first")
}

func imagesIn(objects string) (images []string) {
	for _, match := range regexp.MustCompile(`(?m)^ +image: (\S+)$`).FindAllStringSubmatch(objects, -1) {
		images = append(images, match[1])
	}
	return images
}

func shell(t *testing.T, script string) string {
	t.Helper()
	return execute(t, "bash", "-euo", "pipefail", "-c", script)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func wantError(t *testing.T, err error, want string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got the error %v, want one with %q", err, want)
	}
}

func wantEqual(t *testing.T, got []string, want ...string) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
