package kueueflavors

import (
	"context"
	"fmt"
	"slices"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	corehelper "k8s.io/component-helpers/scheduling/corev1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/gang/kueue"
)

// UnreadableError reports that a LocalQueue, ClusterQueue or ResourceFlavor does not exist, or that the user may not
// read it.
type UnreadableError struct {
	Kind, Name  string
	IsForbidden bool
}

func (e *UnreadableError) Error() string {
	if e.IsForbidden {
		return fmt.Sprintf("you do not have permission to read the %s %s", e.Kind, e.Name)
	}
	return fmt.Sprintf("the %s %s does not exist", e.Kind, e.Name)
}

// These types mirror the fields of Kueue's objects that serve needs.
type (
	localQueueSpec struct {
		ClusterQueue string `json:"clusterQueue"`
	}
	clusterQueueSpec struct {
		CohortName     string `json:"cohortName"`
		ResourceGroups []struct {
			Flavors []flavorQuotas `json:"flavors"`
		} `json:"resourceGroups"`
	}
	flavorQuotas struct {
		Name      string `json:"name"`
		Resources []struct {
			Name           corev1.ResourceName `json:"name"`
			NominalQuota   resource.Quantity   `json:"nominalQuota"`
			BorrowingLimit *resource.Quantity  `json:"borrowingLimit"`
		} `json:"resources"`
	}
	flavorSpec struct {
		NodeLabels  map[string]string   `json:"nodeLabels"`
		NodeTaints  []corev1.Taint      `json:"nodeTaints"`
		Tolerations []corev1.Toleration `json:"tolerations"`
	}
	admission struct {
		ClusterQueue      string `json:"clusterQueue"`
		PodSetAssignments []struct {
			Flavors       map[corev1.ResourceName]string `json:"flavors"`
			ResourceUsage corev1.ResourceList            `json:"resourceUsage"`
		} `json:"podSetAssignments"`
	}
)

// Read returns the flavors and quotas of the ClusterQueue behind a LocalQueue. It returns an UnreadableError if one of
// the objects is missing or forbidden.
func Read(ctx context.Context, from client.Reader, localQueue client.ObjectKey) (*Queue, error) {
	var local localQueueSpec
	if err := readSpec(ctx, from, "LocalQueue", localQueue, &local); err != nil {
		return nil, err
	}
	var spec clusterQueueSpec
	if err := readSpec(ctx, from, "ClusterQueue", client.ObjectKey{Name: local.ClusterQueue}, &spec); err != nil {
		return nil, err
	}
	q := &Queue{ClusterQueue: local.ClusterQueue}
	for _, group := range spec.ResourceGroups {
		var flavors []*Flavor
		for _, quotas := range group.Flavors {
			f, err := readFlavor(ctx, from, quotas, spec.CohortName != "")
			if err != nil {
				return nil, err
			}
			f.group, flavors = len(q.Groups), append(flavors, f)
		}
		if len(flavors) > 0 {
			q.Groups = append(q.Groups, flavors)
		}
	}
	return q, nil
}

func readFlavor(ctx context.Context, from client.Reader, quotas flavorQuotas, hasCohort bool) (*Flavor, error) {
	var spec flavorSpec
	if err := readSpec(ctx, from, "ResourceFlavor", client.ObjectKey{Name: quotas.Name}, &spec); err != nil {
		return nil, err
	}
	f := &Flavor{Name: quotas.Name, NodeLabels: spec.NodeLabels, Tolerations: spec.Tolerations, Quotas: map[corev1.ResourceName]Quota{}}
	f.Taints = slices.DeleteFunc(spec.NodeTaints, func(taint corev1.Taint) bool {
		return taint.Effect == corev1.TaintEffectPreferNoSchedule || f.Tolerates(taint)
	})
	for _, r := range quotas.Resources {
		if !hasCohort {
			r.BorrowingLimit = &resource.Quantity{}
		}
		f.Quotas[r.Name] = Quota{r.NominalQuota, r.BorrowingLimit}
	}
	return f, nil
}

// Tolerates reports whether Kueue adds a toleration for a taint to the Pods that get the flavor.
func (f *Flavor) Tolerates(taint corev1.Taint) bool {
	return corehelper.TolerationsTolerateTaint(logr.Discard(), f.Tolerations, &taint, true)
}

func readSpec(ctx context.Context, from client.Reader, kind string, key client.ObjectKey, spec any) error {
	if key.Name == "" { // A LocalQueue does not have to name a ClusterQueue.
		return &UnreadableError{Kind: kind, Name: `""`}
	}
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(kueue.GroupVersion.WithKind(kind))
	err := from.Get(ctx, key, object)
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) {
		return &UnreadableError{kind, key.Name, apierrors.IsForbidden(err)}
	}
	if err == nil {
		err = decode(object, spec, "spec")
	}
	if err != nil {
		return fmt.Errorf("read the %s %s: %w", kind, key.Name, err)
	}
	return nil
}

// decode converts the object's field at path, and stores the result through the into pointer. A missing field is not an
// error.
func decode(object *unstructured.Unstructured, into any, path ...string) error {
	fields, _, err := unstructured.NestedMap(object.Object, path...)
	if err != nil {
		return err
	}
	return runtime.DefaultUnstructuredConverter.FromUnstructured(fields, into)
}

// ReadUsage returns the quota that Kueue has reserved in the queue for a model.
func (q *Queue) ReadUsage(ctx context.Context, from client.Reader, model metav1.Object) (Usage, error) {
	workloads := &unstructured.UnstructuredList{}
	workloads.SetGroupVersionKind(kueue.GroupVersion.WithKind("WorkloadList"))
	if err := from.List(ctx, workloads, client.InNamespace(model.GetNamespace())); err != nil {
		return nil, err
	}
	usage := Usage{}
	for i := range workloads.Items {
		w := &workloads.Items[i]
		if !slices.ContainsFunc(w.GetOwnerReferences(), func(owner metav1.OwnerReference) bool { return owner.UID == model.GetUID() }) {
			continue
		}
		var a admission
		if err := decode(w, &a, "status", "admission"); err != nil {
			return nil, err
		}
		if a.ClusterQueue == q.ClusterQueue {
			usage.add(a)
		}
	}
	return usage, nil
}

func (u Usage) add(a admission) {
	for _, podSet := range a.PodSetAssignments {
		for name, flavor := range podSet.Flavors {
			if u[flavor] == nil {
				u[flavor] = corev1.ResourceList{}
			}
			sum := u[flavor][name]
			sum.Add(podSet.ResourceUsage[name])
			u[flavor][name] = sum
		}
	}
}
