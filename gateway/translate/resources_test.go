package translate

import (
	"testing"

	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/translate/internal/translatetest"
)

// readResources reads the objects of files.
func readResources(t testing.TB, files ...string) *input.Resources {
	t.Helper()
	return translatetest.Read(t, files...)
}

// work returns how many results a translation computes, together with its Result.
func (t *Translator) work(r *input.Resources) (*Result, int) {
	before := t.cluster.Graph.Computed()
	result := t.Translate(r)
	return result, t.cluster.Graph.Computed() - before
}
