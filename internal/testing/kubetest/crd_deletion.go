package kubetest

import (
	"context"
	"fmt"
	"testing"
	"time"

	"k8s.io/apiextensions-apiserver/pkg/apihelpers"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// stalledAfter is how long DeleteCRD waits for the API server to retry a failed deletion.
const stalledAfter = 5 * time.Second

// DeleteCRD deletes a CRD with its objects, and waits until it is gone.
//
// The API server can forget such a deletion until its next resync, five minutes later. If its first attempt fails, as
// it does while the kind's cache is still being filled, the second attempt can read the CRD as it was before the first.
// The API server then drops the resulting conflict and waits for the next change to the CRD, ignoring its own changes.
// DeleteCRD therefore annotates a CRD whose deletion has stalled.
func (s *APIServer) DeleteCRD(t testing.TB, name string) {
	t.Helper()
	crd := &apiextensionsv1.CustomResourceDefinition{Name: name}
	if err := s.Client.Delete(context.Background(), crd); err != nil {
		t.Fatalf("delete the CRD %s: %v", name, err)
	}
	version, changedAt := "", time.Now()
	gangwaytesting.Eventually(t, "the deletion of the CRD "+name, func(ctx context.Context) error {
		if err := s.Client.Get(ctx, client.ObjectKeyFromObject(crd), crd); err != nil {
			return client.IgnoreNotFound(err)
		}
		if crd.ResourceVersion != version {
			version, changedAt = crd.ResourceVersion, time.Now()
		}
		terminating := apihelpers.FindCRDCondition(crd, apiextensionsv1.Terminating)
		hasFailed := terminating != nil && terminating.Reason == "InstanceDeletionFailed"
		if hasFailed && time.Since(changedAt) >= stalledAfter {
			change := fmt.Appendf(nil, `{"metadata": {"annotations": {"stalled-at": %q}}}`, version)
			if err := s.Client.Patch(ctx, crd, client.RawPatch(types.MergePatchType, change)); err != nil {
				return client.IgnoreNotFound(err)
			}
		}
		return fmt.Errorf("it still exists, with the condition %+v", terminating)
	})
}
