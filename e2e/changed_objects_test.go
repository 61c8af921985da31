package e2e

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// patch changes an object with a merge patch.
func patch[T client.Object](t *testing.T, o T, change func(T)) {
	t.Helper()
	before := o.DeepCopyObject().(client.Object)
	change(o)
	if err := k8s.Patch(t.Context(), o, client.MergeFrom(before)); err != nil {
		t.Fatalf("patch %T %q: %v", o, o.GetName(), err)
	}
}

func TestRemovedLabelsAreRestored(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 1, 0)
	create(t, ms)
	waitStable(t, ms)
	pod := mustPods(t, ms, nil)[0]
	revision := listObjects(t, ms.Namespace, &appsv1.ControllerRevisionList{})[0]
	checkLabelIsRestored(t, &pod, names.LabelRevision)
	checkLabelIsRestored(t, revision, names.LabelModelServing) // the cache does not show it without this label
}

// checkLabelIsRestored removes a label, and fails the test unless the same object gets it back.
func checkLabelIsRestored(t *testing.T, o client.Object, label string) {
	t.Helper()
	uid, value := o.GetUID(), o.GetLabels()[label]
	if value == "" {
		t.Fatalf("%T %q has no label %s", o, o.GetName(), label)
	}
	patch(t, o, func(o client.Object) { delete(o.GetLabels(), label) })
	gangwaytesting.Eventually(t, "the label is restored", func(ctx context.Context) error {
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(o), o); err != nil {
			return err
		}
		if got := o.GetLabels()[label]; got != value {
			return fmt.Errorf("label %s of %T is %q, want %q", label, o, got, value)
		}
		return nil
	})
	if o.GetUID() != uid {
		t.Errorf("%T %q was recreated", o, o.GetName())
	}
}

func TestObjectsFollowTheVLLMService(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	v := &aiinfrav1alpha1.VLLMService{}
	readManifest(t, "config/samples/vllmservice.yaml", v)
	v.Namespace = namespace(t)
	v.Spec.GatewayRef.Namespace = v.Namespace
	create(t, v, &gatewayv1.Gateway{
		Namespace: v.Namespace, Name: v.Spec.GatewayRef.Name,
		Spec: gatewayv1.GatewaySpec{
			GatewayClassName: "demo",
			Listeners:        []gatewayv1.Listener{{Name: "http", Port: 80, Protocol: gatewayv1.HTTPProtocolType}},
		},
	})
	key := client.ObjectKeyFromObject(v)
	follows := func(host, image string) {
		t.Helper()
		gangwaytesting.Eventually(t, "the objects are updated", func(ctx context.Context) error {
			var route gatewayv1.HTTPRoute
			var deployment appsv1.Deployment
			for _, o := range []client.Object{&route, &deployment} {
				if err := k8s.Get(ctx, key, o); err != nil {
					return err
				}
			}
			if !slices.Contains(route.Spec.Hostnames, gatewayv1.Hostname(host)) {
				return fmt.Errorf("the HTTPRoute has the hosts %v, want %s", route.Spec.Hostnames, host)
			}
			if got := deployment.Spec.Template.Spec.Containers[0].Image; got != image {
				return fmt.Errorf("the Deployment has the image %s, want %s", got, image)
			}
			return nil
		})
	}
	follows(v.Spec.GatewayRef.Host, v.Spec.Image)
	patch(t, v, func(v *aiinfrav1alpha1.VLLMService) {
		v.Spec.GatewayRef.Host, v.Spec.Image = "other.example.local", "vllm/vllm-openai:v0.11.0"
	})
	follows("other.example.local", "vllm/vllm-openai:v0.11.0")
	patch(t, v, func(v *aiinfrav1alpha1.VLLMService) { v.Spec.GatewayRef = nil })
	gangwaytesting.Eventually(t, "the route is deleted", func(ctx context.Context) error {
		if err := k8s.Get(ctx, key, &gatewayv1.HTTPRoute{}); !apierrors.IsNotFound(err) {
			return errors.Join(errors.New("the HTTPRoute is not deleted"), err)
		}
		return nil
	})
}

func TestUnusedRevisionIsDeleted(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 1, 0)
	ms.Spec.RevisionHistoryLimit = ptr.To[int32](0)
	create(t, ms)
	waitReady(t, ms)
	old := listObjects(t, ms.Namespace, &appsv1.ControllerRevisionList{})[0]
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { setImage(ms, 0, imageName(2)) })
	gangwaytesting.Eventually(t, "the revision is deleted", func(ctx context.Context) error {
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(old), old); !apierrors.IsNotFound(err) {
			return errors.Join(fmt.Errorf("ControllerRevision %s is not deleted", old.GetName()), err)
		}
		return nil
	})
}
