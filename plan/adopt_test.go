package plan_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/names"
)

func orphan[T metav1.Object](f *fixture, objects *[]T) {
	for _, o := range *objects {
		o.SetOwnerReferences(nil)
		f.Orphans = append(f.Orphans, o)
	}
	*objects = nil
}

func TestRestoredModelKeepsItsPods(t *testing.T) {
	f := newRoutedFixture(t)
	orphan(f, &f.Pods)
	orphan(f, &f.Services)
	orphan(f, &f.Gangs)
	orphan(f, &f.Revisions)
	f.ModelServing.Status = workloadv1alpha1.ModelServingStatus{}
	got, err := forecast.Run(forecast.Input{Snapshot: f.Snapshot, Now: f.now})
	if err != nil {
		t.Fatal(err)
	}
	if len(got.Steps) != 1 || len(got.Steps[0].Writes) != len(f.Orphans) || len(got.Kept) != 6 || got.MinServing != 2 {
		t.Errorf("want one write for each of %d objects; %d Pods kept, %d groups serve, steps: %v", len(f.Orphans), len(got.Kept), got.MinServing, got.Steps)
	}
}

func TestOtherObjectsAreNotAdopted(t *testing.T) {
	for name, change := range map[string]func(*corev1.Pod){
		"another name":  func(p *corev1.Pod) { p.Name += "-debug" },
		"another model": func(p *corev1.Pod) { p.Labels[names.LabelModelServing] = "other" },
		"missing label": func(p *corev1.Pod) { delete(p.Labels, names.LabelGroup) },
		"terminating":   func(p *corev1.Pod) { p.DeletionTimestamp = &p.CreationTimestamp },
		"another controller": func(p *corev1.Pod) {
			p.OwnerReferences = []metav1.OwnerReference{{UID: "other", Controller: new(true)}}
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newReadyFixture(t, oneRole(1))
			pod := f.Pods[0]
			orphan(f, &f.Pods)
			f.expectWrites("adopt/0: Update Pod ms-0-a-0-0 (Adopt)")
			change(pod)
			f.expectWrites("ms-0/0: Create Pod ms-0-a-0-0 (Create)")
		})
	}
}
