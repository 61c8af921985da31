package controllers_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

const (
	weightsCommit  = "b968826d9c46dd6066d109eabc6255188de91218"
	completeReport = `{"commit": "` + weightsCommit + `", "complete": true}`
)

func eachKindWithWeights(t *testing.T, test func(*testing.T, client.Object)) {
	t.Parallel()
	v, ms := vllmService("qwen"), twoRoles(1).Obj()
	v.Spec.Storage = aiinfrav1alpha1.Storage{}
	v.Spec.Weights = &workloadv1alpha1.WeightsSpec{Model: "Qwen/Qwen3-8B", ClaimName: "models"}
	ms.Namespace, ms.Spec.Weights = "", v.Spec.Weights.DeepCopy()
	for kind, model := range map[string]client.Object{"VLLMService": v, "ModelServing": ms} {
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			test(t, model)
		})
	}
}

func (r *routeEnv) waitForJob(model client.Object) *batchv1.Job {
	r.Helper()
	job := &batchv1.Job{Namespace: r.team, Name: weightsjob.Name(model)}
	r.waitForObject(job)
	return job
}

// endDownload gives the Job of a model a Pod that has ended with a report.
func (r *routeEnv) endDownload(model client.Object, report string) {
	r.Helper()
	job := r.waitForJob(model)
	pod := &corev1.Pod{ObjectMeta: job.Spec.Template.ObjectMeta, Spec: job.Spec.Template.Spec}
	pod.GenerateName = job.Name + "-"
	pod.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(job, batchv1.SchemeGroupVersion.WithKind("Job"))}
	r.create(pod)
	changeStatus(r, pod, func(pod *corev1.Pod) {
		exit := &corev1.ContainerStateTerminated{Message: report, FinishedAt: metav1.NewTime(r.clock.time())}
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: weightsjob.Container, State: corev1.ContainerState{Terminated: exit}}}
	})
}

// serverEnv returns the variables of a model's Deployment or of one of its Pods; nil if it has neither.
func (r *routeEnv) serverEnv(model client.Object) []corev1.EnvVar {
	r.Helper()
	if v, ok := model.(*aiinfrav1alpha1.VLLMService); ok {
		if d := deploymentOf(v); r.exists(d) {
			return d.Spec.Template.Spec.Containers[0].Env
		}
	}
	var pods corev1.PodList
	r.must(r.client.List(background, &pods, client.InNamespace(r.team), client.HasLabels{names.LabelModelServing}))
	if len(pods.Items) == 0 {
		return nil
	}
	return pods.Items[0].Spec.Containers[0].Env
}

func (r *routeEnv) waitForServerWithWeights(model client.Object) {
	r.Helper()
	gangwaytesting.Eventually(r, "a server has the weights", func(context.Context) error {
		return gangwaytesting.Equal(true, strings.Contains(fmt.Sprint(r.serverEnv(model)), weightsCommit))
	})
}

func TestDownloadSurvivesAFailureAndRestartsOfTheManager(t *testing.T) {
	eachKindWithWeights(t, func(t *testing.T, model client.Object) {
		r := newRouteEnv(t)
		r.create(model)
		r.waitForCondition(model, "WeightsReady", metav1.ConditionFalse, "ClaimNotFound")
		r.create(claim())
		r.waitForCondition(model, "Ready", metav1.ConditionFalse, "WeightsPending")
		r.endDownload(model, `{"reason": "RateLimited", "message": "the hub answered 429", "retryAfterSeconds": 600}`)
		r.waitForCondition(model, "Ready", metav1.ConditionFalse, "WeightsFailed", "429")
		failed := r.waitForJob(model).UID

		r.stop()
		r.start()
		r.expectNoWrites(model)
		r.must(gangwaytesting.Equal(failed, r.waitForJob(model).UID))
		r.must(gangwaytesting.Equal(0, len(r.serverEnv(model))))

		r.clock.shift.Add(int64(11 * time.Minute))
		change(r, model, func(model client.Object) { model.SetAnnotations(map[string]string{"pass": "now"}) })
		gangwaytesting.Eventually(r, "the Job is replaced", func(context.Context) error {
			return gangwaytesting.Equal(false, r.waitForJob(model).UID == failed)
		})

		r.stop()
		r.endDownload(model, completeReport)
		r.start()
		r.waitForCondition(model, "WeightsReady", metav1.ConditionTrue, "Downloaded", weightsCommit)
		r.waitForServerWithWeights(model)
		r.expectNoWrites(model)
	})
}

