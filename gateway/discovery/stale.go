package discovery

import (
	"context"
	"time"

	"google.golang.org/grpc/codes"
)

// bootstrapTime is how long a stale replica serves a proxy Pod that connected without a configuration. A fixed time is
// used because xDS does not signal when a client has requested everything it needs.
const bootstrapTime = 10 * time.Second

// freshness tells whether the Store is still in sync with the cluster. A replica whose Store is out of sync is stale.
type freshness interface {
	// WhileFresh returns a context that ends when the replica becomes stale.
	WhileFresh() context.Context
	// Confirm waits until the replica has verified that it is not behind the API server.
	Confirm(context.Context) error
}

// alwaysFresh is the freshness of a Store that is not fed from an API server, and therefore never becomes stale.
type alwaysFresh struct{}

func (alwaysFresh) WhileFresh() context.Context   { return context.Background() }
func (alwaysFresh) Confirm(context.Context) error { return nil }

var errStale = &termination{staleReplica, codes.Unavailable, "this control plane replica lost its connection to the API server; connect to another replica"}
