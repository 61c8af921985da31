package hub

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func folderWith(t *testing.T, files map[string]string) string {
	t.Helper()
	path := t.TempDir()
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(path, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return path
}

func TestFilesAsPeopleSaveThem(t *testing.T) {
	const config, template = "{\r\n\t\"limit\": [NaN, -Infinity, Infinity],\r\n\t\"layers\": 2\r\n}\r\n", "<｜tool｜>"
	for name, e := range map[string]encoding.Encoding{
		"UTF-8": unicode.UTF8, "UTF-8 with a mark": unicode.UTF8BOM,
		"UTF-16 of PowerShell": unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), "UTF-16BE": unicode.UTF16(unicode.BigEndian, unicode.UseBOM),
	} {
		savedConfig, _ := e.NewEncoder().String(config)
		savedTemplate, _ := e.NewEncoder().String(template)
		r, err := ReadFolder(folderWith(t, map[string]string{"config.json": savedConfig, "chat_template.jinja": savedTemplate}))
		if err != nil || r.Config.Get("layers").Int() != 2 || r.ChatTemplate != template {
			t.Errorf("%s: got %+v, %v", name, r, err)
		}
	}
	for text, want := range map[string]string{
		"":                     "not valid JSON (line 1)",
		"{\n\"a\": 1,\n}":      "not valid JSON (line 3)",
		"{\x00}\x00":           "not valid JSON (line 1)",
		"{'a': True}":          "not valid JSON (line 1)",
		"<!doctype html>\x1b[": "not valid JSON (line 1)",
		"[1]":                  "not a JSON object",
	} {
		_, err := ReadFolder(folderWith(t, map[string]string{"config.json": text}))
		wantError(t, err, `config.json" is `+want+": correct it")
	}
}

func TestSizesInAFolder(t *testing.T) {
	const index = "model.safetensors.index.json"
	const shards = `{"metadata": {"total_size": 900}, "weight_map": {"a": "a.safetensors", "b": "b.safetensors"}}`
	for name, tt := range map[string]struct {
		files map[string]string
		want  int64
	}{
		"all shards":          {map[string]string{index: shards, "a.safetensors": "12", "b.safetensors": "345", "._a.safetensors": "of macOS"}, 5},
		"only the index":      {map[string]string{index: shards}, 900},
		"a part":              {map[string]string{index: shards, "a.safetensors": "12"}, 900},
		"a part and no index": {map[string]string{"model-00001-of-00002.safetensors": "12"}, 0},
		"a clone without LFS": {map[string]string{"model.safetensors": "version https://git-lfs.github.com/spec/v1\noid sha256:00\nsize 700\n"}, 700},
	} {
		tt.files["config.json"] = "{}"
		// Hugging Face's cache has a link for each file.
		blobs, snapshot := folderWith(t, tt.files), t.TempDir()
		for file := range tt.files {
			if err := os.Symlink(filepath.Join(blobs, file), filepath.Join(snapshot, file)); err != nil {
				t.Fatal(err)
			}
		}
		r, err := ReadFolder(snapshot)
		if err != nil {
			t.Fatal(err)
		}
		var total int64
		for file, size := range r.Files {
			if strings.HasSuffix(file, ".safetensors") {
				total += size
			}
		}
		if err := gangwaytesting.Equal(tt.want, total); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestErrorNamesTheFileOfTheHub(t *testing.T) {
	for _, file := range []string{"config.json", "tokenizer_config.json", "chat_template.jinja"} {
		for want, status := range map[string]int{"status 500": http.StatusInternalServerError, "accept the model's terms": http.StatusForbidden, "is not valid JSON": http.StatusOK} {
			if status == http.StatusOK && file == TemplateFile {
				continue // Any text is a template.
			}
			endpoint := serve(t, func(w http.ResponseWriter, r *http.Request) {
				if strings.HasSuffix(r.URL.Path, "/"+file) {
					w.WriteHeader(status)
					return
				}
				fmt.Fprintf(w, `{"sha": "%040d", "siblings": [{"rfilename": "config.json", "size": 1}, {"rfilename": %q}]}`, 0, file)
			})
			_, err := hubAt(t, endpoint, token).Read(t.Context(), name)
			wantError(t, err, file+" of org/model")
			wantError(t, err, want)
		}
	}
}
