package vllmspec

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
)

func TestFlags(t *testing.T) {
	s := &v1alpha1.VLLMServiceSpec{ExtraArgs: strings.Fields("-tp 2 --lora_modules=a_b=c __model -tp=4 --enforce-eager")}
	want := []Flag{
		{0, "-tp", "2", []string{"-tp", "2"}},
		{2, "--lora-modules", "a_b=c", []string{"--lora_modules=a_b=c"}},
		{4, "-tp", "4", []string{"-tp=4"}},
		{5, "--enforce-eager", "", []string{"--enforce-eager"}},
	}
	if diff := cmp.Diff(want, slices.Collect(Flags(s))); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if got, _ := extraArg(s, "-tp"); got != "4" {
		t.Errorf("a repeated flag has the value %q, want the last one", got)
	}
}
