package crdwatch

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	toolscache "k8s.io/client-go/tools/cache"
)

// The tests of gangway-gateway upgrade a real CRD, but a slow machine can miss the moment in which events lack a field.
func TestRelistReplacesAnObjectWithTheSameResourceVersion(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var stored atomic.Value
		stored.Store("incomplete")
		object := func() *corev1.ConfigMap {
			return &corev1.ConfigMap{Name: "a", ResourceVersion: "1", Data: map[string]string{"field": stored.Load().(string)}}
		}
		i := NewInformer(&toolscache.ListWatch{
			ListWithContextFunc: func(context.Context, metav1.ListOptions) (runtime.Object, error) {
				return &corev1.ConfigMapList{ResourceVersion: "1", Items: []corev1.ConfigMap{*object()}}, nil
			},
			WatchFuncWithContext: func(_ context.Context, options metav1.ListOptions) (watch.Interface, error) {
				w := watch.NewRaceFreeFake()
				if options.SendInitialEvents != nil {
					w.Add(object())
					w.Action(watch.Bookmark, &corev1.ConfigMap{ResourceVersion: "1", Annotations: map[string]string{metav1.InitialEventsAnnotationKey: "true"}})
				}
				return w, nil
			},
		}, &corev1.ConfigMap{}, 0, nil).(*informer)
		go i.RunWithContext(t.Context())
		toolscache.WaitForCacheSync(t.Context().Done(), i.HasSynced)
		for _, want := range []string{"complete", "complete after a second upgrade"} {
			stored.Store(want)
			if err := i.relist(t.Context()); err != nil {
				t.Fatal(err)
			}
			if got := i.GetStore().List()[0].(*corev1.ConfigMap).Data["field"]; got != want {
				t.Errorf("got %q, want %q", got, want)
			}
		}
	})
}
