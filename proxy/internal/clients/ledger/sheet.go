package ledger

import (
	"crypto/rand"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// maxBudgetClients is the number of entries in sheet.spent at which a sheet stops tracking the spending of additional
// unlisted clients (clients that are named by an OIDC token instead of a policy).
const maxBudgetClients = 200_000

// sheet is this proxy Pod's in-memory state for one page (a Valkey hash of sums). It holds the Pod's own running totals
// and, for a budget, the known sums of all Pods. The Ledger's lock guards it.
type sheet struct {
	page
	entries map[row]*entry
	// unsent lists the entries whose latest totals may not have reached Valkey.
	unsent []*entry
	// spent holds the known budget spending across all proxy Pods. It is nil if the sheet records usage rather than a
	// budget. Users appear under their canonical names.
	spent    map[Client]spending.Totals
	variants map[Client]variants
	claims   spending.UserClaims

	// writer is the ID of these running totals in Valkey. version is the number of their last write, and confirmed is
	// the number of the last write that Valkey acknowledged.
	writer             string
	version, confirmed int64
	// checked is when Valkey was last seen to have the confirmed version. It is zero after a failure.
	checked time.Time
	// cursor is the HSCAN cursor at which the next read of the spent field from Valkey continues. isRead is true once a
	// scan has reached the end of the Valkey hash.
	cursor string
	isRead bool
}

type entry struct {
	row
	// The total field is everything that has been counted. The sent field is the last total that was sent, and
	// therefore the most that Valkey can have received.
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

// takeUnsent marks up to n unsent entries as sent, and returns them with their previous sent values. The entries of the
// users in unregistered stay unsent.
func (s *sheet) takeUnsent(n int, unregistered map[Client]bool) (taken []*entry, sentBefore []spending.Totals) {
	n = min(n, len(s.unsent))
	first := s.unsent[:n]
	s.unsent = s.unsent[n:]
	for _, e := range first {
		if unregistered[e.canonical(s.claims)] {
			s.unsent = append(s.unsent, e)
			continue
		}
		taken, sentBefore = append(taken, e), append(sentBefore, e.sent)
		e.sent, e.isUnsent = e.total, false
	}
	return taken, sentBefore
}

// spend adds t to the known budget spending of c. It does nothing for a usage sheet.
func (s *sheet) spend(c Client, t spending.Totals) {
	if s.forBudget {
		s.addSpent(c.canonical(s.claims), c.User, t)
	}
}

// raiseSpent raises the known spending of c to t, and never lowers it. Valkey has a lower sum only temporarily, while
// the proxy Pods resend data that it has lost.
func (s *sheet) raiseSpent(c Client, t spending.Totals) {
	user := c.canonical(s.claims)
	s.addSpent(user, c.User, t.Minus(s.spentAs(user, c.User)))
}

// learn updates a row's known budget spending from stored, a sum that was read from Valkey. It adds what this Pod has
// counted since its last write, which that sum lacks.
func (s *sheet) learn(r row, stored spending.Totals) {
	if !s.forBudget {
		return
	}
	if e := s.entries[r]; e != nil {
		stored = stored.Plus(e.total.Minus(e.sent))
	}
	s.raiseSpent(r.Client, stored)
}

// restartTotals starts new running totals under a new writer ID, and keeps only the amounts that were never sent. The
// amounts already sent can then no longer be resent if Valkey loses them.
func (s *sheet) restartTotals() {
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
