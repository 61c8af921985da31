// Package fairshare divides a proxy Pod's limited resources among the teams that use it: memory for request bodies,
// queue capacity, connections and in-flight requests.
//
// There is one rule: when a pool is full, its largest user is rejected. That is the namespace that holds the most and,
// within that namespace, the model that holds the most. A team therefore needs no quota, can use what other teams leave
// free, and gains nothing by spreading its load over many models.
//
// Largest implements that rule for callers that keep their own counts. A Pool also keeps the counts.
package fairshare

import (
	"cmp"
	"iter"

	"github.com/gangway-serving/gangway/proxy/internal/xdsname"
)

// Owner is the namespace and model to which a request's resources are charged. The zero Owner stands for all requests
// whose model is not known yet.
type Owner struct {
	Namespace string
	// Model is the name of a backend.
	Model string
}

// OwnerOf returns the Owner of the requests to a backend cluster, whose name begins with KIND/NAMESPACE/NAME.
func OwnerOf(cluster string) Owner {
	return Owner{Namespace: xdsname.Namespace(cluster), Model: xdsname.Model(cluster)}
}

// Largest returns the Owner that is rejected when a pool is full: the largest model in the largest namespace. holdings
// must include the amount that newcomer is asking for, and can list an Owner several times.
//
// The newcomer loses a tie, because nothing is gained by ending one request for the sake of an equal one. Other ties
// are decided by name, so that the result does not depend on map iteration order.
func Largest(holdings iter.Seq2[Owner, int64], newcomer Owner) Owner {
	byNamespace := map[Owner]int64{}
	for owner, amount := range holdings {
		byNamespace[Owner{Namespace: owner.Namespace}] += amount
	}
	namespace := largestOf(byNamespace, Owner{Namespace: newcomer.Namespace}).Namespace

	byModel := map[Owner]int64{}
	for owner, amount := range holdings {
		if owner.Namespace == namespace {
			byModel[owner] += amount
		}
	}
	return largestOf(byModel, newcomer)
}

func largestOf(amounts map[Owner]int64, newcomer Owner) Owner {
	largest, most := newcomer, amounts[newcomer]
	for owner, amount := range amounts {
		losesTie := amount == most && largest != newcomer && owner.sortsBefore(largest)
		if amount > most || losesTie {
			largest, most = owner, amount
		}
	}
	return largest
}

func (o Owner) sortsBefore(other Owner) bool {
	return cmp.Or(cmp.Compare(o.Namespace, other.Namespace), cmp.Compare(o.Model, other.Model)) < 0
}
