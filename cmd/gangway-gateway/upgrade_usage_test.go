package main

// This file is about the usage that the clients of upgrade_clients_test.go leave in the store.

import (
	"context"
	"encoding/json"
	"errors"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/gomodule/redigo/redis"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	redistest "github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// readerAddress belongs to a second data plane, which knows usage only from the store.
const readerAddress = "127.0.99.101"

// recordedUsage is the content of the store, and what a release has reported of it.
type recordedUsage struct {
	// Day is in the keys of the Hashes, as a whole or with only its month, and in the bills of background responses.
	Day    string                       `json:"day"`
	Hashes map[string]map[string]string `json:"hashes"`
	Rows   []spending.Row               `json:"rows"`
	// RowsAfterRepetition is the report after one further request with each credential.
	RowsAfterRepetition []spending.Row `json:"rowsAfterRepetition"`
	// KeyUse is the report of when each API key was last used.
	KeyUse map[string]adminapi.KeyRecord `json:"keyUse,omitempty"`
}

// restore moves the usage to the present day, because only that day and its month count for budgets.
func (u recordedUsage) restore(t *testing.T) *redistest.Server {
	t.Helper()
	store, toToday := redistest.Start(t), u.toToday()
	conn := connectStore(t, store)
	for key, fields := range u.Hashes {
		for field, value := range fields {
			_, err := conn.Do("HSET", toToday.Replace(key), field, withHeartbeatNow(key, field, toToday.Replace(value)))
			noError(t, err)
		}
	}
	return store
}

var heartbeatTime = regexp.MustCompile(`(?m)\d{10}$`)

// withHeartbeatNow moves the last heartbeats about key use to the present, because the record of key use restarts after a long silence.
func withHeartbeatNow(key, field, value string) string {
	if !strings.HasPrefix(key, "gangway:usage:keys:") || field != "written" && field != "writers" {
		return value
	}
	return heartbeatTime.ReplaceAllString(value, strconv.FormatInt(time.Now().Unix(), 10))
}

func (u recordedUsage) toToday() *strings.Replacer {
	const monthLength = len("2006-01")
	today := time.Now().UTC().Format(time.DateOnly)
	return strings.NewReplacer(u.Day, today, u.Day[:monthLength], today[:monthLength])
}

// expectSameRosters checks that recorded users are recognized. If they were registered again, they would count twice toward their
// client's limit of named users.
func (u recordedUsage) expectSameRosters(t *testing.T, store *redistest.Server) {
	t.Helper()
	rosters := func(hashes map[string]map[string]string, keys *strings.Replacer) map[string]map[string]string {
		found := map[string]map[string]string{}
		for key, fields := range hashes {
			if strings.Contains(key, "roster") {
				found[keys.Replace(key)] = fields
			}
		}
		return found
	}
	noError(t, gangwaytesting.Equal(rosters(u.Hashes, u.toToday()), rosters(readHashes(t, store), strings.NewReplacer())))
}

// usageReader is the admin address of a data plane that gets no requests.
type usageReader string

// startUsageReader starts a data plane without certificates, because one with them tells usage only to the control plane.
func startUsageReader(t *testing.T, program string, store *redistest.Server, saved []byte) usageReader {
	t.Helper()
	return usageReader(startDataPlane(t, program, store,
		"--address="+readerAddress, "--control-plane="+gangwaytesting.FreeAddress(t), "--state-file="+write(t, saved)))
}

// rows returns the usage since yesterday, by client, user and model.
func (r usageReader) rows(ctx context.Context) ([]spending.Row, error) {
	now := time.Now().UTC()
	query := adminapi.UsageValues(spending.Query{
		Gateway: recordedGateway.String(), From: now.AddDate(0, 0, -1).Format(time.DateOnly), To: now.Format(time.DateOnly),
		ByClient: true, ByUser: true, ByModel: true,
	})
	text, err := gangwaytesting.Get(ctx, "http://"+string(r)+adminapi.UsagePath+"?"+query.Encode())
	if err != nil {
		return nil, err
	}
	var usage adminapi.Usage
	err = json.Unmarshal([]byte(text), &usage)
	return usage.Rows, errors.Join(err, gangwaytesting.Equal(true, usage.Stored))
}

func (r usageReader) reports(ctx context.Context, want []spending.Row) error {
	got, err := r.rows(ctx)
	return errors.Join(err, gangwaytesting.Equal(want, got))
}

func (r usageReader) keyUse(ctx context.Context) (map[string]adminapi.KeyRecord, error) {
	text, err := gangwaytesting.Get(ctx, "http://"+string(r)+adminapi.KeyUsePath+"?gateway="+recordedGateway.String())
	if err != nil {
		return nil, err
	}
	var use adminapi.KeyUse
	err = json.Unmarshal([]byte(text), &use)
	return use.Keys, errors.Join(err, gangwaytesting.Equal(nil, use.Problems))
}

// recordUsage reads the store of a release. It then repeats the requests, to learn what the release makes of these sums.
func recordUsage(t *testing.T, store *redistest.Server, saved []byte, credentials []credential) recordedUsage {
	t.Helper()
	reader := startUsageReader(t, filepath.Join(*released, "gangway-proxy"), store, saved)
	// A data plane writes all its counts together, so they are stored once a request that came last is stored.
	requestsOfFirst := int64(1) // TestRecordClients has sent one.
	storedRows := func() (rows []spending.Row) {
		noError(t, credentials[0].check(t.Context()))
		requestsOfFirst++
		gangwaytesting.Eventually(t, "the usage is stored", func(ctx context.Context) (err error) {
			earlier := rows
			rows, err = reader.rows(ctx)
			// The rows of users are written separately, so a report counts only if the next one is the same.
			return errors.Join(err, gangwaytesting.Equal(earlier, rows), gangwaytesting.Equal(requestsOfFirst, requestsOf(rows, "lasting")))
		})
		return rows
	}
	u := recordedUsage{Day: time.Now().UTC().Format(time.DateOnly), Rows: storedRows()}
	gangwaytesting.Eventually(t, "the use of all accepted keys is stored", func(ctx context.Context) (err error) {
		u.KeyUse, err = reader.keyUse(ctx)
		for _, c := range credentials {
			use, isKey := u.KeyUse[adminapi.KeyID(tokenpolicy.Hash(c.Text))]
			if isKey && !strings.HasPrefix(c.Answer, "^401") && use.LastUsed.IsZero() {
				err = errors.Join(err, errors.New(c.What+" counts as unused"))
			}
		}
		return errors.Join(err, gangwaytesting.Equal(false, u.KeyUse[adminapi.KeyID(tokenpolicy.Hash(credentials[0].Text))].RecordedSince.IsZero()))
	})
	u.Hashes = readHashes(t, store)
	for _, c := range credentials[1:] {
		noError(t, c.check(t.Context()))
	}
	u.RowsAfterRepetition = storedRows()
	return u
}

func requestsOf(rows []spending.Row, client string) (n int64) {
	for _, row := range rows {
		if row.Client == client {
			n += row.Requests
		}
	}
	return n
}

func readHashes(t *testing.T, store *redistest.Server) map[string]map[string]string {
	t.Helper()
	conn := connectStore(t, store)
	keys, err := redis.Strings(conn.Do("KEYS", "gangway:usage:*"))
	noError(t, err)
	hashes := map[string]map[string]string{}
	for _, key := range keys {
		hashes[key], err = redis.StringMap(conn.Do("HGETALL", key))
		noError(t, err)
	}
	return hashes
}
