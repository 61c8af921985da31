package controllers_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/plan/names"
)

// strictNamespace has the level restricted of Pod Security, and a quota that demands requests and limits and has three GPUs.
type strictNamespace struct {
	// limits is an item of a LimitRange for containers.
	limits string
	// resources are those of the engine, which the namespace admits.
	resources string
}

const (
	usualLimits = `cpu: 8, memory: 32Gi, nvidia.com/gpu: 1`
	// resolvedReport is that of a model of 16 GiB.
	resolvedReport = `{"commit": "` + weightsCommit + `", "complete": true, "bytes": 17179869184, "total": 17179869184}`
)

var strictNamespaces = map[string]strictNamespace{
	"only the quota":   {`min: {cpu: 1m}`, `limits: {` + usualLimits + `}`},
	"defaults":         {`default: {cpu: 100m, memory: 128Mi, ephemeral-storage: 2Gi}`, `limits: {nvidia.com/gpu: 1}`},
	"a narrow range":   {`min: {cpu: 6, memory: 30Gi}, max: {cpu: 8, memory: 32Gi}`, `limits: {` + usualLimits + `}`},
	"ratios":           {`maxLimitRequestRatio: {cpu: 1, memory: 1, ephemeral-storage: 1}`, `limits: {ephemeral-storage: 1Gi, ` + usualLimits + `}`},
	"the largest disk": {`max: {ephemeral-storage: 20Gi}`, `limits: {ephemeral-storage: 20Gi, ` + usualLimits + `}`},
	"the most GPUs":    {`max: {nvidia.com/gpu: 8}`, `limits: {` + usualLimits + `}`},
	"the fewest GPUs":  {`min: {nvidia.com/gpu: 1}`, `limits: {` + usualLimits + `}`},
}

func decoded[T any](r *routeEnv, text string) *T {
	r.Helper()
	value := new(T)
	r.must(yaml.UnmarshalStrict([]byte(text), value))
	return value
}

// enginePod returns a Pod that the namespace admits. Its resolver for adapters gives it one more of Gangway's init containers.
func (n strictNamespace) enginePod() string {
	return `{
securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}},
containers: [{
  name: vllm, image: "vllm/vllm-openai:v0.36.0", args: [--enable-lora], env: [{name: VLLM_LORA_RESOLVER_CACHE_DIR, value: /adapters}],
  securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}, resources: {` + n.resources + `}}]}`
}

func (n strictNamespace) start(t *testing.T) *routeEnv {
	r := newRouteEnv(t)
	namespace := &corev1.Namespace{}
	r.must(r.client.Get(background, client.ObjectKey{Name: r.team}, namespace))
	metav1.SetMetaDataLabel(&namespace.ObjectMeta, "pod-security.kubernetes.io/enforce", "restricted")
	r.must(r.client.Update(background, namespace))
	quota := decoded[corev1.ResourceQuota](r, `{metadata: {name: q}, spec: {hard:
  {requests.cpu: 99, limits.cpu: 99, requests.memory: 1Ti, limits.memory: 1Ti, limits.ephemeral-storage: 1Ti, requests.nvidia.com/gpu: 3}}}`)
	r.create(claim(), quota, decoded[corev1.LimitRange](r, `{metadata: {name: l}, spec: {limits: [{type: Container, `+n.limits+`}]}}`))
	changeStatus(r, quota, func(q *corev1.ResourceQuota) {
		q.Status = corev1.ResourceQuotaStatus{Hard: q.Spec.Hard, Used: corev1.ResourceList{}}
		for name := range q.Spec.Hard {
			q.Status.Used[name] = resource.Quantity{}
		}
	})
	gangwaytesting.Eventually(r, "the rules apply, and admit the engine", func(ctx context.Context) error {
		own, privileged, huge := decoded[corev1.PodSpec](r, n.enginePod()), decoded[corev1.PodSpec](r, n.enginePod()), decoded[corev1.PodSpec](r, n.enginePod())
		privileged.SecurityContext = nil
		huge.Containers[0].Resources.Limits["nvidia.com/gpu"] = resource.MustParse("4")
		if r.tryPod(ctx, privileged) == nil || r.tryPod(ctx, huge) == nil {
			return errors.New("a rule does not apply yet")
		}
		return r.tryPod(ctx, own)
	})
	return r
}

