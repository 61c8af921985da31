//go:build kueue

package gateway

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/tidwall/gjson"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const (
	kueueAPI           = "kueue.x-k8s.io/v1beta2"
	queueLabel         = "kueue.x-k8s.io/queue-name"
	priorityClassLabel = "kueue.x-k8s.io/priority-class"
	admissionGate      = "kueue.x-k8s.io/admission"
	// localQueue is the name of each team's LocalQueue.
	localQueue = "inference"
	// lacksQuota is Kueue's own reason when a Workload does not fit.
	lacksQuota = "quota for nvidia.com/gpu"

	// unmanagedLabel marks the namespaces that usualKueue does not manage.
	unmanagedLabel = "test.gangway.dev/without-kueue"
	// usualKueue is the configuration for all parallel tests.
	usualKueue = `
managedJobsNamespaceSelector:
  matchExpressions:
  - {key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, kueue-system]}
  - {key: ` + unmanagedLabel + `, operator: DoesNotExist}`
)

// installation is the current state of Kueue and the manager. Tests that need an unusual state are not parallel.
var installation struct {
	sync.Mutex
	// configuration is empty unless Kueue runs.
	configuration string
	hasFlag       bool
}

// runKueue starts Kueue with a configuration, unless it already runs with it.
func runKueue(t testing.TB, configuration string) {
	t.Helper()
	installation.Lock()
	defer installation.Unlock()
	if installation.configuration == configuration {
		return
	}
	installation.configuration = ""
	if err := local.StartKueue(context.Background(), cluster.KueueOptions{BinDir: *binDir, ManifestDir: *manifestDir, Configuration: configuration}); err != nil {
		t.Fatal(err)
	}
	installation.configuration = configuration
}

func stopKueue(t *testing.T) {
	t.Helper()
	installation.Lock()
	defer installation.Unlock()
	installation.configuration = ""
	if err := local.StopKueue(); err != nil {
		t.Fatal(err)
	}
}

// setKueueFlag restarts the manager with or without --kueue, unless it already runs that way.
func setKueueFlag(t testing.TB, enabled bool) {
	t.Helper()
	installation.Lock()
	defer installation.Unlock()
	if installation.hasFlag == enabled {
		return
	}
	options := cluster.GangwayOptions{Args: []string{fmt.Sprint("--kueue=", enabled)}}
	if *hardened {
		options = hardenedChart(watched.names...)
		options.HelmArgs = append(options.HelmArgs, fmt.Sprint("--set=kueue.enabled=", enabled))
	}
	if err := local.InstallGangway(context.Background(), options); err != nil {
		t.Fatal(err)
	}
	installation.hasFlag = enabled
}

// team has a namespace with a LocalQueue. Its ClusterQueue, ResourceFlavor and WorkloadPriorityClass are named after the
// namespace. The flavor stands for a node that no other test uses.
type team struct {
	namespace string
	history   *podHistory
}

// newParallelTeam marks the test as parallel, and returns a team on the usual installation.
func newParallelTeam(t *testing.T, gpus int) *team {
	t.Helper()
	t.Parallel()
	runKueue(t, usualKueue)
	setKueueFlag(t, true)
	return newTeam(t, gpus)
}

func newTeam(t testing.TB, gpus int) *team {
	t.Helper()
	q := newTeamWithoutQueue(t)
	q.createQueues(t, gpus)
	return q
}

// newTeamWithoutQueue also works before Kueue is installed. After the test, it deletes the models and Jobs in whatever
// state they are, and checks that nothing is left.
func newTeamWithoutQueue(t testing.TB) *team {
	t.Helper()
	ns := namespace(t, nil)
	q := &team{namespace: ns, history: recordPods(t, ns)}
	addReservedNode(t, ns, corev1.ResourceList{gpu: resource.MustParse("32")})
	t.Cleanup(func() {
		if t.Failed() {
			t.Logf("the history of the Pods:\n%s", q.history)
			t.Log(q.run(context.Background(), "bin/assets/kubectl", "get", "ms,vllmservices,pods,jobs,workloads.kueue.x-k8s.io,events", "--output=wide"))
		}
		deleteWorkloads(t, ns) // The namespace controller would take much longer to get to these objects.
		q.waitEmpty(t)
	})
	return q
}

