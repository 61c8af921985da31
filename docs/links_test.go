package docs

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

var (
	link     = regexp.MustCompile(`\]\(([^)\s]+)\)`)
	heading  = regexp.MustCompile(`(?m)^#+ (.+)$`)
	code     = regexp.MustCompile("(?s)```.*?```|`[^`\n]*`")
	mention  = regexp.MustCompile(`docs/[\w/-]+\.md`)
	noAnchor = regexp.MustCompile(`[^\w\- ]`)
)

// TestLinks checks that the files and headings exist to which the documentation refers, and the pages that
// Go code mentions, for example in messages.
func TestLinks(t *testing.T) {
	repository := os.DirFS("..")
	found := 0
	err := fs.WalkDir(repository, ".", func(file string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() && (strings.HasPrefix(entry.Name(), ".") && file != "." || entry.Name() == "node_modules" || slices.Contains([]string{"bin", "dist"}, file)) {
			return fs.SkipDir
		}
		extension := filepath.Ext(file)
		if entry.IsDir() || extension != ".md" && extension != ".go" {
			return nil
		}
		text, err := fs.ReadFile(repository, file)
		if err != nil {
			return err
		}
		if extension == ".go" {
			for _, page := range mention.FindAllString(string(text), -1) {
				if _, err := fs.Stat(repository, page); err != nil {
					t.Errorf("%s mentions %s, which does not exist", file, page)
				}
			}
			return nil
		}
		for _, match := range link.FindAllSubmatch(code.ReplaceAll(text, nil), -1) {
			target := string(match[1])
			if strings.Contains(target, "://") {
				continue
			}
			found++
			page, anchor, _ := strings.Cut(target, "#")
			if page = path.Join(path.Dir(file), page); strings.HasPrefix(target, "#") {
				page = file
			}
			if _, err := fs.Stat(repository, page); err != nil {
				t.Errorf("%s has a link to %s, which does not exist", file, target)
			} else if anchor != "" && !slices.Contains(anchors(t, repository, page), anchor) {
				t.Errorf("%s has a link to %s, but %s has no such heading", file, target, page)
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if found < 50 {
		t.Errorf("only %d links found", found)
	}
}

// anchors returns the anchors that GitHub generates for the headings of a page.
func anchors(t *testing.T, repository fs.FS, page string) []string {
	t.Helper()
	text, err := fs.ReadFile(repository, page)
	if err != nil {
		t.Fatal(err)
	}
	var all []string
	for _, match := range heading.FindAllStringSubmatch(string(text), -1) {
		all = append(all, strings.ReplaceAll(noAnchor.ReplaceAllString(strings.ToLower(match[1]), ""), " ", "-"))
	}
	return all
}

// The website has the navigation of docs/README.md, and adds the pages of a folder with a README.md itself.
func TestAllPagesAreListed(t *testing.T) {
	for index, patterns := range map[string][]string{"README.md": {"*.md", "guides/*.md", "*/README.md"}, "../README.md": {"*.md"}} {
		text, err := os.ReadFile(index)
		if err != nil {
			t.Fatal(err)
		}
		listed := []string{"README.md"}
		for _, match := range link.FindAllStringSubmatch(string(text), -1) {
			listed = append(listed, strings.TrimPrefix(match[1], "docs/"))
		}
		for _, pattern := range patterns {
			pages, err := filepath.Glob(pattern)
			if err != nil {
				t.Fatal(err)
			}
			for _, page := range pages {
				if !slices.Contains(listed, page) {
					t.Errorf("the tables of %s have no link to %s", path.Join("docs", index), page)
				}
			}
		}
	}
}

// The table of the README has the groups of the website's navigation, with the same pages in the same order.
func TestReadmeHasTheGroupsOfTheWebsite(t *testing.T) {
	groups := func(file, prefix string, group *regexp.Regexp) []string {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		var all []string
		for _, match := range group.FindAllStringSubmatch(string(text), -1) {
			for _, target := range link.FindAllStringSubmatch(match[2], -1) {
				if page, ok := strings.CutPrefix(target[1], prefix); ok && !strings.HasPrefix(page, "../") {
					all = append(all, match[1]+": "+page)
				}
			}
		}
		return all
	}
	website := groups("README.md", "", regexp.MustCompile(`(?m)^## (.+)\n([^#]*)`))
	readme := groups("../README.md", "docs/", regexp.MustCompile(`(?m)^\| (.+?) \|(.+)$`))
	if diff := cmp.Diff(website, readme); diff != "" || len(website) == 0 {
		t.Errorf("groups of pages (-docs/README.md +README.md):\n%s", diff)
	}
}
