package main

import (
	"context"
	"embed"
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	"github.com/gangway-serving/gangway/plan/names"
)

//go:embed manifests/*.yaml
var manifests embed.FS

// margin is the time that a timeline shows before the first and after the last change.
const margin = 2 * time.Second

// levels draws a ModelServing with its ServingGroups, role replicas and Pods.
func levels(ctx context.Context, c client.WithWatch) (*drawing, error) {
	ms, err := start(ctx, c, "levels")
	if err != nil {
		return nil, err
	}
	pods, err := listPods(ctx, c, ms)
	if err != nil {
		return nil, err
	}
	return drawLevels(ms, pods.Items), remove(ctx, c, ms)
}

// rollout draws what happens after the image of a ModelServing was changed.
func rollout(ctx context.Context, c client.WithWatch) (*drawing, error) {
	ms, err := start(ctx, c, "rollout")
	if err != nil {
		return nil, err
	}
	r, err := record(ctx, c, ms)
	if err != nil {
		return nil, err
	}
	defer r.stop()

	before := ms.DeepCopy()
	role := &ms.Spec.Template.Roles[0]
	role.EntryTemplate.Spec.Containers[0].Image = "registry.example/llm:2"
	role.WorkerTemplate.Spec.Containers[0].Image = "registry.example/llm:2"
	if err := c.Patch(ctx, ms, client.MergeFrom(before)); err != nil {
		return nil, fmt.Errorf("change the image: %w", err)
	}
	changed := time.Now()
	if err := waitReady(ctx, c, ms); err != nil {
		return nil, err
	}
	spans, err := r.finish(ctx)
	if err != nil {
		return nil, err
	}
	t := timeline{
		title:     "A rolling update replaces one ServingGroup at a time",
		spans:     spans,
		groupKind: "ServingGroup",
		group:     names.LabelGroup,
		available: "available ServingGroups",
		from:      changed.Add(-margin),
		marks:     []mark{{changed, "image changes to llm:2"}},
	}
	return t.draw(), remove(ctx, c, ms)
}

// recovery draws what happens after containers restarted: one is ready again within the grace period, the other
// is not.
func recovery(ctx context.Context, c client.WithWatch) (*drawing, error) {
	ms, err := start(ctx, c, "recovery")
	if err != nil {
		return nil, err
	}
	r, err := record(ctx, c, ms)
	if err != nil {
		return nil, err
	}
	defer r.stop()

	for _, failure := range []struct{ pod, behavior string }{
		{"sample-0-prefill-0-1", cluster.BehaviorSlowStart},
		{"sample-0-prefill-1-1", cluster.BehaviorNeverReady},
	} {
		pod := &corev1.Pod{}
		pod.Namespace, pod.Name = ms.Namespace, failure.pod
		patch := fmt.Sprintf(`{"metadata":{"annotations":{%q:%q,%q:"1"}}}`, cluster.BehaviorAnnotation, failure.behavior, cluster.RestartsAnnotation)
		if err := c.Patch(ctx, pod, client.RawPatch("application/merge-patch+json", []byte(patch))); err != nil {
			return nil, fmt.Errorf("restart the container of %s: %w", failure.pod, err)
		}
		if err := r.wait(ctx, failure.pod, unready); err != nil {
			return nil, err
		}
		if err := r.wait(ctx, failure.pod, ready); err != nil {
			return nil, err
		}
	}
	spans, err := r.finish(ctx)
	if err != nil {
		return nil, err
	}
	t := timeline{
		title:     "If a Pod does not become Ready again, Gangway recreates its role replica",
		spans:     spans,
		groupKind: "role replica",
		group:     names.LabelRoleID,
	}
	for _, s := range spans {
		if s.state == unready {
			t.marks = append(t.marks, mark{s.from, "a container restarts"})
		}
	}
	if len(t.marks) != 2 {
		return nil, fmt.Errorf("%d Pods were not ready after a restart, want 2", len(t.marks))
	}
	t.from = t.marks[0].at.Add(-margin)
	for _, s := range spans {
		if s.state == terminating {
			t.marks = append(t.marks, mark{s.from, "grace period ends"})
			break
		}
	}
	return t.draw(), remove(ctx, c, ms)
}

// start creates the ModelServing of a manifest and waits until it is Ready.
func start(ctx context.Context, c client.Client, manifest string) (*workloadv1alpha1.ModelServing, error) {
	text, err := manifests.ReadFile("manifests/" + manifest + ".yaml")
	if err != nil {
		return nil, fmt.Errorf("read the manifest: %w", err)
	}
	ms := &workloadv1alpha1.ModelServing{}
	if err := yaml.UnmarshalStrict(text, ms); err != nil {
		return nil, fmt.Errorf("parse the manifest: %w", err)
	}
	if err := c.Create(ctx, ms); err != nil {
		return nil, fmt.Errorf("create the ModelServing: %w", err)
	}
	return ms, waitReady(ctx, c, ms)
}

// waitReady waits until the ModelServing is Ready and no rollout is in progress.
func waitReady(ctx context.Context, c client.Client, ms *workloadv1alpha1.ModelServing) error {
	return until(ctx, func(ctx context.Context) (string, error) {
		if err := c.Get(ctx, client.ObjectKeyFromObject(ms), ms); err != nil {
			return "", fmt.Errorf("get the ModelServing: %w", err)
		}
		conditions := ms.Status.Conditions
		if ms.Status.ObservedGeneration == ms.Generation &&
			meta.IsStatusConditionTrue(conditions, workloadv1alpha1.ConditionReady) &&
			meta.IsStatusConditionFalse(conditions, workloadv1alpha1.ConditionUpdateInProgress) {
			return "", nil
		}
		return fmt.Sprintf("the ModelServing is not Ready: %+v", conditions), nil
	})
}

// remove deletes the ModelServing and waits until its Pods do not exist.
func remove(ctx context.Context, c client.Client, ms *workloadv1alpha1.ModelServing) error {
	if err := c.Delete(ctx, ms); err != nil {
		return fmt.Errorf("delete the ModelServing: %w", err)
	}
	return until(ctx, func(ctx context.Context) (string, error) {
		pods, err := listPods(ctx, c, ms)
		if err != nil || len(pods.Items) == 0 {
			return "", err
		}
		return fmt.Sprintf("%d Pods exist", len(pods.Items)), nil
	})
}

func listPods(ctx context.Context, c client.Client, ms *workloadv1alpha1.ModelServing) (*corev1.PodList, error) {
	pods := &corev1.PodList{}
	if err := c.List(ctx, pods, client.InNamespace(ms.Namespace), client.MatchingLabels{names.LabelModelServing: ms.Name}); err != nil {
		return nil, fmt.Errorf("list the Pods: %w", err)
	}
	return pods, nil
}

// until waits until check returns "" or an error. Its result says what is missing.
func until(ctx context.Context, check func(context.Context) (string, error)) error {
	missing := ""
	err := wait.PollUntilContextTimeout(ctx, 100*time.Millisecond, 3*time.Minute, true, func(ctx context.Context) (bool, error) {
		var err error
		missing, err = check(ctx)
		return missing == "" && err == nil, err
	})
	if err != nil && missing != "" {
		return fmt.Errorf("%w: %s", err, strings.TrimSpace(missing))
	}
	return err
}
