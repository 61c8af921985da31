package knownfilters

import (
	"slices"
	"strings"
	"testing"
)

func TestTheProxyHasAllThatAControlPlaneOf090Expects(t *testing.T) {
	for feature := range strings.FieldsSeq("keep-alive free-models request-parameters max-output-tokens filter/model-choice") {
		if !slices.Contains(Features(), "gangway.dev/"+feature) {
			t.Errorf("the feature %s is not announced", feature)
		}
	}
	for restriction := range strings.FieldsSeq("jwt models budget user-budget listed-users allowed-clients cache-isolation") {
		if filter := "token-policy-" + restriction; !Has(filter) || !slices.Contains(Features(), "gangway.dev/filter/"+filter) {
			t.Errorf("a route with the filter %s would reject all requests", filter)
		}
	}
}