const queueManifests = `
apiVersion: kueue.x-k8s.io/v1beta2
kind: ResourceFlavor
metadata: {name: TEAM}
spec:
  nodeLabels: {RESERVED: TEAM}
  tolerations: [{key: RESERVED, operator: Exists}]
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: ClusterQueue
metadata: {name: TEAM}
spec:
  namespaceSelector: {}
  preemption: {withinClusterQueue: LowerPriority}
  resourceGroups:
  - coveredResources: [nvidia.com/gpu, cpu, memory, ephemeral-storage]
    flavors:
    - name: TEAM
      resources:
      - {name: nvidia.com/gpu, nominalQuota: GPUS}
      - {name: cpu, nominalQuota: 32}
      - {name: memory, nominalQuota: 256Gi}
      - {name: ephemeral-storage, nominalQuota: 1Ti}
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: WorkloadPriorityClass
metadata: {name: TEAM}
value: 1000`

func (q *team) createQueues(t testing.TB, gpus int) {
	t.Helper()
	applyIn(t, q.namespace, strings.NewReplacer("TEAM", q.namespace, "RESERVED", reservedFor, "GPUS", fmt.Sprint(gpus)).Replace(queueManifests))
	q.createLocalQueue(t, localQueue)
}

func (q *team) createLocalQueue(t testing.TB, name string) {
	t.Helper()
	queue := kueueObject("LocalQueue", q.namespace, name)
	queue.Object["spec"] = map[string]any{"clusterQueue": q.namespace}
	create(t, queue)
	gangwaytesting.Eventually(t, "the LocalQueue is active", func(ctx context.Context) error {
		err := k8s.Get(ctx, client.ObjectKeyFromObject(queue), queue)
		return errors.Join(err, gangwaytesting.Equal("True", valueAt(queue, `status.conditions.#(type=="Active").status`).String()))
	})
}

func kueueObject(kind, namespace, name string) *unstructured.Unstructured {
	u := &unstructured.Unstructured{Object: map[string]any{"apiVersion": kueueAPI, "kind": kind}}
	u.SetNamespace(namespace)
	u.SetName(name)
	return u
}

// valueAt returns the value at a gjson path.
func valueAt(u *unstructured.Unstructured, path string) gjson.Result {
	text, _ := u.MarshalJSON() // The object was decoded from JSON.
	return gjson.GetBytes(text, path)
}

func (q *team) setQuota(t *testing.T, gpus int) {
	t.Helper()
	patch := fmt.Appendf(nil, `[{"op": "replace", "path": "/spec/resourceGroups/0/flavors/0/resources/0/nominalQuota", "value": %d}]`, gpus)
	if err := k8s.Patch(t.Context(), kueueObject("ClusterQueue", "", q.namespace), client.RawPatch(types.JSONPatchType, patch)); err != nil {
		t.Fatal(err)
	}
}

// waitUsage waits until the ClusterQueue has reserved that many GPUs, and that many Workloads wait in it.
func (q *team) waitUsage(t testing.TB, gpus, pending int64) {
	t.Helper()
	gangwaytesting.Eventually(t, "the reserved GPUs and the pending Workloads", func(ctx context.Context) error {
		queue := kueueObject("ClusterQueue", "", q.namespace)
		return errors.Join(k8s.Get(ctx, client.ObjectKeyFromObject(queue), queue), gangwaytesting.Equal([]int64{gpus, pending}, []int64{
			valueAt(queue, `status.flavorsReservation.0.resources.#(name=="nvidia.com/gpu").total`).Int(), valueAt(queue, "status.pendingWorkloads").Int(),
		}))
	})
}

func (q *team) workloads(ctx context.Context) ([]unstructured.Unstructured, error) {
	list := &unstructured.UnstructuredList{Object: map[string]any{"apiVersion": kueueAPI, "kind": "WorkloadList"}}
	err := k8s.List(ctx, list, client.InNamespace(q.namespace))
	return list.Items, err
}

// waitEmpty waits until the namespace has no Pod and no Workload.
func (q *team) waitEmpty(t testing.TB) {
	t.Helper()
	q.waitOnlyJobsLeft(t)
	gangwaytesting.Eventually(t, "no Pod or Workload is left", func(ctx context.Context) error {
		return q.leftovers(ctx, anyObject)
	})
}

