package infra

import (
	"errors"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// TestDocumentedParameters checks the table in docs/gateway.md: its keys, defaults and examples, and all other values.
func TestDocumentedParameters(t *testing.T) {
	page, err := os.ReadFile("../../docs/gateway.md")
	if err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(string(page), "| key | description | default | limits | example |\n")
	table, _, _ = strings.Cut(table, "\n\n")
	code := regexp.MustCompile("`(.+?)`")

	documented := map[string]string{} // default values by key
	for _, row := range strings.Split(table, "\n")[1:] {
		cells := strings.Split(row, "|")
		key := strings.Trim(cells[1], " `")
		documented[key] = ""
		if value := code.FindStringSubmatch(cells[3]); value != nil {
			documented[key] = value[1]
		}
		for _, value := range code.FindAllStringSubmatch(strings.Join(cells[3:], " "), -1) {
			data := map[string]string{keyImage: "registry.example/gangway:v1"}
			if _, needsEndpoint := auditSettings[key]; needsEndpoint {
				data[keyAuditEndpoint] = collector
			}
			data[key] = value[1]
			if _, errs := ParseParameters(data, defaults); len(errs) > 0 {
				t.Errorf("the value %q of %s in docs/gateway.md is invalid: %v", value[1], key, errs.ToAggregate())
			}
		}
	}
	if diff := cmp.Diff(slices.Sorted(maps.Keys(classKeys())), slices.Sorted(maps.Keys(documented))); diff != "" {
		t.Errorf("keys in docs/gateway.md (-want +got):\n%s", diff)
	}
	maps.DeleteFunc(documented, func(_, value string) bool { return value == "" }) // These defaults are not those of this package.
	got, errs := ParseParameters(documented, defaults)
	if diff := cmp.Diff(defaults, got); diff != "" || len(errs) > 0 {
		t.Errorf("defaults in docs/gateway.md (-want +got):\n%s%v", diff, errs.ToAggregate())
	}
}

// The chart refuses a key that is not in this file.
func TestChartKnowsAllParameters(t *testing.T) {
	list := "# The keys of gateway.parameters. Written by: go test ./gateway/infra -run TestChartKnowsAllParameters -update\n"
	for _, key := range slices.Sorted(maps.Keys(classKeys())) {
		list += "- " + key + "\n"
	}
	gangwaytesting.Golden(t, "../../charts/gangway/gateway-parameters.yaml", []byte(list))
}

// The API server replaces a part of a character. Then the status would differ from what is written, and be written again.
func TestNotesHaveCompleteCharacters(t *testing.T) {
	if got := eventNote(errors.New(strings.Repeat("é", 1024))); !utf8.ValidString(got) || len(got) > 1024 {
		t.Errorf("%d bytes, which end with %q", len(got), got[len(got)-6:])
	}
}
