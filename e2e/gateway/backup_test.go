package gateway

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/discovery"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

var shellBlock = regexp.MustCompile("(?s)```sh\n(.*?)```")

// awaitOpenAPI lets the API server build the document with which kubectl validates a List. A new API server needs seconds
// of CPU time for it, which it does not get before kubectl gives up if eight engines start beside it.
func awaitOpenAPI(t *testing.T) {
	t.Helper()
	config, err := local.RESTConfig()
	if err == nil {
		_, err = discovery.NewDiscoveryClientForConfigOrDie(config).OpenAPISchema()
	}
	if err != nil {
		t.Fatal(err)
	}
}

// The commands are those of docs/backup.md. The branch of the weights moves between the backup and the restore.
func TestVLLMWeightsAndACanarySurviveARestore(t *testing.T) {
	awaitOpenAPI(t)
	t.Parallel()
	page, err := os.ReadFile(filepath.Join(root, "docs/backup.md"))
	blocks := shellBlock.FindAllStringSubmatch(string(page), -1)
	if err != nil || len(blocks) != 3 {
		t.Fatalf("the page has %d blocks of commands, want one for the backup and two for the restore: %v", len(blocks), err)
	}
	ns, first, folder := newWeightsNamespace(t, "8Mi"), filesOf("first", 1), t.TempDir()
	run := func(commands string) {
		t.Helper()
		const inNamespace = `kubectl() { "$KUBECTL" --namespace="$NAMESPACE" "$@"; }` + "\n"
		cmd := exec.CommandContext(t.Context(), "bash", "-euo", "pipefail", "-c", inNamespace+commands)
		cmd.Dir = folder
		cmd.Env = append(os.Environ(), "KUBECONFIG="+local.Kubeconfig(), "KUBECTL="+filepath.Join(root, "bin/assets/kubectl"), "NAMESPACE="+ns.name)
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%s: %v: %s", commands, err, out)
		}
	}
	canary, service := ns.newModel(t, "ModelServing", fakeEngineImage, 4), ns.newModel(t, "VLLMService", fakeEngineImage, 1)
	ns.hub.Push(hubModel, first)
	create(t, canary.Object, service.Object)
	canary.waitLoaded(t, 4, first)
	edit(t, canary.Object.(*workloadv1alpha1.ModelServing), func(ms *workloadv1alpha1.ModelServing) {
		gangwaytesting.ChangeSpec(ms, "partition", "3")
		ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Args = []string{"--enforce-eager"}
	})
	wantTheSame := func() {
		t.Helper()
		gangwaytesting.EventuallyWithin(t, weightsWaitLimit, "one of four Pods is the canary", func(context.Context) error {
			var isCanary []bool
			pods := listPods(t, canary.pods...)
			for _, p := range pods {
				isCanary = append(isCanary, slices.Contains(p.Spec.Containers[0].Args, "--enforce-eager"))
			}
			return errors.Join(wantReady(pods, 4), gangwaytesting.Equal([]bool{false, false, false, true}, isCanary))
		})
		canary.waitLoaded(t, 4, first)
		service.waitLoaded(t, 1, first)
	}
	wantTheSame()

	run(blocks[0][1])
	remove(t, canary.Object)
	remove(t, service.Object)
	gangwaytesting.EventuallyWithin(t, weightsWaitLimit, "nothing is left of the models", func(ctx context.Context) error {
		var revisions appsv1.ControllerRevisionList
		var deployments appsv1.DeploymentList
		err := errors.Join(k8s.List(ctx, &revisions, client.InNamespace(ns.name)), k8s.List(ctx, &deployments, client.InNamespace(ns.name)))
		return errors.Join(err, gangwaytesting.Equal(0, len(revisions.Items)+len(deployments.Items)+len(listPods(t, client.InNamespace(ns.name)))))
	})
	ns.hub.Push(hubModel, filesOf("second", 1))
	run(blocks[1][1])
	run(blocks[2][1])

	wantTheSame()
	canary.waitWeights(t, metav1.ConditionTrue, "")
	service.waitWeights(t, metav1.ConditionTrue, "")
	ns.wantDownloads(t, 1)
}
