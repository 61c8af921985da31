package revision_test

import (
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

func TestOnlyOtherFilesAreAnotherRevision(t *testing.T) {
	type weights = workloadv1alpha1.WeightsSpec
	for name, tc := range map[string]struct {
		change   func(*weights)
		restarts bool
	}{
		"model":            {func(w *weights) { w.Model = "org/y" }, true},
		"revision":         {func(w *weights) { w.Revision = "v2" }, true},
		"claimName":        {func(w *weights) { w.ClaimName = "other" }, true},
		"include":          {func(w *weights) { w.Include = nil }, true},
		"additional":       {func(w *weights) { w.Additional = []workloadv1alpha1.AdditionalWeights{{Model: "org/draft"}} }, true},
		"no additional":    {func(w *weights) { w.Additional = []workloadv1alpha1.AdditionalWeights{} }, false},
		"default revision": {func(w *weights) { w.Revision = "main" }, false},
		"order of include": {func(w *weights) { w.Include = []string{"b", "a"} }, false},
		"secretName":       {func(w *weights) { w.SecretName = "token" }, false},
		"image":            {func(w *weights) { w.Image = "python" }, false},
	} {
		for _, plugin := range []string{"none", "vllm"} {
			ms := gangwaytesting.ParseSpec("m", "roles=a:1:0 weights=x")
			ms.Spec.Plugins, ms.Spec.Weights.Include = []workloadv1alpha1.PluginSpec{{Name: plugin}}, []string{"a", "b"}
			stored, _, _, err := revision.Resolve(ms, nil)
			if err != nil {
				t.Fatal(err)
			}
			before := revision.TemplateOf(ms).RoleHashes["a"]
			tc.change(ms.Spec.Weights)
			_, isNew, _, err := revision.Resolve(ms, []*appsv1.ControllerRevision{stored})
			roleChanges := revision.TemplateOf(ms).RoleHashes["a"] != before
			if err != nil || isNew != tc.restarts || roleChanges != tc.restarts {
				t.Errorf("%s, plugin %s: new revision %v, new hash of the role %v, error %v", name, plugin, isNew, roleChanges, err)
			}
		}
	}
}

func TestAnnotationThatIsNoCommitIsIgnored(t *testing.T) {
	stored, _, _, err := revision.Resolve(gangwaytesting.ParseSpec("m", "roles=a:1:0 weights=x"), nil)
	if err != nil {
		t.Fatal(err)
	}
	stored.Annotations[names.AnnotationWeightsCommit] = "../other"
	if got, err := revision.Decode(stored); err != nil || got.Commit != "" {
		t.Errorf("commit %q, error %v", got.Commit, err)
	}
}

func TestARevisionHasAllOfItsCommitsOrNone(t *testing.T) {
	ms, commit := gangwaytesting.ParseSpec("m", "roles=a:1:0 weights=x"), strings.Repeat("a", 40)
	ms.Spec.Weights.Additional = []workloadv1alpha1.AdditionalWeights{{Model: "org/draft"}}
	stored, _, _, err := revision.Resolve(ms, nil)
	if err != nil {
		t.Fatal(err)
	}
	stored.Annotations[names.AnnotationWeightsCommit] = commit
	for annotation, want := range map[string]string{"org/draft@" + commit: commit, "org/draft@../other": "", "": ""} {
		stored.Annotations["gangway.dev/weights-additional"] = annotation
		if got, err := revision.Decode(stored); err != nil || got.Commit != want || got.Choice.Additional["org/draft"] != want {
			t.Errorf("%q: commit %q with %q, error %v", annotation, got.Commit, got.Choice.Additional, err)
		}
	}
}
