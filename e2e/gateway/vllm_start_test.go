package gateway

import (
	"context"
	"fmt"
	"net/http"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const (
	shortModel = randomModel + "-2048"
	// contextError is a part of vLLM's last line.
	contextError = "max_model_len (4096) is greater than the derived max_model_len (max_position_embeddings=2048"
)

func TestVLLMStartsWithAShortContextWhenTheDefaultIsOmitted(t *testing.T) {
	gangwaytesting.Variant(t)
	f := vllmServiceFleet(t, 1)
	spec := &f.Object.(*aiinfrav1alpha1.VLLMService).Spec
	spec.ModelPath = shortModel
	create(t, f.gateway, f.copy())
	f.waitExplained(t, "vllm/llm", contextError)
	f.waitExplained(t, "vllm/llm", "set engineArgs: {omit: [maxModelLen]}")

	f.edit(t, func() { spec.EngineArgs.Omit = &[]aiinfrav1alpha1.EngineArg{aiinfrav1alpha1.EngineArgMaxModelLen} })
	f.waitServed(t)
	if r := f.send(t, nil, http.MethodGet, "/v1/models", ""); gjson.GetBytes(r.Body, "data.0.max_model_len").Int() != 2048 {
		t.Errorf("the models are %s, want the context of 2048", r.Body)
	}
	f.waitOpen(t, http.MethodPost, chatPath, chatBody("llm", "hello"))
}

func TestVLLMExplainsItsExitInAModelServing(t *testing.T) {
	gangwaytesting.Variant(t)
	f := modelServingFleet(t, 1)
	server := &f.Object.(*workloadv1alpha1.ModelServing).Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0]
	server.Command = []string{"vllm", "serve", shortModel, "--max-model-len=4096"}
	create(t, f.gateway, f.copy())
	f.waitExplained(t, "ms/llm", contextError)
}

// waitExplained waits until the status of the model, and kubectl gangway why, have a text.
func (f *fleet) waitExplained(t *testing.T, object, want string) {
	t.Helper()
	for program, args := range map[string][]string{
		"bin/assets/kubectl":  {"get", object, "--output=jsonpath={.status}"},
		"bin/kubectl-gangway": {"why", object},
	} {
		gangwaytesting.EventuallyWithin(t, engineWaitLimit, program+" "+args[0], func(ctx context.Context) error {
			args := append([]string{"--kubeconfig=" + local.Kubeconfig(), "--namespace=" + f.GetNamespace()}, args...)
			// The exit code of why says that the model is not Ready.
			out, _ := exec.CommandContext(ctx, filepath.Join(root, program), args...).CombinedOutput()
			if !strings.Contains(strings.Join(strings.Fields(string(out)), " "), want) {
				return fmt.Errorf("want %q in:\n%s", want, out)
			}
			return nil
		})
	}
}
