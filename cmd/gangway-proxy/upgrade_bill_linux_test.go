package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// buildForUpgradeTest builds the proxy from the last release and from the checkout, and returns both paths. Compiling a
// release is slow, so the test is a variant, which make unit-go selects by name.
func buildForUpgradeTest(t *testing.T) [2]string {
	t.Helper()
	if !strings.Contains(t.Name(), "LastRelease") {
		t.Fatal(`make unit-go would not run this test; its name must contain "LastRelease"`)
	}
	gangwaytesting.Variant(t)
	if testing.Short() {
		t.Skip("it compiles a release; make unit-go runs it")
	}
	return buildWithCheckout(t, lastRelease(t, "commit"))
}

// startBesideRelease starts the proxy of the last release and the current proxy, which share a Redis server and a policy.
func startBesideRelease(t *testing.T, addPolicy func(*ir.Snapshot)) (released, today *contender) {
	programs := buildForUpgradeTest(t)
	engine := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		answer := `{"id":"resp_1","usage":{"input_tokens":100,"output_tokens":10,"input_tokens_details":{"cache_write_tokens":7}}}`
		if request, _ := io.ReadAll(r.Body); strings.Contains(string(request), "background") {
			answer = `{"id":"resp_1","status":"queued"}`
		}
		_, _ = io.WriteString(w, answer)
	}))
	t.Cleanup(engine.Close)
	store := redis.Start(t)
	start := func(program string) *contender {
		return startGangway(t, program, program, engine.Listener.Addr(), func(s *ir.Snapshot) {
			addPolicy(s)
			s.Tables[0].Hosts[0].Routes[0].Match.Path.Value = "/v1/responses"
		}, "--rate-limit-store="+store.URL)
	}
	return start(programs[0]), start(programs[1])
}

func TestTheLastReleaseSharesUsageAndBackgroundBills(t *testing.T) {
	released, today := startBesideRelease(t, withUser)
	released.askResponses(t, http.MethodPost, "", `{}`)
	today.askResponses(t, http.MethodPost, "", `{"background":true,"max_output_tokens":50}`)
	today.expectBill(t, "2 requests, 111 in, 60 out, 0 written, 1 estimated")
	for _, c := range []*contender{released, today, released, today} {
		c.askResponses(t, http.MethodGet, "/resp_1", "")
	}
	for _, c := range []*contender{released, today} {
		c.expectRows(t, true, "; ada@example.com: 2 requests, 200 in, 20 out, 0 written, 0 estimated")
	}
}

func (c *contender) askResponses(t *testing.T, method, path, body string) {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), method, "http://"+c.address+"/v1/responses"+path, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("X-Api-Key", apiKey)
	response, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	if text, err := io.ReadAll(response.Body); err != nil || response.StatusCode != http.StatusOK {
		t.Fatalf("got %s %s: %v", response.Status, text, err)
	}
}

func (c *contender) expectBill(t *testing.T, want string) {
	t.Helper()
	c.expectRows(t, false, want)
}

func (c *contender) expectRows(t *testing.T, byUser bool, want string) {
	t.Helper()
	now := time.Now().UTC()
	query := adminapi.UsageValues(spending.Query{
		Gateway: "ai/llm", From: now.AddDate(0, 0, -1).Format(time.DateOnly), To: now.Format(time.DateOnly), ByClient: true, ByUser: byUser,
	})
	gangwaytesting.Eventually(t, c.name+" reports the usage", func(ctx context.Context) error {
		var usage adminapi.Usage
		text, err := gangwaytesting.Get(ctx, "http://"+c.admin+adminapi.UsagePath+"?"+query.Encode())
		err = errors.Join(err, json.Unmarshal([]byte(text), &usage))
		got := strings.Join(usage.Problems, " ")
		for _, r := range usage.Rows {
			if r.User != "" {
				got += "; " + r.User + ": "
			}
			got += fmt.Sprintf("%d requests, %d in, %d out, %d written, %d estimated", r.Requests, r.Input, r.Output, r.CacheWrite, r.Estimated.Requests)
		}
		return errors.Join(err, gangwaytesting.Equal(want, got))
	})
}
