package compatibility

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
)

// find returns the first group of each match in a file.
func (s source) find(file, pattern string) ([]string, error) {
	text, err := os.ReadFile(s.path(file))
	var found []string
	for _, m := range regexp.MustCompile("(?m)"+pattern).FindAllSubmatch(text, -1) {
		found = append(found, string(m[1]))
	}
	return found, err
}

func (s source) makeTargets() ([]string, error) {
	included, err := fs.Glob(os.DirFS(string(s)), "hack/make/*.mk")
	if err != nil {
		return nil, err
	}
	var targets []string
	for _, file := range append(included, "Makefile") {
		rules, err := s.find(file, `^([a-z][a-z0-9 -]*):(?: |$)`)
		if err != nil {
			return nil, err
		}
		targets = append(targets, strings.Fields(strings.Join(rules, " "))...)
	}
	return targets, nil
}

// contributorPages describe the project's own tools, which can change freely.
var contributorPages = []string{"docs/architecture.md", "docs/benchmarks.md", "docs/testing.md"}

// documentedTargets keeps the make targets that the README or the manual tells users to run.
func (s source) documentedTargets(targets []string) ([]string, error) {
	pages := []string{"README.md"}
	err := fs.WalkDir(os.DirFS(string(s)), "docs", func(file string, _ fs.DirEntry, err error) error {
		if strings.HasSuffix(file, ".md") && !strings.Contains(file, "/.") && !slices.Contains(contributorPages, file) {
			pages = append(pages, file)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	var shown []string
	for _, page := range pages {
		found, err := s.find(page, `\bmake ([a-z][a-z0-9-]*)`)
		if err != nil {
			return nil, err
		}
		shown = append(shown, found...)
	}
	return slices.DeleteFunc(targets, func(target string) bool { return !slices.Contains(shown, target) }), nil
}

// webhookPaths lists the paths that the webhook configurations of a release still call during an upgrade.
func (s source) webhookPaths() ([]string, error) {
	return s.find("config/webhook/manifests.yaml", `^ +path: (/\S+)$`)
}

// metrics lists names, types and labels. The tests of each program compare the page with what it exports.
func (s source) metrics() ([]string, error) {
	rows, err := s.find("docs/metrics.md", "^\\| (`\\w+` \\| (?:gauge|counter|histogram|summary) \\|[^|]*)\\|")
	var lines []string
	for _, row := range rows {
		words := strings.FieldsFunc(row, func(r rune) bool { return strings.ContainsRune("`|, ", r) })
		lines = append(lines, words[0]+" is a "+words[1])
		for _, label := range words[2:] {
			lines = append(lines, words[0]+" has the label "+label)
		}
	}
	return lines, err
}

// valueSchema is the part of a JSON schema that the chart uses.
type valueSchema struct {
	Type       any
	Enum       []any
	Pattern    string
	Minimum    *float64
	Maximum    *float64
	Properties map[string]valueSchema
	Items      *valueSchema
}

// chartValues lists what the schema of the chart accepts. Helm rejects all other values.
func (s source) chartValues() ([]string, error) {
	text, err := os.ReadFile(s.path("charts/gangway/values.schema.json"))
	if err != nil {
		return nil, err
	}
	var schema valueSchema
	if err := json.Unmarshal(text, &schema); err != nil {
		return nil, fmt.Errorf("read the schema of the chart: %w", err)
	}
	return schema.lines("values"), nil
}

func (v valueSchema) lines(path string) []string {
	var limits string
	if v.Pattern != "" {
		limits += " like " + v.Pattern
	}
	if v.Minimum != nil {
		limits += fmt.Sprint(" from ", *v.Minimum)
	}
	if v.Maximum != nil {
		limits += fmt.Sprint(" to ", *v.Maximum)
	}
	accepted, several := v.Type.([]any)
	switch {
	case v.Enum != nil:
		accepted = v.Enum
	case v.Type == nil:
		accepted = []any{"any"}
	case !several:
		accepted = []any{v.Type}
	}
	var lines []string
	for _, a := range accepted {
		lines = append(lines, fmt.Sprintf("%s: %q%s", path, fmt.Sprint(a), limits))
	}
	for name, property := range v.Properties {
		lines = append(lines, property.lines(path+"."+name)...)
	}
	if v.Items != nil {
		lines = append(lines, v.Items.lines(path+"[]")...)
	}
	return lines
}
