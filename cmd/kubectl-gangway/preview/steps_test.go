package preview

import (
	"testing"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/forecast"
)

func TestOneUpdatedPodGroupIsSingular(t *testing.T) {
	f := &forecast.Forecast{Steps: []forecast.Step{{Writes: []forecast.Write{{Verb: action.Update, Kind: "PodGroup", Name: "m-0"}}}}}
	if got, want := otherWrites(f, false), "1 PodGroup updated"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