func (r *routeEnv) tryPod(ctx context.Context, spec *corev1.PodSpec) error {
	return r.client.Create(ctx, &corev1.Pod{Namespace: r.team, Name: "probe", Spec: *spec}, client.DryRunAll)
}

func (n strictNamespace) modelServing(r *routeEnv, claimName string) client.Object {
	return decoded[workloadv1alpha1.ModelServing](r, fmt.Sprintf(`{metadata: {name: qwen}, spec: {schedulerName: default-scheduler, plugins: [{name: vllm}],
weights: {model: Qwen/Qwen3-8B, claimName: %q}, template: {roles: [{name: server, entryTemplate: {spec: %s}}]}}}`, claimName, n.enginePod()))
}

func (n strictNamespace) vllmService(r *routeEnv, claimName string) client.Object {
	v, pod := vllmService("qwen"), decoded[corev1.PodSpec](r, n.enginePod())
	c := pod.Containers[0]
	v.Spec.Storage, v.Spec.Weights = aiinfrav1alpha1.Storage{}, &workloadv1alpha1.WeightsSpec{Model: "Qwen/Qwen3-8B", ClaimName: claimName}
	v.Spec.PodSecurityContext, v.Spec.SecurityContext = pod.SecurityContext, c.SecurityContext
	v.Spec.Image, v.Spec.ExtraArgs, v.Spec.Env, v.Spec.Resources = c.Image, c.Args, c.Env, c.Resources
	return v
}

// admittedServer returns the Pod of a model as the API server has admitted it.
func (r *routeEnv) admittedServer(model client.Object) *corev1.PodSpec {
	r.Helper()
	r.waitForServerWithWeights(model)
	if v, ok := model.(*aiinfrav1alpha1.VLLMService); ok {
		d := deploymentOf(v)
		r.waitForObject(d)
		pod := &corev1.Pod{Namespace: r.team, Name: "server", Spec: d.Spec.Template.Spec}
		r.must(r.client.Create(background, pod, client.DryRunAll))
		return &pod.Spec
	}
	var pods corev1.PodList
	r.must(r.client.List(background, &pods, client.InNamespace(r.team), client.HasLabels{names.LabelModelServing}))
	return &pods.Items[0].Spec
}

func TestWhatGangwayAddsIsAdmittedWhereTheEngineIs(t *testing.T) {
	t.Parallel()
	for name, n := range strictNamespaces {
		for kind, newModel := range map[string]func(*routeEnv, string) client.Object{"ModelServing": n.modelServing, "VLLMService": n.vllmService} {
			for place, claimName := range map[string]string{"on a claim": "models", "in the Pod": ""} {
				t.Run(name+"/"+kind+"/"+place, func(t *testing.T) {
					if claimName != "" && name != "ratios" {
						gangwaytesting.Variant(t)
					}
					t.Parallel()
					r := n.start(t)
					model := newModel(r, claimName)
					r.create(model)
					r.endDownload(model, resolvedReport) // This creates the Job's Pod.
					pod := r.admittedServer(model)
					r.must(gangwaytesting.Equal(2, len(slices.DeleteFunc(slices.Clone(pod.InitContainers), func(c corev1.Container) bool { return !initcontainer.IsAdded(c) }))))
					if fetch := initcontainer.Of(pod); fetch != nil {
						// The scheduler must know of the files, and the kubelet must not evict the Pod for them.
						request, limit := fetch.Resources.Requests.StorageEphemeral().Value(), fetch.Resources.Limits.StorageEphemeral().Value()
						r.must(gangwaytesting.Equal(true, request >= 16<<30 && (limit == 0 || limit > 16<<30)))
					}
					r.expectNoWrites(model)
				})
			}
		}
	}
}

