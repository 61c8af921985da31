package explain

import (
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/duration"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/internal/judged"
)

// heldRollout explains a ModelServing whose update revision fails requests.
func (x *explanation) heldRollout() []Finding {
	st := &x.plan.Status
	failure := judged.FailureOf(st.JudgedRevisions, st.UpdateRevision)
	if failure == nil {
		return nil
	}
	object := fmt.Sprintf("ms/%s -n %s", x.ms.Name, x.ms.Namespace)
	return []Finding{{
		Subject: "ModelServing", Names: []string{x.ms.Name}, State: "rollout held because revision " + st.UpdateRevision + " is failing requests",
		Why:    describeFailure(failure, x.Now),
		Next:   []Step{{Action: "keeps the old Pods, and sends a request to the new Pods only if no old Pod can take it"}},
		Advice: fmt.Sprintf("roll back with kubectl gangway undo %s, or continue the rollout with %s", object, acceptCommand(object)),
	}}
}

// failingDeployment explains a VLLMService whose template fails requests. st is its new status.
func failingDeployment(v *aiinfrav1alpha1.VLLMService, st *aiinfrav1alpha1.VLLMServiceStatus, now time.Time) []Finding {
	ready := meta.FindStatusCondition(st.Conditions, aiinfrav1alpha1.ConditionReady)
	if ready == nil || ready.Reason != workloadv1alpha1.ReasonNewRevisionFails || len(st.JudgedRevisions) == 0 {
		return nil
	}
	deployed := st.JudgedRevisions[len(st.JudgedRevisions)-1]
	return []Finding{{
		Subject: "VLLMService", Names: []string{v.Name}, State: "new version is failing requests", Why: describeFailure(deployed.Failure, now),
		Advice: "apply the previous manifest, or accept the new version with " + acceptCommand(fmt.Sprintf("vllm/%s -n %s", v.Name, v.Namespace)),
	}}
}

func describeFailure(f *workloadv1alpha1.RevisionFailure, now time.Time) []string {
	why := []string{fmt.Sprintf("%s ago, %s", duration.HumanDuration(now.Sub(f.Time.Time)), judged.Describe(f))}
	if len(f.Clients) > 0 {
		why = append(why, "the requests came from "+words.Join(f.Clients))
	}
	if len(f.RequestIDs) > 0 {
		why = append(why, "sample request IDs from the access log: "+strings.Join(f.RequestIDs, ", "))
	}
	return why
}

func acceptCommand(object string) string {
	return fmt.Sprintf(`kubectl patch %s --type=merge -p '{"spec":{"gatewayRef":{"holdRolloutOn":"Never"}}}'`, object)
}
