package account

import (
	"testing"

	"github.com/gangway-serving/gangway/proxy/routing"
)

func TestHighestPriority(t *testing.T) {
	const vip, batch = `{"clients":{"vip":{"priority":3}}}`, `{"clients":{"batch":{"priority":-1}}}`
	for _, tc := range []struct {
		policies []string
		want     int
	}{
		{nil, 0},
		{[]string{vip}, 3},
		{[]string{batch}, 0},
		{[]string{vip, batch}, 3},
		{[]string{`{"priority":-2}`}, -2},
		{[]string{`{"priority":1,"clients":{"vip":{"priority":2}}}`}, 2},
		{[]string{vip, `{"priority":1}`}, 1},
		{[]string{`{"priority":1}`, vip}, 1},
		{[]string{`{"priority":5}`, `{"priority":0}`}, 0},
	} {
		var accounts Accounts
		for _, config := range tc.policies {
			accounts = append(accounts, Account{Policy: NewPolicies(nil).Of(&routing.Filter{Config: []byte(config)})})
		}
		if got := accounts.HighestPriority(); got != tc.want {
			t.Errorf("with %v: got %d, want %d", tc.policies, got, tc.want)
		}
	}
}
