package preview_test

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/plan/names"
)

var (
	firstSeed = flag.Uint64("seed", 1, "the first seed")
	seeds     = flag.Uint64("seeds", 3, "how many clusters TestDirectoryAgreesWithCluster draws")
)

const inputsPerCluster = 8

// controllerOfClass has the GatewayClasses of the generated Gateways.
var controllerOfClass = map[string]gatewayv1.GatewayController{"gangway": names.GatewayController, "example": "example.com/gateway"}

// The plan for a directory of manifests is the plan for a cluster to which they were applied.
func TestDirectoryAgreesWithCluster(t *testing.T) {
	c := sharedCluster(t)
	kubetest.NeedsKubernetes(t, c.Config, "1.34")
	for name, controller := range controllerOfClass {
		class := &gatewayv1.GatewayClass{Name: name, Spec: gatewayv1.GatewayClassSpec{ControllerName: controller}}
		if err := c.Client.Create(t.Context(), class); client.IgnoreAlreadyExists(err) != nil {
			t.Fatal(err)
		}
	}
	for seed := *firstSeed; seed < *firstSeed+*seeds; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			// Of two models that are created in the same second, the one in the first namespace counts as older.
			namespaces := slices.Sorted(slices.Values([]string{c.namespace(t), c.namespace(t)}))
			g := &generator{Rand: rand.New(rand.NewPCG(seed, 0)), owner: namespaces[0], guest: namespaces[1]}
			g.allowsGuest = !g.oneIn(3)
			models, files := c.populate(t, g)
			dir := filepath.Dir(writeFile(t, files))
			for range inputsPerCluster {
				input := g.input(models)
				file := writeFile(t, input)
				offline := run(t.Context(), clock.RealClock{}, nil, "-o", "wide", "-f", file, "--from-dir", dir, "--kubeconfig", c.kubeconfig)
				if offline.stdout == "" {
					t.Fatalf("there is no plan for:\n%s\n%v", input, offline)
				}
				// A slow dry run adds a warning, and the webhooks' cache can lag.
				err := gangwaytesting.Await(t.Context(), 15*time.Second, func(context.Context) error {
					return gangwaytesting.Equal(comparablePart(c.plan(t, "", "-o", "wide", "-f", file)), comparablePart(offline))
				})
				if err != nil {
					t.Fatalf("(-cluster +directory): %v\ndirectory:\n%s\ninput:\n%s", err, files, input)
				}
			}
		})
	}
}

// allowedDifferences match all that may differ between the two plans.
var allowedDifferences = []*regexp.Regexp{
	// Files have no nodes.
	regexp.MustCompile(`(?m)^  Capacity: .*\n( {15}.*\n)*`),
	// The name of a download Job ends with a hash of the model's UID, which the API server draws at random.
	regexp.MustCompile(`-weights-[0-9a-f]{6}`),
	// A conflict calls the other model incumbent if it is younger. Files have no ages, and this test creates several models per second.
	regexp.MustCompile(`\b(older|incumbent) `),
	// Older API servers print the type of a value that breaks a CEL rule. The plugin has the code of a newer one.
	regexp.MustCompile(`"object": `),
	// Without a cluster, no object is checked by one, so this is not worth a note.
	regexp.MustCompile(`(?m)^note: .* is valid only together with the other objects of the input.*\n`),
}

var warningLines = regexp.MustCompile(`(?m)(^  Warning: .*\n)+`)

func comparablePart(r result) []string {
	text := r.String()
	for _, difference := range allowedDifferences {
		text = difference.ReplaceAllString(text, "")
	}
	// The API server calls validating webhooks in parallel, so their warnings have no order.
	text = warningLines.ReplaceAllStringFunc(text, func(lines string) string { return strings.Join(slices.Sorted(strings.Lines(lines)), "") })
	return strings.Split(text, "\n")
}

// populate applies generated manifests to the cluster. It returns the accepted models, and the content of the directory.
func (c *cluster) populate(t *testing.T, g *generator) (models []generatedModel, files string) {
	t.Helper()
	others := g.surroundings()
	if g.oneIn(3) {
		// This is the Gateway that the plan assumes if the directory has none.
		c.create(t, g.gatewayWith("gangway", allNamespaces, allNamespaces))
	} else {
		others = append(others, g.gateway())
	}
	for _, manifest := range others {
		c.create(t, manifest)
	}
	var ofOwner, ofGuest string
	for i, namespace := range []string{g.owner, g.owner, g.owner, g.guest, g.guest} {
		m := g.model(namespace, fmt.Sprint("m", i))
		if !c.create(t, g.manifest(m)) {
			continue
		}
		models = append(models, m)
		c.waitForStatus(t, m) // The next model must find this one on its host.
		if namespace == g.owner {
			ofOwner += g.manifest(m)
		} else {
			ofGuest += g.manifest(m)
		}
		if !g.oneIn(3) {
			others = append(others, g.companion(m))
			c.create(t, others[len(others)-1])
		}
	}
	// An object of the input must not tie with a stored one in age.
	created := time.Now().Unix()
	gangwaytesting.Eventually(t, "the next second", func(context.Context) error { return gangwaytesting.Equal(true, time.Now().Unix() > created) })
	c.waitUntilSettled(t, g)

	files = ofOwner + ofGuest
	if g.allowsGuest { // Only then can the files show who came first.
		files = ofGuest + ofOwner
	}
	class := "---\n{apiVersion: gateway.networking.k8s.io/v1, kind: GatewayClass, metadata: {name: example}, spec: {controllerName: example.com/gateway}}\n"
	return models, files + class + strings.Join(others, "")
}

