package ledger

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// An application can send any number of user names, so only a client's first users in each month are tracked by name.
// All proxy Pods must agree on who these are, and requests must not wait for Valkey. A Pod therefore counts a new user
// by name immediately, but does not send the user's rows until Valkey has registered the name. When a client reaches
// its user limit in Valkey, its set of names is final. The Pod then reads those names once, and moves the rows of the
// users who came too late to spending.OtherUsers.
//
// A user whom a policy lists with their own budget is always tracked by name. Every Pod knows these users from its
// configuration, so they are not registered in Valkey and do not count toward the limit.

const (
	// maxRosterMemory limits the memory of a roster, for all clients together. It is enough for about 130,000 email
	// addresses.
	maxRosterMemory = 16 << 20
	// nameSize is the memory in bytes that a user takes in a roster, excluding the user's and the client's names.
	nameSize = 100
)

// roster lists the users who are tracked by name in one month, as far as this proxy Pod knows them. The Ledger's lock
// guards it.
type roster struct {
	// users is the set of named users. Its keys have canonical names, as do the keys of unregistered.
	users map[Client]bool
	// counts holds the number of named users of each client.
	counts map[Client]int
	// The full field marks the clients that have reached their user limit in Valkey. Their entry in counts can be below
	// that limit, because a stored roster can list several spellings of one user.
	full map[Client]bool
	// unregistered is the set of users whom Valkey has not confirmed yet.
	unregistered map[Client]bool
	// mayBeLost lists the users whose rows Valkey has lost. These users are registered again, but their rows are sent
	// without waiting for the registration.
	mayBeLost []Client
	memory    int
	// isRead is true once the users that other proxy Pods registered have been read from Valkey.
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

// CountsAs returns the name under which a user is counted in the month of the given time. That is the user's canonical
// name, or spending.OtherUsers if no more users can be tracked by name.
func (l *Ledger) CountsAs(at time.Time, user Client) Client {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.countsAs(l.roster(at), user.canonical(l.claims))
}

// countsAs implements CountsAs for a user whose name is already canonical. The caller holds the lock.
func (l *Ledger) countsAs(r *roster, user Client) Client {
	client := user.Whole()
	if r.users[user] || !r.full[client] && r.counts[client] < l.maxUsers && r.memory < client.memoryLimit(maxRosterMemory) || l.isListed(user) {
		return user
	}
	return user.others()
}

// enroll is like CountsAs, but also adds a new user to the roster if there is capacity. The caller holds the lock.
func (l *Ledger) enroll(at time.Time, sent Client) Client {
	r, user := l.roster(at), sent.canonical(l.claims)
	if r.users[user] {
		return user
	}
	if l.isListed(user) {
		// Keep the name for the rest of the month, even if the policy stops listing it. A later registration could
		// fail, and rows that have been sent cannot move to spending.OtherUsers.
		r.users[user] = true
		r.memory += nameSize + user.size()
		return user
	}
	counted := l.countsAs(r, user)
	if counted.isNamedUser() {
		r.add(user)
		if l.store != nil {
			r.unregistered[user] = true
		}
	}
	return counted
}

// isListed reports whether any policy gives a user their own budget. The caller holds the lock.
func (l *Ledger) isListed(user Client) bool {
	return slices.ContainsFunc(l.listedUsers, func(all spending.ListedUsers) bool {
		return all.Of(l.claims, user.FoundBy, user.Name, user.User) != nil
	})
}

func listedUsersOf(policies map[string]*spending.Rules) (all []spending.ListedUsers) {
	for _, rules := range policies {
		if rules.UserBudgets.Users != nil {
			all = append(all, rules.UserBudgets.Users)
		}
	}
	return all
}

// roster returns the roster for the month that contains at, and creates it if needed. The caller holds the lock.
func (l *Ledger) roster(at time.Time) *roster {
	month := spending.Month.Start(at)
	r := l.rosters[month]
	if r == nil {
		r = &roster{users: map[Client]bool{}, counts: map[Client]int{}, full: map[Client]bool{}, unregistered: map[Client]bool{}}
		l.rosters[month] = r
	}
	return r
}

// unregisteredUsers returns the users whose rows in a sheet must not be sent yet, because Valkey has not registered
// them. The caller holds the lock.
func (l *Ledger) unregisteredUsers(s *sheet) map[Client]bool {
	if !s.ofUsers {
		return nil
	}
	return l.roster(s.month()).unregistered
}

// rosterExpiry returns when a month's roster can be deleted. It leaves time to correct the month's last background
// responses under the names that were charged.
func rosterExpiry(month time.Time) time.Time { return spending.Month.End(month).Add(billRetention) }

// moveToOthers merges the rows of the users for which moves returns true into spending.OtherUsers. The caller holds the
// lock, and none of these rows may have been sent to Valkey.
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
