package gateway

import (
	"context"
	_ "embed" // For the plugin.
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
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
)

const hubDraft = "org/draft"

//go:embed testdata/read_draft.py
var readDraft string

func TestVLLMFindsADraftOffline(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	for name, c := range map[string]struct{ kind, claim, hostPath string }{
		"claim": {"ModelServing", "models", ""}, "node": {"ModelServing", "", onNode}, "Pod": {"VLLMService", "", inPod},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			ns := newWeightsNamespace(t, "64Mi")
			m := ns.withRandomModel(t, c.kind, 1)
			m.weights().ClaimName, m.weights().HostPath = c.claim, c.hostPath
			ns.hub.Push(hubDraft, hubtest.ReadFiles(t, filepath.Join(requiresVLLM(t), realengine.RandomModel)))
			m.addDraft(t)
			create(t, ns.gateway, m.Object)
			pod := m.waitReadsDraft(t, "")

			// From here on, a Pod that followed the draft's branch could not start.
			broken := ns.hub.Push(hubDraft, filesOf("no model", 1))
			remove(t, &listPods(t, m.pods...)[0])
			pod = m.waitReadsDraft(t, pod)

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
			m.waitReadsDraft(t, pod)
		})
	}
}

// addDraft names the draft's repository as the tokenizer. vLLM cannot speculate on a CPU without Triton, so a file that it imports
// as a plugin reads the draft's weights.
func (m *downloadedModel) addDraft(t *testing.T) {
	t.Helper()
	m.weights().Additional = []workloadv1alpha1.AdditionalWeights{{Model: hubDraft}}
	create(t, &corev1.ConfigMap{Namespace: m.ns.name, Name: "plugin", Data: map[string]string{"read_draft.py": readDraft}})
	source := &corev1.ConfigMapVolumeSource{Name: "plugin"}
	volumes := []corev1.Volume{{Name: "plugin", ConfigMap: source}}
	mounts := []corev1.VolumeMount{{Name: "plugin", MountPath: "/plugin"}}
	args := []string{"--tokenizer=" + hubDraft, "--tool-parser-plugin=/plugin/read_draft.py"}
	switch model := m.Object.(type) {
	case *aiinfrav1alpha1.VLLMService:
		model.Spec.Volumes, model.Spec.VolumeMounts, model.Spec.ExtraArgs = volumes, mounts, args
	case *workloadv1alpha1.ModelServing:
		pod := &model.Spec.Template.Roles[0].EntryTemplate.Spec
		pod.Volumes, pod.Containers[0].VolumeMounts, pod.Containers[0].Args = volumes, mounts, args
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
	return c.Name == initcontainer.LinksContainer && c.State.Terminated != nil && c.State.Terminated.ExitCode == 0
}

// waitReadsDraft waits until the Pod that replaces an earlier Pod answers chats, and checks that it has read the draft.
func (m *downloadedModel) waitReadsDraft(t *testing.T, earlier types.UID) types.UID {
	t.Helper()
	uid := m.waitHasFiles(t, earlier)
	m.waitAnswers(t)
	log, err := m.run(t.Context(), "bin/assets/kubectl", "logs", listPods(t, m.pods...)[0].Name)
	if !strings.Contains(log, "The draft has 27 tensors") {
		t.Fatalf("vLLM has not read the draft (%v):\n%s", err, log)
	}
	return uid
}
