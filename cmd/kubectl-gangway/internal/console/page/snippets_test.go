package page

import (
	"bytes"
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestANameStaysTextInAShell(t *testing.T) {
	const name = `it's "$(echo x)"; a`
	curlLines := clientSnippets("https://llm.example.com", name)[0].Text
	out, err := exec.CommandContext(t.Context(), "bash", "-c", `curl() { printf %s "${@: -1}"; }; `+curlLines).Output()
	var body struct{ Model string }
	if err = errors.Join(err, json.Unmarshal(out, &body)); err != nil || body.Model != name {
		t.Errorf("curl sends %s: %v", out, err)
	}
}

// The tests with real agents run the page, so the snippets must not differ from it.
func TestSettingsAreThoseOfThePageOnClients(t *testing.T) {
	root, err := gangwaytesting.Root()
	if err != nil {
		t.Fatal(err)
	}
	page, err := os.ReadFile(filepath.Join(root, "docs/guide/clients.md"))
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range clientSnippets("http://llm.default.internal:8080", "chat")[1:] {
		for _, word := range strings.FieldsFunc(s.Text, func(r rune) bool { return strings.ContainsRune(" \n(){}", r) }) {
			if !bytes.Contains(page, []byte(word)) {
				t.Errorf("%s has %s, which the page lacks", s.Title, word)
			}
		}
	}
}
