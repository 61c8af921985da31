package gateway

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/internal/realengine"
	"github.com/gangway-serving/gangway/internal/download/weightsfetch"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
)

const hubDraft = "org/draft"

func TestVLLMFindsADraftOffline(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	for name, c := range map[string]struct{ kind, claim, hostPath string }{
		"claim": {"ModelServing", "models", ""}, "node": {"ModelServing", "", onNode}, "Pod": {"VLLMService", "", inPod},
	} {
		t.Run(name, func(t *testing.T) {
			ns := newWeightsNamespace(t, "64Mi")
			m := ns.withRandomModel(t, c.kind, 1)
			m.weights().ClaimName, m.weights().HostPath = c.claim, c.hostPath
			ns.hub.Push(hubDraft, hubtest.ReadFiles(t, filepath.Join(requiresVLLM(t), realengine.RandomModel)))
			m.addDraft()
			create(t, ns.gateway, m.Object)
			pod := m.waitSpeculates(t, "")

			// From here on, a Pod that followed the draft's branch could not start.
			broken := ns.hub.Push(hubDraft, filesOf("no model", 1))
			remove(t, &listPods(t, m.pods...)[0])
			pod = m.waitSpeculates(t, pod)

			ns.hub.Recover()
			m.patch(t, fmt.Sprintf("weights: {additional: [{model: %s, revision: %q}]}", hubDraft, broken))
			pod = m.waitHasFiles(t, pod)
			if m.isModelServing() {
				if out, err := m.run(t.Context(), "bin/kubectl-gangway", "undo", m.object); err != nil {
					t.Fatalf("%v: %s", err, out)
				}
			} else {
				m.patch(t, "weights: {additional: [{model: "+hubDraft+"}]}")
			}
			m.waitSpeculates(t, pod)
		})
	}
}

func (m *downloadedModel) addDraft() {
	m.weights().Additional = []workloadv1alpha1.AdditionalWeights{{Model: hubDraft}}
	args := []string{`--speculative-config={"model": "` + hubDraft + `", "method": "draft_model", "num_speculative_tokens": 2}`}
	switch model := m.Object.(type) {
	case *aiinfrav1alpha1.VLLMService:
		model.Spec.ExtraArgs = args
	case *workloadv1alpha1.ModelServing:
		model.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Args = args
	}
}

// waitHasFiles waits for the init containers of the Pod that replaces an earlier Pod, and then switches the hub off.
func (m *downloadedModel) waitHasFiles(t *testing.T, earlier types.UID) (uid types.UID) {
	t.Helper()
	if w := m.weights(); w.ClaimName == "" && w.HostPath == inPod {
		m.ns.hub.Recover() // Each new Pod downloads.
	}
	gangwaytesting.EventuallyWithin(t, weightsWaitLimit, "a new Pod has its files", func(context.Context) error {
		pods := listPods(t, m.pods...)
		if len(pods) != 1 || pods[0].UID == earlier {
			return errors.New("the Pod has not been replaced")
		}
		uid = pods[0].UID
		if !slices.ContainsFunc(pods[0].Status.InitContainerStatuses, hasLinked) {
			return fmt.Errorf("the init containers are %+v", pods[0].Status.InitContainerStatuses)
		}
		return nil
	})
	m.ns.hub.Fail(hubtest.Fault{Status: http.StatusServiceUnavailable})
	return uid
}

func hasLinked(c corev1.ContainerStatus) bool {
	return c.Name == weightsfetch.LinksContainer && c.State.Terminated != nil && c.State.Terminated.ExitCode == 0
}

// waitSpeculates waits until the Pod that replaces an earlier Pod answers chats with the help of its draft.
func (m *downloadedModel) waitSpeculates(t *testing.T, earlier types.UID) types.UID {
	t.Helper()
	uid := m.waitHasFiles(t, earlier)
	m.waitAnswers(t)
	gangwaytesting.EventuallyWithin(t, weightsWaitLimit, "vLLM reports drafted tokens", func(ctx context.Context) error {
		log, err := m.run(ctx, "bin/assets/kubectl", "logs", listPods(t, m.pods...)[0].Name)
		if !strings.Contains(log, "SpecDecoding metrics") {
			return errors.Join(err, errors.New(log))
		}
		return nil
	})
	return uid
}
