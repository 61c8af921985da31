package main

// This file is about the bills of responses in the background. The client early has fetched its response before the upgrade, and
// the response of the client late still has its estimate.

import (
	"context"
	"errors"
	"net/http"
	"path/filepath"
	"testing"
	"time"

	"github.com/tidwall/gjson"
	"sigs.k8s.io/yaml"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/spending"
)

const (
	backgroundFile              = "background.yaml"
	backgroundConfigurationFile = "background-data-plane.pb"

	earlyKey, lateKey = "key-of-early", "key-of-late"
)

type recordedBackground struct {
	// Responses has the id of the response of each key.
	Responses map[string]string `json:"responses"`
	// Usage has the report after fetchAllAndChat as its RowsAfterRepetition.
	Usage recordedUsage `json:"usage"`
}

// Each release's record keeps its saved configuration, because nothing else in the record has the key that opens the response IDs.
func TestUpgradeCorrectsBackgroundBillsOnce(t *testing.T) {
	dataPlane := buildDataPlane(t)
	startServers(t)

	gangwaytesting.ForEachRecord(t, backgroundFile, func(t *testing.T, read func(name string) []byte) {
		var b recordedBackground
		noError(t, yaml.UnmarshalStrict(read(backgroundFile), &b))
		store, saved := b.Usage.restore(t), read(backgroundConfigurationFile)
		startDataPlane(t, dataPlane, store, "--control-plane="+gangwaytesting.FreeAddress(t), "--state-file="+write(t, saved))
		reader := startUsageReader(t, dataPlane, store, saved)
		noError(t, reader.reports(t.Context(), b.Usage.Rows))

		noError(t, gangwaytesting.Equal(b.Usage.RowsAfterRepetition, b.fetchAllAndChat(t, reader)))

		refused, err := askModel(t.Context(), lateKey, "priced", "Hello")
		if err != nil || refused.status != http.StatusTooManyRequests {
			t.Errorf("the correction does not count for the budget: the next chat gets %d %s (%v)", refused.status, refused.body, err)
		}
	})
}

func TestRecordBackgroundResponses(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	c := startReleasedCluster(t)
	createInput(t, c.APIServer, "testdata/recorded-background.yaml")
	userKey := releasedKeyCommand(t, c.APIServer)("create", "team", "--user=alice")
	c.addModel(t, "priced", "node", "")
	c.runPod(t, "priced", modelAddress)
	saved := recordConfiguration(t, c.savedFile, backgroundConfigurationFile, modelAddress)
	reader := startUsageReader(t, filepath.Join(*released, "gangway-proxy"), c.store, saved)

	b := recordedBackground{Responses: map[string]string{}}
	b.create(t, earlyKey)
	b.fetch(t, earlyKey)
	b.create(t, userKey) // A bill with a user is stored in a different field.
	b.create(t, lateKey)
	b.Usage = recordedUsage{Day: time.Now().UTC().Format(time.DateOnly), Rows: awaitRows(t, reader, 1, 2), Hashes: readHashes(t, c.store)}
	b.Usage.RowsAfterRepetition = b.fetchAllAndChat(t, reader)
	writeRecord(t, backgroundFile, b)
}

func (b recordedBackground) create(t *testing.T, key string) {
	t.Helper()
	const body = `{"model": "priced", "input": "Write a long report.", "background": true, "max_output_tokens": 500}`
	r, err := send(t.Context(), modelsURL+"/v1/responses", body, withKey(key))
	noError(t, errors.Join(err, gangwaytesting.Equal(http.StatusOK, r.status)))
	b.Responses[key] = gjson.Get(r.body, "id").Str
}

func (b recordedBackground) fetch(t *testing.T, key string) {
	t.Helper()
	r, err := send(t.Context(), modelsURL+"/v1/responses/"+b.Responses[key], "", withKey(key))
	noError(t, errors.Join(err, gangwaytesting.Equal(http.StatusOK, r.status)))
}

// fetchAllAndChat returns the usage after two fetches of each response. Once the chat appears in the usage, the fetches
// before it have been counted too.
func (b recordedBackground) fetchAllAndChat(t *testing.T, reader usageReader) []spending.Row {
	t.Helper()
	for key := range b.Responses {
		b.fetch(t, key)
		b.fetch(t, key)
	}
	r, err := askModel(t.Context(), lateKey, "priced", "Hello")
	noError(t, errors.Join(err, gangwaytesting.Equal(http.StatusOK, r.status)))
	return awaitRows(t, reader, 2, 0)
}

// awaitRows returns the usage when the store has so many requests of the client late, and so many estimates of all clients.
func awaitRows(t *testing.T, reader usageReader, requests, estimates int64) (rows []spending.Row) {
	t.Helper()
	gangwaytesting.Eventually(t, "the usage is stored", func(ctx context.Context) (err error) {
		earlier := rows
		rows, err = reader.rows(ctx)
		var sum spending.Row
		for _, row := range rows {
			sum.Add(row)
		}
		// A report can be read between two writes that belong together, so it counts only if the next report is the same.
		return errors.Join(err, gangwaytesting.Equal(earlier, rows),
			gangwaytesting.Equal(requests, requestsOf(rows, "late")), gangwaytesting.Equal(estimates, sum.Estimated.Requests))
	})
	return rows
}
