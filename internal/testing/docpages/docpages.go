// Package docpages reads the manual's pages, for tests that compare the documentation with the code.
package docpages

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// Page is one Markdown page of the manual.
type Page struct {
	// Path is relative to the docs directory, such as guide/keys.md.
	Path string
	Text string
}

// IsReference reports whether the page is a reference page, as opposed to a part of the guide or a recipe.
func (p Page) IsReference() bool { return path.Dir(p.Path) == "." }

// Pages returns the guide, the recipes and the reference pages. It skips the directories of generated pages.
func Pages(t testing.TB) (pages []Page) {
	t.Helper()
	root, err := gangwaytesting.Root()
	if err != nil {
		t.Fatal(err)
	}
	docs := os.DirFS(filepath.Join(root, "docs"))
	for _, pattern := range []string{"guide/*.md", "recipes/*.md", "*.md"} {
		files, _ := fs.Glob(docs, pattern) // The patterns are valid.
		if len(files) == 0 {
			t.Fatalf("no page matches docs/%s", pattern)
		}
		for _, file := range files {
			text, err := fs.ReadFile(docs, file)
			if err != nil {
				t.Fatal(err)
			}
			pages = append(pages, Page{Path: file, Text: string(text)})
		}
	}
	return pages
}
