package jwks

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/internal/testing/oidctest"
)

type object = oidctest.Object

func TestOnlyPublicKeysForSignaturesAreKept(t *testing.T) {
	rsa := oidctest.NewKey("rsa", "RS256").Public()
	set, err := Parse(oidctest.KeySet(
		rsa.With(object{"d": "c2VjcmV0"}),
		oidctest.NewKey("ec", "ES256").Public(),
		oidctest.NewKey("ed", "EdDSA").Public(),
		rsa.With(object{"kid": "odd-certificate", "alg": nil, "x5t": "not/a+thumbprint==", "x5c": []string{"AAAA"}, "issuer": "https://login.example.com/{tenantid}"}),
		rsa.With(object{"kid": "encryption", "use": "enc", "alg": nil}),
		rsa.With(object{"kid": "oaep", "use": nil, "alg": "RSA-OAEP"}),
		rsa.With(object{"kid": "short", "n": rsa["n"].(string)[:172]}),
		rsa.With(object{"kid": strings.Repeat("long", 100)}),
		rsa.With(object{"kid": 7}),
		object{"kid": "secret", "kty": "oct", "k": "c2VjcmV0"},
		object{"kid": "future", "kty": "AKP", "pub": "AAAA"},
	))
	if want := []string{"ec", "ed", "odd-certificate", "rsa"}; err != nil || !slices.Equal(set.IDs(), want) {
		t.Fatalf("got %q, want %q (%v)", set.IDs(), want, err)
	}
	again, err := Parse([]byte(set.String()))
	if err != nil || again.String() != set.String() || strings.Contains(set.String(), "c2VjcmV0") {
		t.Errorf("%s is read as %s (%v)", set, again, err)
	}
}

func TestDocumentsWithoutUsableKeys(t *testing.T) {
	for document, want := range map[string]string{
		"<html>":      "not a JSON Web Key Set",
		`{"keys":[]}`: "no signing key of type",
		string(oidctest.KeySet(make([]object, 101)...)): "has 101 keys",
	} {
		if _, err := Parse([]byte(document)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.20s: got %v, want %s", document, err, want)
		}
	}
}
