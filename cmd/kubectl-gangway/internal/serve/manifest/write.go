package manifest

import (
	"bytes"
	_ "embed" // For the template.
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"text/template"

	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/internal/words"
)

//go:embed modelserving.tmpl
var text string

var modelServing = template.Must(template.New("").Funcs(template.FuncMap{"q": scalar, "comment": comment}).Parse(text))

// YAML returns the manifest. It is both what --dry-run prints and what is applied.
func (c *Choices) YAML() ([]byte, error) {
	var out bytes.Buffer
	if err := modelServing.Execute(&out, c); err != nil {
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
