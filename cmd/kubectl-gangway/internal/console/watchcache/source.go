package watchcache

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/ttlcache"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/observe"
)

// apiAge is how long it can take until a new CRD is noticed.
const apiAge = time.Minute

// source is an observe.Source that remembers which APIs the cluster has.
type source struct {
	*Reader
	apis *ttlcache.Cache[api, bool]
}

// api is a kind or, with a field, a field of its spec.
type api struct {
	kind  schema.GroupVersionKind
	field string
}

// Source returns one that reads objects from the watches, and asks the cluster only for its APIs.
func (r *Reader) Source(cluster observe.Source) observe.Source {
	return source{r, ttlcache.New(r.ctx, func(_ context.Context, a api) (bool, error) {
		if a.field == "" {
			return cluster.HasKind(a.kind)
		}
		return cluster.HasSpecField(a.kind, a.field)
	})}
}

func (s source) HasKind(kind schema.GroupVersionKind) (bool, error) { return s.HasSpecField(kind, "") }

func (s source) HasSpecField(kind schema.GroupVersionKind, field string) (bool, error) {
	has, err := s.apis.Get(s.ctx, api{kind, field}, apiAge)
	if has {
		return true, nil // An outage removes no API.
	}
	return false, err
}
