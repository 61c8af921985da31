//go:build kind

package e2e

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// A real kubelet kills the old container before it pulls the new image, and counts no restart while that fails.
func TestInPlaceUpdateUnderLoad(t *testing.T) {
	ms, gateway := routedModel(t, gatewayClass)
	gangwaytesting.ChangeSpec(ms, "method", "InPlace")
	ms.Spec.GatewayRef.DrainSeconds = ptr.To[int32](5)
	create(t, gateway, ms)
	waitReady(t, ms)
	c, address := gatewayClient(t, gatewayNodePort), ms.Status.Address
	waitRouted(t, c, address)
	before := uids(mustPods(t, ms, nil))

	stop := modelserver.StartLoad(t.Context(), c, address, "llm")
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { entryContainer(ms).Image = missingImage })
	waitCondition(t, ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonImagePullFailed)
	checkLoad(t, stop())

	stop = modelserver.StartLoad(t.Context(), c, address, "llm")
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { setImage(ms, 0, imageName(2)) })
	checkUpdatedInPlace(t, ms, before, imageName(2))
	checkLoad(t, stop())
}
