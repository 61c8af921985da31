//go:build kueue

package gateway

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/tidwall/gjson"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	"github.com/gangway-serving/gangway/e2e/internal/simulatedimages"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestKueueFlagDoesNotRestartPods(t *testing.T) {
	runKueue(t, usualKueue)
	setKueueFlag(t, false)
	_, offset := managerRequests(t, 0, func(gjson.Result) bool { return false })
	q := newTeam(t, 4)
	labeled, onVolcano := q.newModel("labeled", 1), q.newModel("volcano", 1)
	onVolcano.Spec.SchedulerName = ""
	for _, m := range []*model{labeled, onVolcano} {
		m.start(t)
	}
	single, singleSpec := q.newVLLMService(t, "single")
	// Before Gangway supported Kueue, the manual recommended putting the label in spec.labels.
	recipe, recipeSpec := q.newVLLMService(t, "recipe")
	recipeSpec.Labels, recipeSpec.Spec.Labels = nil, recipeSpec.Labels
	create(t, singleSpec, recipeSpec)
	q.waitAvailable(t, single, 1)
	q.waitAvailable(t, recipe, 1)
	q.waitUsage(t, 1, 0)
	aboutKueue := func(event gjson.Result) bool {
		return strings.Contains(event.Get("requestURI").String(), "kueue.x-k8s.io")
	}
	if requests, _ := managerRequests(t, offset, aboutKueue); len(requests) > 0 {
		t.Errorf("without --kueue, the manager has sent %q", requests)
	}

	templates := func() (all []corev1.PodTemplateSpec) {
		var list appsv1.DeploymentList
		if err := k8s.List(t.Context(), &list, client.InNamespace(q.namespace)); err != nil {
			t.Fatal(err)
		}
		for _, d := range list.Items {
			all = append(all, d.Spec.Template)
		}
		return all
	}
	before := templates()
	wantUnchanged := func(ofLabeled podCounts) {
		t.Helper()
		q.wantRest(t)
		q.history.want(t, labeled.Name, ofLabeled)
		q.history.want(t, onVolcano.Name, podCounts{Created: 2, Scheduled: 2, Escaped: 2})
		q.history.want(t, single.GetName(), podCounts{Created: 1, Scheduled: 1, Escaped: 1})
		q.history.want(t, recipe.GetName(), podCounts{Created: 1, Scheduled: 1})
		if err := gangwaytesting.Equal(before, templates()); err != nil {
			t.Errorf("the template of a Deployment has changed: %v", err)
		}
	}

	setKueueFlag(t, true)
	wantUnchanged(podCounts{Created: 2, Scheduled: 2, Escaped: 2})
	q.waitExplained(t, labeled.service(), "kubectl gangway restart")
	// Admission would reject this model if it were new.
	onVolcano.edit(t, func() { onVolcano.Spec.MinReadySeconds = 1 })
	labeled.scale(t, 2)
	labeled.waitSettled(t)
	q.waitUsage(t, 3, 0)

	setKueueFlag(t, false)
	wantUnchanged(podCounts{Created: 4, Scheduled: 4, Escaped: 2})
	for _, o := range []client.Object{labeled.ModelServing, onVolcano.ModelServing, singleSpec, recipeSpec} {
		remove(t, o)
	}
	q.waitEmpty(t)
}

func TestKueueIsDown(t *testing.T) {
	runKueue(t, usualKueue)
	setKueueFlag(t, true)
	q := newTeam(t, 7)
	running, deleted, late := q.newModel("running", 1), q.newModel("deleted", 1), q.newModel("late", 1)
	vllmService, v := q.newVLLMService(t, "single")
	running.start(t)
	deleted.start(t)

	stopKueue(t)
	t.Cleanup(func() { runKueue(t, usualKueue) })
	create(t, late.ModelServing, v)
	remove(t, deleted.ModelServing)
	// Kueue's webhooks reject all new Pods and Deployments.
	q.waitExplained(t, late.service(), "kb.io")
	q.waitExplained(t, vllmService, "kb.io")
	running.waitSettled(t)

	runKueue(t, usualKueue)
	late.waitSettled(t)
	q.waitAvailable(t, vllmService, 1)
	q.waitPods(t, deleted.Name, 0, 0)
	q.waitUsage(t, 5, 0)
	q.history.want(t, running.Name, podCounts{Created: 2, Scheduled: 2})
	q.history.want(t, late.Name, podCounts{Created: 2, Scheduled: 2})
}

