package ledger

import (
	"context"
	_ "embed" // for the script
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/gomodule/redigo/redis"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
	"github.com/gangway-serving/gangway/proxy/internal/clients/ratelimit"
)

// This file exchanges a KeyUse with Valkey. format.go describes the stored data.

var (
	//go:embed keyuse.lua
	keyUseSource string
	keyUseScript = redis.NewScript(-1, keyUseSource)
)

// keyWriter is this proxy Pod's state as a writer of key use. store.writeMu guards it.
type keyWriter struct {
	name string
	// version counts the heartbeats, and confirmed is the last one that Valkey has replied to.
	version, confirmed int64
	// sent holds the days that Valkey has confirmed, by KeyID. It is emptied when sentOn is no longer the current day,
	// which renews the record of each key.
	sent   map[string]int64
	sentOn int64
	// isStopping is true once the proxy Pod has begun to leave the list of writers.
	isStopping bool
}

// ReadKeyUse sends this proxy Pod's uses to Valkey, and returns what Valkey knows about the Pod's keys. If that is not
// possible, it returns only the Pod's own uses, and the reason.
func (l *Ledger) ReadKeyUse(now time.Time) adminapi.ProxyKeyUse {
	problem := "it has no Valkey; set the Gateway's parameter rateLimitStore"
	if l.store != nil {
		l.store.writeMu.Lock()
		defer l.store.writeMu.Unlock()
		if l.store.keys.isStopping {
			problem = "a proxy Pod is stopping; try again"
		} else {
			l.store.keys.sent = nil // Valkey replies with the records of the keys that it is sent.
			switch report, err := l.sendKeyUse(now); {
			case err != nil:
				problem = "its proxy Pods cannot write to Valkey: " + valkeyerror.ExplainUsage(ratelimit.ReasonOf(err))
			case report == nil:
				problem = "it has no API keys, or does not track usage; add usage: {} to a TokenPolicy"
			default:
				return *report
			}
		}
	}
	own := adminapi.KeyUse{Keys: map[string]adminapi.KeyRecord{}, Problems: []string{problem}}
	for id, day := range l.KeyUse.lastDays() {
		own.Keys[id] = adminapi.KeyRecord{LastUsed: timeOf(day)}
	}
	return adminapi.ProxyKeyUse{KeyUse: own}
}

func timeOf(seconds int64) time.Time {
	if seconds == 0 {
		return time.Time{}
	}
	return time.Unix(seconds, 0).UTC()
}

// sendKeyUse sends a heartbeat with the uses that Valkey does not have, and returns the records of those keys. It
// returns nil if key use is not recorded. The caller holds store.writeMu.
func (l *Ledger) sendKeyUse(now time.Time) (*adminapi.ProxyKeyUse, error) {
	u, w := &l.KeyUse, &l.store.keys
	u.mu.Lock()
	gateway, gap, isOn := u.gateway, u.gap, u.isOn()
	u.mu.Unlock()
	if !isOn {
		return nil, nil
	}
	if w.sent == nil || w.sentOn != dayOf(now) {
		w.sent, w.sentOn = map[string]int64{}, dayOf(now)
	}
	days := u.lastDays()
	unsent := slices.DeleteFunc(slices.Collect(maps.Keys(days)), func(id string) bool {
		day, isSent := w.sent[id]
		return isSent && day == days[id]
	})
	report := &adminapi.ProxyKeyUse{Keys: map[string]adminapi.KeyRecord{}, Writer: w.name}
	for isDone := false; !isDone; isDone = len(unsent) == 0 {
		ids := unsent[:min(len(unsent), batchSize)]
		unsent = unsent[len(ids):]
		isBehind, err := l.store.heartbeat(heartbeat{gateway, now, gap, ids, days, w.isStopping && len(unsent) == 0}, report)
		if err != nil {
			w.sent = nil // The missing reply may have said that Valkey is behind, which no later reply would repeat.
			return nil, err
		}
		for _, id := range ids {
			w.sent[id] = days[id]
		}
		if isBehind {
			clear(w.sent)
			unsent = slices.Collect(maps.Keys(days))
		}
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	u.awaitedSince, u.isListed = now, !w.isStopping
	return report, nil
}

// heartbeat holds the arguments for one run of keyuse.lua.
type heartbeat struct {
	gateway string
	now     time.Time
	gap     int64
	// ids lists the keys to send, and days holds their days of last use.
	ids  []string
	days map[string]int64
	// isLast removes the proxy Pod from the list of writers, unless Valkey is behind.
	isLast bool
}

// heartbeat runs keyuse.lua, and adds the reply to a report. isBehind is true if Valkey has lost a confirmed heartbeat.
func (s *valkeyStore) heartbeat(h heartbeat, into *adminapi.ProxyKeyUse) (isBehind bool, _ error) {
	w := &s.keys
	w.version++
	var reply []any
	err := s.Do(keyUseKey(h.gateway), func(ctx context.Context, conn redis.Conn, key string) (err error) {
		keys := []any{1 + len(h.ids), key}
		args := []any{
			w.name, w.confirmed, w.version, h.now.Unix(), h.gap, h.isLast,
			int64(maxSilence.Seconds()), int64(maxKeySilence.Seconds()), spending.RetentionDays * secondsPerDay,
		}
		for _, id := range h.ids {
			keys, args = append(keys, key+":"+id), append(args, h.days[id])
		}
		reply, err = redis.Values(keyUseScript.DoContext(ctx, conn, append(keys, args...)...))
		return err
	})
	if err != nil {
		return false, err
	}
	var writers string
	reply, err = redis.Scan(reply, &isBehind, &writers)
	for i := 0; i < len(h.ids) && err == nil; i++ {
		var used, since int64
		reply, err = redis.Scan(reply, &used, &since)
		into.Keys[h.ids[i]] = adminapi.KeyRecord{LastUsed: timeOf(used), RecordedSince: timeOf(since)}
	}
	if err != nil {
		return false, fmt.Errorf("read the reply about key use: %w", err)
	}
	w.confirmed, into.Writers = w.version, nil
	for line := range strings.Lines(writers) {
		name, _, _ := strings.Cut(line, " ")
		into.Writers = append(into.Writers, name)
	}
	return isBehind, nil
}

// leaveKeyWriters sends the remaining uses, and removes this proxy Pod from the list of writers. Close does not
// wait for Valkey just for this, because a failure only restarts the record. The caller holds store.writeMu.
func (l *Ledger) leaveKeyWriters(now time.Time) error {
	l.store.keys.isStopping = true
	_, err := l.sendKeyUse(now)
	return err
}
