package status

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/utils/ptr"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/modelstatus"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/fixture"
	"github.com/gangway-serving/gangway/internal/testing/gangtest"
	"github.com/gangway-serving/gangway/plan/explain"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/vllm"
)

func render(m modelstatus.Model, now time.Time, all bool) []byte {
	var out bytes.Buffer
	printer{Writer: &out, options: cli.NewOptions(genericiooptions.IOStreams{}), now: now, all: all}.model(&m)
	return out.Bytes()
}

// model returns a ModelServing with groups of 2 prefill and 4 decode replicas with one worker each.
func model(groups int32) *gangwaytesting.ModelServingWrapper {
	return gangwaytesting.MakeModelServing("llama").Replicas(groups).
		Role(gangwaytesting.MakeRole("prefill").Replicas(2).Workers(1).Obj()).
		Role(gangwaytesting.MakeRole("decode").Replicas(4).Workers(1).Obj())
}

// The output for a ModelServing in each state is in testdata/STATE.txt.
func TestModelServing(t *testing.T) {
	for name, f := range map[string]func(*testing.T) *fixture.Fixture{
		"healthy": func(t *testing.T) *fixture.Fixture { return fixture.New(t, model(20)).Converge() },
		"gangs-do-not-fit": func(t *testing.T) *fixture.Fixture {
			f := fixture.New(t, model(20))
			f.Reconcile()
			for _, pg := range gangtest.PodGroups(f.Gangs) {
				pg.Status.Phase = schedulingv1beta1.PodGroupPending
				pg.Status.Conditions = []schedulingv1beta1.PodGroupCondition{{
					Type: schedulingv1beta1.PodGroupUnschedulableType, Status: corev1.ConditionTrue, Message: "12/12 tasks in gang unschedulable: 4 Insufficient nvidia.com/gpu",
				}}
			}
			f.Now = f.Now.Add(5 * time.Minute)
			return f
		},
		"image-pull": func(t *testing.T) *fixture.Fixture {
			f := fixture.New(t, model(3)).Converge()
			f.Pod("llama-2-decode-1-1").Starting(f.Now).Waiting("ImagePullBackOff", `Back-off pulling image "registry.example/llm:9"`)
			f.Pod("llama-2-decode-3-0").NotReady(f.Now)
			return f
		},
		"rollout": func(t *testing.T) *fixture.Fixture {
			f := fixture.New(t, model(4)).Converge()
			f.SetImage("registry.example/llm:2")
			f.Reconcile() // deletes llama-3
			f.Reconcile() // creates it
			f.Now = f.Now.Add(20 * time.Second)
			for _, p := range f.Pods {
				if strings.HasPrefix(p.Name, "llama-3") {
					f.Pod(p.Name).Starting(f.Now)
				}
			}
			return f
		},
		"paused": func(t *testing.T) *fixture.Fixture {
			f := fixture.New(t, model(3).Paused(true)).Converge()
			f.SetImage("registry.example/llm:2")
			f.Reconcile()
			return f
		},
		"partition": func(t *testing.T) *fixture.Fixture {
			f := fixture.New(t, model(3).Partition("2")).Converge()
			f.SetImage("registry.example/llm:2")
			return f.Converge()
		},
		"deleted-pods": func(t *testing.T) *fixture.Fixture {
			f := fixture.New(t, model(2)).Converge()
			f.Pods, f.Gangs = f.Pods[1:], f.Gangs[1:]
			return f
		},
		"deleting": func(t *testing.T) *fixture.Fixture {
			f := fixture.New(t, model(2)).Converge()
			f.ModelServing.DeletionTimestamp = new(metav1.NewTime(f.Now.Add(-10 * time.Second)))
			for _, p := range f.Pods {
				f.Pod(p.Name).Terminating(f.Now)
			}
			return f
		},
		"scaled-to-zero": func(t *testing.T) *fixture.Fixture { return fixture.New(t, model(0)).Converge() },
		"not-processed": func(t *testing.T) *fixture.Fixture {
			f := fixture.New(t, model(1))
			f.Now = f.Now.Add(10 * time.Minute)
			f.Leader = &coordinationv1.Lease{
				Namespace: "gangway-system", Name: "gangway",
				Spec: coordinationv1.LeaseSpec{RenewTime: new(metav1.NewMicroTime(fixture.StartTime.Add(-time.Hour)))},
			}
			return f
		},
		"invalid-spec": func(t *testing.T) *fixture.Fixture {
			f := fixture.New(t, model(1)).Converge()
			f.ModelServing = f.ModelServing.DeepCopy()
			f.ModelServing.Spec.Template.Roles[0].WorkerTemplate = nil
			return f
		},
		"no-gateway": func(t *testing.T) *fixture.Fixture {
			f := fixture.New(t, model(1).GatewayRef("gw", "http", "llm.example.local"))
			f.Route.Installed = true
			return f.Converge()
		},
		"removed-role": func(t *testing.T) *fixture.Fixture {
			f := fixture.New(t, model(1).Rollout(workloadv1alpha1.RoleRollingUpdate)).Converge()
			f.ModelServing = f.ModelServing.DeepCopy()
			f.ModelServing.Generation++
			f.ModelServing.Spec.Template.Roles = f.ModelServing.Spec.Template.Roles[:1]
			return f
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := f(t)
			gangwaytesting.Golden(t, "testdata/"+name+".txt", render(modelstatus.OfModelServing(f.Snapshot, f.Observed), f.Now, false))
		})
	}
	t.Run("all", func(t *testing.T) {
		f := fixture.New(t, model(1)).Converge()
		f.Pod("llama-0-decode-1-1").NotReady(f.Now)
		gangwaytesting.Golden(t, "testdata/all.txt", render(modelstatus.OfModelServing(f.Snapshot, f.Observed), f.Now, true))
	})
}

