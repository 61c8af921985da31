package watchscope

import (
	"context"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

var server *kubetest.APIServer

func TestMain(m *testing.M) {
	ctrl.SetLogger(logr.Discard())
	kubetest.RunWithAPIServer(m, kubetest.APIServerOptions{}, &server)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// grant lets the test's user do everything in a namespace, and returns the binding.
func grant(t *testing.T, namespace string) *rbacv1.RoleBinding {
	t.Helper()
	binding := &rbacv1.RoleBinding{
		Namespace: namespace, Name: "test",
		RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: "cluster-admin"},
		Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: t.Name()}},
	}
	must(t, server.Client.Create(t.Context(), binding))
	server.AwaitPermission(t, t.Name(), namespace, "configmaps")
	return binding
}

// start runs a manager as the test's user, who has no cluster-wide permissions.
func start(t *testing.T, scope *Scope, options cache.Options) ctrl.Manager {
	t.Helper()
	config := rest.CopyConfig(server.Config)
	config.Impersonate.UserName = t.Name()
	mgr, err := scope.NewManager(config, ctrl.Options{Cache: options, Metrics: metricsserver.Options{BindAddress: "0"}})
	must(t, err)
	var running sync.WaitGroup
	running.Go(func() {
		if err := mgr.Start(t.Context()); err != nil {
			t.Error(err)
		}
	})
	t.Cleanup(running.Wait)
	return mgr
}

func add(t *testing.T, namespace, name string) *corev1.ConfigMap {
	t.Helper()
	c := &corev1.ConfigMap{Namespace: namespace, Name: name, Labels: map[string]string{"name": name}}
	must(t, server.Client.Create(t.Context(), c))
	return c
}

// await waits until a reader lists exactly the named ConfigMaps, in all three forms that a cache distinguishes.
func await(t *testing.T, reader client.Reader, want ...string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the ConfigMaps", func(ctx context.Context) error {
		typed, metadata, untyped := &corev1.ConfigMapList{}, &metav1.PartialObjectMetadataList{}, &unstructured.UnstructuredList{}
		var got [3][]string
		for _, list := range []client.ObjectList{typed, metadata, untyped} {
			list.GetObjectKind().SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("ConfigMapList"))
			if err := reader.List(ctx, list); err != nil {
				return err
			}
		}
		for i := range typed.Items {
			got[0] = append(got[0], typed.Items[i].Name)
		}
		for i := range metadata.Items {
			got[1] = append(got[1], metadata.Items[i].Name)
		}
		for i := range untyped.Items {
			got[2] = append(got[2], untyped.Items[i].GetName())
		}
		for _, names := range got {
			slices.Sort(names)
		}
		return gangwaytesting.Equal([3][]string{want, want, want}, got)
	})
}

func TestReadersSeeOnlyTheScope(t *testing.T) {
	t.Parallel()
	a, b, outside := server.Namespace(t, nil), server.Namespace(t, nil), server.Namespace(t, nil)
	for _, namespace := range []string{a, b, outside} {
		grant(t, namespace)
	}
	first := add(t, a, "a1")
	add(t, b, "b1")
	add(t, b, "unselected")
	add(t, outside, "outside")
	selector, err := labels.Parse("name!=unselected")
	must(t, err)
	mgr := start(t, New(a, b, a), cache.Options{DefaultLabelSelector: selector})
	await(t, mgr.GetCache(), "a1", "b1")
	await(t, mgr.GetAPIReader(), "a1", "b1", "unselected")

	add(t, b, "b2")
	must(t, server.Client.Delete(t.Context(), first))
	await(t, mgr.GetCache(), "b1", "b2")

	// The user has permission there, so these errors cannot come from the API server.
	c, err := NewClient(mgr)
	must(t, err)
	_, watchErr := c.Watch(t.Context(), &corev1.ConfigMapList{}, client.InNamespace(outside))
	for _, err := range []error{
		watchErr,
		c.Get(t.Context(), client.ObjectKey{Namespace: outside, Name: "outside"}, &corev1.ConfigMap{}),
		c.List(t.Context(), &corev1.ConfigMapList{}, client.InNamespace(outside)),
	} {
		if !apierrors.IsForbidden(err) || !strings.Contains(err.Error(), "watchNamespaces") {
			t.Errorf("got %v, want a Forbidden error that names watchNamespaces", err)
		}
	}
	must(t, c.List(t.Context(), &corev1.PodList{}, client.InNamespace(outside)))
}

