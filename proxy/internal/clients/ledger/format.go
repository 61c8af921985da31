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

// This file defines the data format in Valkey. Proxy Pods of all releases share it, and the data is still read 400 days
// later.
//
// A page holds the sums for one period, and is stored as a hash:
//
//	gangway:usage:{GATEWAY:2026-12-29}        the usage of a day
//	gangway:usage:spent:{POLICY:2026-12-29}   the spending against a policy's budgets on a day
//	gangway:usage:spent:{POLICY:2026-12}      the same for a month
//
// A page has two kinds of fields:
//
//	POLICY CLIENT   a line break, and for each model the line MODEL REQUESTS INPUT CACHED OUTPUT UNITS PICOS
//	#WRITER         the version of that writer's last write
//
// One field holds all of a client's models, so that a month can be read in few steps. In budget pages, MODEL is empty.
//
// The hash PAGE:WRITER holds the running totals that Valkey last saw from a writer, in the fields MODEL POLICY CLIENT.
//
// A line has exactly these six numbers, and proxy Pods rely on sums that only grow. Each
// additional figure therefore has its own pages in the same format, with its name after gangway:usage:, such as
// gangway:usage:refunded:{GATEWAY:2026-12-29}.
//
// Each page has a counterpart for users, such as
// gangway:usage:users:refunded:{GATEWAY:2026-12-29}. Its fields are POLICY USER CLIENT, where USER is escaped as in a
// URL path. The roster gangway:usage:users:roster:{2026-12} has such a field, with an empty value, for each named user
// of a month. Its field #POLICY CLIENT holds the number of a client's users. Releases up to 0.9 also listed spellings
// that are not canonical, and marked the canonical name as listed with the field #=POLICY USER CLIENT.
//
// The hash gangway:usage:background:{ID} holds the Bill of a background response as JSON, in the field bill. Once a
// fetch has corrected that bill, the field claim holds the correction's token. A bill with a user is stored in the
// field userBill instead.
//
// The hash gangway:usage:keys:{GATEWAY} lists the proxy Pods that record the use of API keys in the field writers, each
// as a line WRITER VERSION TIME. The hash gangway:usage:keys:{GATEWAY}:KEYID holds the day of a key's last use in the
// field used. In both hashes, the field written holds the time of the last write, and the field since holds the time
// from which no use is missing. All times are in Unix seconds.

const (
	keyPrefix     = "gangway:usage:"
	usersPrefix   = keyPrefix + "users:"
	writerPrefix  = "#"
	counterPrefix = "#"
)

// figure names the quantity that a page (a Valkey hash of sums) counts, such as charges or refunds. It is part of the
// page's Valkey key.
type figure string

const (
	// The charged and refunded figures make up usage and budget spending. Each total is the charged amount minus the
	// refunded amount.
	charged  figure = ""
	refunded figure = "refunded:"
	// The "estimated" figure counts estimated usage, and the "corrected" figure counts the estimates that were
	// corrected later. Their difference is the usage that is still an estimate.
	estimated figure = "estimated:"
	corrected figure = "corrected:"
	// cacheWrites counts the tokens written to a prompt cache. It uses only the INPUT number.
	cacheWrites figure = "cache-writes:"
)

// figures lists all quantities that the ledger counts. Each figure comes before the figure that is subtracted from it,
// for example charged before refunded.
var figures = [...]figure{charged, refunded, estimated, corrected, cacheWrites}

// addTo applies t, the totals that were stored for figure f, to a report row. Depending on the figure, it adds or
// subtracts them.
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

// field returns the hash field in which the bill is stored. A bill with a user has a separate field.
func (b *Bill) field() string {
	if b.Usage.Client.User != "" || slices.ContainsFunc(b.Budgets, func(c Charge) bool { return c.Client.User != "" }) {
		return "userBill"
	}
	return "bill"
}

func keyUseKey(gateway string) string { return keyPrefix + "keys:{" + gateway + "}" }

func rosterKey(month time.Time) string {
	return usersPrefix + "roster:{" + month.Format("2006-01") + "}"
}

// page identifies one Valkey hash of sums. The hash covers one day or month, and holds one figure, such as the charged
// or the refunded amounts, for a Gateway's usage or for a policy's budget spending.
type page struct {
	figure figure
	// owner is the Gateway for a usage page, and the policy for a budget page.
	owner     string
	forBudget bool
	ofUsers   bool
	per       spending.Period
	// start is the beginning of the period, in Unix seconds.
	start int64
}

func usagePage(gateway string, at time.Time) page {
	return page{owner: gateway, per: spending.Day, start: spending.Day.Start(at).Unix()}
}

func budgetPage(policy string, per spending.Period, at time.Time) page {
	return page{owner: policy, forBudget: true, per: per, start: per.Start(at).Unix()}
}

// withFigure returns the page for figure f with the same owner and period as p.
func (p page) withFigure(f figure) page {
	p.figure = f
	return p
}

// forClient returns the variant of p that holds the rows of c: the users' page if c has a user, and the clients' page
// otherwise.
func (p page) forClient(c Client) page {
	p.ofUsers = c.User != ""
	return p
}

func (p page) month() time.Time { return spending.Month.Start(time.Unix(p.start, 0)) }

func (p page) end() time.Time { return p.per.End(time.Unix(p.start, 0)) }

// expires returns the time after which the page is no longer needed and can be deleted.
func (p page) expires() time.Time {
	if p.forBudget {
		return p.end().Add(2 * recoveryWindow)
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
	user, _ := url.PathUnescape(escaped) // Only proxy Pods write this field, so it is correctly escaped.
	return Client{policy, client, user}
}

func formatTotals(t spending.Totals) string {
	return fmt.Sprintf("%d %d %d %d %d %d", t.Requests, t.Input, t.Cached, t.Output, t.Cost.Units, t.Cost.Picos)
}

// parseTotals parses the six numbers that formatTotals writes. It is hand-written for speed, because a month can
// contain millions of these lines.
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

// parseField parses one field of the page's Valkey hash, and calls the each function for every row in it. It skips the
// fields that hold writer versions.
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
