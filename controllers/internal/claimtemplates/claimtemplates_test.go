package claimtemplates

import (
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/podmeta"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/revision"
)

// model returns a ModelServing whose workers claim a template. Its name is the part of the UID before a dash.
func model(uid, template string) workloadv1alpha1.ModelServing {
	name, _, _ := strings.Cut(uid, "-")
	role := gangwaytesting.MakeRole("server").Workers(1).Worker(func(t *workloadv1alpha1.PodTemplateSpec) {
		t.Spec.ResourceClaims = []corev1.PodResourceClaim{{Name: "gpu", ResourceClaimTemplateName: &template}}
	})
	ms := gangwaytesting.MakeModelServing(name).Role(role.Obj()).Obj()
	ms.UID = types.UID(uid)
	return *ms
}

// parseOwners reads a list of UIDs, in which a star marks the controller.
func parseOwners(text string) (owners []metav1.OwnerReference) {
	for word := range strings.FieldsSeq(text) {
		uid, controls := strings.CutSuffix(word, "*")
		ref := podmeta.OwnerReference(new(model(uid, "")))
		if !controls {
			ref.Controller = nil
		}
		owners = append(owners, ref)
	}
	return owners
}

func TestDecide(t *testing.T) {
	type models = []workloadv1alpha1.ModelServing
	using, changed, copied := model("qwen", "gpus"), model("qwen", "more-gpus"), model("copy", "gpus")
	terminating := func(ms workloadv1alpha1.ModelServing) models {
		ms.DeletionTimestamp = new(metav1.Now())
		return models{ms}
	}
	stored, _, _, err := revision.Resolve(&using, nil)
	if err != nil {
		t.Fatal(err)
	}
	revisions := []appsv1.ControllerRevision{*stored}
	pods := []corev1.Pod{{Labels: stored.Labels, Spec: using.Spec.Template.Roles[0].WorkerTemplate.Spec}}
	const deleted, unchanged = "deleted", ""

	for name, tt := range map[string]struct {
		Namespace
		owners string
		edit   func(*metav1.PartialObjectMetadata)
		want   string
	}{
		"applied before the model exists":        {want: unchanged},
		"applied before the model's update":      {Namespace: Namespace{Models: models{changed}}, want: "qwen"},
		"still waiting for the model's update":   {Namespace: Namespace{Models: models{changed}}, owners: "qwen", want: unchanged},
		"first used by a new model":              {Namespace: Namespace{Models: models{using}}, want: "qwen*"},
		"first used by an update":                {Namespace: Namespace{Models: models{using}}, owners: "qwen", want: "qwen*"},
		"used by the spec":                       {Namespace: Namespace{Models: models{using}}, owners: "qwen*", want: unchanged},
		"used only by a revision":                {Namespace: Namespace{Models: models{changed}, Revisions: revisions}, owners: "qwen*", want: unchanged},
		"used only by a Pod":                     {Namespace: Namespace{Models: models{changed}, Pods: pods}, owners: "qwen*", want: unchanged},
		"no longer used":                         {Namespace: Namespace{Models: models{changed}}, owners: "qwen*", want: deleted},
		"restored before the model":              {Namespace: Namespace{Revisions: revisions}, want: unchanged},
		"restored with an old revision":          {Namespace: Namespace{Models: models{changed}, Revisions: revisions}, want: "qwen*"},
		"the model was deleted":                  {owners: "qwen*", want: unchanged},
		"the model was recreated":                {Namespace: Namespace{Models: models{using}}, owners: "qwen-old*", want: "qwen*"},
		"the recreated model does not use it":    {Namespace: Namespace{Models: models{changed}}, owners: "qwen-old*", want: "qwen"},
		"orphaned by the model's deletion":       {Namespace: Namespace{Models: terminating(using)}, want: unchanged},
		"about to be orphaned":                   {Namespace: Namespace{Models: terminating(changed)}, owners: "qwen*", want: unchanged},
		"used by a copy of the model":            {Namespace: Namespace{Models: models{using, copied}}, owners: "qwen*", want: "qwen* copy"},
		"used only by the copy":                  {Namespace: Namespace{Models: models{changed, copied}}, owners: "qwen* copy", want: unchanged},
		"the copy outlives the model":            {Namespace: Namespace{Models: models{copied}}, owners: "qwen* copy", want: "copy"},
		"the surviving copy no longer uses it":   {Namespace: Namespace{Models: models{model("copy", "other")}}, owners: "copy", want: deleted},
		"relabelled for another model":           {Namespace: Namespace{Models: models{using, copied}}, owners: "copy*", want: "copy* qwen"},
		"without the label":                      {Namespace: Namespace{Models: models{using}}, edit: removeLabel, want: unchanged},
		"no longer used, but without the label":  {Namespace: Namespace{Models: models{changed}}, owners: "qwen*", edit: removeLabel, want: unchanged},
		"no longer used, but shared with a tool": {Namespace: Namespace{Models: models{changed}}, owners: "qwen*", edit: addForeignOwner, want: unchanged},
	} {
		t.Run(name, func(t *testing.T) {
			template := metav1.PartialObjectMetadata{
				Name: "gpus", Labels: map[string]string{podmeta.LabelClaimTemplateFor: "qwen"}, OwnerReferences: parseOwners(tt.owners),
			}
			if tt.edit != nil {
				tt.edit(&template)
			}
			tt.Templates = []metav1.PartialObjectMetadata{*template.DeepCopy()}
			var want []Change
			switch tt.want {
			case unchanged:
			case deleted:
				want = []Change{{Template: &template, Delete: true}}
			default:
				want = []Change{{Template: &template, Owners: parseOwners(tt.want)}}
			}
			got := Decide(tt.Namespace)
			if err := gangwaytesting.Equal(want, got); err != nil {
				t.Fatal(err)
			}
			if len(got) > 0 && !got[0].Delete {
				tt.Templates[0].OwnerReferences = slices.Clone(got[0].Owners)
				if again := Decide(tt.Namespace); len(again) > 0 {
					t.Errorf("the next pass changes the template again: %+v", again)
				}
			}
		})
	}
}

func removeLabel(template *metav1.PartialObjectMetadata) { template.Labels = nil }

func addForeignOwner(template *metav1.PartialObjectMetadata) {
	template.OwnerReferences = append(template.OwnerReferences, metav1.OwnerReference{APIVersion: "v1", Kind: "ConfigMap", Name: "qwen", UID: "tool"})
}
