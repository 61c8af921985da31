package validating_test

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

var invalidEvictionStrategies = []string{
	`"Role"`,
	`[` + strings.Repeat("1,", 50) + `1]`,
	`{}`,
	`{"minavailable": 1, "budget": 1}`,
	`{"protectionLevel": "Pod", "minAvailable": -1}`,
	`{"protectionLevel": ["Role"], "minAvailable": "2", "roleMinAvailable": 1}`,
	`{"minAvailable": 1.5}`,
	`{"minAvailable": 1e30}`,
	`{"protectionLevel": "Role", "roleMinAvailable": {}}`,
	`{"protectionLevel": "Role", "roleMinAvailable": {"decoder": 1, "decode": "101%"}}`,
	`{"protectionLevel": "Role", "roleMinAvailable": {"decode": null}}`,
}

func protected(strategy string) *gangwaytesting.ModelServingWrapper {
	return gangwaytesting.MakeModelServing("llm").Replicas(3).EvictionStrategy(strategy).
		Role(gangwaytesting.MakeRole("decode").Replicas(2).Obj())
}

func evictionMessages() []messageCase {
	var cases []messageCase
	add := func(w *gangwaytesting.ModelServingWrapper) {
		name := "evictionStrategy: " + string(w.Spec.RolloutStrategy.EvictionStrategy.Raw)
		cases = append(cases, messageCase{name, func() (field.ErrorList, []validating.Warning) {
			return validating.ModelServing(w.Obj(), installed)
		}})
	}
	for _, strategy := range invalidEvictionStrategies {
		add(protected(strategy))
	}
	add(protected(`{"minAvailable": "67%"}`))
	add(protected(`{"protectionLevel": "Role", "minAvailable": 3, "roleMinAvailable": {"decode": 2}}`))
	add(protected(`{"protectionLevel": "Role", "roleMinAvailable": {"decode": 1}}`).RecoveryPolicy(workloadv1alpha1.RecoverServingGroup))
	return cases
}

func TestValidEvictionStrategies(t *testing.T) {
	for _, strategy := range []string{
		`null`,
		`{"minAvailable": 0}`,
		`{"protectionLevel": "ServingGroup", "minAvailable": "66%"}`,
		`{"protectionLevel": "Role", "roleMinAvailable": {"decode": "50%"}}`,
	} {
		if errs, warnings := validating.ModelServing(protected(strategy).Obj(), installed); len(errs)+len(warnings) > 0 {
			t.Errorf("%s: errors %v, warnings %v", strategy, errs, warnings)
		}
	}
}

func TestStoredEvictionStrategyBlocksNoUpdate(t *testing.T) {
	for _, strategy := range invalidEvictionStrategies {
		updated := protected(strategy).Replicas(5).Role(gangwaytesting.MakeRole("prefill").Obj()).Obj()
		if errs, warnings := validating.ModelServingUpdate(updated, protected(strategy).Obj(), installed); len(errs) > 0 || len(warnings) == 0 {
			t.Errorf("%s: errors %v, warnings %v; want only warnings", strategy, errs, warnings)
		}
		if errs, _ := validating.ModelServingUpdate(updated, protected(`{"minAvailable": 1}`).Obj(), installed); len(errs) == 0 {
			t.Errorf("%s replaced a valid strategy", strategy)
		}
	}
}

func TestASurgeLetsADrainEnd(t *testing.T) {
	for strategy, want := range map[string]int{
		`{"minAvailable": "100%"}`: 0, `{"protectionLevel": "Role", "roleMinAvailable": {"decode": "100%"}}`: 0, `{"minAvailable": 4}`: 1,
	} {
		ms := protected(strategy).Obj()
		gangwaytesting.ChangeSpec(ms, "maxSurge", "1")
		if errs, warnings := validating.ModelServing(ms, installed); len(errs) > 0 || len(warnings) != want {
			t.Errorf("%s: errors %v, warnings %v; want %d warnings", strategy, errs, warnings, want)
		}
	}
}
