package download

import (
	"cmp"
	"os"
	"path/filepath"
	"strings"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

func TestATokenFromAFileAndTheSettingsOfAnImage(t *testing.T) {
	withEachClient(t, func(_ *testing.T, j job) {
		commit := j.hub.Push(model, smallModel("1"))
		j.hub.MakePrivate(model, token)
		j.env = []string{
			"HF_TOKEN=\ufeff\"" + token + "\" \r\n",
			"HF_HUB_OFFLINE=1", "TRANSFORMERS_OFFLINE=1", "HF_HUB_ENABLE_HF_TRANSFER=1", "HF_HUB_DISABLE_IMPLICIT_TOKEN=1",
			"HF_HOME=/absent", "HF_HUB_CACHE=/absent", "HF_DEBUG=1", "HF_HUB_VERBOSITY=debug",
		}
		j.start().publishes(commit, smallModel("1"))
	})
}

func TestATokenUnderItsEarlierName(t *testing.T) {
	withEachClient(t, func(_ *testing.T, j job) {
		commit := j.hub.Push(model, smallModel("1"))
		j.hub.MakePrivate(model, token)
		j.env = []string{"HUGGING_FACE_HUB_TOKEN=" + token}
		j.start().publishes(commit, smallModel("1"))
	})
}

func TestATokenInAMountedFile(t *testing.T) {
	j := newJob(t)
	commit := j.hub.Push(model, smallModel("1"))
	j.hub.MakePrivate(model, token)
	file := filepath.Join(t.TempDir(), "token")
	must(t, os.WriteFile(file, []byte(token+"\n"), 0o644))
	for _, variable := range []string{"HF_TOKEN_PATH=" + file, "HF_HOME=" + filepath.Dir(file)} {
		j.env, j.Task = []string{variable}, download.Resolve
		must(t, gangwaytesting.Equal(commit, j.start().ends(0, "").Commit))
	}
}

func TestTheTokenOfTheSecretWinsOverTheEngines(t *testing.T) {
	j := newJob(t)
	j.hub.Push(model, smallModel("1"))
	j.hub.MakePrivate(model, token)
	j.Task = download.Resolve
	for _, j.env = range [][]string{
		{"HF_TOKEN=hf_OfTheEngine", download.PrefixOfSecret + "HF_TOKEN=" + token},
		{"HF_TOKEN=hf_OfTheEngine", download.PrefixOfSecret + "HUGGING_FACE_HUB_TOKEN=" + token},
		{"HF_TOKEN=" + token, download.PrefixOfSecret + "HF_TOKEN=\n"},
	} {
		j.start().ends(0, "")
	}
}

// The hub of the tests lacks Xet, so this asks the real library which buffers it would take.
func TestXetsBuffersAreBounded(t *testing.T) {
	withEachClient(t, func(t *testing.T, j job) {
		modules := t.TempDir()
		must(t, os.WriteFile(filepath.Join(modules, "huggingface_hub.py"), []byte(`import hf_xet
config = hf_xet.XetConfig()
raise RuntimeError([config.get("reconstruction.download_buffer_" + name) for name in ("size", "perfile_size", "limit")])`), 0o644))
		j.env = []string{"PYTHONPATH=" + modules, "HF_XET_HIGH_PERFORMANCE=1"}
		j.start().fails(1, "DownloadFailed", "[256000000, 64000000, 512000000]")
	})
}

func TestBadInputNeverReachesTheHub(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ model, revision, variable, reason, words string }{
		"a parent folder":    {model: "..", reason: "InvalidName", words: "weights.model"},
		"another's folder":   {model: "org--model", reason: "InvalidName", words: "org--model"},
		"a URL":              {model: "https://huggingface.co/org/model", reason: "InvalidName", words: "like Qwen/Qwen3-8B"},
		"a path as revision": {revision: "../main", reason: "InvalidName", words: "weights.revision"},
		"two lines":          {variable: "HF_TOKEN=" + token + "\n# mine", reason: "InvalidSecret", words: "only the token"},
		"no scheme":          {variable: "HF_ENDPOINT=user:" + password + "@mirror.invalid", reason: "InvalidSecret", words: "not a URL"},
	} {
		t.Run(name, func(t *testing.T) {
			j := newJob(t)
			j.Model, j.Revision, j.env = cmp.Or(c.model, model), c.revision, []string{c.variable}
			j.start().fails(download.ExitNeedsUser, c.reason, c.words)
			if calls, files := j.hub.Calls(hubtest.Any), hubtest.ReadFiles(t, j.volume); calls != 0 || len(files) != 0 {
				t.Errorf("%d calls to the hub, and %d files on the volume", calls, len(files))
			}
		})
	}
}

func TestATracebackNamesTheFunctionsAndShowsTheirLines(t *testing.T) {
	withEachClient(t, func(t *testing.T, j job) {
		modules := t.TempDir()
		must(t, os.WriteFile(filepath.Join(modules, "huggingface_hub.py"), []byte(`raise RuntimeError("broken")`), 0o644))
		j.env = []string{"PYTHONPATH=" + modules}
		p := j.start()
		p.fails(1, "DownloadFailed", "broken")
		if want := "in load_client\n    try:from huggingface_hub import HfApi\n"; !strings.Contains(p.read("log"), want) {
			t.Errorf("the log lacks %q:\n%s", want, p.read("log"))
		}
	})
}

func TestAnImageWithoutAWorkingClient(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		module, code  string
		exitCode      int
		reason, words string
	}{
		"missing": {
			"sitecustomize.py", `import sys; sys.path = [p for p in sys.path if "site-packages" not in p]`,
			download.ExitNeedsUser, "ClientMissing", "weights.image",
		},
		"a traceback with the token": {"huggingface_hub.py", `raise RuntimeError("` + token + `")`, 1, "DownloadFailed", "RuntimeError('***')"},
	} {
		t.Run(name, func(t *testing.T) {
			j := newJob(t)
			modules := t.TempDir()
			must(t, os.WriteFile(filepath.Join(modules, c.module), []byte(c.code), 0o644))
			j.env = []string{"PYTHONPATH=" + modules, "HF_TOKEN=" + token}
			j.start().fails(c.exitCode, c.reason, c.words)
		})
	}
}
