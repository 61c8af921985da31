package features

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/gateway-api/pkg/features"
	"sigs.k8s.io/yaml"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// docs/conformance/README.md has a table of the features. Run this test with -update to write it.
func TestDocumentationIsUpToDate(t *testing.T) {
	root, err := gangwaytesting.Root()
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(root, "docs/conformance/README.md")
	page, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	const heading = "| resource | supported | not supported |\n|---|---|---|\n"
	before, rest, found := strings.Cut(string(page), heading)
	_, after, ends := strings.Cut("\n"+rest, "\n\n")
	if !found || !ends {
		t.Fatalf("the page has no table %q", heading)
	}
	// The tests of the translation check this list.
	list, err := os.ReadFile("../translate/testdata/unsupported-fields.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var fields map[string][]string
	if err := yaml.UnmarshalStrict(list, &fields); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Golden(t, file, []byte(before+heading+table(fields)+"\n"+after))
}

// table has a row for each resource with features.
func table(unsupportedFields map[string][]string) string {
	// A feature belongs to the resource with which its name begins.
	resources := []string{"Gateway", "ListenerSet", "HTTPRoute", "GRPCRoute", "TLSRoute", "TCPRoute", "UDPRoute", "BackendTLSPolicy", "ReferenceGrant"}
	all := features.SetsToNamesSet(features.AllFeatures).UnsortedList()
	slices.Sort(all)
	var rows strings.Builder
	for _, resource := range resources {
		var supported, others []string
		for _, name := range all {
			switch {
			case !strings.HasPrefix(string(name), resource):
			case slices.Contains(Supported(), name):
				supported = append(supported, "`"+string(name)+"`")
			default:
				others = append(others, "`"+string(name)+"`")
			}
		}
		for _, path := range unsupportedFields[resource] {
			others = append(others, "`"+path+"`")
		}
		fmt.Fprintf(&rows, "| %s | %s | %s |\n", resource, strings.Join(supported, ", "), strings.Join(others, ", "))
	}
	return rows.String()
}
