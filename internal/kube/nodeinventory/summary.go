package nodeinventory

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/capacity"
)

// ReadSummary returns a View of the cluster, built from a capacity.Summary instead of a full list of Pods. The manager
// uses it because the Pods of a large cluster would exceed its memory.
func ReadSummary(ctx context.Context, c client.Reader) (capacity.View, error) {
	var nodes corev1.NodeList
	if err := c.List(ctx, &nodes); err != nil {
		return capacity.View{}, fmt.Errorf("list nodes: %w", err)
	}
	slimNodes(nodes.Items)
	var summary capacity.Summary
	if err := visitPods(ctx, c, "", summary.Add); err != nil {
		return capacity.View{}, fmt.Errorf("list Pods: %w", err)
	}
	reader := &rulesReader{Reader: c}
	rules := readRules(ctx, reader, "")
	if reader.err != nil {
		return capacity.View{}, fmt.Errorf("list quotas and queues: %w", reader.err)
	}
	rules.Now = time.Now()
	var err error
	rules.DRA, err = readDRA(ctx, c, "", summary.Pods(), capacity.DRAObjects{Now: rules.Now})
	if err != nil {
		return capacity.View{}, err
	}
	return summary.View(&nodes, rules), nil
}

// rulesReader wraps a reader to record a temporary error, which readRules would ignore. It skips the kinds that only
// set defaults on new Pods, because the manager has no permission to read them and is only concerned with existing
// Pods.
type rulesReader struct {
	client.Reader
	err error
}

func (r *rulesReader) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	switch list.(type) {
	case *corev1.LimitRangeList, *schedulingv1.PriorityClassList:
		return nil
	}
	err := r.Reader.List(ctx, list, opts...)
	if err != nil && !apierrors.IsForbidden(err) && !apierrors.IsNotFound(err) && !meta.IsNoMatchError(err) {
		r.err = err
	}
	return err
}
