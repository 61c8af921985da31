package ledger

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// An application can send any number of names, so only the first users of a client in a month count under their names. All data planes
// must agree on who these are, and no request may wait for the store. So a data plane counts a new user by name at once, but holds the
// user's rows back until the store has registered the name. When the store has no more room for a client, that client's names are final.
// The data plane then reads them once, and moves the rows of the users who came too late to spending.OtherUsers.

const (
	// maxRosterMemory holds about 130,000 email addresses, for all clients together.
	maxRosterMemory = 16 << 20
	// nameSize is the memory of a user in a roster, without the names of the user and the client.
	nameSize = 100
)

// roster has the users who count under their names in one month, as far as this data plane knows them. It requires the lock of the Ledger.
type roster struct {
	// users has canonical names, as does unregistered.
	users map[Client]bool
	// counts has the number of users of each client.
	counts map[Client]int
	// full has the clients whose stored roster is full. Their count here can be lower, because release 0.7.0 registers each spelling.
	full map[Client]bool
	// unregistered has the first spelling of each user whom Valkey has not confirmed yet.
	unregistered map[Client]string
	// mayBeLost are the users whose rows the store has lost. They are registered again, but their rows are not held back.
	mayBeLost []registration
	memory    int
	// isRead says that the users of other data planes were read once.
	isRead bool
}

func (r *roster) add(user Client) {
	if !r.users[user] {
		r.users[user] = true
		r.counts[user.Whole()]++
		r.memory += nameSize + user.size()
	}
}

func (r *roster) remove(user Client) {
	delete(r.users, user)
	r.counts[user.Whole()]--
	r.memory -= nameSize + user.size()
}

// CountsAs returns under which name a user counts at a time: the user's canonical name, or spending.OtherUsers.
func (l *Ledger) CountsAs(at time.Time, user Client) Client {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.countsAs(l.roster(at), user.canonical(l.claims))
}

// countsAs requires the lock and a canonical name.
func (l *Ledger) countsAs(r *roster, user Client) Client {
	client := user.Whole()
	if r.users[user] || !r.full[client] && r.counts[client] < l.maxUsers && r.memory < client.shareOf(maxRosterMemory) {
		return user
	}
	return user.others()
}

// enroll is like CountsAs, but also gives a new user a place in the roster. It requires the lock.
func (l *Ledger) enroll(at time.Time, sent Client) Client {
	r, user := l.roster(at), sent.canonical(l.claims)
	if r.users[user] {
		return user
	}
	counted := l.countsAs(r, user)
	if counted.isNamedUser() {
		r.add(user)
		if l.store != nil {
			r.unregistered[user] = sent.User
		}
	}
	return counted
}

// roster returns the roster of the month that contains at. It requires the lock.
func (l *Ledger) roster(at time.Time) *roster {
	month := spending.Month.Start(at)
	r := l.rosters[month]
	if r == nil {
		r = &roster{users: map[Client]bool{}, counts: map[Client]int{}, full: map[Client]bool{}, unregistered: map[Client]string{}}
		l.rosters[month] = r
	}
	return r
}

// heldBack returns the users whose rows of a sheet must not be sent yet. It requires the lock.
func (l *Ledger) heldBack(s *sheet) map[Client]string {
	if !s.ofUsers {
		return nil
	}
	return l.roster(s.month()).unregistered
}

// rosterExpiry leaves time to correct the last background responses of a month under the names that were charged.
func rosterExpiry(month time.Time) time.Time { return spending.Month.End(month).Add(keepTime) }

// moveToOthers adds the rows of some users to spending.OtherUsers. It requires the lock, and that none of these rows was ever sent.
func (l *Ledger) moveToOthers(s *sheet, moves func(user Client) bool) {
	s.unsent = slices.DeleteFunc(s.unsent, func(e *entry) bool { return moves(e.canonical(s.claims)) })
	for r, e := range s.entries {
		if user := r.canonical(s.claims); moves(user) {
			delete(s.entries, r)
			delete(s.spent, user)
			delete(s.variants, user)
			l.userMemory -= r.size()
			l.count(s, row{r.others(), r.model}, e.total)
		}
	}
}
