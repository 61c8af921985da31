package behavior

// This file makes the recorded edits after an upgrade. It runs today's planner without an API server, because the models
// would otherwise take minutes to roll out.

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"testing"
	"time"

	jsonpatch "github.com/evanphx/json-patch/v5"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/gangtest"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// The files of a record about edits.
const (
	editsFile        = "edits.yaml"
	editedModelsFile = "edited-models.yaml"
)

// recordedEdit is a JSON patch, and what a release has done for it to the Pods of each model.
type recordedEdit struct {
	Name     string             `json:"name"`
	Patch    json.RawMessage    `json:"patch"`
	Outcomes map[string]outcome `json:"outcomes"`
}

// outcome has the sorted names of the Pods that an edit changes.
type outcome struct {
	Replaced  []string `json:"replaced,omitempty"`
	Restarted []string `json:"restarted,omitempty"`
	Added     []string `json:"added,omitempty"`
	// RollsOut is for a VLLMService, whose Deployment replaces all Pods for any change of its template.
	RollsOut bool `json:"rollsOut,omitempty"`
}

// New defaults must not cause a rollout that the same edit did not cause before the upgrade.
func TestEditsAfterAnUpgradeReplaceTheSamePods(t *testing.T) {
	next, lastCommit := releases(t)
	var edits []recordedEdit
	noError(t, yaml.UnmarshalStrict(readFile(t, filepath.Join(recordOf(lastCommit), editsFile)), &edits))
	if len(edits) == 0 {
		t.Fatal("no edits are recorded")
	}
	stored := decodeStored(t, readFile(t, filepath.Join(recordOf(lastCommit), editedModelsFile)))
	var found []string
	for _, e := range edits {
		for model, want := range e.Outcomes {
			if was, is := encode(want), encode(stored.upgradeAndEdit(t, model, e.Patch)); was != is {
				found = append(found, fmt.Sprintf("%s: %s: was %s, is %s", e.Name, model, was, is))
			}
		}
	}
	noError(t, listed(t, "edits").check(found, next))
}

// storedObjects are those that a release has left in a namespace.
type storedObjects []client.Object

func decodeStored(t *testing.T, recorded []byte) (stored storedObjects) {
	t.Helper()
	scheme := kubetest.Scheme()
	for _, o := range gangwaytesting.RecordedObjects(t, recorded) {
		typed, err := scheme.New(o.GroupVersionKind())
		noError(t, err)
		noError(t, runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, typed))
		stored = append(stored, typed.(client.Object))
	}
	return stored
}

// named returns the object of a kind that has a name, or nil.
func named[T client.Object](stored storedObjects, name string) (found T) {
	for _, o := range stored {
		if typed, isOfKind := o.(T); isOfKind && o.GetName() == name {
			found = typed
		}
	}
	return found
}

func ownedBy[T client.Object](stored storedObjects, owner client.Object) (owned []T) {
	for _, o := range stored {
		if typed, isOfKind := o.(T); isOfKind && metav1.IsControlledBy(o, owner) {
			owned = append(owned, typed)
		}
	}
	return owned
}

func (stored storedObjects) upgradeAndEdit(t *testing.T, model string, patch []byte) outcome {
	t.Helper()
	if v := named[*aiinfrav1alpha1.VLLMService](stored, model); v != nil {
		return stored.editVLLMService(t, v, patch)
	}
	return stored.editModelServing(t, named[*workloadv1alpha1.ModelServing](stored, model), patch)
}

func (stored storedObjects) editModelServing(t *testing.T, ms *workloadv1alpha1.ModelServing, patch []byte) outcome {
	t.Helper()
	isNoGang := func(o gang.Object) bool { return !schedulers.IsGang(o) }
	upgradeTime := ms.CreationTimestamp.AddDate(0, 0, 1)
	upgrade, err := forecast.Run(forecast.Input{Now: upgradeTime, Snapshot: state.Snapshot{
		ModelServing: ms, Route: stored.observeRoute(route.ForModelServing(ms), ms.Name),
		Revisions: ownedBy[*appsv1.ControllerRevision](stored, ms), Pods: ownedBy[*corev1.Pod](stored, ms),
		Services: ownedBy[*corev1.Service](stored, ms), Gangs: slices.DeleteFunc(ownedBy[gang.Object](stored, ms), isNoGang),
		Schedulers: gangtest.Volcano(), Weights: withBoundClaim(ms),
	}})
	noError(t, err)
	if got := encode(outcomeOf(upgrade)); got != encode(outcome{}) {
		t.Fatalf("the upgrade alone changes the Pods of %s: %s", ms.Name, got)
	}

	s := upgrade.End
	s.ModelServing = patched(t, s.ModelServing, patch)
	s.Route = stored.observeRoute(route.ForModelServing(s.ModelServing), ms.Name)
	s.Route.HTTPRoute, s.Route.Service = upgrade.End.Route.HTTPRoute, upgrade.End.Route.Service
	edit, err := forecast.Run(forecast.Input{Now: upgradeTime.AddDate(0, 0, 1), Snapshot: s})
	noError(t, err)
	// A model that the planner refuses or holds would keep its Pods too.
	noError(t, hasSettled(s.ModelServing, &edit.Final))
	return outcomeOf(edit)
}

