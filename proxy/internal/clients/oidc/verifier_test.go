package oidc

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/testing/oidctest"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

type object = oidctest.Object

const staff = "https://login.example.com/realms/staff"

var key, otherKey = oidctest.NewKey("first", "RS256"), oidctest.NewKey("second", "ES256")

// staffWith returns an issuer whose groups are listed for two clients.
func staffWith(keys ...object) tokenpolicy.Issuer {
	return tokenpolicy.Issuer{
		URL: staff, Audiences: []string{"llm", "api://llm"}, ClientClaim: "groups", KeySetID: "staff", KeySet: oidctest.KeySet(keys...),
		Clients: []tokenpolicy.ListedClient{{Name: "research", Values: []string{"/research", "/both"}}, {Name: "interns", Values: []string{"/interns", "/both"}}},
	}
}

func claims(changes object) object {
	return oidctest.Claims(staff, "llm", "ada").With(object{"groups": []string{"/research"}}).With(changes)
}

func configure(s *Shared, issuers ...tokenpolicy.Issuer) *Verifier {
	v := s.NewVerifier(issuers)
	s.Configure([]*Verifier{v})
	return v
}

func verify(v *Verifier, token string) (User, error) {
	if !IsToken(token) {
		return User{}, errors.New("it is taken for an API key")
	}
	return v.Verify(context.Background(), token, tokenpolicy.Hash(token), &Request{})
}

func TestTokensOfCommonIssuers(t *testing.T) {
	const tenant = "aaaabbbb-0000-cccc-1111-dddd2222eeee"
	manyGroups := make([]string, 600)
	for i := range manyGroups {
		manyGroups[i] = fmt.Sprintf("%08x-0000-cccc-1111-dddd2222eeee", i)
	}
	now, edwards := time.Now().Unix(), oidctest.NewKey("ed", "EdDSA")
	entraKey := key.Public().With(object{"alg": nil, "x5t": key.ID, "issuer": "https://login.microsoftonline.com/{tenantid}/v2.0"})
	for name, tc := range map[string]struct {
		issuer, claim, value string
		signer               *oidctest.Key
		public               object
		header, claims       object
	}{
		"Entra ID, version 1": {
			issuer: "https://sts.windows.net/" + tenant + "/", claim: "roles", value: "Models.Use", public: entraKey,
			header: object{"x5t": key.ID}, claims: object{"aud": "api://llm", "nbf": now, "ver": "1.0", "tid": tenant, "roles": []string{"Models.Use"}},
		},
		"Entra ID, version 2, with hundreds of groups": {
			issuer: "https://login.microsoftonline.com/" + tenant + "/v2.0", claim: "groups", value: manyGroups[599], public: entraKey,
			claims: object{"nbf": now, "ver": "2.0", "tid": tenant, "groups": manyGroups},
		},
		"Okta, without typ": {
			issuer: "https://example.okta.com/oauth2/default", claim: "groups", value: "Research",
			header: object{"typ": nil}, claims: object{"ver": 1, "jti": "AT.1", "cid": "0oa", "scp": []string{"openid"}, "groups": []string{"Everyone", "Research"}},
		},
		"Google": {issuer: "https://accounts.google.com", claim: "hd", value: "example.com", claims: object{"azp": "other", "hd": "example.com"}},
		"Google, without the scheme": {
			issuer: "https://accounts.google.com", claim: "email", value: "ada@example.com",
			claims: object{"iss": "accounts.google.com", "email": "ada@example.com", "email_verified": true},
		},
		"Kubernetes": {
			issuer: "https://kubernetes.default.svc", claim: "kubernetes.io.namespace", value: "batch", signer: &otherKey,
			claims: object{"aud": []string{"llm"}, "kubernetes.io": object{"namespace": "batch"}},
		},
		"Keycloak's roles":   {claim: "realm_access.roles", value: "ml", claims: object{"aud": []string{"account", "llm"}, "realm_access": object{"roles": []string{"ml"}}}},
		"a URL as the claim": {claim: "https://example.com/team", value: "ml", claims: object{"https://example.com/team": "ml"}},
		"RFC 9068":           {claim: "sub", value: "ada", header: object{"typ": "at+jwt"}},
		"its media type":     {claim: "sub", value: "ada", header: object{"typ": "application/AT+JWT"}},
		"no key ID":          {claim: "sub", value: "ada", header: object{"kid": nil}, signer: &edwards},
		"a clock ahead":      {claim: "sub", value: "ada", claims: object{"iat": now + 50, "nbf": now + 50}},
		"a fractional time":  {claim: "sub", value: "ada", claims: object{"exp": float64(now) + 3600.5}},
	} {
		signer, issuer := key, staff
		if tc.signer != nil {
			signer = *tc.signer
		}
		if tc.issuer != "" {
			issuer = tc.issuer
		}
		if tc.public == nil {
			tc.public = signer.Public()
		}
		configured := staffWith(oidctest.NewKey("another", "ES256").Public(), tc.public)
		configured.URL, configured.ClientClaim, configured.Clients = issuer, tc.claim, []tokenpolicy.ListedClient{{Name: "team", Values: []string{tc.value}}}
		user, err := verify(configure(&Shared{}, configured), signer.Sign(tc.header, oidctest.Claims(issuer, "llm", "ada").With(tc.claims)))
		if want := (User{Client: "team", ID: issuer + "#ada", Name: issuer + "#ada"}); user != want || err != nil {
			t.Errorf("%s: got %+v, want %+v (%v)", name, user, want, err)
		}
	}
}