// create does what kubectl apply does with a new object, and reports whether admission has accepted it. Only a model may be rejected.
func (c *cluster) create(t *testing.T, manifest string) bool {
	t.Helper()
	data, err := yaml.YAMLToJSON([]byte(manifest))
	obj := &unstructured.Unstructured{}
	if err := errors.Join(err, obj.UnmarshalJSON(data)); err != nil {
		t.Fatal(err, manifest)
	}
	if err := unstructured.SetNestedField(obj.Object, string(data), "metadata", "annotations", corev1.LastAppliedConfigAnnotation); err != nil {
		t.Fatal(err)
	}
	err = c.Client.Create(t.Context(), obj, client.FieldValidation(metav1.FieldValidationStrict))
	if apierrors.IsInvalid(err) && strings.Contains(err.Error(), "spec.gatewayRef") {
		return false
	}
	// This cluster does not run the controllers that write these statuses.
	switch {
	case err != nil:
	case obj.GetKind() == "ModelAutoscaler":
		err = c.patchStatus(t.Context(), obj, `{"desiredReplicas": 1}`)
	case obj.GetKind() == "Queue" && strings.Contains(manifest, "Closed"):
		err = c.patchStatus(t.Context(), obj, `{"state": "Closed"}`)
	case obj.GetKind() == "Queue":
		err = c.patchStatus(t.Context(), obj, `{"state": "Open"}`)
	}
	if err != nil {
		t.Fatal(err, manifest)
	}
	return true
}

func (c *cluster) patchStatus(ctx context.Context, obj client.Object, status string) error {
	return c.Client.Status().Patch(ctx, obj, client.RawPatch(types.MergePatchType, []byte(`{"status": `+status+`}`)))
}

func (c *cluster) waitForStatus(t *testing.T, m generatedModel) {
	t.Helper()
	gangwaytesting.Eventually(t, "the status of "+m.name, func(ctx context.Context) error {
		obj := &unstructured.Unstructured{Object: map[string]any{"apiVersion": m.group() + "/v1alpha1", "kind": m.kind}}
		err := c.Client.Get(ctx, client.ObjectKey{Namespace: m.namespace, Name: m.name}, obj)
		observed, _, _ := unstructured.NestedInt64(obj.Object, "status", "observedGeneration")
		return errors.Join(err, gangwaytesting.Equal(true, observed > 0))
	})
}

// waitUntilSettled acts as Kueue and as a Gateway controller until all models have their Pods and their routes.
func (c *cluster) waitUntilSettled(t *testing.T, g *generator) {
	t.Helper()
	gangwaytesting.Eventually(t, "the models have settled", func(ctx context.Context) error {
		var gateway gatewayv1.Gateway
		err := c.Client.Get(ctx, client.ObjectKey{Namespace: g.owner, Name: "llm"}, &gateway)
		for _, namespace := range []string{g.owner, g.guest} {
			controller := controllerOfClass[string(gateway.Spec.GatewayClassName)]
			err = errors.Join(err, c.admitPodGroups(ctx, namespace), c.acceptRoutes(ctx, namespace, controller), c.checkSettled(ctx, namespace))
		}
		return err
	})
}

func (c *cluster) acceptRoutes(ctx context.Context, namespace string, controller gatewayv1.GatewayController) error {
	var routes gatewayv1.HTTPRouteList
	err := c.Client.List(ctx, &routes, client.InNamespace(namespace))
	for _, r := range routes.Items {
		if len(r.Status.Parents) > 0 && r.Status.Parents[0].Conditions[0].ObservedGeneration == r.Generation {
			continue
		}
		parent := gatewayv1.RouteParentStatus{ParentRef: r.Spec.ParentRefs[0], ControllerName: controller}
		for _, condition := range []string{"Accepted", "ResolvedRefs"} {
			meta.SetStatusCondition(&parent.Conditions, metav1.Condition{Type: condition, Status: metav1.ConditionTrue, Reason: condition, ObservedGeneration: r.Generation})
		}
		r.Status.Parents = []gatewayv1.RouteParentStatus{parent}
		err = errors.Join(err, c.Client.Status().Update(ctx, &r), fmt.Errorf("HTTPRoute %q was accepted just now", r.Name))
	}
	return err
}

func (c *cluster) checkSettled(ctx context.Context, namespace string) error {
	var modelServings workloadv1alpha1.ModelServingList
	var services aiinfrav1alpha1.VLLMServiceList
	err := errors.Join(c.Client.List(ctx, &modelServings, client.InNamespace(namespace)), c.Client.List(ctx, &services, client.InNamespace(namespace)))
	check := func(model client.Object, isAvailable bool) {
		view := modelinfo.Of(model)
		routed := meta.FindStatusCondition(view.Conditions, workloadv1alpha1.ConditionRouteReady)
		awaitsRoute := view.GatewayRef != nil && (routed == nil || routed.Reason == workloadv1alpha1.ReasonWaitingForGatewayController)
		if !isAvailable || awaitsRoute {
			err = errors.Join(err, fmt.Errorf("model %q has the conditions %v", model.GetName(), view.Conditions))
		}
	}
	for _, ms := range modelServings.Items {
		check(&ms, ms.Status.ObservedGeneration == ms.Generation && ms.Status.AvailableReplicas == *ms.Spec.Replicas)
	}
	for _, v := range services.Items {
		check(&v, v.Status.ReadyReplicas == *v.Spec.Replicas)
	}
	return err
}