func anyObject(metav1.Object) bool { return true }

// waitOnlyJobsLeft waits until all Pods and Workloads belong to Jobs.
func (q *team) waitOnlyJobsLeft(t testing.TB) {
	t.Helper()
	gangwaytesting.Eventually(t, "the models have left no Pod or Workload", func(ctx context.Context) error {
		return q.leftovers(ctx, func(o metav1.Object) bool {
			owner := metav1.GetControllerOf(o)
			return owner == nil || owner.Kind != "Job"
		})
	})
}

// leftovers returns an error for each Pod and Workload that matches.
func (q *team) leftovers(ctx context.Context, matches func(metav1.Object) bool) error {
	var pods corev1.PodList
	workloads, err := q.workloads(ctx)
	errs := []error{err, k8s.List(ctx, &pods, client.InNamespace(q.namespace))}
	report := func(kind string, o metav1.Object) {
		if matches(o) {
			errs = append(errs, fmt.Errorf("%s %s is left, with the finalizers %q and the deletion time %v", kind, o.GetName(), o.GetFinalizers(), o.GetDeletionTimestamp()))
		}
	}
	for i := range pods.Items {
		report("Pod", &pods.Items[i])
	}
	for i := range workloads {
		report("Workload", &workloads[i])
	}
	return errors.Join(errs...)
}

// run returns the output of kubectl or its plugin in the team's namespace.
func (q *team) run(ctx context.Context, program string, args ...string) (string, error) {
	args = append(args, "--kubeconfig="+local.Kubeconfig(), "--namespace="+q.namespace)
	out, err := exec.CommandContext(ctx, filepath.Join(root, program), args...).CombinedOutput()
	return string(out), err
}

// waitExplained waits until both the status of a model and kubectl gangway why contain all phrases.
func (q *team) waitExplained(t *testing.T, s *service, phrases ...string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the status explains it", func(ctx context.Context) error {
		err := k8s.Get(ctx, client.ObjectKeyFromObject(s), s.Object)
		_, conditions, _ := s.status()
		var text strings.Builder
		for _, c := range conditions {
			fmt.Fprintf(&text, "%s=%s %s: %s\n", c.Type, c.Status, c.Reason, c.Message)
		}
		return errors.Join(err, lacksPhrase(text.String(), phrases))
	})
	q.waitWhy(t, s, phrases...)
}

// objectName returns the name of a model for kubectl.
func objectName(s *service) string {
	if _, is := s.Object.(*aiinfrav1alpha1.VLLMService); is {
		return "vllmservice/" + s.GetName()
	}
	return "ms/" + s.GetName()
}

func (q *team) waitWhy(t *testing.T, s *service, phrases ...string) {
	t.Helper()
	object := objectName(s)
	var why string
	gangwaytesting.Eventually(t, "kubectl gangway why explains it", func(ctx context.Context) error {
		why, _ = q.run(ctx, "bin/kubectl-gangway", "why", object) // Its exit code says that the model is not Ready.
		return lacksPhrase(why, phrases)
	})
	t.Logf("$ kubectl gangway why %s\n%s", object, why)
}

// lacksPhrase returns an error unless a text contains all phrases. It ignores line breaks.
func lacksPhrase(text string, phrases []string) error {
	for _, phrase := range phrases {
		if !strings.Contains(strings.Join(strings.Fields(text), " "), phrase) {
			return fmt.Errorf("%q is missing in:\n%s", phrase, text)
		}
	}
	return nil
}

func oneGPU() corev1.ResourceRequirements {
	return corev1.ResourceRequirements{Limits: corev1.ResourceList{gpu: resource.MustParse("1")}}
}

// newModel returns a model in the team's queue that has not been created. Each of its groups has an entry Pod and a
// worker Pod, which kwok simulates. Each Pod requests one GPU.
func (q *team) newModel(name string, groups int32) *model {
	pod := template(corev1.Container{Name: "server", Image: gangwaytesting.DefaultImage, Resources: oneGPU()})
	role := workloadv1alpha1.Role{Name: "serve", Replicas: new(int32(1)), EntryTemplate: pod, WorkerReplicas: 1, WorkerTemplate: pod.DeepCopy()}
	return &model{ModelServing: &workloadv1alpha1.ModelServing{
		Namespace: q.namespace, Name: name, Labels: map[string]string{queueLabel: localQueue},
		Spec: workloadv1alpha1.ModelServingSpec{
			SchedulerName: corev1.DefaultSchedulerName,
			Replicas:      &groups,
			Template:      workloadv1alpha1.ServingGroup{Roles: []workloadv1alpha1.Role{role}},
		},
	}}
}

