package watchcache

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/ttlcache"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/observe"
)

// apiAge is how long the result of an API discovery check is cached, and therefore how long it can take to notice a new
// CRD.
const apiAge = time.Minute

// source is an observe.Source that reads objects from watches and caches which APIs the cluster serves.
type source struct {
	*Reader
	apis *ttlcache.Cache[api, bool]
}

// api is the cache key of a discovery check: a kind or, if field is set, a field in that kind's spec.
type api struct {
	kind  schema.GroupVersionKind
	field string
}

// Source returns an observe.Source that reads objects from the Reader's watches, and uses cluster only for API
// discovery.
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
		return true, nil // An error during an outage does not mean that the API is gone.
	}
	return false, err
}
