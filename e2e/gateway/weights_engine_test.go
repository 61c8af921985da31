package gateway

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	corev1 "k8s.io/api/core/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/internal/realengine"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

func TestVLLMAdaptersNameTheHubOrTheFolderOfTheWeights(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	for kind := range weightsManifests {
		t.Run(kind, func(t *testing.T) {
			ns, installation := newWeightsNamespace(t, "64Mi"), requiresVLLM(t)
			commit := ns.hub.Push(hubModel, hubtest.ReadFiles(t, filepath.Join(installation, realengine.RandomModel)))
			m, adapters := ns.newModel(t, kind, realengine.VLLM.Image, 1), t.TempDir()
			folder := filepath.Join(weightsmount.ClaimPath, download.Path(hubModel, commit, nil))
			for name, base := range map[string]string{"by-hub": hubModel, "by-folder": folder, "of-another": "org/other"} {
				copyAdapter(t, filepath.Join(installation, "models/adapter"), filepath.Join(adapters, name), base)
			}
			m.addResolver(adapters, "by-hub", "by-folder", "of-another")
			create(t, ns.gateway, m.Object)
			m.waitAnswers(t)

			for name, want := range map[string]int{"by-hub": http.StatusOK, "by-folder": http.StatusOK, "of-another": http.StatusNotFound} {
				r, err := modelserver.Request(t.Context(), m.client, http.MethodPost, hostURL(hostOf(ns.name, m.GetName()))+chatPath, chatBody(name, "hello"))
				if err != nil || r.Code != want {
					t.Errorf("%s: got %+v and %v, want the status %d", name, r, err, want)
				}
			}
			gangwaytesting.Eventually(t, "the node has its own caches", func(context.Context) error {
				node := listPods(t, m.pods...)[0].Spec.NodeName
				_, err := os.Stat(filepath.Join(directoryOfClaim(t, ns.claim), "caches/org--model/nodes", node, ".seeded"))
				return err
			})
		})
	}
}

func copyAdapter(t *testing.T, from, to, baseModel string) {
	t.Helper()
	config := map[string]any{}
	errs := []error{os.CopyFS(to, os.DirFS(from)), json.Unmarshal(hubtest.ReadFiles(t, from)["adapter_config.json"], &config)}
	config["base_model_name_or_path"] = baseModel
	data, err := json.Marshal(config)
	if err := errors.Join(append(errs, err, os.WriteFile(filepath.Join(to, "adapter_config.json"), data, 0o600))...); err != nil {
		t.Fatal(err)
	}
}

// addResolver sets the model up as docs/recipes/lora.md says, with the adapters in a folder of this machine.
func (m *downloadedModel) addResolver(folder string, names ...string) {
	volumes := []corev1.Volume{{Name: "adapters", HostPath: &corev1.HostPathVolumeSource{Path: folder}}}
	mounts, args := []corev1.VolumeMount{{Name: "adapters", MountPath: "/adapters"}}, []string{"--enable-lora"}
	env := []corev1.EnvVar{
		{Name: "VLLM_ALLOW_RUNTIME_LORA_UPDATING", Value: "true"}, {Name: "VLLM_LORA_RESOLVER_CACHE_DIR", Value: "/adapters"},
	}
	switch model := m.Object.(type) {
	case *aiinfrav1alpha1.VLLMService:
		model.Spec.Volumes, model.Spec.VolumeMounts, model.Spec.ExtraArgs, model.Spec.Env = volumes, mounts, args, env
	case *workloadv1alpha1.ModelServing:
		pod := &model.Spec.Template.Roles[0].EntryTemplate.Spec
		pod.Volumes, pod.Containers[0].VolumeMounts, pod.Containers[0].Args, pod.Containers[0].Env = volumes, mounts, args, env
		model.Spec.GatewayRef.Models = new(append([]string{model.Name}, names...))
	}
}

func TestVLLMWeightsFollowTheAdviceForAVolumeOfRoot(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	m, files := newWeightsNamespace(t, "8Mi").newModel(t, "VLLMService", fakeEngineImage, 1), filesOf("first", 1)
	m.ns.hub.Push(hubModel, files)
	m.Object.(*aiinfrav1alpha1.VLLMService).Spec.PodSecurityContext = &corev1.PodSecurityContext{RunAsUser: new(int64(1000))}
	create(t, m.Object)
	m.waitFailure(t, "VolumeNotWritable", "chown 1000")

	m.patch(t, fmt.Sprintf(`weights: {jobPod: {initContainers: [{name: owner, image: %q, command: [chown, "1000", /volume],
		securityContext: {runAsUser: 0}, volumeMounts: [{name: gangway-weights, mountPath: /volume}]}]}}`, fakeEngineImage))
	m.waitLoaded(t, 1, files)
}
