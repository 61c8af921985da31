package gateway

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// codeOfPage returns the blocks of a page of the manual that have a language.
func codeOfPage(t *testing.T, page, language string) (blocks []string) {
	t.Helper()
	for _, match := range regexp.MustCompile("(?s)```"+language+"\n(.*?)```").FindAllSubmatch(readRepositoryFile(t, "docs/"+page), -1) {
		blocks = append(blocks, string(match[1]))
	}
	if len(blocks) == 0 {
		t.Fatalf("%s has no block of %s", page, language)
	}
	return blocks
}

func TestThePageOnAPrivateModel(t *testing.T) {
	requiresGangway(t)
	t.Parallel()
	const page = "guides/private-model.md"
	ns, dir := namespace(t, nil), t.TempDir()
	// The stand-in engine needs neither weights nor a GPU.
	adapt := strings.NewReplacer("team-support", ns+"-support", "default", ns, "weights: {}", "", "nvidia.com/gpu: 1", "cpu: 100m", "30m", timeout.String())
	// The file session carries the variables and functions of the page from one command to the next.
	run := func(ctx context.Context, script string) (string, error) {
		cmd := exec.CommandContext(ctx, "bash", "-aec", "touch session; . ./session\n"+adapt.Replace(script)+"\n{ declare -f; export -p | grep -E ' (SUPPORT_KEY|OTHER_KEY|CHAT)='; } >session")
		cmd.Dir = dir
		cmd.Env = []string{
			"HOME=" + dir, "KUBECONFIG=" + filepath.Join(dir, "kubeconfig"),
			"PATH=" + filepath.Join(root, "bin") + ":" + filepath.Join(root, "bin/assets") + ":" + os.Getenv("PATH"),
		}
		out, err := cmd.CombinedOutput()
		return string(out), err
	}
	mustRun := func(ctx context.Context, script string) {
		out, err := run(ctx, script)
		if err != nil {
			t.Fatalf("%s: %v\n%s", script, err, out)
		}
		t.Log(out)
	}

	start := fmt.Sprintf("cp %q kubeconfig; kubectl config set-context --current --namespace=default\n", local.Kubeconfig())
	for _, earlier := range []string{"gateway.md", "keys.md", "vllmservice.md"} {
		start += "kubectl apply -f - <<'END'\n" + codeOfPage(t, earlier, "yaml")[0] + "END\n"
	}
	mustRun(t.Context(), start+"OTHER_KEY=$(kubectl gangway key create alice)\nkubectl wait vllm/qwen --for=condition=Ready --timeout=30m")
	t.Cleanup(func() { mustRun(context.Background(), "kubectl delete namespace team-support --wait=false") })
	for _, script := range codeOfPage(t, page, "sh") {
		mustRun(t.Context(), script)
	}

	// The first example succeeds only when a data plane has the model, so each data plane gets all examples in their order.
	var planes []string
	gangwaytesting.Eventually(t, "both data planes are Ready", func(ctx context.Context) (err error) {
		planes, err = dataPlanes(ctx, ns)
		if err != nil {
			return err
		}
		return gangwaytesting.Equal(2, len(planes))
	})
	for _, plane := range planes {
		for _, example := range strings.Split(codeOfPage(t, page, "console")[0], "$ ")[1:] {
			line, want, _ := strings.Cut(example, "\n")
			gangwaytesting.Eventually(t, line, func(ctx context.Context) error {
				got, _ := run(ctx, "ADDRESS="+plane+"\n"+line) // grep fails if it counts no line.
				return gangwaytesting.Equal(want, got)
			})
		}
	}
	if status := kubectl(t, "-n", ns+"-support", "get", "tokenpolicy/support-8b", "-o", "jsonpath={.status}"); strings.Contains(status, "503") {
		t.Errorf("the policy says that it closes its route: %s", status)
	}
}
