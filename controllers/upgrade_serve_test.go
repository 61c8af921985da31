package controllers_test

import (
	"testing"
	"time"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// The models are those of TestRecordModelsOfServe in e2e. The new manager must change no object, and a lost Pod must return with
// the same engine and weights.
func TestUpgradeKeepsModelsOfServe(t *testing.T) {
	t.Parallel()
	gangwaytesting.ForEachRelease(t, "models-of-serve.yaml", func(t *testing.T, recorded []byte) {
		env, objects := newRecordedEnv(t, kubetest.AsIfRecordedAt(t, time.Now(), "lastTransitionTime", recorded))
		env.startKubelet()
		env.renameNodes(objects)
		env.moveToKubelet(objects)
		env.store(objects)

		env.expectUpgradeKeeps(objects)

		for _, o := range objects {
			if o.GetKind() == workloadv1alpha1.ModelServingKind {
				env.expectSamePodsAfterLoss(&workloadv1alpha1.ModelServing{Namespace: env.ns, Name: o.GetName()})
			}
		}
	})
}