func TestBadTokensAreRefusedWithTheReason(t *testing.T) {
	partner := staffWith(otherKey.Public())
	partner.URL, partner.KeySetID = "https://partner.example.com", "partner"
	v := configure(&Shared{}, staffWith(key.Public()), partner)
	now, stranger := time.Now().Unix(), oidctest.NewKey(key.ID, "RS256")

	symmetric := oidctest.Unsigned(object{"alg": "HS256", "kid": key.ID}, claims(nil))
	mac := hmac.New(sha256.New, []byte(key.Public()["n"].(string)))
	mac.Write([]byte(symmetric))
	valid := key.Sign(nil, claims(nil))
	signature := valid[strings.LastIndex(valid, "."):]
	for name, tc := range map[string]struct {
		token string
		want  error
	}{
		"expired":                    {key.Sign(nil, claims(object{"exp": now - 70})), errExpired},
		"without an expiry":          {key.Sign(nil, claims(object{"exp": nil})), errNoExpiry},
		"with an expiry as text":     {key.Sign(nil, claims(object{"exp": "never"})), errMalformed},
		"too early":                  {key.Sign(nil, claims(object{"nbf": now + 1800})), errTooEarly},
		"another issuer":             {key.Sign(nil, claims(object{"iss": staff + "/"})), ErrIssuer},
		"no issuer":                  {key.Sign(nil, claims(object{"iss": nil})), ErrIssuer},
		"an issuer without a scheme": {key.Sign(nil, claims(object{"iss": strings.TrimPrefix(staff, "https://")})), ErrIssuer},
		"another audience":           {key.Sign(nil, claims(object{"aud": []string{"wiki", "LLM"}})), ErrAudience},
		"no audience":                {key.Sign(nil, claims(object{"aud": nil})), ErrAudience},
		"alg none":                   {oidctest.Unsigned(object{"alg": "none", "kid": key.ID}, claims(nil)) + ".", errAlgorithm},
		"HS256 with the public key":  {symmetric + "." + oidctest.Base64(mac.Sum(nil)), errAlgorithm},
		"an unknown key":             {key.Sign(object{"kid": "invented"}, claims(nil)), errUnknownKey},
		"the key of another issuer":  {otherKey.Sign(nil, claims(nil)), errUnknownKey},
		"another key under its ID":   {stranger.Sign(nil, claims(nil)), errSignature},
		"a key in its own header":    {stranger.Sign(object{"jwk": stranger.Public()}, claims(nil)), errSignature},
		"an unknown critical header": {key.Sign(object{"crit": []string{"x"}, "x": 1}, claims(nil)), errSignature},
		"changed claims":             {oidctest.Unsigned(object{"alg": "RS256", "kid": key.ID, "typ": "JWT"}, claims(object{"sub": "eve"})) + signature, errSignature},
		"a token for logging out":    {key.Sign(object{"typ": "logout+jwt"}, claims(nil)), errType},
		"a long subject":             {key.Sign(nil, claims(object{"sub": strings.Repeat("a", 256)})), errLongName},
		"no JSON":                    {"eyJ.a.b", errMalformed},
	} {
		for range 2 {
			if user, err := verify(v, tc.token); !errors.Is(err, tc.want) || user != (User{}) {
				t.Errorf("%s: got %+v and %v, want %v", name, user, err, tc.want)
			}
		}
	}
}

func TestOnlyTheNamedClaimHasTheAudience(t *testing.T) {
	for name, tc := range map[string]struct {
		claim  string
		claims object
		want   error
	}{
		"a string":                  {"client_id", object{"aud": nil, "client_id": "llm"}, nil},
		"a list beside another aud": {"client_id", object{"aud": "wiki", "client_id": []string{"mail", "llm"}}, nil},
		"a path":                    {"app.id", object{"aud": nil, "app": object{"id": "llm"}}, nil},
		"aud by its name":           {"aud", nil, nil},
		"only aud fits":             {"client_id", object{"client_id": "wiki"}, ErrAudience},
		"a missing claim":           {"client_id", nil, ErrAudience},
		"an empty list":             {"client_id", object{"client_id": []string{}}, ErrAudience},
		"an object":                 {"client_id", object{"client_id": object{"llm": true}}, ErrAudience},
		"a claim that is not named": {"", object{"aud": nil, "client_id": "llm"}, ErrAudience},
	} {
		issuer := staffWith(otherKey.Public())
		issuer.AudienceClaim = tc.claim
		v, text := configure(&Shared{}, issuer), otherKey.Sign(nil, claims(tc.claims))
		if _, err := verify(v, text); !errors.Is(err, tc.want) {
			t.Errorf("%s: got %v, want %v", name, err, tc.want)
		}
		// This keeps the token from the models of other teams.
		token, _ := Parse(text)
		if got := v.IsAudienceOf(token); got != (tc.want == nil) {
			t.Errorf("%s: IsAudienceOf is %t", name, got)
		}
	}
}

