package plan_test

import (
	"encoding/json"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/names"
)

// settle returns what the controllers do from now on, and continues at the end of that.
func (f *fixture) settle() forecast.Forecast {
	f.t.Helper()
	result, err := forecast.Run(forecast.Input{Snapshot: f.Snapshot, Now: f.now})
	if err != nil || !meta.IsStatusConditionTrue(result.Final.Conditions, workloadv1alpha1.ConditionReady) {
		f.t.Fatalf("not Ready at the end: %v, %+v", err, result.Final.Conditions)
	}
	f.Snapshot, f.now = result.End, f.now.Add(24*time.Hour)
	return result
}

func (f *fixture) expectRecreated(after string, want int) {
	f.t.Helper()
	if got := f.settle(); len(got.Recreated) != want || got.MinServing < got.Desired-1 {
		f.t.Errorf("after %s, %v are recreated and at least %d groups serve; want %d Pods, one group at a time", after, got.Recreated, got.MinServing, want)
	}
}

func TestPodsOfAnUnknownRevisionAreJudgedByContent(t *testing.T) {
	for name, tc := range map[string]struct {
		change    func(*corev1.PodSpec)
		recreated int
	}{
		"nothing": {func(*corev1.PodSpec) {}, 0},
		"admission": {func(s *corev1.PodSpec) {
			s.Containers[0].Image = "mirror.example/" + s.Containers[0].Image
			s.Containers[0].Env = append(s.Containers[0].Env[1:], corev1.EnvVar{Name: "REGION", Value: "a"})
			s.Containers = append([]corev1.Container{{Name: "mesh", Image: "mesh:1", Args: []string{"proxy"}}}, s.Containers...)
			s.Tolerations, s.DNSPolicy = []corev1.Toleration{{Key: "gpu"}}, corev1.DNSClusterFirst
		}, 0},
		"another image":     {func(s *corev1.PodSpec) { s.Containers[0].Image += "1" }, 9},
		"an argument":       {func(s *corev1.PodSpec) { s.Containers[0].Args = []string{"--eager"} }, 9},
		"another scheduler": {func(s *corev1.PodSpec) { s.SchedulerName = "other" }, 9},
	} {
		for _, kind := range rolloutTypes {
			f := newReadyFixture(t, twoRoles().Replicas(3).Rollout(kind))
			f.Revisions, f.ModelServing.Status = nil, workloadv1alpha1.ModelServingStatus{CurrentRevision: "lost", UpdateRevision: "lost"}
			for _, p := range f.Pods {
				p.Labels[names.LabelRevision], p.Labels[names.LabelRoleTemplateHash] = "lost", "other"
				tc.change(&p.Spec)
			}
			f.expectRecreated(name+" with "+string(kind), tc.recreated)
			for _, p := range f.Pods {
				if got := names.Revision("ms", p.Labels[names.LabelRevision]); got != f.ModelServing.Status.UpdateRevision {
					t.Errorf("%s: Pod %s has revision %s at the end", name, p.Name, got)
				}
			}
		}
	}
}

// A variable that was removed from the template looks like one that admission added, unless an older revision has it.
func TestPodsAreOfTheRevisionThatExplainsMost(t *testing.T) {
	ms := oneRole(2)
	ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Env = []corev1.EnvVar{{Name: "DEBUG", Value: "1"}}
	f := newReadyFixture(t, ms)
	for _, p := range f.Pods {
		p.Labels[names.LabelRevision], p.Labels[names.LabelRoleTemplateHash] = "lost", "other"
	}
	f.updateSpec(func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Env = nil
	})
	f.expectRecreated("the removal of a variable", 2)
}

// beforePlugins removes what earlier versions did not write.
func (f *fixture) beforePlugins() {
	f.ModelServing.Status.PluginsRecorded = false
	delete(f.Revisions[0].Annotations, "gangway.dev/inherited")
}

func (f *fixture) set(change ...string) {
	f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { gangwaytesting.ChangeSpec(ms, change...) })
}

func TestStoredPluginsRestartNothing(t *testing.T) {
	f := newReadyFixture(t, twoRoles().Replicas(2).Rollout(workloadv1alpha1.RoleRollingUpdate))
	f.beforePlugins()
	f.set("plugin", "headless-service")
	f.expectRecreated("the upgrade", 0)
	f.ModelServing.Status = workloadv1alpha1.ModelServingStatus{}
	f.expectRecreated("a restore without the status", 0)
	f.removePods("ms-0-a-0-0", "ms-0-a-0-1")
	f.settle()
	if f.pod("ms-0-a-0-1").Spec.Subdomain != "ms-0-a-0-0-discovery" {
		t.Error("the plugin does not apply to a recovered Pod")
	}
	f.setImage(1, "llm:2")
	f.expectRecreated("a change of role b", 2)
	f.setImage(1, gangwaytesting.DefaultImage)
	f.set("plugin", "unknown")
	f.expectRecreated("the removal of the plugin", 6)
}

func TestPluginsAddedAfterAnUpgradeAreRolledOut(t *testing.T) {
	f := newReadyFixture(t, twoRoles().Replicas(2).Rollout(workloadv1alpha1.RoleRollingUpdate))
	f.beforePlugins()
	f.storeStatus(f.expectWrites())
	f.set("plugin", "demo-pod-tweaks")
	f.ModelServing.Spec.Plugins[0].Scope = &workloadv1alpha1.PluginScope{Roles: []string{"b"}}
	f.expectRecreated("a new plugin for role b", 2)
}

func TestMalformedStoredFieldsAreIgnored(t *testing.T) {
	for _, raw := range []string{`"text"`, `[1]`, `{"maxSkew": 1e99, "env": 7}`, `{"maxSkew": "1%", "dependencies": [{"role": "a", "dependsOn": ["a"]}], "env": [{}]}`} {
		f := newReadyFixture(t, twoRoles().Replicas(2).Rollout(workloadv1alpha1.RoleRollingUpdate))
		f.beforePlugins()
		f.updateSpec(func(ms *workloadv1alpha1.ModelServing) {
			s, value := ms.Spec.RolloutStrategy, &apiextensionsv1.JSON{Raw: []byte(raw)}
			s.RoleCoordination, s.UpdateMethod, s.ProgressDeadlineSeconds = value, "InPlace", ptr.To[int32](-5)
			ms.Spec.Plugins = []workloadv1alpha1.PluginSpec{{Name: "demo-pod-tweaks", Config: value}}
			ms.Spec.Template.Roles[0].MaxSurge = new(intstr.FromString(raw))
		})
		c := meta.FindStatusCondition(f.expectWrites().Status.Conditions, workloadv1alpha1.ConditionCoordinatedRoleRolloutBlocked)
		if c == nil || c.Reason != workloadv1alpha1.ReasonInvalidSpec {
			t.Errorf("%s: the condition is %v", raw, c)
		}
		f.setImage(0, "llm:2")
		if len(f.settle().Restarted) != 4 {
			t.Errorf("%s: role a is not updated in place", raw)
		}
	}
}

func TestRevisionOfKthenaWithoutScheduler(t *testing.T) {
	ms := twoRoles().Replicas(2)
	ms.Spec.SchedulerName = "default-scheduler"
	f := newReadyFixture(t, ms)
	f.beforePlugins()
	raw, err := json.Marshal(map[string]any{"data": ms.Spec.Template.Roles})
	if err != nil {
		t.Fatal(err)
	}
	f.Revisions[0].Data.Raw = raw
	f.expectRecreated("the move", 0)
	f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.SchedulerName = "volcano" })
	f.expectRecreated("a change of the scheduler", 6)
}
