package cluster

import (
	"context"
	"fmt"
	"slices"

	coordinationv1 "k8s.io/api/coordination/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	kubecluster "github.com/gangway-serving/gangway/internal/kube/cluster"
)

// leaseArgs gives a single replica a Lease that outlasts a stall of the machine. A leader that cannot renew its Lease
// exits, and here no kubelet would restart it and no other replica would serve the webhooks.
func leaseArgs(replicas int) []string {
	if replicas > 1 {
		return nil
	}
	return []string{"--leader-election-lease-duration=6m", "--leader-election-renew-deadline=5m"}
}

// removeAbandonedLease deletes the manager's Lease if no replica runs, so that the next one need not wait until it expires.
func (c *Cluster) removeAbandonedLease(ctx context.Context) error {
	if slices.ContainsFunc(c.state.Processes, func(p process) bool { return isReplica(p) && p.alive() }) {
		return nil
	}
	cl, err := c.client()
	if err != nil {
		return err
	}
	var leases coordinationv1.LeaseList
	if err := cl.List(ctx, &leases, client.MatchingFields{"metadata.name": kubecluster.LeaseName}); err != nil {
		return fmt.Errorf("find the Lease of the manager: %w", err)
	}
	for _, lease := range leases.Items {
		if err := client.IgnoreNotFound(cl.Delete(ctx, &lease)); err != nil {
			return fmt.Errorf("delete the Lease of the manager: %w", err)
		}
	}
	return nil
}
