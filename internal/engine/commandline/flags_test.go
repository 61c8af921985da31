package commandline

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestFlags(t *testing.T) {
	c := Command{Words: strings.Fields("-tp 2 --lora_modules=a_b=c __model -tp=4 --enforce-eager")}
	want := []Flag{
		{0, "-tp", "2", []string{"-tp", "2"}},
		{2, "--lora-modules", "a_b=c", []string{"--lora_modules=a_b=c"}},
		{4, "-tp", "4", []string{"-tp=4"}},
		{5, "--enforce-eager", "", []string{"--enforce-eager"}},
	}
	if diff := cmp.Diff(want, slices.Collect(c.Flags())); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if got, _ := c.Value("-tp"); got != "4" {
		t.Errorf("a repeated flag has the value %q, want the last one", got)
	}
}
