package ledger

import (
	"slices"
	"strings"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// sums builds the rows of a usage report, aggregated as the query requests.
type sums struct {
	query  spending.Query
	claims spending.UserClaims
	// The field named only limits the report to one client or user. If its Name is empty, all rows count.
	only Client
	// day and figure describe the page (the Valkey hash of sums) that is being read.
	day        string
	figure     figure
	dayHasRows bool
	rows       []spending.Row
	// positions maps each client and model to its index in rows. Rows arrive grouped by client, so most lookups need
	// only the small inner map, which ofClient caches.
	positions map[Client]map[string]int
	client    Client
	ofClient  map[string]int
	// models holds a copy of each model name, so that a row does not keep Valkey's whole reply in memory.
	models map[string]string
}

func newSums(q spending.Query, claims spending.UserClaims) *sums {
	only := Client{q.FoundBy, q.Client, q.User}.canonical(claims)
	return &sums{query: q, claims: claims, only: only, positions: map[Client]map[string]int{}, models: map[string]string{}}
}

// pagesOf returns the pages (Valkey hashes of sums) that the query needs for one day. The clients' pages come before
// the users' pages, so that a request that is stored between the two reads does not appear as a request without a user.
func (s *sums) pagesOf(day time.Time) (pages []page) {
	for _, f := range figures {
		p := usagePage(s.query.Gateway, day).withFigure(f).forClient(s.only)
		pages = append(pages, p)
		if s.query.ByClient && s.query.ByUser {
			p.ofUsers = true
			pages = append(pages, p)
		}
	}
	return pages
}

func (s *sums) begin(day time.Time) {
	s.dayHasRows = false
	if s.query.ByDay {
		s.day, s.ofClient = day.Format(time.DateOnly), nil
		clear(s.positions)
	}
}

func (s *sums) add(r row, t spending.Totals) {
	r.Client = r.canonical(s.claims)
	if s.only.Name != "" && r.Client != s.only {
		return
	}
	s.dayHasRows = true
	if !s.query.ByClient {
		r.Client = Client{}
	}
	if !s.query.ByModel {
		r.model = ""
	}
	if s.ofClient == nil || s.client != r.Client {
		if s.positions[r.Client] == nil {
			s.positions[r.Client] = map[string]int{}
		}
		s.client, s.ofClient = r.Client, s.positions[r.Client]
	}
	if i, found := s.ofClient[r.model]; found {
		s.figure.addTo(&s.rows[i], t)
		return
	}
	model, found := s.models[r.model]
	if !found {
		model = strings.Clone(r.model)
		s.models[model] = model
	}
	s.ofClient[model] = len(s.rows)
	s.rows = append(s.rows, spending.Row{Day: s.day, Policy: r.FoundBy, Client: r.Name, User: r.User, Model: model})
	s.figure.addTo(&s.rows[len(s.rows)-1], t)
}

// sorted returns the report's rows in order. In a report by user, a client's own row keeps only the requests without a
// user, and is omitted if there are none.
func (s *sums) sorted() []spending.Row {
	slices.SortFunc(s.rows, spending.Row.Compare)
	if !s.query.ByUser {
		return s.rows
	}
	for _, r := range s.rows {
		whole := spending.Row{Day: r.Day, Policy: r.Policy, Client: r.Client, Model: r.Model}
		if i, found := slices.BinarySearchFunc(s.rows, whole, spending.Row.Compare); found && r.User != "" {
			s.rows[i].Subtract(r)
		}
	}
	return slices.DeleteFunc(s.rows, func(r spending.Row) bool { return r.Totals == spending.Totals{} })
}
