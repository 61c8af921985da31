package demand

import (
	"maps"
	"slices"
	"testing"
)

func TestALimitedSurveyKeepsUnresponsiveAndBusyServers(t *testing.T) {
	s := Survey{Servers: map[string]ServerState{"a": {Work: 1}, "b": {Work: 7}, "c": {Unresponsive: true}}}
	s.Limit(2)
	if got := slices.Sorted(maps.Keys(s.Servers)); !slices.Equal(got, []string{"b", "c"}) {
		t.Errorf("it keeps %v", got)
	}
}
