package cluster

import (
	"context"
	"fmt"

	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/kube/cluster"
)

// ensureVolcano starts Volcano's programs, unless they run or the options leave them out.
func (c *Cluster) ensureVolcano(ctx context.Context, o Options, p *Progress) error {
	if o.WithoutVolcano || c.hasVolcano() {
		return nil
	}
	if err := checkPrograms(o.BinDir, volcanoPrograms); err != nil {
		return err
	}
	cl, err := c.client()
	if err != nil {
		return err
	}
	return p.Phase("Volcano's webhook, controllers, scheduler", func() error {
		if err := c.choosePorts(volcanoPrograms); err != nil {
			return err
		}
		if err := applyAll(ctx, cl, volcanoWebhookConfigurations(c.state.Ports[vcWebhookName])); err != nil {
			return err
		}
		if err := c.run(ctx, o, vcWebhookName, nil, func(ctx context.Context) error { return volcanoWebhookReady(ctx, cl) }); err != nil {
			return err
		}
		if err := c.run(ctx, o, volcanoCMName, nil, c.probe(volcanoCMName, "http", "/healthz")); err != nil {
			return err
		}
		// Before Kubernetes 1.34, the scheduler would wait for the DRA API forever.
		hasDRA, err := cluster.CanList(ctx, cl, &resourcev1.DeviceClassList{}, "")
		if err != nil {
			return err
		}
		gate := fmt.Sprint("--feature-gates=DynamicResourceAllocation=", hasDRA)
		if err := c.run(ctx, o, vcSchedulerName, nil, c.probe(vcSchedulerName, "http", "/healthz"), gate); err != nil {
			return err
		}
		return c.pollWhileRunning(ctx, func(ctx context.Context) error { return queueOpen(ctx, cl) })
	})
}

// hasVolcano reports whether the start of Volcano has begun. If that start was interrupted, Attach finds that a program
// of Volcano does not run, and Up replaces the cluster.
func (c *Cluster) hasVolcano() bool { return c.state.process(vcWebhookName) != nil }

// queueOpen returns an error while Volcano's default queue takes no PodGroups.
func queueOpen(ctx context.Context, cl client.Client) error {
	queue := &unstructured.Unstructured{}
	queue.SetAPIVersion("scheduling.volcano.sh/v1beta1")
	queue.SetKind("Queue")
	if err := cl.Get(ctx, client.ObjectKey{Name: "default"}, queue); err != nil {
		return fmt.Errorf("get the default queue: %w", err)
	}
	if s, _, _ := unstructured.NestedString(queue.Object, "status", "state"); s != "Open" {
		return fmt.Errorf("the default queue is in state %q, not Open", s)
	}
	return nil
}
