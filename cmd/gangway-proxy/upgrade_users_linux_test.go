package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// withUserHeader lets the API key name users in X-User. The budget of each user is exhausted by two responses.
func withUserHeader(s *ir.Snapshot) {
	withPrice(`"input":"1"`)(s)
	f, keys := &s.Filters[len(s.Filters)-1], tokenpolicy.Keys{}
	keys.Add("team", tokenpolicy.Key{Hash: tokenpolicy.Hash(apiKey), ForUsers: true})
	f.Secret, _ = json.Marshal(keys)
	f.Config = bytes.Replace(f.Config, []byte(`"spending":{`),
		[]byte(`"userHeaders":{"team":"X-User"},"spending":{"userBudgets":{"budget":{"per":"Month","tokens":220}},`), 1)
}

func TestAnUpgradeFromTheLastReleaseGivesNobodyAFreshBudget(t *testing.T) {
	released, today := startBesideRelease(t, withUserHeader)

	// Ada spends her budget before the upgrade, under two spellings.
	released.expectUserStatus(t, "Ada@Example.com", http.StatusOK)
	released.expectUserStatus(t, "ada@example.com", http.StatusOK)
	today.awaitSpent(t, "ADA@example.com", 220)
	today.expectUserStatus(t, "ADA@example.com", http.StatusTooManyRequests)

	// Bob spends his budget during the rollout, half on each release.
	released.expectUserStatus(t, "Bob@Example.com", http.StatusOK)
	today.expectUserStatus(t, "Bob@Example.com", http.StatusOK)
	for _, c := range []*contender{released, today} {
		c.awaitSpent(t, "Bob@Example.com", 220)
		c.expectUserStatus(t, "Bob@Example.com", http.StatusTooManyRequests)
	}

	const two = "2 requests, 200 in, 20 out, 0 written, 0 estimated"
	today.expectRows(t, true, "; ada@example.com: "+two+"; bob@example.com: "+two)
	released.expectBill(t, "4 requests, 400 in, 40 out, 0 written, 0 estimated")
}

func (c *contender) expectUserStatus(t *testing.T, user string, want int) {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, "http://"+c.address+"/v1/responses", strings.NewReader(`{}`))
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("X-Api-Key", apiKey)
	r.Header.Set("X-User", user)
	response, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	_, err = io.Copy(io.Discard, response.Body)
	if err != nil || response.StatusCode != want {
		t.Fatalf("%s responds to %s with %s, want %d: %v", c.name, user, response.Status, want, err)
	}
}

// awaitSpent waits until the proxy has learned of a number of tokens in a user's budget.
func (c *contender) awaitSpent(t *testing.T, user string, tokens int64) {
	t.Helper()
	today := time.Now().UTC().Format(time.DateOnly)
	query := adminapi.UsageValues(spending.Query{Gateway: "ai/llm", From: today, To: today, ByClient: true, ByUser: true, Budgets: true})
	gangwaytesting.Eventually(t, c.name+" knows the spending of "+user, func(ctx context.Context) error {
		var usage adminapi.Usage
		text, err := gangwaytesting.Get(ctx, "http://"+c.admin+adminapi.UsagePath+"?"+query.Encode())
		err = errors.Join(err, json.Unmarshal([]byte(text), &usage))
		isSpent := func(b spending.Budget) bool { return spending.SameUser(b.User, user) && b.Spent.Tokens() == tokens }
		if err == nil && !slices.ContainsFunc(usage.Budgets, isSpent) {
			return fmt.Errorf("got the budgets %+v", usage.Budgets)
		}
		return err
	})
}
