package e2e

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// kubectl get shows in one line what is wrong. kubectl describe shows since when, and the Events before it.
func TestKubectlShowsWhatIsWrong(t *testing.T) {
	t.Parallel()
	ms := singleRole(t, 2, 0)
	create(t, ms)
	waitReady(t, ms)
	get := func(flags ...string) (header []string, line string) {
		t.Helper()
		lines := strings.Split(strings.TrimSpace(kubectl(t, append([]string{"get", "ms", "-n", ms.Namespace, ms.Name}, flags...)...)), "\n")
		if len(lines) != 2 {
			t.Fatalf("want a header and one line, got %q", lines)
		}
		return strings.Fields(lines[0]), lines[1]
	}
	want := []string{"NAME", "READY", "AVAILABLE", "GROUPS", "UPDATED", "HOST", "REASON", "AGE", "MESSAGE"}
	header, line := get()
	if diff := cmp.Diff(want, header); diff != "" {
		t.Errorf("columns (-want +got):\n%s", diff)
	}
	if fields := strings.Fields(line); len(fields) < 6 || fmt.Sprint(fields[:6]) != "[single True 2 2 2 AllGroupsAvailable]" {
		t.Errorf("unexpected line for a ModelServing that is Ready: %q", line)
	}
	header, line = get("-o", "wide")
	if diff := cmp.Diff(append(want, "REVISION", "SERVING"), header); diff != "" || !strings.Contains(line, ms.Status.UpdateRevision) {
		t.Errorf("wide columns (-want +got):\n%s\n%s", diff, line)
	}

	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
		setImage(ms, 0, missingImage)
	})
	waitCondition(t, ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonImagePullFailed)
	message := `Pod "single-1-server-0-0", container "server": ImagePullBackOff: Back-off pulling image "registry.example/no-such:1"`
	// Before the back-off, the kubelet reports ErrImagePull. It also adds the error of the registry.
	gangwaytesting.Eventually(t, "kubectl get", func(context.Context) error {
		if _, line = get(); !strings.Contains(line, message) || !strings.Contains(line, "False") {
			return fmt.Errorf("want a line with %s, got %q", message, line)
		}
		return nil
	})
	gangwaytesting.Eventually(t, "kubectl describe", func(context.Context) error {
		out := kubectl(t, "describe", "ms", "-n", ms.Namespace, ms.Name)
		for _, want := range []string{
			"Last Transition Time:", workloadv1alpha1.ReasonImagePullFailed, message,
			"RoleCreating", "RoleRunning", "RolloutStarted", "RoleDeleting", "(Rollout)",
		} {
			if !strings.Contains(out, want) {
				return fmt.Errorf("%q is missing in the output of kubectl describe:\n%s", want, out)
			}
		}
		return nil
	})
}