// withBoundClaim provides the volume of the weights, without which no new Pod could start.
func withBoundClaim(ms *workloadv1alpha1.ModelServing) weightsjob.Observed {
	if ms.Spec.Weights == nil {
		return weightsjob.Observed{}
	}
	return weightsjob.Observed{Claim: &corev1.PersistentVolumeClaim{
		Namespace: ms.Namespace, Name: ms.Spec.Weights.ClaimName,
		Status: corev1.PersistentVolumeClaimStatus{Phase: corev1.ClaimBound, AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteMany}},
	}}
}

func outcomeOf(f forecast.Forecast) outcome {
	return outcome{Replaced: slices.Sorted(slices.Values(slices.Concat(f.Recreated, f.Deleted))), Restarted: f.Restarted, Added: f.Created}
}

func (stored storedObjects) editVLLMService(t *testing.T, v *aiinfrav1alpha1.VLLMService, patch []byte) outcome {
	t.Helper()
	released, upgradeTime := named[*appsv1.Deployment](stored, v.Name), v.CreationTimestamp.AddDate(0, 0, 1)
	v, upgraded := stored.reconcile(v, released, upgradeTime)
	if rollsOut(released, upgraded) {
		t.Fatalf("the upgrade alone changes the template of Deployment %s", v.Name)
	}
	v = patched(t, v, patch)
	_, edited := stored.reconcile(v, upgraded, upgradeTime.AddDate(0, 0, 1))
	noError(t, gangwaytesting.Equal(v.Spec.Replicas, edited.Spec.Replicas))
	return outcome{RollsOut: rollsOut(upgraded, edited)}
}

// reconcile returns a VLLMService and its Deployment after one plan.
func (stored storedObjects) reconcile(v *aiinfrav1alpha1.VLLMService, d *appsv1.Deployment, now time.Time) (*aiinfrav1alpha1.VLLMService, *appsv1.Deployment) {
	p := vllm.Compute(vllm.Snapshot{VLLMService: v, Deployment: d, Route: stored.observeRoute(route.ForVLLMService(v), v.Name)}, now)
	for _, sequence := range p.Sequences {
		for _, a := range slices.Concat(sequence.Stages...) {
			if written, isDeployment := a.Object.(*appsv1.Deployment); isDeployment && a.Verb != action.Delete {
				d = written
			}
		}
	}
	v = v.DeepCopy()
	v.Status = p.Status
	return v, d
}

func rollsOut(before, after *appsv1.Deployment) bool {
	return !equality.Semantic.DeepEqual(before.Spec.Template, after.Spec.Template)
}

// observeRoute adds what the manager reads for a gatewayRef.
func (stored storedObjects) observeRoute(in route.Input, model string) route.Input {
	in.Installed, in.ControllerName = true, controllerName
	in.Gateway = named[*gatewayv1.Gateway](stored, in.Ref.Name)
	in.HTTPRoute, in.Service = named[*gatewayv1.HTTPRoute](stored, model), named[*corev1.Service](stored, model)
	return in
}

// patched returns the next generation of a model.
func patched[T any, P interface {
	*T
	client.Object
}](t *testing.T, model P, patch []byte) P {
	t.Helper()
	operations, err := jsonpatch.DecodePatch(patch)
	noError(t, err)
	text, err := json.Marshal(model)
	noError(t, err)
	text, err = operations.Apply(text)
	noError(t, err)
	next := P(new(T))
	noError(t, json.Unmarshal(text, next))
	next.SetGeneration(model.GetGeneration() + 1)
	return next
}
