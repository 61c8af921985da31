package manifest

import (
	"bytes"
	"embed"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"text/template"

	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/internal/words"
)

//go:embed *.tmpl
var files embed.FS

var templates = template.Must(template.New("").Funcs(template.FuncMap{"q": scalar, "comment": comment, "indent": indent}).ParseFS(files, "*.tmpl"))

// YAML returns the manifest. It is both what --dry-run prints and what is applied.
func (c *Choices) YAML() ([]byte, error) { return c.write("modelserving.tmpl") }

// ClaimTemplateYAML returns the manifest of the ResourceClaimTemplate, or nil if the Pods do not use DRA.
func (c *Choices) ClaimTemplateYAML() ([]byte, error) {
	if !c.Layout.Pool.UsesDRA() {
		return nil, nil
	}
	return c.write("claimtemplate.tmpl")
}

func (c *Choices) write(file string) ([]byte, error) {
	var out bytes.Buffer
	if err := templates.ExecuteTemplate(&out, file, c); err != nil {
		return nil, fmt.Errorf("write the manifest: %w", err)
	}
	return out.Bytes(), nil
}

// Workers returns the number of Pods of a replica beside its entry.
func (c *Choices) Workers() int { return c.Layout.Nodes - 1 }

// GPUsOfPod returns what each Pod requests.
func (c *Choices) GPUsOfPod() int { return c.Layout.GPUs / c.Layout.Nodes }

// plain matches the texts that need no quotes, also within brackets.
var plain = regexp.MustCompile(`^(--)?[\w/][-\w./=@]*(:[-\w./=@]+)*$`)

// scalar returns a value as a YAML string. Go's escapes are a subset of YAML's.
func scalar(value any) string {
	text := fmt.Sprint(value)
	var parsed any
	if plain.MatchString(text) && yaml.Unmarshal([]byte(text), &parsed) == nil && parsed == text {
		return text
	}
	return strconv.QuoteToASCII(text)
}

// indent returns the lines of a block scalar.
func indent(width int, text string) string {
	prefix := strings.Repeat(" ", width)
	return prefix + strings.ReplaceAll(text, "\n", "\n"+prefix)
}

const commentWidth = 120

// comment returns indented lines of comment. No character of the text can end them.
func comment(indent int, text string) string {
	prefix := strings.Repeat(" ", indent) + "#"
	lines := []string{prefix}
	for word := range strings.FieldsSeq(words.Printable(text)) {
		if last := lines[len(lines)-1]; last != prefix && len(last)+1+len(word) > commentWidth {
			lines = append(lines, prefix)
		}
		lines[len(lines)-1] += " " + word
	}
	return strings.Join(lines, "\n")
}
