package ledger

import (
	"crypto/rand"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// maxBudgetClients is the number of clients from which on a sheet does not learn what further unlisted ones have spent.
const maxBudgetClients = 200_000

// sheet is what this data plane has of a page. It requires the lock of the Ledger.
type sheet struct {
	page
	entries map[row]*entry
	// unsent are the entries whose totals the store may not have.
	unsent []*entry
	// spent has the sums of all data planes, as far as they are known. It is nil for usage. Users appear under their canonical names,
	// whereas entries use the stored spellings.
	spent    map[Client]spending.Totals
	variants map[Client]variants
	claims   spending.UserClaims

	// writer names these running totals in the store. version numbers their last write, and confirmed the last
	// write that got an answer.
	writer             string
	version, confirmed int64
	// checked is when the store was last seen to have the confirmed version. It is zero after a failure.
	checked time.Time
	// cursor is where the reading of spent goes on, and isRead says that it has once reached the end.
	cursor string
	isRead bool
}

type entry struct {
	row
	// total is all that was counted, and sent the most that the store can have of it.
	total, sent spending.Totals
	isUnsent    bool
}

func newSheet(p page, claims spending.UserClaims) *sheet {
	s := &sheet{page: p, entries: map[row]*entry{}, writer: newWriter(), cursor: firstCursor, claims: claims}
	if p.forBudget {
		s.spent, s.variants = map[Client]spending.Totals{}, map[Client]variants{}
	}
	return s
}

func newWriter() string { return rand.Text()[:16] }

func (s *sheet) size() (bytes int) {
	for r := range s.entries {
		bytes += r.size()
	}
	return bytes
}

func (s *sheet) markUnsent(e *entry) {
	if !e.isUnsent {
		e.isUnsent = true
		s.unsent = append(s.unsent, e)
	}
}

// takeUnsent returns at most n entries, which count as sent from now on, and what was sent of them before. The entries of the users in
// heldBack stay unsent.
func (s *sheet) takeUnsent(n int, heldBack map[Client]string) (taken []*entry, sentBefore []spending.Totals) {
	n = min(n, len(s.unsent))
	first := s.unsent[:n]
	s.unsent = s.unsent[n:]
	for _, e := range first {
		if _, isHeldBack := heldBack[e.canonical(s.claims)]; isHeldBack {
			s.unsent = append(s.unsent, e)
			continue
		}
		taken, sentBefore = append(taken, e), append(sentBefore, e.sent)
		e.sent, e.isUnsent = e.total, false
	}
	return taken, sentBefore
}

// spend adds to what is known to have counted for a budget. A sheet of usage has no such sums.
func (s *sheet) spend(c Client, t spending.Totals) {
	if s.forBudget {
		s.addSpent(c.canonical(s.claims), c.User, t)
	}
}

// raiseSpent never lowers a sum. The store has less than was known only while data planes mend what it has lost.
func (s *sheet) raiseSpent(c Client, t spending.Totals) {
	user := c.canonical(s.claims)
	s.addSpent(user, c.User, t.Minus(s.spentAs(user, c.User)))
}

// learn takes a sum from the store, which lacks what was counted here since the last write.
func (s *sheet) learn(r row, stored spending.Totals) {
	if !s.forBudget {
		return
	}
	if e := s.entries[r]; e != nil {
		stored = stored.Plus(e.total.Minus(e.sent))
	}
	s.raiseSpent(r.Client, stored)
}

// startAnew begins new running totals with only what was never sent. The data plane can no longer mend the rest.
func (s *sheet) startAnew() {
	old := s.entries
	s.entries, s.unsent = map[row]*entry{}, nil
	s.writer, s.version, s.confirmed = newWriter(), 0, 0
	for r, e := range old {
		if e.total != e.sent {
			s.entries[r] = &entry{row: r, total: e.total.Minus(e.sent)}
			s.markUnsent(s.entries[r])
		}
	}
}
