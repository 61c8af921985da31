package node

import (
	"context"
	"fmt"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/labels"
)

// ShutDown does what a kubelet does when its machine shuts down, and returns when the programs have ended. The Node says so at once.
// Its Pods get their hooks and signals, but no deletionTimestamp, and stay Ready until they end.
func (n *Node) ShutDown(ctx context.Context, name string, grace time.Duration) error {
	const status = `{"status": {"conditions": [{"type": "Ready", "status": "False", "reason": "KubeletNotReady", "message": "node is shutting down"}]}}`
	if _, err := n.pods.k8s.CoreV1().Nodes().PatchStatus(ctx, name, []byte(status)); err != nil {
		return fmt.Errorf("report the shutdown of Node %q: %w", name, err)
	}
	pods, err := n.pods.lister.List(labels.Everything())
	if err != nil {
		return fmt.Errorf("list the Pods: %w", err)
	}
	expired, cancel := context.WithTimeout(ctx, grace)
	defer cancel()
	var programs sync.WaitGroup
	for _, pod := range pods {
		c := n.pods.container(pod.UID)
		if pod.Spec.NodeName != name || c == nil || c.running.Load() == nil {
			continue
		}
		p := c.running.Load()
		c.finish()
		go c.stop(expired, p)
		programs.Go(func() { <-p.exited.Done() })
	}
	programs.Wait()
	return nil
}
