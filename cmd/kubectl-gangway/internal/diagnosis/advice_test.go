package diagnosis

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"testing"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/evidence"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/fixture"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// fullCluster has no room for any Pod: it has no nodes, and a quota of one Pod.
type fullCluster struct {
	client.Reader
	*fixture.Fixture
}

func (c fullCluster) Inventory(_ context.Context, namespace string) (nodeinventory.Inventory, error) {
	view := capacity.View{Cluster: capacity.New(nil, nil)}
	for _, pod := range c.Pods {
		pod.ResourceVersion = "1"
		view.Pods = append(view.Pods, *pod)
	}
	quota := corev1.ResourceQuota{Namespace: namespace, Name: "team"}
	quota.Spec.Hard = corev1.ResourceList{corev1.ResourcePods: resource.MustParse("1")}
	view.Limits = capacity.NewLimits(capacity.Rules{Quotas: []corev1.ResourceQuota{quota}}, view.Pods)
	return nodeinventory.Inventory{View: view}, nil
}

func TestAdviceNamesTheFieldThatDecides(t *testing.T) {
	object := func(into client.Object, spec string) client.Object {
		if err := yaml.Unmarshal([]byte("{metadata: {name: x}, spec: {"+spec+"}}"), into); err != nil {
			t.Fatal(err)
		}
		return into
	}
	const (
		model   = "apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: ms"
		service = "apiVersion: aiinfra.example.com/v1alpha1, kind: VLLMService, name: ms"
		role    = "apiVersion: gangway.dev/v1alpha1, kind: RoleScalingAdapter, name: x"
		bounds  = "scaleTargetRef: {%s}, minReplicas: %d, maxReplicas: %d"
	)
	autoscaler := func(target string, least, most int) client.Object {
		return object(&gangwayv1alpha1.ModelAutoscaler{}, fmt.Sprintf(bounds, target, least, most))
	}
	hpa := object(&autoscalingv2.HorizontalPodAutoscaler{}, fmt.Sprintf(bounds, model, 1, 4))
	keda := hpa.DeepCopyObject().(client.Object)
	keda.SetOwnerReferences([]metav1.OwnerReference{{Kind: "ScaledObject", Name: "k", Controller: new(true)}})
	adapter := object(&gangwayv1alpha1.RoleScalingAdapter{}, "modelServing: ms, role: a, replicas: 4")

	// The model has two ServingGroups with two role replicas each.
	unschedule := func(pods ...string) func(*fixture.Fixture) {
		return func(f *fixture.Fixture) {
			for _, name := range pods {
				pod := f.Pod(name)
				pod.Spec.NodeName, pod.Status = "", corev1.PodStatus{}
				pod.Unschedulable(f.Now, "no nodes")
			}
		}
	}
	group, replica := unschedule("ms-1-a-0-0", "ms-1-a-1-0"), unschedule("ms-1-a-1-0")
	drain := func(f *fixture.Fixture) {
		gangwaytesting.ChangeSpec(f.ModelServing, "maxSurge", "1")
		f.Pod("ms-0-a-0-0").Spec.NodeName = "old"
		f.Nodes = map[string]*corev1.Node{"old": {Spec: corev1.NodeSpec{Unschedulable: true}}}
		f.ModelServing.Status.Drains = []workloadv1alpha1.DrainStatus{{Node: "old", Refused: []string{"ms-0-a-0-0"}, Time: metav1.NewTime(f.Now)}}
		f.Converge()
		unschedule("ms-2-a-0-0", "ms-2-a-1-0")(f)
		// A model that takes turns also says whether it could give way.
		f.Route.Ref = &route.Ref{Namespace: f.ModelServing.Namespace, Name: "gateway"}
		f.Route.ScaleToZero = &workloadv1alpha1.ScaleToZero{YieldSeconds: 30}
		f.Route.HTTPRoute = gangwaytesting.ReportedRoute(f.ModelServing, &podreport.Report{})
		f.Route.HTTPRoute.Status.Parents[0].Conditions = []metav1.Condition{{Type: names.ConditionIdle, Status: metav1.ConditionFalse}}
	}
	quota := func(f *fixture.Fixture) {
		f.ChangeSpec(func(spec *workloadv1alpha1.ModelServingSpec) { spec.Replicas = new(int32(3)) })
		f.ModelServing.Status.ObservedGeneration = f.ModelServing.Generation
		f.ModelServing.Status.Conditions = []metav1.Condition{
			{Type: "Ready", Reason: "CreateFailed", Message: "exceeded quota: team"}, {Type: "Progressing", Reason: "QuotaExceeded"},
		}
	}
	type objects = []client.Object
	for name, tt := range map[string]struct {
		change    func(*fixture.Fixture)
		objects   objects
		isService bool
		why, want string
	}{
		"no autoscaler":              {change: group, want: "lower replicas to 1"},
		"another model's autoscaler": {change: group, objects: objects{autoscaler(service, 1, 4)}, want: "lower replicas to 1"},
		"an autoscaler":              {change: group, objects: objects{autoscaler(model, 1, 4)}, want: "lower maxReplicas of modelautoscaler/x to 1"},
		"a maximum that is set":      {change: group, objects: objects{autoscaler(model, 1, 1)}},
		"a minimum": {
			change: group, objects: objects{autoscaler(model, 2, 4)},
			want: "lower minReplicas of modelautoscaler/x to 1 and lower maxReplicas of modelautoscaler/x to 1",
		},
		"an HPA":                    {change: group, objects: objects{hpa, autoscaler(model, 1, 4)}, want: "lower maxReplicas of hpa/x to 1"},
		"KEDA":                      {change: group, objects: objects{keda}, want: "lower maxReplicaCount of scaledobject/k to 1"},
		"a role":                    {change: replica, want: "lower replicas of role/a to 1"},
		"an adapter":                {change: replica, objects: objects{adapter}, want: "lower replicas of rolescalingadapter/x to 2"},
		"an adapter's autoscaler":   {change: replica, objects: objects{adapter, autoscaler(role, 1, 8)}, want: "lower maxReplicas of modelautoscaler/x to 2"},
		"a group beside an adapter": {change: group, objects: objects{adapter}, want: "lower replicas to 1 and lower replicas of rolescalingadapter/x to 2"},
		"a drain":                   {change: drain, why: "the model is not scaled to zero.*the drain of node old is waiting", want: "cancel the drain with kubectl uncordon old"},
		"a quota":                   {change: quota, objects: objects{hpa}, why: "the limit is 1, of which ms/ms is using 4", want: "lower maxReplicas of hpa/x to 2"},
		"a VLLMService":             {change: replica, isService: true, objects: objects{autoscaler(service, 1, 4)}, want: "lower maxReplicas of modelautoscaler/x to 3"},
	} {
		t.Run(name, func(t *testing.T) {
			ms := gangwaytesting.MakeModelServing("ms").SchedulerName(corev1.DefaultSchedulerName).Replicas(2).Role(gangwaytesting.MakeRole("a").Replicas(2).Obj())
			f := fixture.New(t, ms).Converge()
			tt.change(f)
			for _, o := range tt.objects {
				o.SetNamespace(f.ModelServing.Namespace)
			}
			m := evidence.Model{ModelServing: &f.Snapshot, Observed: f.Observed}
			if tt.isService {
				v := &aiinfrav1alpha1.VLLMService{ObjectMeta: f.ModelServing.ObjectMeta, Spec: aiinfrav1alpha1.VLLMServiceSpec{Replicas: new(int32(4))}}
				m.ModelServing, m.VLLMService = nil, &vllm.Snapshot{VLLMService: v, Pods: f.Pods}
			}
			a, err := Of(t.Context(), fullCluster{new(kubetest.Cache).Put(tt.objects...), f}, m)
			var got string
			for _, finding := range a.Findings {
				_, furtherWays, _ := strings.Cut(finding.Advice, ", or ")
				got += furtherWays
			}
			if text := fmt.Sprint(a); err != nil || got != tt.want || !regexp.MustCompile(tt.why).MatchString(text) || strings.Contains(text, "rollout") {
				t.Errorf("got %q and %v, want %q: %s", got, err, tt.want, text)
			}
		})
	}
}