func TestHintAboutMoreFindingsAddressesTheSameModel(t *testing.T) {
	var out bytes.Buffer
	o := cli.NewOptions(genericiooptions.IOStreams{Out: &out})
	*o.Config.KubeConfig, *o.Config.Namespace, *o.Config.Context = "/dev/null", "other", "prod"
	m := modelstatus.Model{Kind: "ModelServing", Namespace: "other", Name: "llama"}
	for _, state := range []string{"a", "b", "c", "d"} {
		m.Findings = append(m.Findings, explain.Finding{State: state})
	}
	err := view{runner: &runner{Options: o}, models: []modelstatus.Model{m}}.write(&out)
	if want := "1 more: kubectl gangway why ms/llama -n other --kubeconfig=/dev/null --context=prod\n"; err != nil || !strings.HasSuffix(out.String(), want) {
		t.Errorf("want %q at the end, got error %v and:\n%s", want, err, &out)
	}
}

func TestVLLMService(t *testing.T) {
	v := &aiinfrav1alpha1.VLLMService{Name: "qwen", Namespace: "team", UID: "qwen-uid", Generation: 1}
	v.Spec.Replicas, v.Spec.Storage.PVCName = ptr.To[int32](2), "models"
	s := vllm.Snapshot{VLLMService: v, Route: route.ForVLLMService(v)}
	s.PVC = &corev1.PersistentVolumeClaim{Name: "models", Status: corev1.PersistentVolumeClaimStatus{Phase: corev1.ClaimPending}}
	for _, sequence := range vllm.Compute(s, fixture.StartTime).Sequences {
		for _, a := range slices.Concat(sequence.Stages...) {
			if created, isDeployment := a.Object.(*appsv1.Deployment); isDeployment {
				s.Deployment = created
			}
		}
	}
	pod := &corev1.Pod{Name: "qwen-7d9f-x2b4k", Spec: s.Deployment.Spec.Template.Spec}
	s.Pods = []*corev1.Pod{gangwaytesting.WrapPod(pod, fixture.StartTime).Unschedulable(fixture.StartTime, `persistentvolumeclaim "models" is not bound`).Obj()}
	now := fixture.StartTime.Add(3 * time.Minute)
	v.Status = vllm.Compute(s, fixture.StartTime).Status
	gangwaytesting.Golden(t, "testdata/vllmservice.txt", render(modelstatus.OfVLLMService(s, explain.Observed{Now: now}), now, false))
}