func TestForbiddenNamespaceDoesNotAffectTheOthers(t *testing.T) {
	t.Parallel()
	allowed, late := server.Namespace(t, nil), server.Namespace(t, nil)
	grant(t, allowed)
	add(t, allowed, "a1")
	add(t, late, "late")
	scope := New(allowed, late)
	mgr := start(t, scope, cache.Options{})
	await(t, mgr.GetCache(), "a1")
	await(t, mgr.GetAPIReader(), "a1")
	add(t, allowed, "a2")
	await(t, mgr.GetCache(), "a1", "a2")
	gangwaytesting.Eventually(t, "the count", func(context.Context) error { return gangwaytesting.Equal(1.0, scope.ForbiddenCount()) })

	grant(t, late)
	await(t, mgr.GetCache(), "a1", "a2", "late")
	gangwaytesting.Eventually(t, "the count", func(context.Context) error { return gangwaytesting.Equal(0.0, scope.ForbiddenCount()) })
}

// scriptedAPI returns a mergedListWatch of the namespaces a and b. A namespace has the listed objects at resourceVersion
// "1", or is forbidden if it is missing from the map. Each watch request appears on the returned channel.
func scriptedAPI(objects map[string][]string) (*mergedListWatch, <-chan watchRequest) {
	requests := make(chan watchRequest)
	all := &toolscache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, _ metav1.ListOptions) (runtime.Object, error) {
			namespace := ctx.Value(namespaceKey{}).(string)
			names, isAllowed := objects[namespace]
			if !isAllowed {
				return nil, apierrors.NewForbidden(corev1.Resource("configmaps"), "", nil)
			}
			list := &corev1.ConfigMapList{ResourceVersion: "1"}
			for _, name := range names {
				list.Items = append(list.Items, *configMap(namespace, name, "1"))
			}
			return list, nil
		},
		WatchFuncWithContext: func(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
			r := watchRequest{ctx.Value(namespaceKey{}).(string), options.ResourceVersion, watch.NewRaceFreeFake()}
			select {
			case requests <- r:
			case <-ctx.Done():
			}
			return r.events, nil
		},
	}
	return &mergedListWatch{scope: New("a", "b"), all: all, cached: toolscache.NewStore(toolscache.MetaNamespaceKeyFunc)}, requests
}

type watchRequest struct {
	namespace, version string
	events             *watch.RaceFreeFakeWatcher
}

func configMap(namespace, name, version string) *corev1.ConfigMap {
	return &corev1.ConfigMap{Namespace: namespace, Name: name, ResourceVersion: version}
}

// A watch that resumed from another namespace's later resourceVersion would skip changes, such as a revoked key.
func TestEachNamespaceResumesFromItsOwnVersion(t *testing.T) {
	t.Parallel()
	merged, requests := scriptedAPI(map[string][]string{"a": nil, "b": nil})
	_, err := merged.list(t.Context(), metav1.ListOptions{})
	must(t, err)
	events, err := merged.watch(t.Context(), metav1.ListOptions{})
	must(t, err)
	defer events.Stop()
	first, second := <-requests, <-requests
	first.events.Add(configMap(first.namespace, "x", "5"))
	<-events.ResultChan()
	first.events.Action(watch.Bookmark, configMap("", "", "6"))
	second.events.Add(configMap(second.namespace, "y", "9"))
	<-events.ResultChan()

	first.events.Stop()
	resumed := <-requests
	if resumed.namespace != first.namespace || resumed.version != "6" {
		t.Errorf("the watch of %q resumed as %+v, want version 6", first.namespace, resumed)
	}
	// After this error, the reflector would resume without a new list.
	resumed.events.Error(&apierrors.NewTooManyRequests("slow down", 1).ErrStatus)
	if last := <-events.ResultChan(); last.Type != watch.Error || !apierrors.IsResourceExpired(apierrors.FromObject(last.Object)) {
		t.Errorf("the merged watch ended with %v, want an Expired error", last)
	}
}

func TestListKeepsTheObjectsOfAForbiddenNamespace(t *testing.T) {
	t.Parallel()
	merged, _ := scriptedAPI(map[string][]string{"a": {"new"}})
	must(t, merged.cached.Replace([]any{configMap("a", "deleted", "1"), configMap("b", "policy", "1")}, "1"))
	list, err := merged.list(t.Context(), metav1.ListOptions{})
	must(t, err)
	must(t, gangwaytesting.Equal([]corev1.ConfigMap{*configMap("a", "new", "1"), *configMap("b", "policy", "1")}, list.(*corev1.ConfigMapList).Items))

	// An API server that has not read its roles yet must not look like an empty cluster.
	merged, _ = scriptedAPI(nil)
	if _, err := merged.list(t.Context(), metav1.ListOptions{}); !apierrors.IsForbidden(err) {
		t.Errorf("got %v if all namespaces are forbidden, want that error", err)
	}
}
