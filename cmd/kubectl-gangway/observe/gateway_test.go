package observe_test

import (
	"context"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/memoryclient"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/observe"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/route"
)

// hiddenGateways is a Source for a user who may not read Gateways.
type hiddenGateways struct{ observe.Source }

func (s hiddenGateways) Get(ctx context.Context, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
	if _, ok := obj.(*gatewayv1.Gateway); ok {
		return apierrors.NewForbidden(schema.GroupResource{Group: gatewayv1.GroupName, Resource: "gateways"}, key.Name, nil)
	}
	return s.Source.Get(ctx, key, obj, opts...)
}

// The Gateway of many models is in a namespace that their users may not read.
func TestUnreadableGatewayIsAssumedToExist(t *testing.T) {
	o, err := observe.New(hiddenGateways{memoryclient.New(nil)})
	if err != nil {
		t.Fatal(err)
	}
	s, err := o.ModelServing(t.Context(), gangwaytesting.Sample().GatewayRef("llm", "http", "llm.example.com").Obj())
	if err != nil {
		t.Fatal(err)
	}
	if r := route.Resolve(*s.Route.Ref, s.Route.Gateway, s.ModelServing.Namespace, nil); r.Reason != route.Resolved || len(o.Missing()) != 1 {
		t.Errorf("resolution %+v, missing %q", r, o.Missing())
	}
}

func TestOtherModelsOnTheHostAreFoundWithoutTheGateway(t *testing.T) {
	ms := gangwaytesting.Sample().GatewayRef("llm", "http", "llm.example.com").Obj()
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(ms)
	if err != nil {
		t.Fatal(err)
	}
	other := &unstructured.Unstructured{Object: content}
	other.SetGroupVersionKind(workloadv1alpha1.GroupVersion.WithKind(workloadv1alpha1.ModelServingKind))
	other.SetName("other")
	other.SetUID("other")
	files := memoryclient.New(nil)
	if err := files.Put(other); err != nil {
		t.Fatal(err)
	}
	for name, source := range map[string]observe.Source{"not among the files": files, "forbidden": hiddenGateways{files}} {
		o, err := observe.New(source)
		if err != nil {
			t.Fatal(err)
		}
		s, err := o.ModelServing(t.Context(), ms)
		if err != nil || len(s.Route.Claims) != 1 || s.Route.Claims[0].Owner.Name != "other" {
			t.Errorf("the Gateway is %s: got the claims %+v and the error %v", name, s.Route.Claims, err)
		}
	}
}
