package ledger

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// This file keeps a proxy Pod's rosters (the users who are tracked by name in each month) in sync with the rosters in
// Valkey.

// registerUsers sends the unregistered users to the rosters in Valkey. If it returns nil, Valkey has accepted or
// rejected every user who was unregistered at the time of the call. The caller holds store.writeMu.
func (l *Ledger) registerUsers(now time.Time) error {
	waiting := map[time.Time][]Client{}
	l.mu.Lock()
	for month, r := range l.rosters {
		waiting[month] = slices.AppendSeq(slices.Clone(r.mayBeLost), maps.Keys(r.unregistered))
	}
	l.mu.Unlock()
	for month, users := range waiting {
		if err := l.register(month, users, now); err != nil {
			return err
		}
		l.mu.Lock()
		l.roster(month).mayBeLost = nil
		l.mu.Unlock()
	}
	return nil
}

func (l *Ledger) register(month time.Time, users []Client, now time.Time) error {
	fullClients := map[Client]bool{}
	for part := range slices.Chunk(users, batchSize) {
		hasCapacity, err := l.store.register(rosterKey(month), part, l.maxUsers, max(rosterExpiry(month).Sub(now), time.Minute))
		if err != nil {
			return err
		}
		l.mu.Lock()
		for i, user := range part {
			if hasCapacity[i] {
				delete(l.roster(month).unregistered, user)
			} else {
				fullClients[user.Whole()] = true
			}
		}
		l.mu.Unlock()
	}
	if len(fullClients) == 0 {
		return nil
	}
	var named []Client
	err := l.scanRoster(month, func(user Client) {
		if fullClients[user.Whole()] {
			named = append(named, user)
		}
	})
	if err == nil {
		l.adoptRoster(month, fullClients, named)
	}
	return err
}

// registerAgain queues a sheet's users for registration after Valkey has lost their rows. It does not queue the other
// users in the roster, so that names that an operator has erased from Valkey stay erased. The caller holds the lock.
func (l *Ledger) registerAgain(s *sheet) {
	for lost := range s.entries {
		if lost.isNamedUser() {
			r := l.roster(s.month())
			r.mayBeLost = append(r.mayBeLost, lost.canonical(l.claims))
		}
	}
}

// readRoster loads a month's named users from Valkey into a new proxy Pod. It does so for each client that has spending
// under spending.OtherUsers in one of the budgets. Without the names, the Pod would grant each of those other users a
// separate budget until its first registration.
//
// The users of all other clients are skipped, because they can belong to other Gateways that share the Valkey server.
// The caller holds store.writeMu.
func (l *Ledger) readRoster(month time.Time, budgets []*sheet) error {
	budgets = slices.DeleteFunc(slices.Clone(budgets), func(s *sheet) bool { return !s.ofUsers })
	if len(budgets) == 0 {
		return nil
	}
	l.mu.Lock()
	r := l.roster(month)
	isRead := r.isRead
	l.mu.Unlock()
	if isRead {
		return nil
	}
	withOthers := map[Client]bool{}
	err := l.scanRoster(month, func(stored Client) {
		l.mu.Lock()
		defer l.mu.Unlock()
		user := stored.canonical(l.claims)
		hasOthers := slices.ContainsFunc(budgets, func(s *sheet) bool { return s.spent[user.others()] != spending.Totals{} })
		if hasOthers && l.countsAs(r, user) == user {
			r.add(user)
			withOthers[stored] = true
		}
	})
	l.mu.Lock()
	defer l.mu.Unlock()
	r.isRead = err == nil
	counts := map[Client]int{}
	for stored := range withOthers {
		client := stored.Whole()
		counts[client]++
		r.full[client] = r.full[client] || counts[client] >= l.maxUsers
	}
	return err
}

// scanRoster calls each for every user in the month's roster in Valkey.
func (l *Ledger) scanRoster(month time.Time, each func(user Client)) error {
	for cursor := firstCursor; ; {
		fields, next, err := l.store.scan(rosterKey(month), cursor, clientsPerSync)
		for pair := range slices.Chunk(fields, 2) {
			if !strings.HasPrefix(pair[0], counterPrefix) {
				each(userOf(pair[0]))
			}
		}
		if err != nil || next == firstCursor {
			return err
		}
		cursor = next
	}
}

// adoptRoster applies Valkey's final roster for clients that have reached their user limit. named lists all users that
// Valkey has registered for these clients. The usage of their remaining unregistered users moves to
// spending.OtherUsers.
func (l *Ledger) adoptRoster(month time.Time, clients map[Client]bool, named []Client) {
	l.mu.Lock()
	defer l.mu.Unlock()
	r, late := l.roster(month), map[Client]bool{}
	maps.Copy(r.full, clients)
	for _, stored := range named {
		user := stored.canonical(l.claims)
		r.add(user)
		delete(r.unregistered, user)
	}
	for user := range r.unregistered {
		if clients[user.Whole()] {
			late[user] = true
			r.remove(user)
			delete(r.unregistered, user)
		}
	}
	for _, s := range l.sheets {
		if s.ofUsers && s.month().Equal(month) {
			l.moveToOthers(s, func(user Client) bool { return late[user] })
		}
	}
}
