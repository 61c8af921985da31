package watchcache

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
)

func TestOnlyTheInventoryHasSlimPods(t *testing.T) {
	ns := server.Namespace(t, nil)
	for _, namespace := range []string{ns, server.Namespace(t, nil)} {
		server.Store(t, &corev1.Pod{
			Namespace: namespace, Name: "train",
			Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "main", Image: "train", Args: []string{"--epochs=3"}}}},
		})
	}
	r := readerOf(t, ns, rule("configmaps", "list"), rule("pods", "list", "watch"))
	found, err := nodeinventory.Read(t.Context(), r.Source(nil), ns)
	if err != nil || found.Cluster != nil || found.AllPods || found.Namespace != ns || len(found.Pods) != 1 {
		t.Fatalf("a user of one namespace gets %+v, %v", found, err)
	}
	for s, c := range r.watches {
		objects, _, _ := c.list(t.Context())
		for _, obj := range objects {
			if args := obj.(*corev1.Pod).Spec.Containers[0].Args; args != nil {
				t.Errorf("the watch %+v keeps %v", s, args)
			}
		}
	}
	var whole corev1.PodList
	if err := r.List(t.Context(), &whole, client.InNamespace(ns)); err != nil || len(whole.Items) != 1 || whole.Items[0].Spec.Containers[0].Args == nil {
		t.Errorf("another list gets %+v, %v", whole.Items, err)
	}
}
