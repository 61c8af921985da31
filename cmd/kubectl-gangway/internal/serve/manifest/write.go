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

// YAML returns the ModelServing's manifest. The same text is printed by --dry-run and applied to the cluster.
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

// Workers returns the number of worker Pods in a replica, which excludes the entry Pod.
func (c *Choices) Workers() int { return c.Layout.Nodes - 1 }

// GPUsOfPod returns the number of GPUs that each Pod requests.
func (c *Choices) GPUsOfPod() int { return c.Layout.GPUs / c.Layout.Nodes }

// plain matches strings whose characters need no quoting in YAML, even inside brackets or braces.
var plain = regexp.MustCompile(`^(--)?[\w/][-\w./=@]*(:[-\w./=@]+)*$`)

// scalar formats a value as a YAML string, quoting it if necessary. It can use Go's quoting, because Go's escapes are a
// subset of YAML's.
func scalar(value any) string {
	text := fmt.Sprint(value)
	var parsed any
	if plain.MatchString(text) && yaml.Unmarshal([]byte(text), &parsed) == nil && parsed == text {
		return text
	}
	return strconv.QuoteToASCII(text)
}

// indent indents each line of text by width spaces, for use in a YAML block scalar.
func indent(width int, text string) string {
	prefix := strings.Repeat(" ", width)
	return prefix + strings.ReplaceAll(text, "\n", "\n"+prefix)
}

const commentWidth = 120

// comment formats text as an indented YAML comment, wrapped at commentWidth. Line breaks and unprintable characters are
// replaced, so the text cannot break out of the comment.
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
