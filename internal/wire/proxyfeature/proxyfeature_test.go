package proxyfeature

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// checkRoundTrip checks the JSON that is stored for the announced names, and that only the wanted features are read from it.
func checkRoundTrip(t *testing.T, announced []string, wantJSON string, want ...Feature) {
	t.Helper()
	var written, read demand.Stored
	Record(&written, Names()) // The second call must replace these.
	Record(&written, announced)
	if text, err := json.Marshal(written); err != nil || string(text) != wantJSON {
		t.Errorf("%q is stored as %s with the error %v, want %s", announced, text, err, wantJSON)
	}
	if err := json.Unmarshal([]byte(wantJSON), &read); err != nil {
		t.Fatal(err)
	}
	for _, f := range all {
		if got := Has(&read, f); got != slices.Contains(want, f) {
			t.Errorf("Has(%s, %s) = %t", wantJSON, f.Name, got)
		}
	}
}

func TestReleasedFeaturesKeepTheirNamesAndJSONKeys(t *testing.T) {
	for _, c := range []struct {
		feature    Feature
		name, json string
	}{
		{KeepAlive, "gangway.dev/keep-alive", `{"sendsKeepAlives":true}`},
		{AllowedClients, "gangway.dev/filter/token-policy-allowed-clients", `{"checksAllowedClients":true}`},
		{ModelChoice, "gangway.dev/filter/model-choice", `{"choosesModels":true}`},
		{UserBudget, "gangway.dev/filter/token-policy-user-budget", `{"checksUserBudgets":true}`},
		{CacheIsolation, "gangway.dev/filter/token-policy-cache-isolation", `{"isolatesCaches":true}`},
	} {
		checkRoundTrip(t, []string{c.name}, c.json, c.feature)
		if !slices.Contains(Names(), c.name) {
			t.Errorf("proxy Pods do not announce %s", c.name)
		}
	}
}

func TestUnknownNamesAreNotStored(t *testing.T) {
	checkRoundTrip(t, []string{"gangway.dev/filter/cors", "gangway.dev/of-a-later-release"}, `{}`)
}

func TestNewFeatureNeedsOnlyItsDefinition(t *testing.T) {
	before := all
	t.Cleanup(func() { all = before })
	added := define("gangway.dev/added", "9.0.0")

	if !slices.Contains(Names(), added.Name) {
		t.Errorf("proxy Pods do not announce %s", added.Name)
	}
	checkRoundTrip(t, []string{KeepAlive.Name, added.Name}, `{"features":["gangway.dev/added"],"sendsKeepAlives":true}`, KeepAlive, added)
	checkRoundTrip(t, []string{KeepAlive.Name}, `{"sendsKeepAlives":true}`, KeepAlive)
}
