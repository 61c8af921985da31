package ledger

import (
	"maps"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// One user can have several spellings, such as Alice@Example.com and alice@example.com. The Ledger stores only canonical names,
// but Valkey keeps usage for 400 days, and releases up to 0.9 stored other spellings too. Budgets and reports therefore add up all
// stored spellings of a user. Stored names are never rewritten.

// spellingsLifetime is how long the spellings of user names are cached after they were read from a roster in Valkey. The
// cache prevents clients from keeping Valkey busy with scans.
const spellingsLifetime = 30 * time.Second

// SetUserClaims tells the Ledger which names from tokens are compared without regard to case. Call it before Configure.
func (l *Ledger) SetUserClaims(claims spending.UserClaims) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if maps.EqualFunc(l.claims, claims, slices.Equal) {
		return
	}
	l.claims = claims
	clear(l.storedSpellings)
	for _, s := range l.sheets {
		s.regroup(claims)
	}
}

// canonical returns the client with the canonical name of its user.
func (c Client) canonical(claims spending.UserClaims) Client {
	if c.User != "" {
		c.User = claims.Canonical(c.FoundBy, c.User)
	}
	return c
}

func (c Client) spelled(spelling string) Client { return Client{c.FoundBy, c.Name, spelling} }

// variants is the part of a user's budget spending that is stored under non-canonical spellings of the user's name.
type variants struct {
	total      spending.Totals
	bySpelling map[string]spending.Totals
}

// spentAs returns the part of a user's budget spending that is stored under one spelling of the user's name.
func (s *sheet) spentAs(user Client, spelling string) spending.Totals {
	v := s.variants[user]
	if spelling == user.User {
		return s.spent[user].Minus(v.total)
	}
	return v.bySpelling[spelling]
}

// addSpent adds t to the known spending of a user or a client, and tracks which spelling of the user's name it is
// stored under.
func (s *sheet) addSpent(user Client, spelling string, t spending.Totals) {
	known, found := s.spent[user]
	if !found && len(s.spent) >= maxBudgetClients && user.isUnlisted() {
		return
	}
	s.spent[user] = known.Plus(t)
	if spelling == user.User {
		return
	}
	v := s.variants[user]
	if v.bySpelling == nil {
		v.bySpelling = map[string]spending.Totals{}
	}
	v.total, v.bySpelling[spelling] = v.total.Plus(t), v.bySpelling[spelling].Plus(t)
	s.variants[user] = v
}

// regroup recomputes which user each stored spelling belongs to, after a policy's userClaim has changed.
func (s *sheet) regroup(claims spending.UserClaims) {
	before := *s
	s.claims = claims
	if !s.forBudget || !s.ofUsers {
		return
	}
	s.spent, s.variants = map[Client]spending.Totals{}, map[Client]variants{}
	for user := range before.spent {
		if t := before.spentAs(user, user.User); t != (spending.Totals{}) {
			s.spend(user, t)
		}
		for spelling, t := range before.variants[user].bySpelling {
			s.spend(user.spelled(spelling), t)
		}
	}
}

// policyMonth is the key for the users that one policy has identified in one month.
type policyMonth struct {
	foundBy string
	month   time.Time
}

// rosterSpellings caches the non-canonical spellings of user names, such as Alice@Example.com, that a roster (a month's
// list of users) in Valkey contains. They are keyed by user.
type rosterSpellings struct {
	byUser  map[Client][]string
	expires time.Time
}

// spellingsOf returns every name under which Valkey can hold a user's usage for a month. It finds them in the roster,
// which lists all non-canonical spellings that usage is stored under.
func (l *Ledger) spellingsOf(month time.Time, user Client) ([]string, error) {
	key := policyMonth{user.FoundBy, month}
	l.mu.Lock()
	known, claims := l.storedSpellings[key], l.claims
	l.mu.Unlock()
	if time.Now().After(known.expires) {
		known = rosterSpellings{map[Client][]string{}, time.Now().Add(spellingsLifetime)}
		err := l.scanRoster(month, func(stored Client) {
			if u := stored.canonical(claims); u != stored && u.FoundBy == key.foundBy {
				known.byUser[u] = append(known.byUser[u], stored.User)
			}
		})
		if err != nil {
			return nil, err
		}
		l.mu.Lock()
		l.storedSpellings[key] = known
		l.mu.Unlock()
	}
	all := append([]string{user.User}, known.byUser[user]...)
	slices.Sort(all)
	return slices.Compact(all), nil // A scan can return a field twice.
}
