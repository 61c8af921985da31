package audit

import "github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"

// budget divides the memory for audit records among models and their namespaces.
//
// As with request bodies, the largest user is rejected first, and a team gains little by spreading its load over
// several models. A fairshare.Pool achieves that by evicting requests, but the record of a served request cannot be
// evicted. Instead, an owner must always leave memory free, in proportion to what it holds. With a ratio of 7, one
// model can take 7/8 of the memory. A second model can take 7/8 of the remainder, and so on.
type budget struct {
	limit, used int
	byModel     map[fairshare.Owner]int
	byNamespace map[string]int
	// records is the number of records that hold a reservation in this budget.
	records int
}

// ratio is how many bytes a model may hold for each byte that stays free. A namespace may hold twice as many.
type ratio int

const (
	// forOptionalContent is the ratio for recording content that may be omitted. It is low, to leave space for many
	// records without content.
	forOptionalContent ratio = 1
	forNewRecords      ratio = 7
	// forResponses is the ratio for growing an existing record. It is the highest, so that the responses of in-flight
	// requests can still grow after new requests are no longer admitted.
	forResponses ratio = 31
)

func newBudget(limit int) budget {
	return budget{limit: limit, byModel: map[fairshare.Owner]int{}, byNamespace: map[string]int{}}
}

func (b *budget) fits(owner fairshare.Owner, size int, r ratio) bool {
	allowed := int(r) * (b.limit - b.used - size)
	return b.byModel[owner]+size <= allowed && b.byNamespace[owner.Namespace]+size <= 2*allowed
}

// budgetReservation is the part of a budget that one record holds.
type budgetReservation struct {
	budget *budget
	owner  fairshare.Owner
	size   int
}

func (r *budgetReservation) resize(size int) {
	b, change := r.budget, size-r.size
	r.size = size
	b.used += change
	addTo(b.byModel, r.owner, change)
	addTo(b.byNamespace, r.owner.Namespace, change)
}

func addTo[K comparable](amounts map[K]int, key K, change int) {
	amounts[key] += change
	if amounts[key] == 0 {
		delete(amounts, key)
	}
}
