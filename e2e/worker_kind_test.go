//go:build kind

package e2e

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// A worker needs the address of the entry Pod when it starts, before any of the Pods is Ready.
func TestEntryAddressResolvesInTheWorker(t *testing.T) {
	ms := singleRole(t, 1, 1)
	setDelays(ms, 15*time.Second, 0)
	// A server that loads would not answer the questions of the test.
	worker := &ms.Spec.Template.Roles[0].WorkerTemplate.Spec.Containers[0]
	worker.Env = worker.Env[:1]
	create(t, ms)
	check := func() []corev1.Pod {
		t.Helper()
		var list []corev1.Pod
		gangwaytesting.Eventually(t, "the entry's address resolves", func(ctx context.Context) (problem error) {
			list, problem = resolveEntry(ctx, ms)
			return problem
		})
		return list
	}
	before := check()
	if podReady(&before[0]) {
		t.Error("the address was resolved only when the entry Pod was Ready")
	}
	waitReady(t, ms)
	remove(t, &before[0])
	waitReplaced(t, ms, uids(before), inGroup("single-0"))
	if after := check(); after[0].Status.PodIP == before[0].Status.PodIP {
		t.Errorf("the new entry Pod has the same address %s, so the test shows nothing", before[0].Status.PodIP)
	}
}

// resolveEntry resolves ENTRY_ADDRESS in the container of the worker, and compares the result with the entry Pod.
func resolveEntry(ctx context.Context, ms *workloadv1alpha1.ModelServing) (list []corev1.Pod, problem error) {
	list, err := pods(ctx, ms, nil)
	if err != nil || len(list) != 2 {
		return nil, errors.Join(fmt.Errorf("%d Pods, want 2", len(list)), err)
	}
	entry, worker := &list[0], &list[1]
	address, err := runKubectl(ctx, "get", "--raw="+podPath(worker, "env", url.Values{"name": {names.EnvEntryAddress}}))
	if err != nil {
		return nil, err
	}
	out, err := runKubectl(ctx, "get", "--raw="+podPath(worker, "resolve", url.Values{"host": {address}}))
	if err != nil {
		return nil, err
	}
	var addresses []string
	if err := json.Unmarshal([]byte(out), &addresses); err != nil {
		return nil, fmt.Errorf("%w: %s", err, out)
	}
	if diff := cmp.Diff([]string{entry.Status.PodIP}, addresses); diff != "" {
		return nil, fmt.Errorf("%s resolves to other addresses (-entry Pod +got):\n%s", address, diff)
	}
	return list, nil
}
