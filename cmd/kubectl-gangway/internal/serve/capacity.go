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

// checkRoom returns notes on what the Pods must wait for, or a capacitycheck.Refusal. What is free has no effect on the manifest, so
// the same command gives the same model in a full cluster. before is nil for a new model.
func (r *runner) checkRoom(ctx context.Context, d decision, before, after *workloadv1alpha1.ModelServing) (notes []string, err error) {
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

// forecastDemands runs the planner, which alone knows which Pods a change replaces, and in which order.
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

// notePods is checkPods for a dry run, which prints its manifest whatever it finds.
func (r *runner) notePods(ctx context.Context, d decision) {
	const unknown = "could not check whether the nodes have enough capacity: "
	if err := r.readRoom(ctx, &d); err != nil {
		r.printNotes([]string{unknown + err.Error()})
		return
	}
	var notes []string
	before, after, err := r.withoutWriting(ctx, d)
	r.noteNamespace(ctx, d, before)
	if err == nil {
		notes, err = r.checkRoom(ctx, d, before, after)
	}
	if refusal, isRefused := errors.AsType[capacitycheck.Refusal](err); isRefused {
		notes = []string{refusal.Error()}
	} else if err := ifAllowed("the cluster", err); err != nil {
		notes = []string{unknown + err.Error()}
	}
	r.printNotes(notes)
}

// embeddedSchemas compiles the CRDs once, which takes longer than the rest of a dry run.
var embeddedSchemas = sync.OnceValues(admission.NewSchemas)

// withoutWriting is writeModel for a user who may only read.
func (r *runner) withoutWriting(ctx context.Context, d decision) (before, after *workloadv1alpha1.ModelServing, _ error) {
	before = &workloadv1alpha1.ModelServing{}
	switch err := r.client.Get(ctx, client.ObjectKeyFromObject(d.object), before); {
	case apierrors.IsNotFound(err):
		return nil, d.object, nil
	case err != nil:
		return nil, nil, err
	}
	// Without the defaults of the API server, each Pod would seem to change.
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
