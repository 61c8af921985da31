package controllers_test

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/podmeta"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
)

func claimTemplate(name, model string) *resourcev1.ResourceClaimTemplate {
	template := nvidia.Template("", name, nvidia.ClaimSpec(dra.ClassGPU, 1))
	if model != "" {
		template.Labels = map[string]string{podmeta.LabelClaimTemplateFor: model}
	}
	return template
}

func setClaimTemplate(name string) func(*workloadv1alpha1.ModelServing) {
	return func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.Template.Roles[0].EntryTemplate.Spec.ResourceClaims = []corev1.PodResourceClaim{{Name: "gpu", ResourceClaimTemplateName: &name}}
	}
}

// waitForClaimTemplates waits until the namespace has exactly these templates, in these states.
func (env *testEnv) waitForClaimTemplates(want map[string]string) {
	env.Helper()
	gangwaytesting.Eventually(env, "the ResourceClaimTemplates", func(ctx context.Context) error {
		var list resourcev1.ResourceClaimTemplateList
		err := env.client.List(ctx, &list, client.InNamespace(env.ns))
		got := map[string]string{}
		for _, template := range list.Items {
			switch {
			case metav1.GetControllerOf(&template) != nil:
				got[template.Name] = "used"
			case len(template.OwnerReferences) > 0:
				got[template.Name] = "waiting"
			default:
				got[template.Name] = "untouched"
			}
		}
		return errors.Join(err, gangwaytesting.Equal(want, got))
	})
}

func TestClaimTemplatesLastAsLongAsTheirRevisions(t *testing.T) {
	t.Parallel()
	kubetest.NeedsKubernetes(t, shared.Config, "1.34")
	env := newTestEnvOn(t, shared)
	env.config = installedPermissions(t, shared, env.net)
	env.start()
	ms := twoRoles(1).RevisionHistoryLimit(1).Obj()
	setClaimTemplate("first")(ms)
	env.create(claimTemplate("first", ms.Name), claimTemplate("second", ms.Name), claimTemplate("own", ""), ms)
	env.waitForAvailable(ms, 1)
	env.waitForClaimTemplates(map[string]string{"first": "used", "second": "waiting", "own": "untouched"})

	env.change(ms, setClaimTemplate("second"))
	env.waitForAvailable(ms, 1)
	env.waitForClaimTemplates(map[string]string{"first": "used", "second": "used", "own": "untouched"})

	env.change(ms, setClaimTemplate("own"))
	env.waitForAvailable(ms, 1)
	env.waitForClaimTemplates(map[string]string{"second": "used", "own": "untouched"})

	// A GitOps tool that still has the old template applies it again. Deleting it again would cause an endless loop.
	env.create(claimTemplate("first", ms.Name))
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.RevisionHistoryLimit = ptr.To[int32](0) })
	env.waitForClaimTemplates(map[string]string{"first": "waiting", "own": "untouched"})
}

func TestStaleCacheDoesNotDeleteTheClaimTemplateOfARollback(t *testing.T) {
	t.Parallel()
	kubetest.NeedsKubernetes(t, shared.Config, "1.34")
	env := newTestEnv(t)
	ms := twoRoles(1).Obj()
	setClaimTemplate("first")(ms)
	env.create(claimTemplate("first", ms.Name), claimTemplate("second", ms.Name), ms)
	env.waitForAvailable(ms, 1)
	first := &appsv1.ControllerRevision{Namespace: env.ns, Name: ms.Status.CurrentRevision}
	env.change(ms, setClaimTemplate("second"))
	env.waitForAvailable(ms, 1)
	env.waitForClaimTemplates(map[string]string{"first": "used", "second": "used"})

	defer env.net.pauseWatches("modelservings")()
	env.change(ms, setClaimTemplate("first"))
	env.delete(first)
	env.catchUp(&appsv1.ControllerRevision{}, &corev1.Pod{})
	// The pass that adopts this template finds no user of the first template in the cache.
	env.create(claimTemplate("third", ms.Name))
	want := map[string]string{"first": "used", "second": "used", "third": "waiting"}
	env.waitForClaimTemplates(want)
	env.manager.finishPasses()
	env.waitForClaimTemplates(want)
}

func TestManagerWorksWithoutAccessToClaimTemplates(t *testing.T) {
	t.Parallel()
	kubetest.NeedsKubernetes(t, shared.Config, "1.34")
	for name, refusal := range map[string]error{
		"not served":    apierrors.NewNotFound(schema.GroupResource{Resource: "resourceclaimtemplates"}, ""),
		"not permitted": apierrors.NewForbidden(schema.GroupResource{Resource: "resourceclaimtemplates"}, "", errors.New("the role is from an earlier release")),
	} {
		t.Run(name, func(t *testing.T) {
			env := newTestEnvOn(t, shared)
			var requests atomic.Int32
			env.intercept(func(req *http.Request) error {
				if !strings.HasSuffix(req.URL.Path, "/resourceclaimtemplates") {
					return nil
				}
				requests.Add(1)
				return refusal
			})
			env.start()
			ms := twoRoles(1).Obj()
			setClaimTemplate("first")(ms)
			env.create(claimTemplate("first", ms.Name), ms)
			env.waitForAvailable(ms, 1)
			env.expectNoWrites(ms)
			if n := requests.Load(); n != 1 {
				t.Errorf("the manager sent %d requests for ResourceClaimTemplates, want only the one that detects the API", n)
			}
		})
	}
}
