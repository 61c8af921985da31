package explain_test

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/fixture"
	"github.com/gangway-serving/gangway/plan/explain"
)

func TestWeights(t *testing.T) {
	var out strings.Builder
	answer := func(title string, f *fixture.Fixture) {
		out.WriteString("# " + title + "\n" + format(explain.ModelServing(f.Snapshot, f.Observed)) + "\n")
	}
	addWeights := func(spec *workloadv1alpha1.ModelServingSpec) {
		spec.Weights = &workloadv1alpha1.WeightsSpec{Model: "Qwen/Qwen3-8B", ClaimName: "models"}
	}

	f := fixture.New(t, model(2, 1))
	f.ChangeSpec(addWeights)
	f.Reconcile()
	answer("A new model lacks its claim.", f)
	pod, _ := explain.Pod(f.Snapshot, f.Observed, "ms-0-a-0-0")
	out.WriteString(format(pod) + "\n")

	f = fixture.New(t, model(2, 1)).Converge()
	f.ChangeSpec(addWeights)
	f.Weights.Claim = &corev1.PersistentVolumeClaim{}
	f.Reconcile()
	answer("A rollout waits for its download.", f)

	meta.FindStatusCondition(f.ModelServing.Status.Conditions, workloadv1alpha1.ConditionWeightsReady).Message += ": 40% of 16.4 GB"
	f.Weights = weightsjob.Observed{ByUser: true, Forbidden: "jobs.batch is forbidden"}
	answer("A user who may not read Jobs gets what the manager has reported.", f)

	gangwaytesting.Golden(t, "testdata/weights.golden", []byte(out.String()))
}