func TestKueueDoesNotManageTheNamespace(t *testing.T) {
	eachQueuedKind(t, func(t *testing.T, q *team, s *service) {
		kubectl(t, "label", "namespace", q.namespace, unmanagedLabel+"=true")
		q.waitWebhookGates(t, false)
		create(t, s.Object)
		q.waitExplained(t, s, "Kueue", "namespace")
		q.wantRest(t)
		q.history.wantNoEscape(t, "llm")
	})
}

// waitWebhookGates waits until Kueue does or does not add its scheduling gate to a Pod in the team's queue.
func (q *team) waitWebhookGates(t *testing.T, want bool) {
	t.Helper()
	gangwaytesting.Eventually(t, "Kueue's webhook", func(ctx context.Context) error {
		probe := &corev1.Pod{
			Namespace: q.namespace, Name: "probe", Labels: map[string]string{queueLabel: localQueue},
			Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "probe", Image: gangwaytesting.DefaultImage}}},
		}
		return errors.Join(k8s.Create(ctx, probe, client.DryRunAll), gangwaytesting.Equal(want, isGated(*probe)))
	})
}

// The API server calls mutating webhooks in the order of their configurations' names. In all other tests, Gangway's
// comes first.
func TestKueueWebhookBeforeGangways(t *testing.T) {
	q := newParallelTeam(t, 3)
	inNamespace := func(operator metav1.LabelSelectorOperator) metav1.LabelSelectorRequirement {
		return metav1.LabelSelectorRequirement{Key: corev1.LabelMetadataName, Operator: operator, Values: []string{q.namespace}}
	}
	early := &admissionregistrationv1.MutatingWebhookConfiguration{Name: "a-kueue-" + q.namespace}
	original := &admissionregistrationv1.MutatingWebhookConfiguration{Name: "kueue-mutating-webhook-configuration"}
	edit(t, original, func(c *admissionregistrationv1.MutatingWebhookConfiguration) {
		hook := &c.Webhooks[slices.IndexFunc(c.Webhooks, func(w admissionregistrationv1.MutatingWebhook) bool { return w.Name == "mpod.kb.io" })]
		early.Webhooks = append(early.Webhooks, *hook.DeepCopy())
		early.Webhooks[0].NamespaceSelector.MatchExpressions = []metav1.LabelSelectorRequirement{inNamespace(metav1.LabelSelectorOpIn)}
		hook.NamespaceSelector.MatchExpressions = append(hook.NamespaceSelector.MatchExpressions, inNamespace(metav1.LabelSelectorOpNotIn))
	})
	q.waitWebhookGates(t, false)
	create(t, early)
	t.Cleanup(func() {
		if err := k8s.Delete(context.Background(), early); err != nil {
			t.Error(err)
		}
	})
	q.waitWebhookGates(t, true)

	first, second := q.newModel("first", 1), q.newModel("second", 1)
	first.start(t)
	create(t, second.ModelServing)
	q.waitExplained(t, second.service(), localQueue, lacksQuota)
	q.history.want(t, second.Name, podCounts{Created: 2})
	remove(t, first.ModelServing)
	second.waitSettled(t)
	q.history.want(t, first.Name, podCounts{Created: 2, Scheduled: 2, Deleted: 2})
	q.history.want(t, second.Name, podCounts{Created: 2, Scheduled: 2})
}

// apply returns the output of kubectl apply, which includes admission warnings.
func (q *team) apply(t *testing.T, m *model) (string, error) {
	t.Helper()
	m.SetGroupVersionKind(workloadv1alpha1.GroupVersion.WithKind(workloadv1alpha1.ModelServingKind))
	file := filepath.Join(t.TempDir(), "model.yaml")
	manifest, err := yaml.Marshal(m.ModelServing)
	if err := errors.Join(err, os.WriteFile(file, manifest, 0o600)); err != nil {
		t.Fatal(err)
	}
	return q.run(t.Context(), "bin/assets/kubectl", "apply", "--filename="+file)
}

func TestKueueAdmissionExplainsMistakes(t *testing.T) {
	q := newParallelTeam(t, 2)
	m := q.newModel("llm", 1)
	m.Spec.SchedulerName = ""
	out, err := q.apply(t, m)
	if err == nil {
		t.Fatal("a queue label beside the default scheduler, Volcano, was accepted")
	}
	wantPhrases(t, out, "spec.schedulerName", "volcano", corev1.DefaultSchedulerName)

	m = q.newModel("llm", 1)
	m.Labels[queueLabel] = "later"
	if out, err = q.apply(t, m); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	wantPhrases(t, out, "Warning", "LocalQueue", "later")
	q.waitExplained(t, m.service(), "LocalQueue", "later")
	q.createLocalQueue(t, "later")
	m.waitSettled(t)
	q.history.want(t, m.Name, podCounts{Created: 2, Scheduled: 2})
}

