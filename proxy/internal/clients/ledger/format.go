package ledger

import (
	"crypto/sha256"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// This file has the format in the store. Data planes of all releases share it, and it is read 400 days later.
//
// A page is a hash:
//
//	gangway:usage:{GATEWAY:2026-12-29}          the usage of a day
//	gangway:usage:spent:{POLICY:2026-12-29}     what has counted for the budgets of a policy on a day
//	gangway:usage:spent:{POLICY:2026-12}        the same in a month
//
// It has two kinds of fields:
//
//	POLICY CLIENT    a line break, and for each model the line MODEL REQUESTS INPUT CACHED OUTPUT UNITS PICOS
//	#WRITER          the version of the last write of that writer
//
// One field has all models of a client, so that a month can be read in few steps. In the pages of budgets, MODEL is empty.
//
// The hash PAGE:WRITER has the running totals that the store has last seen of a writer, in the fields MODEL POLICY CLIENT.
//
// Data planes of 0.5.0 accept exactly these six numbers, and all data planes rely on sums that only grow. So each further figure has
// pages of its own in the same form, with its name after gangway:usage:, such as gangway:usage:refunded:{GATEWAY:2026-12-29}.
//
// Each page has a twin for users, which earlier data planes never read, such as gangway:usage:users:refunded:{GATEWAY:2026-12-29}. Its
// fields are POLICY USER CLIENT, where USER is escaped as in the path of a URL. The roster gangway:usage:users:roster:{2026-12} has
// such a field without a value for each named user of a month, and the number of a client's users in the field #POLICY CLIENT. If
// the listed spelling is not canonical, the field #=POLICY USER CLIENT marks the canonical name as listed.
//
// The hash gangway:usage:background:{ID} has the Bill of a background response in the field bill, as JSON. Once a fetch has
// corrected that bill, the field claim has the token of the correction. A bill with a user is in the field userBill instead.

const (
	keyPrefix     = "gangway:usage:"
	usersPrefix   = keyPrefix + "users:"
	writerPrefix  = "#"
	counterPrefix = "#"
)

// figure says what the numbers of a page count. It is a part of the key.
type figure string

const (
	// Usage, and what is spent of a budget, is what was charged less what was refunded.
	charged  figure = ""
	refunded figure = "refunded:"
	// The estimated part of usage is what was estimated less the estimates that were corrected.
	estimated figure = "estimated:"
	corrected figure = "corrected:"
	// cacheWrites has only INPUT.
	cacheWrites figure = "cache-writes:"
)

// figures has each figure before the one that is subtracted from it.
var figures = [...]figure{charged, refunded, estimated, corrected, cacheWrites}

// addTo enters the numbers of a line in a row of a report.
func (f figure) addTo(r *spending.Row, t spending.Totals) {
	switch f {
	case charged:
		r.Totals = r.Plus(t)
	case refunded:
		r.Totals = r.Minus(t)
	case estimated:
		r.Estimated = r.Estimated.Plus(t)
	case corrected:
		r.Estimated = r.Estimated.Minus(t)
	case cacheWrites:
		r.CacheWrite += t.Input
	}
}

func backgroundKey(id string) string {
	return fmt.Sprintf("%sbackground:{%.16x}", keyPrefix, sha256.Sum256([]byte(id)))
}

// field hides a bill with a user from data planes of 0.6.0. They would correct only the client, whose users would then have more than
// the client itself.
func (b *Bill) field() string {
	if b.Usage.Client.User != "" || slices.ContainsFunc(b.Budgets, func(c Charge) bool { return c.Client.User != "" }) {
		return "userBill"
	}
	return "bill"
}

func rosterKey(month time.Time) string {
	return usersPrefix + "roster:{" + month.Format("2006-01") + "}"
}

// page names the sums of one period.
type page struct {
	figure figure
	// owner is a Gateway for usage, and a policy for budgets.
	owner     string
	forBudget bool
	ofUsers   bool
	per       spending.Period
	// start is in seconds since 1970.
	start int64
}

func usagePage(gateway string, at time.Time) page {
	return page{owner: gateway, per: spending.Day, start: spending.Day.Start(at).Unix()}
}

func budgetPage(policy string, per spending.Period, at time.Time) page {
	return page{owner: policy, forBudget: true, per: per, start: per.Start(at).Unix()}
}

// of returns the page of the same owner and period for a figure.
func (p page) of(f figure) page {
	p.figure = f
	return p
}

// holding returns the page or its twin for users, whichever has the rows of c.
func (p page) holding(c Client) page {
	p.ofUsers = c.User != ""
	return p
}

func (p page) month() time.Time { return spending.Month.Start(time.Unix(p.start, 0)) }

func (p page) end() time.Time { return p.per.End(time.Unix(p.start, 0)) }

// expires returns the time at which the page is of no more use.
func (p page) expires() time.Time {
	if p.forBudget {
		return p.end().Add(2 * mendingTime)
	}
	return p.end().AddDate(0, 0, spending.RetentionDays)
}

func (p page) key() string {
	prefix, layout := keyPrefix+string(p.figure), time.DateOnly
	if p.ofUsers {
		prefix = usersPrefix + string(p.figure)
	}
	if p.forBudget {
		prefix += "spent:"
	}
	if p.per == spending.Month {
		layout = "2006-01"
	}
	return prefix + "{" + p.owner + ":" + time.Unix(p.start, 0).UTC().Format(layout) + "}"
}

func (c Client) field() string {
	if c.User == "" {
		return c.FoundBy + " " + c.Name
	}
	return c.FoundBy + " " + url.PathEscape(c.User) + " " + c.Name
}

func clientOf(field string) Client {
	policy, name, _ := strings.Cut(field, " ")
	return Client{FoundBy: policy, Name: name}
}

func userOf(field string) Client {
	policy, rest, _ := strings.Cut(field, " ")
	escaped, client, _ := strings.Cut(rest, " ")
	user, _ := url.PathUnescape(escaped) // Only a data plane writes the field.
	return Client{policy, client, user}
}

func formatTotals(t spending.Totals) string {
	return fmt.Sprintf("%d %d %d %d %d %d", t.Requests, t.Input, t.Cached, t.Output, t.Cost.Units, t.Cost.Picos)
}

// parseTotals is written out, because a month can have millions of them.
func parseTotals(text string) (spending.Totals, error) {
	var n [6]int64
	at, isValid := 0, true
	for _, c := range []byte(text) {
		switch {
		case c == ' ' && at < len(n)-1:
			at++
		case '0' <= c && c <= '9' && n[at] < 1e15:
			n[at] = 10*n[at] + int64(c-'0')
		default:
			isValid = false
		}
	}
	if !isValid || at != len(n)-1 {
		return spending.Totals{}, fmt.Errorf("the Valkey value is %.100q instead of six numbers", text)
	}
	return spending.Totals{Requests: n[0], Input: n[1], Cached: n[2], Output: n[3], Cost: spending.Money{Units: n[4], Picos: n[5]}}, nil
}

// parseField calls a function for each row in a field of the page.
func (p page) parseField(field, value string, each func(row, spending.Totals)) error {
	if strings.HasPrefix(field, writerPrefix) {
		return nil
	}
	client := clientOf(field)
	if p.ofUsers {
		client = userOf(field)
	}
	for line := range strings.SplitSeq(strings.Trim(value, "\n"), "\n") {
		model, numbers, _ := strings.Cut(line, " ")
		totals, err := parseTotals(numbers)
		if err != nil {
			return err
		}
		each(row{client, model}, totals)
	}
	return nil
}
