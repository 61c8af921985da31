package schedulers_test

import (
	"slices"
	"testing"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kubernetes"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
)

func newGang(api gang.API, name string) gang.Object {
	o := api.NewGang()
	o.SetName(name)
	return o
}

func TestGroupOf(t *testing.T) {
	for _, tc := range []struct {
		api       gang.API
		name      string
		isInGroup bool
	}{
		{volcano.API, "my-llm-12", true},
		{volcano.API, "my-llm-12-decode-0", false},
		{volcano.API, "my-llm-012", false},
		{volcano.API, "m", false},
		{kubernetes.API, "my-llm-12", true},
		{kubernetes.API, "my-llm-12-decode-0", true},
		{kueue.API, "my-llm-12.2", true},
		{kueue.API, "my-llm-stray", false},
	} {
		ordinal, ok := schedulers.GroupOf("my-llm", newGang(tc.api, tc.name))
		if ok != tc.isInGroup || ok && ordinal != 12 {
			t.Errorf("%s %q: got %d, %t, want %t for group 12", tc.api.GangKind(), tc.name, ordinal, ok, tc.isInGroup)
		}
	}
}

func TestCompareSortsTheMainGangFirst(t *testing.T) {
	want := []gang.Object{
		newGang(volcano.API, "m-1"), newGang(kueue.API, "m-1"), newGang(kubernetes.API, "m-1"), newGang(kueue.API, "m-1-decode-0"),
	}
	got := slices.Clone(want)
	slices.Reverse(got)
	slices.SortFunc(got, schedulers.Compare)
	if !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
