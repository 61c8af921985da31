// Package nodeinventory reads a cluster's nodes, Pods, DRA devices, quotas and queues, from which package capacity
// estimates what fits.
package nodeinventory

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/fields"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/capacity"
)

// Inventory holds the cluster's nodes and Pods, as far as the reader has permission to list them.
type Inventory struct {
	// The View contains the unfinished Pods, including unscheduled Pods, with only the fields that Slim keeps.
	capacity.View
	// AllPods is true if Pods covers all namespaces.
	AllPods bool
	// Namespace is the only namespace whose Pods were listed. It is empty if AllPods is true, or if no Pods could be
	// listed.
	Namespace string
	// Missing holds the API server's error messages for the lists of nodes and Pods that were forbidden.
	Missing []string
}

// SharedReader is a reader that gives many callers the same Inventory, which they must not change.
type SharedReader interface {
	Inventory(ctx context.Context, namespace string) (Inventory, error)
}

// Read lists all nodes, Pods and limits. If the reader may not list the Pods of all namespaces, Read lists the Pods of
// the given namespace.
func Read(ctx context.Context, c client.Reader, namespace string) (Inventory, error) {
	return ReadAt(ctx, c, namespace, time.Now())
}

// ReadAt is like Read, but takes the current time from the caller. The time decides whether a quota still counts a
// terminating Pod.
func ReadAt(ctx context.Context, c client.Reader, namespace string, now time.Time) (Inventory, error) {
	if shared, is := c.(SharedReader); is {
		return shared.Inventory(ctx, namespace)
	}
	var in Inventory
	var nodes corev1.NodeList
	hasNodes, err := in.permitted(c.List(ctx, &nodes))
	if err != nil {
		return in, fmt.Errorf("list nodes: %w", err)
	}
	in.AllPods, err = in.permitted(in.listPods(ctx, c, ""))
	if err == nil && !in.AllPods && namespace != "" {
		var hasPods bool
		hasPods, err = in.permitted(in.listPods(ctx, c, namespace))
		if hasPods {
			in.Namespace = namespace
		}
	}
	if err != nil {
		return in, fmt.Errorf("list Pods: %w", err)
	}
	rules := readRules(ctx, c, namespace)
	rules.Now = now
	rules.UnreadPods = capacity.Unread{Any: !in.AllPods, Except: in.Namespace}
	rules.DRA, err = readDRA(ctx, c, namespace, in.Pods, capacity.DRAObjects{UnreadPods: rules.UnreadPods, Now: now})
	if err != nil {
		return in, err
	}
	if !hasNodes {
		in.View = capacity.NewView(nil, in.Pods, rules)
		return in, nil
	}
	slimNodes(nodes.Items)
	in.View = capacity.NewView(&nodes, in.Pods, rules)
	in.Cluster.IsPartial = !in.AllPods
	return in, nil
}

// permitted reports whether a request succeeded, given its error. It records a Forbidden error in Missing, and returns
// any other error.
func (in *Inventory) permitted(err error) (bool, error) {
	if apierrors.IsForbidden(err) {
		in.Missing = append(in.Missing, err.Error())
		return false, nil
	}
	return err == nil, err
}

// pageSize is the number of Pods per List request. It bounds memory, because the full Pod objects of a large cluster
// take hundreds of megabytes.
const pageSize = 2000

// UnfinishedPods selects the Pods that an Inventory contains.
var UnfinishedPods = client.MatchingFieldsSelector{Selector: fields.ParseSelectorOrDie("status.phase!=Succeeded,status.phase!=Failed")}

func (in *Inventory) listPods(ctx context.Context, c client.Reader, namespace string) error {
	return visitPods(ctx, c, namespace, func(pod *corev1.Pod) { in.Pods = append(in.Pods, Slim(pod)) })
}

func visitPods(ctx context.Context, c client.Reader, namespace string, visit func(*corev1.Pod)) error {
	for next := ""; ; {
		var page corev1.PodList
		if err := c.List(ctx, &page, client.InNamespace(namespace), UnfinishedPods, client.Limit(pageSize), client.Continue(next)); err != nil {
			return err
		}
		for i := range page.Items {
			visit(&page.Items[i])
		}
		next = page.Continue
		if next == "" {
			return nil
		}
	}
}

func slimNodes(nodes []corev1.Node) {
	for i := range nodes {
		nodes[i].ManagedFields, nodes[i].Status.Images = nil, nil
	}
}

// Slim returns a shallow copy of a Pod without the large fields that do not affect scheduling, such as commands and
// environment variables.
func Slim(pod *corev1.Pod) corev1.Pod {
	slim := *pod
	slim.ManagedFields = nil
	slim.Spec.InitContainers, slim.Spec.Containers = slimContainers(pod.Spec.InitContainers), slimContainers(pod.Spec.Containers)
	slim.Spec.EphemeralContainers = nil
	if slim.Spec.NodeName != "" {
		slim.Spec.Volumes = nil
	}
	return slim
}

func slimContainers(containers []corev1.Container) []corev1.Container {
	slim := make([]corev1.Container, len(containers))
	for i := range containers {
		c := &containers[i]
		slim[i] = corev1.Container{Name: c.Name, Resources: c.Resources, RestartPolicy: c.RestartPolicy, Ports: c.Ports}
	}
	return slim
}
