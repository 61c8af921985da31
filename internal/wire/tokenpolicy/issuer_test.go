package tokenpolicy

import (
	"encoding/json"
	"errors"
	"reflect"
	"strings"
	"testing"
)

// Proxy Pods of the last release read the same JSON.
func TestTheKeysOfAnIssuerWithAnAudienceClaimHaveTheirOwnFields(t *testing.T) {
	for claim, want := range map[string]string{
		"":          `"keySetID":"a","keySet":{}`,
		"aud":       `"keySetID":"a","keySet":{}`,
		"client_id": `"audienceClaimKeySetID":"a","audienceClaimKeySet":{}`,
	} {
		sent := Issuer{URL: "https://a.example", Audiences: []string{"llm"}, AudienceClaim: claim, KeySetID: "a", KeySet: json.RawMessage("{}")}
		var read Issuer
		text, err := json.Marshal(sent)
		err = errors.Join(err, json.Unmarshal(text, &read))
		if err != nil || !reflect.DeepEqual(read, sent) || !strings.Contains(string(text), want) {
			t.Errorf("%s is read as %+v, and must contain %s: %v", text, read, want, err)
		}
	}
}
