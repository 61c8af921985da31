package tokenpolicy

import (
	"encoding/json"
	"errors"
	"reflect"
	"testing"
)

func TestRelease050GetsNoKeysOfAnIssuerWithAnAudienceClaim(t *testing.T) {
	for claim, getsKeys := range map[string]bool{"": true, "aud": true, "client_id": false} {
		sent := Issuer{URL: "https://a.example", Audiences: []string{"llm"}, AudienceClaim: claim, KeySetID: "a", KeySet: json.RawMessage("{}")}
		var today Issuer
		var released struct {
			KeySetID string
			KeySet   json.RawMessage
		}
		text, err := json.Marshal(sent)
		err = errors.Join(err, json.Unmarshal(text, &today), json.Unmarshal(text, &released))
		if err != nil || !reflect.DeepEqual(today, sent) {
			t.Errorf("%s is read as %+v (%v)", text, today, err)
		}
		// With the ID alone, it would find the keys in another policy.
		if (released.KeySetID != "") != getsKeys || (released.KeySet != nil) != getsKeys {
			t.Errorf("release 0.5.0 reads %s as %+v", text, released)
		}
	}
}