func TestTheClientOfAToken(t *testing.T) {
	const noClient, noClaim, tooLong = "does not belong to any client", `has no claim "groups"`, "omitted the claim"
	for name, tc := range map[string]struct {
		claim  string
		claims object
		// These are a client, or a part of an error.
		strict, open string
	}{
		"a string":                {claims: object{"groups": "/interns"}, strict: "interns", open: "interns"},
		"the policy's order":      {claims: object{"groups": []string{"/interns", "/research"}}, strict: "research", open: "research"},
		"a value of two clients":  {claims: object{"groups": []any{7, nil, "/both"}}, strict: "research", open: "research"},
		"unlisted":                {claims: object{"groups": []string{"/sales", "/hr"}}, strict: noClient, open: staff + "#/hr"},
		"the name of a client":    {claims: object{"groups": "research"}, strict: noClient, open: staff + "#research"},
		"no groups":               {claims: object{"groups": []string{}}, strict: noClaim, open: staff + "?sub=ada"},
		"nobody":                  {claims: object{"groups": nil, "sub": nil}, strict: noClaim, open: noClaim},
		"too many groups":         {claims: object{"groups": nil, "_claim_names": object{"groups": "src1"}}, strict: tooLong, open: tooLong},
		"an address of one's own": {claim: "email", claims: object{"email": "/research", "email_verified": false}, strict: "not verified", open: "not verified"},
	} {
		for allowUnlisted, want := range map[bool]string{false: tc.strict, true: tc.open} {
			issuer := staffWith(otherKey.Public())
			issuer.AllowUnlisted = allowUnlisted
			if tc.claim != "" {
				issuer.ClientClaim = tc.claim
			}
			user, err := verify(configure(&Shared{}, issuer), otherKey.Sign(nil, claims(tc.claims)))
			isRight := user.Client == want && (GroupOf(user.Client) == staff) == strings.HasPrefix(want, staff)
			if strings.Contains(want, " ") {
				isRight = err != nil && strings.Contains(err.Error(), want)
			}
			if !isRight {
				t.Errorf("%s, allowUnlisted %t: got %+v and %v, want %s", name, allowUnlisted, user, err, want)
			}
		}
	}
}

func TestARememberedTokenEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		shared, token := &Shared{}, key.Sign(nil, claims(nil))
		v := configure(shared, staffWith(key.Public()))
		expect := func(v *Verifier, what, client string, want error) {
			t.Helper()
			if user, err := verify(v, token); user.Client != client || !errors.Is(err, want) {
				t.Errorf("%s: got %+v and %v, want %q and %v", what, user, err, client, want)
			}
		}
		expect(v, "at first", "research", nil)
		if user, err := v.Verify(t.Context(), "not even read", tokenpolicy.Hash(token), &Request{}); user.Client != "research" {
			t.Errorf("the token is not remembered: %v", err)
		}

		moved, otherAudience := staffWith(key.Public()), staffWith(key.Public())
		moved.Clients[0].Name, otherAudience.Audiences = "renamed", []string{"wiki"}
		expect(configure(shared, moved), "with another client", "renamed", nil)
		expect(configure(shared, otherAudience), "with another audience", "", ErrAudience)
		expect(configure(shared, staffWith(otherKey.Public())), "without its key", "", errUnknownKey)

		time.Sleep(time.Hour + clockSkew)
		expect(v, "within the skew of the clocks", "research", nil)
		time.Sleep(time.Second)
		expect(v, "after its expiry", "", errExpired)
	})
}

func TestTheMemoryIsBoundedAndKeepsWhatIsUsed(t *testing.T) {
	var m tokenCache
	valid, used := entry{validUntil: time.Now().Add(time.Hour)}, cacheKey{hash: "used"}
	m.put(used, valid)
	for i := range 100_000 {
		m.put(cacheKey{hash: fmt.Sprint(i)}, valid)
		if i%1000 != 0 {
			continue
		}
		if _, found := m.get(used); !found {
			t.Fatalf("a token in use is forgotten after %d others", i)
		}
	}
	if size := len(m.newer) + len(m.older); size > 2*generationSize {
		t.Errorf("the memory has %d entries", size)
	}
}
