package modellist

import (
	"context"
	"time"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/ttlcache"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/diagnosis"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/evidence"
)

const (
	// logAge is how often the log before the same exit of a container is read.
	logAge = 10 * time.Minute
	// maxLogs is how many logs an inspection of a model reads. When thousands of Pods crash, the first logs have the cause.
	maxLogs = 20
	// logPatience keeps a lost node from delaying each inspection. A log that comes later is in the next one.
	logPatience = 300 * time.Millisecond
)

// completeExits is diagnosis.CompleteExits for a model that is inspected again and again.
func completeExits(ctx context.Context, logs *ttlcache.Cache[diagnosis.Exit, string], m *evidence.Model) {
	ctx, cancel := context.WithTimeout(ctx, logPatience)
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