func TestJobLetsADeletedClaimGo(t *testing.T) {
	eachKindWithWeights(t, func(t *testing.T, model client.Object) {
		r := newRouteEnv(t)
		used := claim()
		used.Finalizers = []string{"example.com/in-use"}
		r.create(used, model)
		r.endDownload(model, completeReport)
		r.waitForServerWithWeights(model)
		job := r.waitForJob(model)

		r.delete(used)
		r.waitForCondition(model, "WeightsReady", metav1.ConditionFalse, "ClaimNotFound", "is being deleted")
		r.clock.shift.Add(int64(time.Minute))
		r.expectNoWrites(model)
		r.must(gangwaytesting.Equal(false, r.exists(job)))
	})
}

func TestClaimThatWasRecreatedUnseenIsFilledAgain(t *testing.T) {
	eachKindWithWeights(t, func(t *testing.T, model client.Object) {
		r := newRouteEnv(t)
		r.create(claim(), model)
		r.endDownload(model, completeReport)
		r.waitForServerWithWeights(model)
		finished := r.waitForJob(model)

		r.stop()
		gangwaytesting.Eventually(r, "a claim of a later second than the Job", func(context.Context) error {
			old, recreated := claim(), claim()
			old.Namespace = r.team
			change(r, old, func(c *corev1.PersistentVolumeClaim) { c.Finalizers = nil })
			r.delete(old)
			r.create(recreated)
			return gangwaytesting.Equal(true, finished.CreationTimestamp.Before(&recreated.CreationTimestamp))
		})
		r.clock.shift.Add(int64(time.Minute))
		r.start()
		gangwaytesting.Eventually(r, "the Job is replaced", func(context.Context) error {
			return gangwaytesting.Equal(false, r.waitForJob(model).UID == finished.UID)
		})
	})
}

// forbidJobs adds a quota of no Jobs, with the status that the controller of quotas would write.
func (r *routeEnv) forbidJobs() *corev1.ResourceQuota {
	r.Helper()
	none := corev1.ResourceList{"count/jobs.batch": *zero}
	quota := &corev1.ResourceQuota{Name: "jobs", Spec: corev1.ResourceQuotaSpec{Hard: none}}
	r.create(quota)
	changeStatus(r, quota, func(q *corev1.ResourceQuota) { q.Status = corev1.ResourceQuotaStatus{Hard: none, Used: none} })
	return quota
}

func TestRefusedJobIsReportedAndRetried(t *testing.T) {
	eachKindWithWeights(t, func(t *testing.T, model client.Object) {
		r := newRouteEnv(t)
		quota := r.forbidJobs()
		r.create(claim(), model)
		r.waitForCondition(model, "WeightsReady", metav1.ConditionFalse, "JobCannotStart", "exceeded quota")
		r.expectOnlyJobsAreWritten(model)
		r.delete(quota)
		r.endDownload(model, completeReport)
		r.waitForServerWithWeights(model)
	})
}

func (r *routeEnv) expectOnlyJobsAreWritten(model client.Object) {
	r.Helper()
	gangwaytesting.Eventually(r, "a pass writes only the Job", func(ctx context.Context) error {
		wrote, _ := r.tryPasses(ctx, 1, model)
		return gangwaytesting.Equal([]string{"POST /apis/batch/v1/namespaces/" + r.team + "/jobs"}, wrote)
	})
}

func TestManagerWorksWithARoleThatLacksJobs(t *testing.T) {
	t.Parallel()
	team := shared.Namespace(t, nil)
	r := &routeEnv{managerEnv: newManagerEnv(t, shared, team), team: team}
	role := installedRole(t)
	role.Name = team
	role.Rules = slices.DeleteFunc(role.Rules, func(rule rbacv1.PolicyRule) bool { return slices.Contains(rule.Resources, "jobs") })
	r.must(r.client.Create(background, role))
	r.must(r.client.Create(background, &rbacv1.ClusterRoleBinding{
		Name:     team,
		Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: team}},
		RoleRef:  rbacv1.RoleRef{Kind: "ClusterRole", Name: team},
	}))
	plain, downloaded := vllmService("plain"), vllmService("downloaded")
	downloaded.Spec.Weights = &workloadv1alpha1.WeightsSpec{Model: "Qwen/Qwen3-8B", ClaimName: "models"}
	r.create(claim(), plain, downloaded)
	r.config = rest.CopyConfig(shared.Config)
	r.config.Impersonate.UserName = team
	r.start()
	r.waitForObject(deploymentOf(plain))
	r.waitForCondition(downloaded, "WeightsReady", metav1.ConditionFalse, "JobCannotStart", "forbidden", "apply the RBAC roles")
}
