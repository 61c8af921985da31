package translate

import (
	"encoding/json"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

func TestAPolicyThatLimitsOnlyOneClient(t *testing.T) {
	type outcome struct {
		limit            int64
		reserved         int32
		isGuard, ignored bool
	}
	for scope, want := range map[string]outcome{
		tokenpolicy.ScopeAPIKey: {limit: 500, reserved: 4096, isGuard: true},
		tokenpolicy.ScopeModel:  {ignored: true},
	} {
		r, p := largeCluster(1, 1), guard("a", "", "Gateway/gateway")
		p.Spec.RequestsPerMinute, p.Spec.Scope = 0, scope
		p.Spec.Clients = []gangwayv1alpha1.TokenPolicyClient{{Name: "batch", TokensPerHour: 500}}
		r.Policies = []metav1.Object{p}
		result := New(Options{ControllerName: controllerName}).Translate(r)

		var config tokenpolicy.Config
		if err := json.Unmarshal(result.Snapshots[largeGateway].Filters[0].Config, &config); err != nil {
			t.Fatal(err)
		}
		status := result.Policies[PolicyName{gangwayv1alpha1.TokenPolicyKind, objectindex.NameOf(p)}][0]
		got := outcome{
			limit:    config.ClientRates["batch"].TokensPerHour,
			reserved: config.ReservedOutputTokens,
			isGuard:  !servedRoutes(result)[0].Filters[0].Optional,
			ignored:  meta.IsStatusConditionTrue(status.Conditions, conditions.IgnoredFields),
		}
		if got != want {
			t.Errorf("scope %s: got %+v, want %+v", scope, got, want)
		}
	}
}
