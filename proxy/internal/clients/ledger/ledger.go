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
	"github.com/gangway-serving/gangway/internal/wire/storeurl"
	"github.com/gangway-serving/gangway/proxy/internal/clients/quota"
	"github.com/gangway-serving/gangway/proxy/internal/clients/signin"
)

const (
	// maxMemory is for the rows of all sheets. It holds about 150,000.
	maxMemory = 32 << 20
	// rowSize is the memory of a row without the name of its client.
	rowSize = 200
	// otherClients takes the usage of new clients while the memory is full. No client can have this name.
	otherClients = "(others)"

	// minTimeout replaces a shorter timeout of the store, which is meant for commands that a request waits for.
	minTimeout = 3 * time.Second
)

// Client is a name, and NAMESPACE/NAME of the policy that has found it.
type Client struct {
	FoundBy string `json:"foundBy"`
	Name    string `json:"name"`
}

// isUnlisted reports whether an issuer has named the client. There can be any number of those, so they must not crowd out the
// clients of the configuration.
func (c Client) isUnlisted() bool { return signin.GroupOf(c.Name) != c.Name }

// row is a client and, in usage, a model.
type row struct {
	Client
	model string
}

// Ledger has the usage and the budgets of a data plane.
type Ledger struct {
	// store is nil without one.
	store *store
	log   logr.Logger

	mu     sync.Mutex
	sheets map[page]*sheet
	// memory is that of their rows.
	memory, maxMemory int
	// since is the time from which the sheets are complete.
	since time.Time
	// policies are those that keep usage, by NAMESPACE/NAME.
	policies map[string]*spending.Rules

	background background

	// start runs the task of the Ledger, which a data plane without such policies never needs.
	start sync.Once
	open  context.Context
	stop  context.CancelFunc
	tasks sync.WaitGroup
}

// New returns a Ledger that uses the store at a URL, or only its memory without a valid one. credentials is a directory.
func New(storeURL, credentials string, log logr.Logger) *Ledger {
	l := &Ledger{log: log, sheets: map[page]*sheet{}, maxMemory: maxMemory, since: time.Now()}
	l.open, l.stop = context.WithCancel(context.Background())
	if address, err := storeurl.Parse(storeURL); err == nil {
		address.Timeout = max(address.Timeout, minTimeout)
		l.store = &store{Client: quota.NewClient(address, credentials)}
	}
	return l
}

var periods = [...]spending.Period{spending.Day, spending.Month}

// Spent returns what is known to have counted for a client's budget in the period that has a time.
func (l *Ledger) Spent(at time.Time, policy string, per spending.Period, c Client) spending.Totals {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.spent(budgetPage(policy, per, at), c)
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
		s = newSheet(p)
		l.sheets[p] = s
	}
	return s
}

// add requires the lock.
func (l *Ledger) add(s *sheet, r row, t spending.Totals) {
	e := s.entries[r]
	if e == nil && !l.hasRoomFor(r.Client) {
		r.Name = otherClients
		e = s.entries[r]
	}
	if e == nil {
		e = &entry{row: r}
		s.entries[r] = e
		l.memory += r.size()
	}
	e.total = e.total.Plus(t)
	s.markUnsent(e)
}

// hasRoomFor requires the lock.
func (l *Ledger) hasRoomFor(c Client) bool {
	if c.isUnlisted() {
		return l.memory < l.maxMemory/8*7
	}
	return l.memory < l.maxMemory
}

func (r row) size() int { return rowSize + len(r.Name) }

// remove requires the lock.
func (l *Ledger) remove(s *sheet) {
	delete(l.sheets, s.page)
	l.memory -= s.size()
}

// oldestFirst requires the lock.
func (l *Ledger) oldestFirst() []*sheet {
	return slices.SortedFunc(maps.Values(l.sheets), func(a, b *sheet) int { return cmp.Compare(a.start, b.start) })
}
