package manifests

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
)

func TestKustomizationDownloadsNothing(t *testing.T) {
	var requests atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		requests.Add(1)
		http.NotFound(w, r)
	}))
	defer server.Close()
	const plugin = "{apiVersion: builtin, kind: PatchTransformer, metadata: {name: p}, path: 'URL'}"
	for kustomization, isRemote := range map[string]bool{
		"resources: ['URL']":                                     true,
		"resources: [windows]":                                   true,
		"resources: [base]":                                      true,
		"components: ['URL']":                                    true,
		"patches: [{path: 'URL'}]":                               true,
		"openapi: {path: 'URL'}":                                 true,
		"configMapGenerator: [{name: a, files: ['key=URL']}]":    true,
		"transformers: [plugin.yaml]":                            true,
		`transformers: ["` + plugin + `"]`:                       true,
		"configMapGenerator: [{name: a, literals: ['u=URL']}]":   false,
		"{resources: [map.yaml], commonAnnotations: {u: 'URL'}}": false,
	} {
		dir := t.TempDir()
		for name, text := range map[string]string{
			"kustomization.yaml":         kustomization,
			"base/kustomization.yaml":    "resources: ['URL']",
			"windows/kustomization.yaml": "resources: ['URL']",
			"plugin.yaml":                plugin,
			"map.yaml":                   "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {path: 'URL'}}",
		} {
			file := filepath.Join(dir, name)
			if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
				t.Fatal(err)
			}
			text = strings.ReplaceAll(text, "URL", server.URL+"/org/repo")
			if strings.HasPrefix(name, "windows") {
				text = "\xfe\xff" + strings.ReplaceAll(text+"\r\n\r", "", "\x00") + "\n" // UTF-16
			}
			if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		_, _, err := ReadDir(dir, true)
		if isRefused := err != nil && strings.Contains(err.Error(), "run kubectl kustomize"); isRefused != isRemote || !isRemote && err != nil {
			t.Errorf("%s: got the error %v", kustomization, err)
		}
		if n := requests.Swap(0); n > 0 {
			t.Errorf("%s: %d requests were sent", kustomization, n)
		}
	}
}

func TestShortFormsOfRepositoriesAreRemote(t *testing.T) {
	for reference, isRemote := range map[string]bool{
		"github.com/org/repo//base": true, "git@git.example:org/repo": true, "git::ssh://git.example/repo": true, "../base": false, "models/a@1.yaml": false,
	} {
		if got := remoteInFile([]byte("resources: ['"+reference+"']"), true); (got != "") != isRemote {
			t.Errorf("%s: got %q", reference, got)
		}
	}
}
