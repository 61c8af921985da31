package diagnosis

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/evidence"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/modelstatus"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/plan/explain"
)

// hosted is what a model of either kind has on its host.
type hosted struct {
	modelstatus.Model
	conditions []metav1.Condition
	// claim identifies the host, and names are the models and aliases that the model holds there.
	claim     string
	names     []string
	hasWeight bool
	fallback  string
}

func hostedOf(model client.Object) hosted {
	h := hosted{Model: modelstatus.Reported(model)}
	switch m := model.(type) {
	case *workloadv1alpha1.ModelServing:
		if ref, host := m.Spec.GatewayRef, m.Status.Host; ref != nil && host != nil {
			h = hosted{h.Model, m.Status.Conditions, host.Claim, host.Models, ref.Weight != nil, ref.Fallback}
		}
	case *aiinfrav1alpha1.VLLMService:
		if ref, host := m.Spec.GatewayRef, m.Status.Host; ref != nil && host != nil {
			h = hosted{h.Model, m.Status.Conditions, host.Claim, host.Models, ref.Weight != nil, ref.Fallback}
		}
	}
	return h
}

func (h hosted) isAsleep() bool {
	return meta.IsStatusConditionTrue(h.conditions, workloadv1alpha1.ConditionAsleep)
}

// addStandIns says who gets the requests of a model that has no available replica.
func (a *Answer) addStandIns(ctx context.Context, c client.Reader, m evidence.Model) error {
	var own hosted
	if m.ModelServing != nil {
		own = hostedOf(m.ModelServing.ModelServing)
	} else {
		own = hostedOf(m.VLLMService.VLLMService)
	}
	fallsBack := own.fallback != "" && meta.IsStatusConditionTrue(own.conditions, conditions.ModelFallbackResolved)
	if own.Available > 0 || own.State == modelstatus.Deleting || !own.hasWeight && !fallsBack {
		return nil
	}
	// A user who may not list the other models still learns the name of the fallback.
	all, _, err := modelstatus.List(ctx, c, own.Namespace)
	if err := unlessUnreadable("the models of the namespace", err); err != nil {
		return err
	}
	var others []hosted
	for _, model := range all {
		other := hostedOf(model)
		isOwn := other.Kind == own.Kind && other.Name == own.Name
		if !isOwn && other.claim == own.claim && other.State != modelstatus.Deleting {
			others = append(others, other)
		}
	}
	var why []string
	for _, name := range own.names {
		if holders := describeHolders(others, name); holders != "" && own.hasWeight {
			why = append(why, fmt.Sprintf("it shares the alias %q with %s", name, holders))
		}
	}
	if fallsBack {
		why = append(why, describeFallback(own, others, routeInputOf(m).ScaleToZero != nil))
	}
	if len(why) > 0 {
		a.Findings = append(a.Findings, explain.Finding{Subject: "Requests", State: "can go to other models while this model has no server", Why: why})
	}
	return nil
}

func describeFallback(own hosted, others []hosted, scalesToZero bool) string {
	text := fmt.Sprintf("its fallback is %q", own.fallback)
	if holders := describeHolders(others, own.fallback); holders != "" {
		text += ", a name of " + holders
	}
	if scalesToZero && own.Replicas > 0 {
		text += "; a request first waits for this model to wake"
	}
	return text
}

// describeHolders lists the models that hold a name, each with whether it can answer. It is empty if there are none.
func describeHolders(models []hosted, name string) string {
	var holders []string
	for _, m := range models {
		if !slices.Contains(m.names, name) {
			continue
		}
		state := fmt.Sprintf("%d of %d available", m.Available, m.Replicas)
		if m.isAsleep() {
			state = "asleep"
		}
		holders = append(holders, fmt.Sprintf("%s (%s)", modelstatus.Argument(&m.Model), state))
	}
	return cli.Shorten(holders, maxNames)
}
