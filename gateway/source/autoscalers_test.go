package source

import (
	"context"
	"sync/atomic"
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/xds"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestAutoscaledModelsAreFollowed(t *testing.T) {
	var last atomic.Value
	last.Store([]string{})
	f := newFixture(t, server, func(o *Options) {
		o.OnPublish = func(r *input.Resources, _ *translate.Result, _ map[types.NamespacedName]*xds.Resources) {
			last.Store(sets.List(r.AutoscaledModels))
		}
	})
	expect := func(want ...string) {
		t.Helper()
		gangwaytesting.Eventually(t, "the autoscaled models", func(context.Context) error {
			return gangwaytesting.Equal(want, last.Load().([]string))
		})
	}
	scale := func(group, kind, name string) *gangwayv1alpha1.ModelAutoscaler {
		a := &gangwayv1alpha1.ModelAutoscaler{Name: name, Spec: gangwayv1alpha1.ModelAutoscalerSpec{
			ScaleTargetRef: gangwayv1alpha1.ScaleTargetRef{APIVersion: group + "/v1alpha1", Kind: kind, Name: name}, MaxReplicas: 2, TargetRequests: 8,
		}}
		f.create(a)
		return a
	}
	whole, byRole := "VLLMService/"+f.namespace+"/chat", "ModelServing/"+f.namespace+"/split"
	scale("gangway.dev", "RoleScalingAdapter", "decode")
	chat := scale("aiinfra.example.com", "VLLMService", "chat")
	expect(whole)
	f.create(&gangwayv1alpha1.RoleScalingAdapter{
		Name: "decode", Spec: gangwayv1alpha1.RoleScalingAdapterSpec{ModelServing: "split", Role: "decode"},
	})
	expect(byRole, whole)
	if err := server.Client.Delete(t.Context(), chat); err != nil {
		t.Fatal(err)
	}
	expect(byRole)
}
