package capacitycheck

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/footprint"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/podmeta"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/fixture"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/route"
)

const gpu = "nvidia.com/gpu"

// A model with one Pod of 4 GPUs runs on a node with 8, and gets a new spec.
func TestChangeOfARunningModel(t *testing.T) {
	for name, tt := range map[string]struct {
		// held is what another Pod has of the node. gpus are those of a new template, or "" to keep the template.
		held, gpus             string
		replicas               int32
		allowsDowntime, hidden bool
		quota                  string
		note, refusal          string
	}{
		"room for the surge":            {held: "0", gpus: "4", replicas: 1},
		"no room for the surge":         {held: "4", gpus: "4", replicas: 1, refusal: "pod/other is using 4; add --allow-downtime to stop an old replica first"},
		"the user accepts a downtime":   {held: "4", gpus: "4", replicas: 1, allowsDowntime: true},
		"no Pod changes":                {held: "4", replicas: 1},
		"a further replica":             {held: "4", replicas: 2, note: "the model must wait for GPUs"},
		"a further replica and a surge": {held: "0", gpus: "4", replicas: 2, refusal: "in addition to the old Pods"},
		"no room at the end":            {held: "4", gpus: "8", replicas: 1, refusal: "--allow-downtime to stop the old Pods anyway"},
		"the user accepts the wait":     {held: "4", gpus: "8", replicas: 1, allowsDowntime: true, note: "the model must wait for GPUs"},
		"no quota for the surge":        {held: "0", gpus: "4", replicas: 1, quota: "quota team has 0 left", refusal: "quota team has 0 left; add --allow-downtime"},
		"other namespaces are hidden":   {held: "0", gpus: "4", replicas: 1, hidden: true, note: "rollout stalls, run the command again with --allow-downtime"},
	} {
		t.Run(name, func(t *testing.T) {
			role := func(gpus string) *gangwaytesting.RoleWrapper { return gangwaytesting.MakeRole("a").Request(gpu, gpus) }
			f := fixture.New(t, gangwaytesting.MakeModelServing("ms").SchedulerName(corev1.DefaultSchedulerName).Replicas(1).
				MaxSurge("1").MaxUnavailable("0").Role(role("4").Obj())).Converge()
			f.Pod(f.Pods[0].Name).Spec.NodeName = "node"
			f.ChangeSpec(func(spec *workloadv1alpha1.ModelServingSpec) {
				spec.Replicas = &tt.replicas
				if tt.gpus != "" {
					spec.Template.Roles[0].EntryTemplate = role(tt.gpus).Image("registry.example/llm:2").Obj().EntryTemplate
				}
				if tt.allowsDowntime {
					spec.RolloutStrategy = nil
				}
			})
			in := forecast.Input{Snapshot: f.Snapshot, Now: f.Now}
			result, err := forecast.Run(in)
			if err != nil {
				t.Fatal(err)
			}
			change := Change{Model: f.ModelServing, Demands: footprint.OfModelServing(in, &result), AllowsDowntime: tt.allowsDowntime, QuotaForSurge: tt.quota}

			other := footprint.NewPod(f.ModelServing.Namespace, nil, role(tt.held).Obj().EntryTemplate.Spec)
			other.Name, other.Spec.NodeName = "other", "node"
			nodes := make([]corev1.Node, 1)
			nodes[0].Name, nodes[0].Status.Allocatable = "node", corev1.ResourceList{gpu: resource.MustParse("8"), corev1.ResourcePods: resource.MustParse("10")}
			view := capacity.View{Pods: []corev1.Pod{*f.Pods[0], *other}}
			view.Cluster = capacity.New(nodes, view.Pods)
			view.Cluster.IsPartial = tt.hidden

			notes, err := Analyze(change, view)
			refusal, _ := err.(Refusal) //nolint:errorlint // Analyze wraps nothing.
			for _, text := range [][2]string{{strings.Join(notes, ""), tt.note}, {string(refusal), tt.refusal}} {
				if got, want := text[0], text[1]; !strings.Contains(got, want) || want == "" && got != "" {
					t.Errorf("got %q, want %q", got, want)
				}
			}
		})
	}
}

func TestNewModelBesideAModelThatFillsALimit(t *testing.T) {
	ms := gangwaytesting.MakeModelServing("new").SchedulerName("volcano").Replicas(1).Role(gangwaytesting.MakeRole("a").Request(gpu, "1").Obj()).Obj()
	turns := &workloadv1alpha1.ScaleToZero{YieldSeconds: 30}
	ms.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{ScaleToZero: turns}
	old := footprint.NewPodOf(ms, map[string]string{podmeta.LabelModelServing: "old"}, ms.Spec.Template.Roles[0].EntryTemplate.Spec)
	old.Spec.NodeName = "node"
	onePod := corev1.ResourceList{corev1.ResourcePods: resource.MustParse("1")}
	for kind, rules := range map[string]capacity.Rules{
		"quota": {Quotas: []corev1.ResourceQuota{{ObjectMeta: ms.ObjectMeta, Spec: corev1.ResourceQuotaSpec{Hard: onePod}}}},
		"queue": {Queues: []capacity.Queue{{Name: "default", Capability: onePod}}},
	} {
		view := capacity.View{Limits: capacity.NewLimits(rules, []corev1.Pod{*old})}
		change := Change{Model: ms, Demands: OfNewModel(ms)}
		notes, err := Analyze(change, view)
		if text := strings.Join(notes, ""); err != nil || !strings.Contains(text, "must wait for its "+kind) || !strings.HasSuffix(text, ", or scale down ms/old") {
			t.Errorf("beside a model that keeps the %s: %q, %v", kind, notes, err)
		}
		change.Neighbours = []route.Input{{Owner: route.Owner{Kind: workloadv1alpha1.ModelServingKind, Name: "old"}, ScaleToZero: turns}}
		notes, err = Analyze(change, view)
		if err != nil || len(notes) > 0 {
			t.Errorf("beside a model that shares the %s: %q, %v", kind, notes, err)
		}
	}
}
