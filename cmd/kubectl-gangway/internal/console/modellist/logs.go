package modellist

import (
	"context"
	"time"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/ttlcache"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/diagnosis"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/evidence"
)

const (
	// logAge is how long the log that precedes a container's exit is cached before it is read again.
	logAge = 10 * time.Minute
	// maxLogs is the maximum number of logs that one inspection of a model reads. When thousands of Pods crash, the
	// first logs already show the cause.
	maxLogs = 20
	// logTimeout limits how long an inspection waits for logs, so that an unreachable node does not delay every
	// inspection. A log that arrives later appears in the next inspection.
	logTimeout = 300 * time.Millisecond
)

// completeExits adds the logs of exited containers to m with diagnosis.CompleteExits. Because the console inspects a
// model repeatedly, it caches the logs and limits their number and the time spent waiting for them.
func completeExits(ctx context.Context, logs *ttlcache.Cache[diagnosis.Exit, string], m *evidence.Model) {
	ctx, cancel := context.WithTimeout(ctx, logTimeout)
	defer cancel()
	asked := 0
	diagnosis.CompleteExits(ctx, func(ctx context.Context, e diagnosis.Exit) (string, error) {
		asked++
		if asked > maxLogs {
			return "", nil
		}
		return logs.Get(ctx, e, logAge)
	}, m)
}
