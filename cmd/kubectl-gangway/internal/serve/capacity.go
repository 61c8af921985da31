package serve

import (
	"context"
	"errors"
	"fmt"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/admission"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/footprint"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/capacitycheck"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/observe"
	"github.com/gangway-serving/gangway/plan/forecast"
)

// checkCapacity checks whether the cluster has capacity for the model. It returns notes about what the Pods must wait
// for, or a capacitycheck.Refusal error. Free capacity does not affect the manifest, so the same command produces the
// same model in a full cluster. before is nil for a new model.
func (r *runner) checkCapacity(ctx context.Context, d decision, before, after *workloadv1alpha1.ModelServing) (notes []string, err error) {
	change := capacitycheck.Change{Model: after, Demands: capacitycheck.OfNewModel(after), Neighbours: d.neighbours, AllowsDowntime: d.AllowDowntime, IsNoted: d.LacksNodes}
	if before != nil {
		change.Demands, err = r.forecastDemands(ctx, after)
	}
	if err != nil || len(change.Demands.AtEnd.Pods) == 0 {
		return nil, err
	}
	change.QuotaForSurge = d.quotas.LackBeside(len(change.Surge()))
	change, err = r.withQueue(ctx, d, before, change)
	if err != nil {
		return nil, err
	}
	return capacitycheck.Analyze(change, d.inventory.View)
}

// forecastDemands returns the capacity that updating a model to ms requires. It simulates the rollout with the planner,
// because only the planner knows which Pods a change replaces, and in which order.
func (r *runner) forecastDemands(ctx context.Context, ms *workloadv1alpha1.ModelServing) (footprint.Demands, error) {
	discovery, err := r.Config.ToDiscoveryClient()
	if err != nil {
		return footprint.Demands{}, fmt.Errorf("read the APIs of the cluster: %w", err)
	}
	observer, err := observe.New(observe.Cluster(r.client, discovery))
	if err != nil {
		return footprint.Demands{}, err
	}
	snapshot, err := observer.ModelServing(ctx, ms)
	if err != nil {
		return footprint.Demands{}, err
	}
	footprint.AssumePVC(&snapshot.Weights)
	footprint.AssumeController(&snapshot.Route)
	in := forecast.Input{Snapshot: snapshot, Now: r.Clock.Now()}
	f, err := forecast.Run(in)
	if err != nil {
		return footprint.Demands{}, fmt.Errorf("forecast the rollout: %w", err)
	}
	return footprint.OfModelServing(in, &f), nil
}

// notePods runs the namespace and capacity checks for --dry-run. Unlike checkPods, it prints problems as notes, because
// a dry run always prints its manifest.
func (r *runner) notePods(ctx context.Context, d decision) {
	const unknown = "could not check whether the nodes have enough capacity: "
	if err := r.readCapacity(ctx, &d); err != nil {
		r.printNotes([]string{unknown + err.Error()})
		return
	}
	var notes []string
	before, after, err := r.withoutWriting(ctx, d)
	r.noteNamespace(ctx, d, before)
	if err == nil {
		notes, err = r.checkCapacity(ctx, d, before, after)
	}
	if refusal, isRefused := errors.AsType[capacitycheck.Refusal](err); isRefused {
		notes = []string{refusal.Error()}
	} else if err := ifAllowed("the cluster", err); err != nil {
		notes = []string{unknown + err.Error()}
	}
	r.printNotes(notes)
}

// embeddedSchemas returns the compiled schemas of Gangway's CRDs. It compiles them only once, because that takes longer
// than the rest of a dry run.
var embeddedSchemas = sync.OnceValues(admission.NewSchemas)

// withoutWriting returns the model before and after the change, as writeModel does, but computes the result locally. It
// works for a user who has only read access.
func (r *runner) withoutWriting(ctx context.Context, d decision) (before, after *workloadv1alpha1.ModelServing, _ error) {
	before = &workloadv1alpha1.ModelServing{}
	switch err := r.client.Get(ctx, client.ObjectKeyFromObject(d.object), before); {
	case apierrors.IsNotFound(err):
		return nil, d.object, nil
	case err != nil:
		return nil, nil, err
	}
	// Apply the CRD's defaults as the API server would. Otherwise every Pod would appear to change.
	schemas, err := embeddedSchemas()
	if err != nil {
		return nil, nil, err
	}
	var written unstructured.Unstructured
	if err := yaml.Unmarshal(d.manifest, &written); err != nil {
		return nil, nil, err
	}
	if _, err := schemas.Default(&written); err != nil {
		return nil, nil, err
	}
	d.object = &workloadv1alpha1.ModelServing{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(written.Object, d.object); err != nil {
		return nil, nil, err
	}
	after = withManifest(before, d)
	after.Generation++
	return before, after, nil
}
