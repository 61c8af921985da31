package spending

import (
	"slices"
	"testing"
)

func TestCanonicalUser(t *testing.T) {
	for name, want := range map[string]string{
		"Alice.Meyer@Example.com":          "alice.meyer@example.com",
		"\ufeffALICE+AI@EXAMPLE.COM \r\n":  "alice+ai@example.com",
		"\u00a0O'Neil@Corp\t":              "o'neil@corp",
		"Ann_x.com#EXT#@T.onmicrosoft.com": "ann_x.com#ext#@t.onmicrosoft.com",
		"JÖRG@Example.com":                 "jÖrg@example.com",
		"\u212aim@Example.com":             "\u212aim@example.com", // The Kelvin sign must not become a k.
		"A\xff@B":                          "a\xff@b",
		"Alice\r":                          "Alice",
	} {
		if got := CanonicalUser(name); got != want || CanonicalUser(got) != got {
			t.Errorf("%q: got %q, want %q", name, got, want)
		}
	}
	for _, name := range []string{"", " ", " (others)", "Alice", "@Alice", "Alice@", "A@B@C", "Alice Meyer@Home", "Alice <A@B.com>", `CORP\Alice@X`, "{{LIBRECHAT_USER_EMAIL}}"} {
		if got := CanonicalUser(name); got != name {
			t.Errorf("%q became %q", name, got)
		}
	}
}

func TestACanonicalNameCostsNoAllocation(t *testing.T) {
	claims := UserClaims{"ai/keys": {"https://issuer"}}
	for _, name := range []string{"alice.meyer@example.com", "Alice", "https://issuer#alice@example.com"} {
		allocations := testing.AllocsPerRun(100, func() {
			if CanonicalUser(name) != name || claims.Canonical("ai/keys", name) != name || NamesNobody(name) {
				t.Errorf("%q is not canonical", name)
			}
		})
		if allocations > 0 {
			t.Errorf("%q costs %v allocations", name, allocations)
		}
	}
}

func TestPlaceholdersNameNobody(t *testing.T) {
	for want, names := range map[bool][]string{
		true:  {"", " \r", "{{LIBRECHAT_USER_EMAIL}}", " {{ user.email }}\r", "${USER_EMAIL}", "$(USER)", "$USER", "%USERNAME%", "{{LIBRECHAT_USER_USERNAME}}@example.com"},
		false: {"alice", "{alice}", "{{a}}@example.com", "$alice", "PC01$", "100%", "%a%"},
	} {
		for _, name := range names {
			if got := NamesNobody(name); got != want {
				t.Errorf("%q: got %t", name, got)
			}
		}
	}
}

func TestOnlyAUserClaimMakesTheNameFromATokenCaseInsensitive(t *testing.T) {
	claims := UserClaims{"ai/keys": {"https://Issuer"}}
	for _, tc := range []struct{ foundBy, name, want string }{
		{"ai/keys", "https://Issuer#Ada@Example.com\r", "https://Issuer#ada@example.com"},
		{"ai/keys", "https://Issuer#Ada", "https://Issuer#Ada"},
		{"ai/keys", "https://Issuer?sub=Ada@Example.com ", "https://Issuer?sub=Ada@Example.com "},
		{"ai/keys", "https://other#Ada@Example.com", "https://other#Ada@Example.com"},
		{"ai/other", "https://Issuer#Ada@Example.com", "https://Issuer#Ada@Example.com"},
		{"ai/other", "Ada@Example.com", "ada@example.com"},
	} {
		if got := claims.Canonical(tc.foundBy, tc.name); got != tc.want {
			t.Errorf("%+v: got %q", tc, got)
		}
	}
}

func TestReportsAreMergedByUser(t *testing.T) {
	reportOf := func(requests int64, users ...string) (r Report) {
		for _, user := range users {
			r.Rows = append(r.Rows, Row{User: user, Requests: requests})
			r.Budgets = append(r.Budgets, Budget{User: user, Spent: Totals{Requests: requests}})
		}
		return r
	}
	got := Merge(reportOf(1, "ada@example.com", "https://issuer#A@B"), reportOf(1, "https://issuer#A@B", "ada@example.com"))
	want := reportOf(2, "ada@example.com", "https://issuer#A@B")
	if !slices.Equal(got.Rows, want.Rows) || !slices.Equal(got.Budgets, want.Budgets) {
		t.Errorf("got %+v", got)
	}
}
