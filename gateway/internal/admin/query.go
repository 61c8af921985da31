package admin

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/words"
)

// These constants limit the size of one page of a list.
const (
	maxRows  = 1000
	maxBytes = 8 << 20
	// envelopeBytes is the space that a page of results reserves for its fields other than the items.
	envelopeBytes = 4 << 10
)

// query is an admin API request together with its parsed filter and paging parameters.
type query struct {
	*http.Request
	values url.Values
	// gateways are the Gateways that the request's filters select.
	gateways     []*gateway
	limit        int
	after        string
	onlyProblems bool
}

// row is one item of a list response, with the values needed to filter and sort it.
type row struct {
	gateway *gateway
	// namespace and name are matched against the request's filters. A row without a namespace concerns all namespaces
	// that use the Gateway.
	namespace, name string
	// id is the sort key among a Gateway's rows. It defaults to the name.
	id      string
	problem bool
	item    any
}

func invalid(parameter, value, rule string) error {
	return fail(http.StatusBadRequest, "%s is %q; %s", parameter, value, rule)
}

func newQuery(r *http.Request, values url.Values, parameters []string, all []*gateway) (*query, error) {
	for _, name := range slices.Sorted(maps.Keys(values)) {
		if !slices.Contains(parameters, name) {
			return nil, fail(http.StatusBadRequest, "%s has no parameter %q; use %s", r.URL.Path, name, strings.Join(parameters, ", "))
		}
	}
	q := &query{Request: r, values: values}
	var err error
	if q.limit, err = strconv.Atoi(cmp.Or(values.Get("limit"), strconv.Itoa(maxRows))); err != nil || q.limit < 1 || q.limit > maxRows {
		return nil, invalid("limit", values.Get("limit"), fmt.Sprintf("use a number from 1 to %d, and the continue parameter for additional pages", maxRows))
	}
	if q.onlyProblems, err = strconv.ParseBool(cmp.Or(values.Get("problems"), "false")); err != nil {
		return nil, invalid("problems", values.Get("problems"), "use true or false")
	}
	after, err := base64.RawURLEncoding.DecodeString(values.Get("continue"))
	if q.after = string(after); err != nil || q.after != "" && !strings.Contains(q.after, " ") {
		return nil, invalid("continue", values.Get("continue"), "use the continue field of the previous page")
	}
	name, namespace := values.Get("gateway"), values.Get("namespace")
	var names []string
	for _, g := range all {
		names = append(names, g.name)
		if (name == "" || name == g.name || name == g.key.Name) && (namespace == "" || g.namespaces.Has(namespace)) {
			q.gateways = append(q.gateways, g)
		}
	}
	if name != "" && len(q.gateways) == 0 {
		where := ""
		if namespace != "" {
			where = fmt.Sprintf(" for namespace %q", namespace)
		}
		return nil, fail(http.StatusNotFound, "Gangway has no Gateway %q%s; its Gateways are %s", name, where, enumerate(names))
	}
	return q, nil
}

// enumerate formats up to ten names for a message, or returns "none" for an empty list.
func enumerate(names []string) string {
	const limit = 10
	return cmp.Or(words.Abridge(names, limit), "none")
}

func (q *query) selects(r row) bool {
	namespace := q.values.Get("namespace")
	return (namespace == "" || r.namespace == "" || namespace == r.namespace || namespace == r.gateway.key.Namespace) &&
		strings.Contains(r.name, q.values.Get("name")) && (r.problem || !q.onlyProblems)
}

// page returns the page of matching rows that follows the previous page. It continues from the last row's ID rather
// than an offset, so that a change between two pages neither repeats nor skips the other rows.
func (q *query) page(rows []row) (*adminapi.Page[json.RawMessage], error) {
	rows = slices.DeleteFunc(rows, func(r row) bool { return !q.selects(r) })
	page := &adminapi.Page[json.RawMessage]{Items: []json.RawMessage{}, Total: len(rows)}
	for i, r := range rows {
		rows[i].id = r.gateway.name + " " + cmp.Or(r.id, r.name)
	}
	rows = slices.DeleteFunc(rows, func(r row) bool { return r.id <= q.after })
	slices.SortFunc(rows, func(a, b row) int { return cmp.Compare(a.id, b.id) })
	size := envelopeBytes
	for i, r := range rows {
		item, err := json.Marshal(r.item)
		if err != nil {
			return nil, fmt.Errorf("encode %s: %w", r.id, err)
		}
		if size += len(item) + 1; size > maxBytes && i == 0 {
			return nil, fail(http.StatusUnprocessableEntity, "%s is larger than the page limit of %d MiB; use a filter that excludes it", r.id, maxBytes>>20)
		}
		if size > maxBytes || i == q.limit {
			page.Continue = base64.RawURLEncoding.EncodeToString([]byte(rows[i-1].id))
			break
		}
		page.Items = append(page.Items, item)
	}
	return page, nil
}
