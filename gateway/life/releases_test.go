package life_test

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/route"
)

// records holds the models that earlier releases have stored, keyed by RELEASE/FILE/NAME. Each value is the model
// followed by all objects that it owns.
type records map[string][]client.Object

func readRecords(t *testing.T) records {
	files := must(filepath.Glob(filepath.Join(must(gangwaytesting.Root()), "hack/compatibility/testdata/*/*models*.yaml")))
	found := records{}
	for _, file := range files {
		var objects []client.Object
		for _, u := range gangwaytesting.RecordedObjects(t, must(os.ReadFile(file))) {
			must(schemas.Default(u))
			o := must(scheme.New(u.GroupVersionKind())).(client.Object)
			check(runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, o))
			if o.GetNamespace() != "" {
				// Move the object and its references to the test namespace. The entry in NO_PROXY stays, because the
				// revision hash covers it.
				inNoProxy := ",." + o.GetNamespace()
				moved := strings.NewReplacer(inNoProxy, inNoProxy, o.GetNamespace(), namespace).Replace(string(must(u.MarshalJSON())))
				check(u.UnmarshalJSON([]byte(moved)))
				check(runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, o))
			}
			objects = append(objects, o)
		}
		for _, o := range objects {
			if _, isModel := route.For(o); isModel {
				found[filepath.Base(filepath.Dir(file))+"/"+strings.TrimSuffix(filepath.Base(file), ".yaml")+"/"+o.GetName()] = withDependents(o, objects)
			}
		}
	}
	if len(found) == 0 {
		t.Fatal("no release has recorded a model")
	}
	return found
}

func withDependents(owner client.Object, objects []client.Object) []client.Object {
	family := []client.Object{owner}
	for _, o := range objects {
		if metav1.IsControlledBy(o, owner) {
			family = append(family, withDependents(o, objects)...)
		}
	}
	return family
}

// names returns the keys from which the generator picks a recorded model. A model with a plugin appears several times,
// because what plugins add differs most between releases.
func (r records) names() (list []string) {
	for _, name := range slices.Sorted(maps.Keys(r)) {
		times := 1
		if ms, isModelServing := r[name][0].(*workloadv1alpha1.ModelServing); isModelServing && len(ms.Spec.Plugins) > 0 {
			times = 4
		}
		list = append(list, slices.Repeat([]string{name}, times)...)
	}
	return list
}

// upgrade begins a life with a model and its objects as an earlier release left them.
func (w *world) upgrade(name string, objects []client.Object) {
	w.name, w.now = objects[0].GetName(), objects[0].GetCreationTimestamp().Add(5*time.Minute).UTC()
	w.tell("# Upgrade with the model %s of hack/compatibility/testdata.", name)
	gateway := "llm"
	if in, _ := route.For(objects[0]); in.Ref != nil {
		gateway = in.Ref.Name
	}
	w.addGateway(gateway)
	for _, o := range objects {
		w.put(clone(o))
	}
	if d := first[*appsv1.Deployment](w.store); d != nil {
		w.deployment.adopt(d, all[*appsv1.ReplicaSet](w.store))
		w.runDeployment()
	}
	w.addRecordedNodes()
	w.noteRecordedFailures()
	for _, p := range w.pods() {
		if isReady(p) && len(p.Status.PodIPs) == 0 { // The Pod was recorded in a cluster without a network.
			w.changePod(p, w.giveAddress)
		}
		w.recordedLinks = append(w.recordedLinks, hubLinksOf(&p.Spec)...)
	}
}

// noteRecordedFailures tells the checks about the failed Pods of a model that was recorded in the middle of a recovery.
func (w *world) noteRecordedFailures() {
	ms := w.modelServing()
	w.noteFailure(only(w.pods(), func(p *corev1.Pod) bool {
		recovers := func(r workloadv1alpha1.RecoveryStatus) bool { return belongsTo(p, r.Group, r.RoleID) }
		hasRestarted := slices.ContainsFunc(p.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool { return c.RestartCount > 0 })
		return hasEnded(p) || hasRestarted || ms != nil && slices.ContainsFunc(ms.Status.Recoveries, recovers)
	}))
}

// addRecordedNodes creates the nodes of the recorded Pods, and cordons the nodes that were being drained.
func (w *world) addRecordedNodes() {
	for _, p := range only(w.pods(), hasNode) {
		w.put(newNode(p.Spec.NodeName))
	}
	if ms := w.modelServing(); ms != nil {
		for _, name := range modelinfo.DrainingNodes(&ms.Status) {
			node := newNode(name)
			node.Spec.Unschedulable = true
			w.put(node)
		}
	}
}

// adopt initializes the simulated controller from a recorded Deployment, which is assumed not to be in a rollout.
func (c *deployment) adopt(d *appsv1.Deployment, sets []*appsv1.ReplicaSet) {
	if len(sets) == 0 {
		return // The Deployment was recorded without Kubernetes' controllers.
	}
	c.replicas = int(*d.Spec.Replicas)
	c.sets = []*replicaSet{{hash: sets[0].Labels[appsv1.DefaultDeploymentUniqueLabelKey], template: &d.Spec.Template, replicas: c.replicas, maxTotal: c.replicas}}
}