func TestWhatGangwayAddsTakesNoGPUsThatALimitRangeOffers(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		limits, engine string
		// want has the devices of each container that Gangway adds.
		want string
	}{
		"a maximum":            {`max: {nvidia.com/gpu: 3}`, `nvidia.com/gpu: 1`, `nvidia.com/gpu=0`},
		"a default":            {`default: {amd.com/gpu: 2}`, `nvidia.com/gpu: 1`, `amd.com/gpu=0`},
		"a minimum":            {`min: {nvidia.com/gpu: 1}, max: {nvidia.com/gpu: 3}`, `nvidia.com/gpu: 2`, `nvidia.com/gpu=1`},
		"only a minimum":       {`min: {nvidia.com/gpu: 1}`, `nvidia.com/gpu: 2`, `nvidia.com/gpu=1`},
		"a ratio":              {`max: {nvidia.com/gpu: 3}, maxLimitRequestRatio: {nvidia.com/gpu: 1}`, `nvidia.com/gpu: 2`, `nvidia.com/gpu=1`},
		"more than the quota":  {`min: {nvidia.com/gpu: 1}, max: {nvidia.com/gpu: 8}`, `nvidia.com/gpu: 2`, `nvidia.com/gpu=1`},
		"two kinds of devices": {`min: {example.com/nic: 1}, max: {example.com/nic: 4, nvidia.com/gpu: 3}`, `example.com/nic: 2, nvidia.com/gpu: 1`, `example.com/nic=1 nvidia.com/gpu=0`},
		"no rule for devices":  {`min: {cpu: 1m}`, `nvidia.com/gpu: 1`, ``},
	} {
		n := strictNamespace{c.limits, `limits: {cpu: 8, memory: 32Gi, ` + c.engine + `}`}
		for kind, newModel := range map[string]func(*routeEnv, string) client.Object{"ModelServing": n.modelServing, "VLLMService": n.vllmService} {
			for place, claimName := range map[string]string{"on a claim": "models", "in the Pod": ""} {
				t.Run(name+"/"+kind+"/"+place, func(t *testing.T) {
					if claimName != "" && name != "a maximum" {
						gangwaytesting.Variant(t)
					}
					t.Parallel()
					r := n.start(t)
					model := newModel(r, claimName)
					r.create(model)
					download := &corev1.Pod{Namespace: r.team, Name: "download", Spec: r.waitForJob(model).Spec.Template.Spec}
					r.must(r.client.Create(background, download, client.DryRunAll))
					r.endDownload(model, resolvedReport)
					added := slices.Concat(download.Spec.Containers, r.admittedServer(model).InitContainers)
					r.must(gangwaytesting.Equal(3, len(added)))
					for _, container := range added {
						var got []string
						for _, device := range engine.Devices(&container) {
							got = append(got, fmt.Sprintf("%s=%s", device, container.Resources.Requests.Name(device, resource.DecimalSI)))
						}
						if strings.Join(got, " ") != c.want {
							t.Errorf("container %s requests %q, want %q", container.Name, got, c.want)
						}
					}
					r.expectNoWrites(model)
				})
			}
		}
	}
}

func TestWeightsThatExceedTheLargestDiskOfANamespaceSayTheWayOut(t *testing.T) {
	t.Parallel()
	n := strictNamespace{`max: {ephemeral-storage: 2Gi}`, `limits: {` + usualLimits + `}`}
	r := n.start(t)
	model := n.modelServing(r, "")
	r.create(model)
	r.endDownload(model, resolvedReport)
	gangwaytesting.Eventually(r, "the status has the way out", func(context.Context) error {
		r.exists(model)
		conditions := fmt.Sprint(model.(*workloadv1alpha1.ModelServing).Status.Conditions)
		if !strings.Contains(conditions, "per Container is 2Gi") || !strings.Contains(conditions, "set weights.claimName") {
			return errors.New(conditions)
		}
		return nil
	})
}
