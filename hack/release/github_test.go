package main

import (
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
)

// mockGitHub serves the parts of GitHub's API that create one release in team/fork.
type mockGitHub struct {
	mu      sync.Mutex
	release struct {
		ID         int    `json:"id"`
		Name       string `json:"name"`
		Tag        string `json:"tag_name"`
		Body       string `json:"body"`
		Draft      bool   `json:"draft"`
		Prerelease bool   `json:"prerelease"`
	}
	files map[string]string
	// failingFile is the name of a file whose upload fails.
	failingFile string
}

func startGitHub(t *testing.T) *mockGitHub {
	g := &mockGitHub{files: map[string]string{}}
	const releases = "/repos/team/fork/releases"
	mux := http.NewServeMux()
	handle := func(pattern string, handler func(*http.Request) (status int, response any)) {
		mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
			g.mu.Lock()
			defer g.mu.Unlock()
			status, response := handler(r)
			w.WriteHeader(status)
			_ = json.NewEncoder(w).Encode(response) // GoReleaser reports an incomplete response.
		})
	}
	edit := func(r *http.Request) (int, any) {
		if err := json.NewDecoder(r.Body).Decode(&g.release); err != nil {
			return http.StatusBadRequest, nil
		}
		return http.StatusOK, g.release
	}
	handle("GET "+releases, func(*http.Request) (int, any) { return http.StatusOK, []any{g.release} })
	handle("POST "+releases, func(r *http.Request) (int, any) {
		if g.release.ID != 0 {
			return http.StatusUnprocessableEntity, nil
		}
		g.release.ID = 1
		return edit(r)
	})
	handle("PATCH "+releases+"/1", edit)
	handle("POST "+releases+"/1/assets", func(r *http.Request) (int, any) {
		name := r.URL.Query().Get("name")
		content, err := io.ReadAll(r.Body)
		if err != nil || name == g.failingFile {
			return http.StatusBadGateway, nil
		}
		g.files[name] = string(content)
		return http.StatusCreated, nil
	})
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	t.Setenv("GITHUB_API_URL", server.URL)
	t.Setenv("GITHUB_UPLOAD_URL", server.URL)
	t.Setenv("GITHUB_TOKEN", "test")
	return g
}

func TestASecondRunCompletesTheDraftOnGitHub(t *testing.T) {
	for version, isPrerelease := range map[string]bool{"v0.1.0": false, "v0.1.0-rc.1": true} {
		t.Run(version, func(t *testing.T) {
			tinyGangway(t)
			g := startGitHub(t)
			r := release{source: source{version: version, commit: shell(t, "git rev-parse HEAD")}, github: "team/fork"}
			var err error
			r.image, r.chart, err = registryTags("registry.example/team", version)
			must(t, err)
			upload := func(content string) error {
				return uploadToGitHub(t.Context(), r, []file{{name: "install.yaml", content: []byte(content)}}, t.Output())
			}

			g.failingFile = "install.yaml"
			wantError(t, upload("first"), "run the command again")
			if !g.release.Draft {
				t.Errorf("the incomplete release is no draft: %+v", g.release)
			}

			g.failingFile = ""
			must(t, upload("first"))
			if got := g.release; got.Draft || got.Prerelease != isPrerelease || got.Tag != version || !strings.Contains(got.Body, releaseNotes(r)) {
				t.Errorf("the complete release is %+v", got)
			}
			wantEqual(t, slices.Sorted(maps.Keys(g.files)), checksumsFile, "install.yaml")

			if err := upload("second"); err == nil || g.files["install.yaml"] != "first" {
				t.Errorf("another run ended with %v, and the published file contains %q", err, g.files["install.yaml"])
			}
		})
	}
}

func TestGitHubSettingsAreCheckedBeforeTheBuild(t *testing.T) {
	newRepository(t, t.TempDir())
	t.Setenv("GITHUB_TOKEN", "")
	for github, want := range map[string]string{"fork": `GITHUB "fork" is invalid`, "team/fork": "GITHUB_TOKEN is not set"} {
		wantError(t, run(t.Context(), options{publish: true, platforms: platforms, github: github}, io.Discard), want)
	}
}
