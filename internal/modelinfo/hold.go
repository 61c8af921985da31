package modelinfo

import (
	"fmt"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// This file contains the advice for continuing a held rollout, which both "kubectl gangway why" and "kubectl gangway
// resume" print.

// AdviceForFailingRevision returns what a user can do about a ModelServing whose update revision fails requests.
func AdviceForFailingRevision(ms *workloadv1alpha1.ModelServing) string {
	object := fmt.Sprintf("ms/%s -n %s", ms.Name, ms.Namespace)
	return fmt.Sprintf("roll back with kubectl gangway undo %s, or continue the rollout with %s", object, AcceptCommand(object))
}

// AdviceForSuspect returns what a user can do about a suspect Pod: a Pod that fails requests while the other new Pods
// serve them successfully.
func AdviceForSuspect(s *workloadv1alpha1.SuspectPod, namespace string) string {
	cordon := "cordon the faulty node"
	if len(s.Nodes) == 1 {
		cordon = "run kubectl cordon " + s.Nodes[0]
	}
	return fmt.Sprintf("check kubectl logs %[1]s -n %[2]s for GPU or node errors, and if there are any, %[3]s; "+
		"then replace the Pod with kubectl delete pod %[1]s -n %[2]s", s.Name, namespace, cordon)
}

// AcceptCommand returns the command that accepts a failing version. object identifies the model, as in "ms/chat -n team".
func AcceptCommand(object string) string {
	return fmt.Sprintf(`kubectl patch %s --type=merge -p '{"spec":{"gatewayRef":{"holdRolloutOn":"Never"}}}'`, object)
}
