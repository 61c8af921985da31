package ledger

import (
	"cmp"
	"crypto/rand"
	"slices"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/clients/usage"
)

// A response in the background has its usage only when a client fetches it, which can happen many times, on any data plane, and
// days later. So the data plane that creates the response keeps its Bill in the store. The first fetch claims that bill, and enters
// the difference for the day and at the prices of the creation. Without a store, a data plane has only its own bills.

const (
	// keepTime is how long the store has a bill that nobody claims. OpenAI keeps a response for as long.
	keepTime = 30 * 24 * time.Hour
	// maxBackground limits the bills in memory, and the commands that wait for the store. What does not fit stays an estimate.
	maxBackground = 20_000
	// catchUpTime is how long other data planes may need to send their bills, once the store is back.
	catchUpTime = 10 * syncInterval
)

// background has what a Ledger keeps for such responses.
type background struct {
	mu sync.Mutex
	// recent and earlier have the bills by their keys, if there is no store. When recent is full, it replaces earlier.
	recent, earlier map[string]*Bill
	// waiting has the commands that the store has not taken yet.
	waiting []command
}

// command is sent to the store until it is done.
type command func(now time.Time) (isDone bool, _ error)

// Keep lets Correct find a bill that was entered. A bill that is no estimate still replaces an earlier one with its id, since a client
// of vLLM can use an id twice.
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

// Correct replaces the estimate of the bill with an id by what the server has reported, unless that has happened before.
func (l *Ledger) Correct(id string, reported usage.Tokens) {
	key := backgroundKey(id)
	if l.store == nil {
		if b := l.background.take(key); b != nil {
			l.correct(b, reported)
		}
		return
	}
	token := rand.Text()
	var firstAnswer time.Time
	claim := func(now time.Time) (bool, error) {
		b, err := l.store.claimBill(key, token)
		switch {
		case err != nil:
			return false, err
		case b != nil:
			l.correct(b, reported)
			return true, nil
		case firstAnswer.IsZero():
			firstAnswer = now
		}
		return now.Sub(firstAnswer) >= catchUpTime, nil
	}
	if !l.trySending(claim) {
		l.background.addWaiting(claim)
	}
}

// trySending reports whether the store has answered a command. A client waits for that, unless the store is known to fail.
func (l *Ledger) trySending(send command) bool {
	if l.store.Failure() != "" {
		return false
	}
	_, err := send(time.Now())
	return err == nil
}

// sendWaiting requires the turn.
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

// take returns nil if there is no such bill.
func (g *background) take(key string) *Bill {
	g.mu.Lock()
	defer g.mu.Unlock()
	b := cmp.Or(g.recent[key], g.earlier[key])
	delete(g.recent, key)
	delete(g.earlier, key)
	return b
}
