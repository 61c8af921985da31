package ledger

import (
	"cmp"
	"crypto/rand"
	"slices"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/clients/usage"
)

// A background response reports its usage only when a client fetches it, which can happen many times, on any proxy Pod,
// and days later. The Pod that creates the response therefore saves its Bill in Valkey. The first fetch claims that
// bill, and records the difference from the estimate under the original day and prices. Without Valkey, a proxy Pod can
// correct only its own bills.

const (
	// billRetention is how long Valkey keeps an unclaimed bill. OpenAI keeps a response for the same time.
	billRetention = 30 * 24 * time.Hour
	// maxBackground limits the number of bills for background responses in memory, and the number of commands waiting
	// for Valkey. If a bill does not fit, the response's usage remains an estimate.
	maxBackground = 20_000
	// catchUpTime is how long other proxy Pods may need to send their pending bills after Valkey has recovered.
	catchUpTime = 10 * syncInterval
)

// background is the Ledger's state for correcting the estimated bills of background responses.
type background struct {
	mu sync.Mutex
	// recent and earlier hold the bills by key when Valkey is not configured. When recent is full, it replaces earlier.
	recent, earlier map[string]*Bill
	// waiting holds the commands that have not yet completed in Valkey.
	waiting []command
}

// command is a Valkey operation that is retried at each sync until it reports that it is done.
type command func(now time.Time) (isDone bool, _ error)

// Keep saves a bill that was passed to Enter, so that Correct can find it by its response ID. A bill that is not an
// estimate still replaces an earlier bill with the same ID, because a vLLM client can reuse an ID.
func (l *Ledger) Keep(id string, b *Bill) {
	key := backgroundKey(id)
	if l.store == nil {
		l.background.put(key, b)
		return
	}
	keep := func(time.Time) (bool, error) { return true, l.store.keepBill(key, b) }
	if !l.trySending(keep) {
		l.background.addWaiting(keep)
	}
}

// Correct replaces the estimated tokens in the bill for response id with the tokens that the server has reported. A
// bill is corrected at most once.
func (l *Ledger) Correct(id string, reported usage.Tokens) {
	key := backgroundKey(id)
	if l.store == nil {
		if b := l.background.take(key); b != nil {
			l.correct(b, reported)
		}
		return
	}
	token := rand.Text()
	var firstReply time.Time
	claim := func(now time.Time) (bool, error) {
		b, err := l.store.claimBill(key, token)
		switch {
		case err != nil:
			return false, err
		case b != nil:
			l.correct(b, reported)
			return true, nil
		case firstReply.IsZero():
			firstReply = now
		}
		return now.Sub(firstReply) >= catchUpTime, nil
	}
	if !l.trySending(claim) {
		l.background.addWaiting(claim)
	}
}

// trySending runs a command once, and reports whether Valkey replied without an error. A client waits for this call, so
// it returns false immediately if Valkey is known to be failing.
func (l *Ledger) trySending(send command) bool {
	if l.store.Failure() != "" {
		return false
	}
	_, err := send(time.Now())
	return err == nil
}

// sendWaiting retries the waiting commands until one fails, and keeps those that are not done. The caller holds
// store.writeMu.
func (l *Ledger) sendWaiting(now time.Time) (err error) {
	left := slices.DeleteFunc(l.background.takeWaiting(), func(send command) (isDone bool) {
		if err == nil {
			isDone, err = send(now)
		}
		return isDone && err == nil
	})
	l.background.addWaiting(left...)
	return err
}

func (g *background) addWaiting(commands ...command) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.waiting = append(g.waiting, commands[:min(len(commands), maxBackground-len(g.waiting))]...)
}

func (g *background) takeWaiting() (all []command) {
	g.mu.Lock()
	defer g.mu.Unlock()
	all, g.waiting = g.waiting, nil
	return all
}

func (g *background) hasWaiting() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return len(g.waiting) > 0
}

func (g *background) put(key string, b *Bill) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.recent == nil || len(g.recent) >= maxBackground/2 {
		g.earlier, g.recent = g.recent, map[string]*Bill{}
	}
	g.recent[key] = b
}

// take removes and returns the bill with the given key, or returns nil if there is none.
func (g *background) take(key string) *Bill {
	g.mu.Lock()
	defer g.mu.Unlock()
	b := cmp.Or(g.recent[key], g.earlier[key])
	delete(g.recent, key)
	delete(g.earlier, key)
	return b
}
