package webhooks

import (
	"bytes"
	"fmt"
	"os"
	"strings"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/webhooks/internal/authwarnings"
	"github.com/gangway-serving/gangway/webhooks/mutating"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

const docs = "../docs/admission.md"

// TestDocs checks that the documentation lists every rule of the code.
func TestDocs(t *testing.T) {
	const begin, end = "<!-- rules: begin -->\n", "<!-- rules: end -->\n"
	page, err := os.ReadFile(docs)
	if err != nil {
		t.Fatal(err)
	}
	before, rest, ok := bytes.Cut(page, []byte(begin))
	_, after, ok2 := bytes.Cut(rest, []byte(end))
	if !ok || !ok2 {
		t.Fatalf("%s does not contain the markers %q and %q", docs, begin, end)
	}
	var b bytes.Buffer
	b.Write(before)
	b.WriteString(begin)
	writeRules(&b)
	b.WriteString(end)
	b.Write(after)
	gangwaytesting.Golden(t, docs, b.Bytes())
}

func writeRules(b *bytes.Buffer) {
	table := func(title string, effect validating.Effect) {
		fmt.Fprintf(b, "\n### %s\n\n| rule | field | description | example violation |\n|---|---|---|---|\n", title)
		for _, r := range append(validating.Rules(), authwarnings.Rules()...) {
			if r.Effect == effect {
				row(b, r.ID, r.Field, r.Requirement, r.Example)
			}
		}
	}
	table("Rejected", validating.Rejects)
	table("Accepted with a warning", validating.Warns)
	b.WriteString("\n### Rejected Pods\n\n| rule | field | description | example violation |\n|---|---|---|---|\n")
	for _, r := range mutating.Rules() {
		row(b, r.ID, r.Field, r.Requirement, r.Example)
	}
	b.WriteString("\n")
}

func row(b *bytes.Buffer, cells ...string) {
	for i, c := range cells {
		switch c = strings.ReplaceAll(c, "|", `\|`); i {
		case 0, 1:
			c = "`" + c + "`"
		default:
			c = strings.NewReplacer("<", "&lt;", "*", `\*`).Replace(c)
		}
		b.WriteString("| " + c + " ")
	}
	b.WriteString("|\n")
}
