package vllm

import (
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// forEachReleasedModel runs a subtest for each VLLMService that a release has recorded. Each call of load returns a
// cluster in which no later manager has run.
func forEachReleasedModel(t *testing.T, test func(t *testing.T, load func() *cluster)) {
	for _, file := range []string{"models.yaml", "models-in-progress.yaml", "models-with-weights.yaml", "models-with-places-and-ranks.yaml", "kueue.yaml"} {
		t.Run(file, func(t *testing.T) {
			gangwaytesting.ForEachRelease(t, file, func(t *testing.T, recorded []byte) {
				models, deployments := decodeAll[v1alpha1.VLLMService](t, recorded, "VLLMService"), decodeAll[appsv1.Deployment](t, recorded, "Deployment")
				if len(models) == 0 {
					t.Fatal("the record has no VLLMService")
				}
				for name, v := range models {
					t.Run(name, func(t *testing.T) {
						test(t, func() *cluster { return releasedCluster(t, v.DeepCopy(), deployments[name].DeepCopy()) })
					})
				}
			})
		})
	}
}

func decodeAll[T any](t *testing.T, recorded []byte, kind string) map[string]*T {
	t.Helper()
	all := map[string]*T{}
	// Selecting the documents first is much faster than decoding all of them.
	for document := range strings.SplitSeq(string(recorded), "\n---\n") {
		if !strings.Contains(document, "\nkind: "+kind+"\n") {
			continue
		}
		o := new(T)
		if err := yaml.Unmarshal([]byte(document), o); err != nil {
			t.Fatal(err)
		}
		all[any(o).(metav1.Object).GetName()] = o
	}
	return all
}

func releasedCluster(t *testing.T, v *v1alpha1.VLLMService, d *appsv1.Deployment) *cluster {
	c := &cluster{t: t, Snapshot: newSnapshot(v)}
	c.Deployment, c.Kueue.Enabled = d, kueue.QueueOf(v) != ""
	c.Weights.Claim = &corev1.PersistentVolumeClaim{Status: corev1.PersistentVolumeClaimStatus{Phase: corev1.ClaimBound}}
	c.syncReplicaSet()
	return c
}

func TestUpgradeKeepsTheTemplateOfEveryRelease(t *testing.T) {
	forEachReleasedModel(t, func(t *testing.T, load func() *cluster) {
		upgraded := load()
		released := upgraded.template()
		upgraded.settle()
		for name, edit := range editsThatKeepPods {
			upgraded.edit(edit)
			upgraded.expectTemplate(name+" after the upgrade", released)

			c := load()
			c.edit(edit)
			c.expectTemplate(name+" before the upgrade", released)
		}

		c := load()
		c.VLLMService.Status = v1alpha1.VLLMServiceStatus{}
		c.settle()
		c.expectTemplate("a restore from a backup", released)
		c.Deployment.Spec.Template.Spec.HostNetwork = true
		c.settle()
		c.expectTemplate("an edit of the Deployment", released)
	})
}

func TestUpgradeKeepsATemplateThatAPolicyHasChanged(t *testing.T) {
	forEachReleasedModel(t, func(t *testing.T, load func() *cluster) {
		c := load()
		// Every release from 0.2.0 on sets podDefaults, also for the templates of earlier releases.
		c.VLLMService.Status.PodDefaults.TemplateHash = "any"
		c.addPolicy()
		released := c.template()
		c.plan() // The first write fails.
		c.settle()
		c.edit(editsThatKeepPods["replicas"])
		c.expectTemplate("the upgrade", released)
	})
}

func TestUpgradeMissesNoEditAndCanRevertIt(t *testing.T) {
	forEachReleasedModel(t, func(t *testing.T, load func() *cluster) {
		expectRollout := func(name string, edit func(*cluster)) {
			c := load()
			released, spec := c.template(), c.VLLMService.Spec.DeepCopy()
			edit(c)
			c.settle()
			c.expectNewTemplate(name)
			c.edit(spec.DeepCopyInto)
			c.expectTemplate("the revert of "+name, released)
		}
		for name, edit := range editsThatReplacePods {
			expectRollout(name+" while no manager runs", func(c *cluster) { c.change(edit) })
		}
		expectRollout("an edit after the upgrade", func(c *cluster) {
			c.settle()
			c.change(setImage(wrongImage))
		})
		expectRollout("an edit whose write has failed", func(c *cluster) {
			c.change(setImage(wrongImage))
			c.plan()
		})
		expectRollout("an edit that waits for its weights", func(c *cluster) {
			c.change(setImage(wrongImage))
			c.awaitWeightsInEarlierRelease()
		})
	})
}

// awaitWeightsInEarlierRelease sets the status of a model whose spec was observed but not applied.
func (c *cluster) awaitWeightsInEarlierRelease() {
	v := c.VLLMService
	v.Status.ObservedGeneration = v.Generation
	meta.SetStatusCondition(&v.Status.Conditions, metav1.Condition{
		Type: v1alpha1.ConditionDeploymentReady, Status: metav1.ConditionFalse, Reason: workloadv1alpha1.ReasonWeightsPending, ObservedGeneration: v.Generation,
	})
}

func TestUpgradeDuringADownloadRollsOutOnceItEnds(t *testing.T) {
	c := &cluster{t: t, Snapshot: inPodSnapshot()}
	delete(c.Deployment.Annotations, annotationRecord)
	c.VLLMService.Status.PodDefaults.Version, c.Deployment.Annotations[annotationVersion] = 9, "9"
	released := c.template()
	c.change(func(s *v1alpha1.VLLMServiceSpec) { s.Weights.SecretName = "token" })
	c.awaitWeightsInEarlierRelease()
	finished := c.VLLMService.Status.Weights[0]
	c.settle()
	c.expectTemplate("the upgrade", released)

	finished.SecretName = "token"
	c.VLLMService.Status.Weights = []workloadv1alpha1.WeightsStatus{finished}
	c.settle()
	c.expectNewTemplate("the download")
}

func TestRolloutUndoToAnEarlierReleaseIsOverwritten(t *testing.T) {
	forEachReleasedModel(t, func(t *testing.T, load func() *cluster) {
		c := load()
		released := c.Deployment.DeepCopy()
		c.edit(setImage(wrongImage))
		c.Deployment.Annotations, c.Deployment.Spec.Template = released.Annotations, released.Spec.Template
		c.settle()
		c.expectNewTemplate("kubectl rollout undo")
	})
}

func TestModelStaysReadyDuringTheMigration(t *testing.T) {
	c := &cluster{t: t, Snapshot: readySnapshot()}
	delete(c.Deployment.Annotations, annotationRecord)
	expectReady := func(when string, want bool) {
		t.Helper()
		if got := meta.IsStatusConditionTrue(c.VLLMService.Status.Conditions, v1alpha1.ConditionReady); got != want {
			t.Errorf("Ready is %t %s", got, when)
		}
	}
	c.Deployment = c.plan()
	expectReady("when the record is written", true)
	c.Deployment.Generation++
	if d := c.plan(); d != nil {
		t.Errorf("the Deployment is written again: %v", d)
	}
	expectReady("until the Deployment controller observes the record", true)
	c.Deployment.Generation++
	c.plan()
	expectReady("after another change", false)
}
