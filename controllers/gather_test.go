package controllers_test

import (
	"context"
	"errors"
	"maps"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/controllers/gather"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/kube/ownerindex"
	"github.com/gangway-serving/gangway/plan/route"
)

// lagging is a cache that has not received any Node yet.
type lagging struct{ client.Reader }

func (l lagging) Get(ctx context.Context, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
	if _, ok := obj.(*corev1.Node); ok {
		return apierrors.NewNotFound(corev1.Resource("nodes"), key.Name)
	}
	return l.Reader.Get(ctx, key, obj, opts...)
}

// newCache returns a cache that is configured as in the manager.
func (env *testEnv) newCache() cache.Cache {
	env.Helper()
	options := env.cacheOptions()
	options.Scheme = env.server.Environment.Scheme
	c, err := cache.New(env.server.Config, options)
	if err != nil {
		env.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	if err := errors.Join(gather.Index(ctx, c), ownerindex.Add(ctx, c, volcano.API.NewGang())); err != nil {
		env.Fatal(err)
	}
	done := make(chan error, 1)
	go func() { done <- c.Start(ctx) }()
	env.Cleanup(func() {
		cancel()
		if err := <-done; err != nil {
			env.Error(err)
		}
	})
	if !c.WaitForCacheSync(ctx) {
		env.Fatal("the cache did not sync")
	}
	return c
}

// gatherer returns a gatherer that reads from a new cache.
func (env *testEnv) gatherer() *gather.ModelServings {
	env.Helper()
	return &gather.ModelServings{
		Cache: lagging{env.newCache()}, Live: env.client,
		Schedulers: func(context.Context) (schedulers.Set, error) { return schedulers.Set{}, nil },
		Route: func(context.Context, *workloadv1alpha1.ModelServing) (route.Input, error) {
			return route.Input{}, nil
		},
	}
}

// Pods of a deleted Node are force deleted, so a stale cache must not be enough.
func TestNodeMissingInCacheIsReadFromAPIServer(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(1).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 1)
	env.stop()
	env.kubelet.KeepTerminating("ms-")
	env.delete(env.pods(ms)["ms-0-decode-0-0"])

	nodes := func() []string {
		s, err := env.gatherer().Snapshot(context.Background(), ms)
		if err != nil {
			t.Fatal(err)
		}
		if len(s.Pods) != 3 {
			t.Errorf("%d Pods, want 3", len(s.Pods))
		}
		return slices.Collect(maps.Keys(s.Nodes))
	}
	if diff := cmp.Diff([]string{env.kubelet.Node}, nodes()); diff != "" {
		t.Errorf("nodes (-want +got):\n%s", diff)
	}
	env.delete(&corev1.Node{Name: env.kubelet.Node})
	if got := nodes(); len(got) != 0 {
		t.Errorf("nodes %v after the only one was deleted", got)
	}
}

func TestSnapshotHoldsOnlyControlledObjects(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(1).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 1)
	env.stop()
	unowned := env.pods(ms)["ms-0-decode-0-0"].DeepCopy()
	earlier := unowned.DeepCopy()
	for _, pod := range []*corev1.Pod{unowned, earlier} {
		pod.ResourceVersion = ""
		pod.Spec.NodeName = ""
	}
	unowned.Name, unowned.OwnerReferences = "unowned", nil
	earlier.Name, earlier.OwnerReferences[0].UID = "earlier", "earlier-uid"
	env.create(unowned, earlier)

	s, err := env.gatherer().Snapshot(context.Background(), ms)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, pod := range s.Pods {
		got = append(got, pod.Name)
		if pod.ManagedFields != nil {
			t.Errorf("Pod %s is cached with its managed fields", pod.Name)
		}
	}
	slices.Sort(got)
	if diff := cmp.Diff([]string{"ms-0-decode-0-0", "ms-0-prefill-0-0", "ms-0-prefill-0-1"}, got); diff != "" {
		t.Errorf("Pods (-want +got):\n%s", diff)
	}
	if len(s.Revisions) != 1 || len(s.Services) != 1 || len(s.Gangs) != 0 {
		t.Errorf("%d revisions, %d Services, %d PodGroups", len(s.Revisions), len(s.Services), len(s.Gangs))
	}
}
