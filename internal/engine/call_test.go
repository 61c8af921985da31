package engine

import (
	"os"
	"strings"
	"testing"
)

// A test in e2e/engines keeps the list equal to the flags of the real vLLM.
func TestNoFlagOfVLLMIsTakenForAnother(t *testing.T) {
	list, err := os.ReadFile("../../e2e/modelserver/flags.txt")
	if err != nil {
		t.Fatal(err)
	}
	flags := strings.Fields(string(list))
	for _, written := range flags {
		for _, name := range flags {
			if got := matchesFlag(written, []string{name}); got != (written == name) {
				t.Errorf("%s is taken for %s: %t; update completeFlags", written, name, got)
			}
		}
	}
	if !matchesFlag("--tokenizer-m", []string{"--tokenizer-mode"}) {
		t.Error("an abbreviation is not recognized")
	}
}
