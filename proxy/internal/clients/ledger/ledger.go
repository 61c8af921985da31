// Package ledger keeps what clients have used: by day and model for bills, and by day and month for budgets.
//
// A request only adds to running totals in memory. Once a second, the data plane sends the totals that have changed to the
// store, which remembers those that it saw last, and adds the difference to the sums of all data planes in the same step. So:
//
//   - A write can be repeated, and nothing counts twice. One without an answer is simply sent again.
//   - A restart or a failover takes the sums and the remembered totals back together. The version of the last write shows that,
//     and the data plane sends all its totals again. It can do so until a day after the end of their period.
//   - An outage needs memory for each client and model, not for each request.
//   - Readers find finished sums, however many data planes there have been. The remembered totals are deleted when their data
//     plane stops, or expire a day after it was killed.
//
// A budget is checked against the last sum from the store, plus what this data plane has counted since. So it costs a request
// no round trip, and other data planes learn of a request up to two seconds after its end.
//
// Without a store the running totals are all there is.
//
// A request with a user counts twice in this way: for its client, and on pages of their own for the user. So the numbers of clients do
// not depend on users, and the requests without a user are the difference. roster.go limits the number of users, and spellings.go
// combines the spellings of a user's name.
//
// A response in the background is first billed with an estimate. background.go says how a fetch corrects that bill once.
package ledger

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/go-logr/logr"

	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/wire/valkeyurl"
	"github.com/gangway-serving/gangway/proxy/internal/clients/ratelimit"
)

const (
	// maxMemory holds about 130,000 rows. All clients together get this much, and all users together get it again, so that users
	// never cost a client its row.
	maxMemory = 32 << 20
	// rowSize is the memory of a row without the names of its client and user.
	rowSize = 232
	// otherClients takes the usage of new clients while the memory is full. No client can have this name.
	otherClients = "(others)"

	// minTimeout replaces a shorter timeout of the store, which is meant for commands that a request waits for.
	minTimeout = 3 * time.Second
)

// row is a client or a user and, in usage, a model.
type row struct {
	Client
	model string
}

// Ledger has the usage and the budgets of a data plane.
type Ledger struct {
	// store is nil without one.
	store *valkeyStore
	log   logr.Logger

	mu     sync.Mutex
	sheets map[page]*sheet
	// clientMemory and userMemory are the bytes of the rows in the sheets.
	clientMemory, userMemory, maxMemory int
	// since is the time from which the sheets are complete. The days before namesSince have lost the names of their users.
	since, namesSince time.Time
	// policies are those that keep usage, by NAMESPACE/NAME.
	policies map[string]*spending.Rules
	// rosters are by the start of their month. maxUsers is for each client in a roster.
	rosters  map[time.Time]*roster
	maxUsers int
	// claims is replaced and never modified, so a copy can be used without the lock.
	claims          spending.UserClaims
	storedSpellings map[policyMonth]rosterSpellings

	background background

	// start runs the task of the Ledger, which a data plane without such policies never needs.
	start sync.Once
	open  context.Context
	stop  context.CancelFunc
	tasks sync.WaitGroup
}

// New returns a Ledger that uses the store at a URL, or only its memory without a valid one. credentials is a directory.
func New(storeURL, credentials string, log logr.Logger) *Ledger {
	l := &Ledger{
		log: log, sheets: map[page]*sheet{}, maxMemory: maxMemory, since: time.Now(),
		rosters: map[time.Time]*roster{}, maxUsers: spending.MaxUsers, storedSpellings: map[policyMonth]rosterSpellings{},
	}
	l.open, l.stop = context.WithCancel(context.Background())
	if address, err := valkeyurl.Parse(storeURL); err == nil {
		address.Timeout = max(address.Timeout, minTimeout)
		l.store = &valkeyStore{Client: ratelimit.NewClient(address, credentials)}
	}
	return l
}

var periods = [...]spending.Period{spending.Day, spending.Month}

// Spent returns what is known to have counted for a budget in the day or month that contains at. For a user, pass the Client
// that CountsAs returns.
func (l *Ledger) Spent(at time.Time, policy string, per spending.Period, c Client) spending.Totals {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.spent(budgetPage(policy, per, at).holding(c), c)
}

// spent requires the lock.
func (l *Ledger) spent(p page, c Client) (sum spending.Totals) {
	if s := l.sheets[p]; s != nil {
		sum = s.spent[c]
	}
	if s := l.sheets[p.of(refunded)]; s != nil {
		sum = sum.Minus(s.spent[c])
	}
	return sum
}

// sheet requires the lock.
func (l *Ledger) sheet(p page) *sheet {
	s := l.sheets[p]
	if s == nil {
		s = newSheet(p, l.claims)
		l.sheets[p] = s
	}
	return s
}

// count adds to a row of a sheet. It requires the lock.
func (l *Ledger) count(s *sheet, r row, t spending.Totals) {
	s.spend(r.Client, t)
	if s.forBudget && l.store == nil {
		return // A budget needs running totals only to send them.
	}
	e := l.entry(s, r)
	e.total = e.total.Plus(t)
	s.markUnsent(e)
}

// entry returns the entry of a row. While the memory is full, new users and new clients share entries. It requires the lock.
func (l *Ledger) entry(s *sheet, r row) *entry {
	if e := s.entries[r]; e != nil {
		return e
	}
	memory := l.memoryOf(s)
	hasRoom := *memory < r.shareOf(l.maxMemory)
	switch {
	case !hasRoom && r.isNamedUser():
		r.User = spending.OtherUsers
		return l.entry(s, r)
	case !hasRoom && !s.ofUsers && r.Name != otherClients:
		r.Name = otherClients
		return l.entry(s, r)
	}
	s.entries[r] = &entry{row: r}
	*memory += r.size()
	return s.entries[r]
}

// memoryOf returns the counter of the memory to which the rows of a sheet belong. It requires the lock.
func (l *Ledger) memoryOf(s *sheet) *int {
	if s.ofUsers {
		return &l.userMemory
	}
	return &l.clientMemory
}

func (r row) size() int { return rowSize + r.Client.size() }

// remove requires the lock.
func (l *Ledger) remove(s *sheet) {
	delete(l.sheets, s.page)
	*l.memoryOf(s) -= s.size()
}

// oldestFirst returns the sheets, with clients before users in each period. If users were sent first, a request that ends in between
// would appear in the store as a request without a user until the next sync. It requires the lock.
func (l *Ledger) oldestFirst() []*sheet {
	position := func(s *sheet) int64 {
		if s.ofUsers {
			return s.start + 1
		}
		return s.start
	}
	return slices.SortedFunc(maps.Values(l.sheets), func(a, b *sheet) int { return cmp.Compare(position(a), position(b)) })
}
