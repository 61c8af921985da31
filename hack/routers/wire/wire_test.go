//go:build linux

package main

import (
	"bytes"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/common/expfmt"
	prommodel "github.com/prometheus/common/model"

	"github.com/gangway-serving/gangway/internal/inference/loadmetrics"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

func TestAStallCountsAsLateAndIsNotCaughtUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, start := clock{pace: &pace{Speed: 10, Tolerance: 1}}, time.Now()
		c.waitUntil(0)
		c.waitUntil(10)
		if passed := time.Since(start); passed != time.Second || c.late != 0 {
			t.Fatalf("10 simulated seconds took %v, with %d late commands; want 1s and none", passed, c.late)
		}
		time.Sleep(5 * time.Second)
		c.waitUntil(20)
		resumed := time.Now()
		c.waitUntil(30)
		if passed := time.Since(resumed); passed != 900*time.Millisecond || c.late != 1 {
			t.Errorf("after a stall, 10 simulated seconds took %v, with %d late commands; want 1s less the tolerance, and one", passed, c.late)
		}
	})
}

func TestChatsShareTheTextOfTheirCommonBlocks(t *testing.T) {
	texts := func(seed uint64, prompt ...block) (all []string) {
		var chat struct{ Messages []struct{ Content string } }
		if err := json.Unmarshal(newChats(seed).body(prompt), &chat); err != nil {
			t.Fatal(err)
		}
		for _, message := range chat.Messages {
			all = append(all, message.Content)
		}
		return all
	}
	one, other := texts(1, block{7, 512, 3072}, block{8, 100, 200}), texts(1, block{7, 512, 3072}, block{9, 100, 200})
	if len(one[0]) != 3072 || len(one[1]) != 200 {
		t.Errorf("the messages have %d and %d bytes, want 3072 and 200", len(one[0]), len(one[1]))
	}
	if one[0] != other[0] || one[1][:8] == other[1][:8] {
		t.Error("two chats must be equal in their common block, and differ at the start of the next")
	}
	if texts(2, block{7, 512, 3072})[0] == one[0] {
		t.Error("another seed has the same text")
	}
}

func TestAPortReportsItsOwnRanks(t *testing.T) {
	e := newEngines(engineSetup{Ports: []string{"a", "b"}, Ranks: 2, CacheLabels: map[string]string{"block_size": "64"}})
	e.publish([]stats{{Running: 1}, {Running: 2}, {Running: 4, Waiting: 3, PromptTokens: 5e7, CachedTokens: 2e7}, {Running: 8}})
	response := httptest.NewRecorder()
	e.api(1).ServeHTTP(response, httptest.NewRequest(http.MethodGet, "/metrics", nil))

	if got := loadmetrics.Signals[0].Read(response.Body.Bytes()); got.Running != 12 || got.Waiting != 3 || got.Input != 3e7 {
		t.Errorf("Gangway reads %+v, want 12 running, 3 waiting and 3e7 tokens of input", got)
	}
	parser := expfmt.NewTextParser(prommodel.LegacyValidation)
	families, err := parser.TextToMetricFamilies(bytes.NewReader(response.Body.Bytes()))
	if got := len(families["vllm:cache_config_info"].GetMetric()); err != nil || got != 2 {
		t.Errorf("Prometheus reads the caches of %d ranks, want 2: %v", got, err)
	}
	if e.areScraped(1) {
		t.Error("all ports count as read, although the first was not")
	}
}

func TestARequestReachesTheRankThatItNames(t *testing.T) {
	e := newEngines(engineSetup{Ports: []string{"a", "b"}, Ranks: 2})
	for named, want := range map[string][]int{"": {2, 3}, "0": {2}, "1": {3}} {
		request := httptest.NewRequest(http.MethodPost, chatPath, strings.NewReader("{}"))
		request.Header.Set(balancing.RankHeader, named)
		go e.api(1).ServeHTTP(httptest.NewRecorder(), request)
		arrived := <-e.arrivals
		close(arrived.response)
		if !slices.Equal(arrived.engines, want) {
			t.Errorf("with the rank %q, the engines are %v, want %v", named, arrived.engines, want)
		}
	}
}