// newServedModel is like newModel, but the Pods run the mock engine behind a Gateway.
func (q *team) newServedModel(groups int32) *model {
	m := q.newModel("llm", groups)
	m.engine, m.gateway = withWorker(time.Second), makeGateway(q.namespace, listener(nil))
	m.role().EntryTemplate, m.role().WorkerTemplate = m.engine.role.EntryTemplate, m.engine.role.WorkerTemplate
	m.server().Resources, m.role().WorkerTemplate.Spec.Containers[0].Resources = oneGPU(), oneGPU()
	m.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{Name: gatewayName, SectionName: "http", Host: hostOf(q.namespace, "llm"), DrainSeconds: new(drainSeconds)}
	return m
}

// newVLLMService returns a VLLMService in the team's queue that has not been created. Each replica requests one GPU.
func (q *team) newVLLMService(t *testing.T, name string) (*service, *aiinfrav1alpha1.VLLMService) {
	t.Helper()
	s := vllmService(t, q.namespace, name, nil)
	v := s.Object.(*aiinfrav1alpha1.VLLMService)
	v.Labels, v.Spec.ShutdownTimeoutSeconds = map[string]string{queueLabel: localQueue}, new(int32(0))
	return s, v
}

// start creates a model without a Gateway, and waits until all of its Pods are Ready.
func (m *model) start(t *testing.T) {
	t.Helper()
	create(t, m.ModelServing)
	m.waitSettled(t)
}

func (m *model) setRolloutBudget(maxSurge, maxUnavailable int) {
	m.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{RollingUpdateConfiguration: &workloadv1alpha1.RollingUpdateConfiguration{
		MaxSurge: new(intstr.FromInt(maxSurge)), MaxUnavailable: new(intstr.FromInt(maxUnavailable)),
	}}
}

// waitAvailable waits until a VLLMService has that many Ready Pods, and no others.
func (q *team) waitAvailable(t *testing.T, s *service, replicas int) {
	t.Helper()
	gangwaytesting.Eventually(t, s.GetName()+" is available", func(ctx context.Context) error {
		return errors.Join(s.condition(ctx, "Available", metav1.ConditionTrue, ""), wantReady(q.podsOf(t, s.GetName()), replicas))
	})
}

// submitJob creates a training Job in the team's queue. Its only Pod runs until finishJob. An urgent Job preempts models.
func (q *team) submitJob(t *testing.T, name string, gpus int64, urgent bool) *batchv1.Job {
	t.Helper()
	job := &batchv1.Job{
		Namespace: q.namespace, Name: name, Labels: map[string]string{queueLabel: localQueue},
		Spec: batchv1.JobSpec{Template: corev1.PodTemplateSpec{Spec: corev1.PodSpec{
			RestartPolicy: corev1.RestartPolicyNever,
			Containers: []corev1.Container{{
				Name: "train", Image: "registry.example/worker:v1",
				Resources: corev1.ResourceRequirements{Limits: corev1.ResourceList{gpu: *resource.NewQuantity(gpus, resource.DecimalSI)}},
			}},
		}}},
	}
	if urgent {
		job.Labels[priorityClassLabel] = q.namespace
	}
	create(t, job)
	return job
}

func (q *team) waitJobRuns(t *testing.T, job *batchv1.Job) {
	t.Helper()
	gangwaytesting.Eventually(t, "the Job runs", func(context.Context) error { return wantReady(q.podsOf(t, job.Name), 1) })
}

func (q *team) finishJob(t *testing.T, job *batchv1.Job) {
	t.Helper()
	q.waitJobRuns(t, job)
	annotate(t, &q.podsOf(t, job.Name)[0], cluster.BehaviorAnnotation, cluster.BehaviorSucceed)
}

func annotate(t *testing.T, pod *corev1.Pod, key, value string) {
	t.Helper()
	edit(t, pod, func(p *corev1.Pod) { metav1.SetMetaDataAnnotation(&p.ObjectMeta, key, value) })
}