// newModelWithWeights returns a model with one GPU whose weights a Job downloads to a claim.
func (q *team) newModelWithWeights(t *testing.T, kind string) *service {
	t.Helper()
	ns := &weightsNamespace{name: q.namespace, gateway: makeGateway(q.namespace)}
	create(t, sharedClaim(q.namespace, "8Mi"), &corev1.Secret{Namespace: q.namespace, Name: "hub"})
	s := ns.newModel(t, kind, simulatedimages.MockEngine, 1).service
	s.SetLabels(map[string]string{queueLabel: localQueue})
	switch o := s.Object.(type) {
	case *workloadv1alpha1.ModelServing:
		o.Spec.SchedulerName, o.Spec.GatewayRef = corev1.DefaultSchedulerName, nil
	case *aiinfrav1alpha1.VLLMService:
		o.Spec.GatewayRef = nil
	}
	return s
}

// testDownloads checks that the download Job of each kind finishes, and that the model then runs within its quota.
// If Kueue suspends the Job, the status must say so, and the test follows its advice.
func testDownloads(t *testing.T, isSuspended bool, teamOf func(*testing.T) *team) {
	for kind := range weightsManifests {
		t.Run(kind, func(t *testing.T) {
			q := teamOf(t)
			s := q.newModelWithWeights(t, kind)
			create(t, s.Object)
			if isSuspended {
				q.waitExplained(t, s, "Kueue", "jobPod.labels")
				patch := fmt.Appendf(nil, `{"spec": {"weights": {"jobPod": {"labels": {%q: %q}}}}}`, queueLabel, localQueue)
				if err := k8s.Patch(t.Context(), s.Object, client.RawPatch(types.MergePatchType, patch)); err != nil {
					t.Fatal(err)
				}
			}
			gangwaytesting.Eventually(t, "the weights are ready", func(ctx context.Context) error {
				return s.condition(ctx, workloadv1alpha1.ConditionWeightsReady, metav1.ConditionTrue, "")
			})
			q.waitPods(t, s.GetName(), 1, 0)
			q.waitUsage(t, 1, 0)
			q.history.want(t, s.GetName(), podCounts{Created: 1, Scheduled: 1})
			if queue := q.podsOf(t, s.GetName())[0].Labels[queueLabel]; queue != localQueue {
				t.Errorf("the model's Pod is in the queue %q", queue)
			}
			q.wantRest(t)
		})
	}
}

func TestKueueDownloadJobs(t *testing.T) {
	t.Parallel()
	testDownloads(t, false, func(t *testing.T) *team { return newParallelTeam(t, 1) })
}

// Kueue puts each Job without a queue label into the LocalQueue named default. Here that queue admits nothing.
func TestKueueDownloadJobsBesideADefaultQueue(t *testing.T) {
	t.Parallel()
	testDownloads(t, true, func(t *testing.T) *team {
		q := newParallelTeam(t, 1)
		queue := kueueObject("LocalQueue", q.namespace, "default")
		queue.Object["spec"] = map[string]any{"clusterQueue": "missing"}
		create(t, queue)
		kubectl(t, "wait", "localqueue/default", "--namespace="+q.namespace, "--for=condition=Active=False", "--timeout="+timeout.String())
		return q
	})
}

func TestKueueManagesJobsWithoutQueueName(t *testing.T) {
	runKueue(t, usualKueue+"\nmanageJobsWithoutQueueName: true")
	setKueueFlag(t, true)
	testDownloads(t, true, func(t *testing.T) *team {
		t.Parallel()
		return newTeam(t, 1)
	})
}

func TestKueueEvictsAModelThatLoadsSlowly(t *testing.T) {
	runKueue(t, usualKueue+"\nwaitForPodsReady: {timeout: 5s, requeuingStrategy: {backoffBaseSeconds: 3600}}")
	setKueueFlag(t, true)
	q := newTeam(t, 2)
	m := q.newModel("llm", 1)
	withBehavior(cluster.BehaviorNeverReady)(&m.role().EntryTemplate)
	create(t, m.ModelServing)
	q.waitWhy(t, m.service(), "waitForPodsReady")
	q.waitPods(t, m.Name, 0, 2)
	q.wantRest(t)
	q.waitWhy(t, m.service(), "waitForPodsReady")
	q.history.want(t, m.Name, podCounts{Created: 4, Scheduled: 2, Deleted: 2})
}
