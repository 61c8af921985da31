package discovery

import (
	"context"
	"time"

	"google.golang.org/grpc/codes"
)

// bootstrapTime is how long a stale replica serves a data plane that has come without a configuration. xDS does not say
// when a data plane has asked for all that it needs.
const bootstrapTime = 10 * time.Second

// freshness says whether the Store still follows the cluster. That of a stale replica does not.
type freshness interface {
	// WhileFresh returns a context that ends when the replica becomes stale.
	WhileFresh() context.Context
	// Confirm waits until the replica has made sure that it is not behind.
	Confirm(context.Context) error
}

// alwaysFresh is for a Store that no API server feeds.
type alwaysFresh struct{}

func (alwaysFresh) WhileFresh() context.Context   { return context.Background() }
func (alwaysFresh) Confirm(context.Context) error { return nil }

var errStale = &termination{staleReplica, codes.Unavailable, "this control plane replica lost its connection to the API server; connect to another replica"}
