package download

import (
	"maps"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

const draft = "org/draft"

func TestAdditionalRepositoriesGoToTheSameVolume(t *testing.T) {
	withEachClient(t, func(t *testing.T, j job) {
		j.Revision, j.Include = j.hub.Push(model, filesNamed("a.gguf b.gguf")), []string{"a.gguf"}
		repositories := []struct{ name, has, include, want string }{
			{draft, "config.json model.safetensors pytorch_model.bin", "", "config.json model.safetensors"},
			{"org/adapter", "adapter_config.json merged.gguf", "", "adapter_config.json"},
			{"org/tokenizer", "tokenizer.json", "", "tokenizer.json"},
			{"org/large", "tokenizer.json model.safetensors", "*.json", "tokenizer.json"},
		}
		var commits []string
		for _, r := range repositories {
			commits = append(commits, j.hub.Push(r.name, filesNamed(r.has)))
			j.Additional = append(j.Additional, download.Repository{Model: r.name, Include: strings.Fields(r.include)})
		}
		report := j.start().ends(0, "")
		must(t, gangwaytesting.Equal(commits, report.Additional))
		total := stat(t, j.folder(j.Revision), "a.gguf").Size()
		for i, r := range repositories {
			files := hubtest.ReadFiles(t, filepath.Join(j.volume, download.Path(r.name, commits[i], strings.Fields(r.include))))
			must(t, gangwaytesting.Equal(strings.Fields(r.want), slices.Sorted(maps.Keys(files))))
			total += int64(len(slices.Concat(slices.Collect(maps.Values(files))...)))
			j.Additional[i].Revision = commits[i]
		}
		must(t, gangwaytesting.Equal(total, report.Total))

		resolves, onlyTokenizer := j, j
		resolves.Task, onlyTokenizer.Request = download.Resolve, download.Request{Model: "org/tokenizer"}
		must(t, gangwaytesting.Equal(report, resolves.start().ends(0, "")))
		onlyTokenizer.start().ends(download.ExitNeedsUser, "NoWeights")
		j.hub.Close()
		must(t, gangwaytesting.Equal(report, j.start().ends(0, "")))
	})
}

func TestAWrongAdditionalRepositoryFailsBeforeTheModelIsFetched(t *testing.T) {
	j := newJob(t)
	j.hub.Push(model, smallModel("1"))
	j.hub.Push(draft, filesNamed("draft.safetensors"))
	j.hub.Push("org/gguf", filesNamed("a.gguf b.gguf"))
	j.hub.Gate(draft, token)
	for reason, c := range map[string]struct {
		download.Repository
		advice string
	}{
		"ModelNotFound":        {download.Repository{Model: "org/mistyped"}, "Correct weights.additional[].model"},
		"RevisionNotFound":     {download.Repository{Model: draft, Revision: "v9"}, "Correct weights.additional[].revision"},
		"ModelGated":           {download.Repository{Model: draft}, "set weights.secretName"},
		"InvalidName":          {download.Repository{Model: "../draft"}, "weights.additional[].model must be"},
		"SeveralQuantizations": {download.Repository{Model: "org/gguf"}, "Name one in weights.additional[].include"},
		"NoWeights":            {download.Repository{Model: draft, Include: []string{"*.bin"}}, "weights.additional[].include"},
	} {
		for _, task := range []download.Task{download.Resolve, download.ToPVC} {
			j.Task, j.Additional = task, []download.Repository{c.Repository}
			j.start().fails(download.ExitNeedsUser, reason, c.Model, c.advice)
		}
	}
	j.wantDownloads(weightsFile, 0)
}

func TestTwoModelsThatNeedEachOtherShareTheirDownloads(t *testing.T) {
	j := newJob(t)
	j.hub.Push(model, largeModel())
	j.hub.Push(draft, largeModel())
	other := j
	j.Additional = []download.Repository{{Model: draft}}
	other.Model, other.Additional = draft, []download.Repository{{Model: model}}
	release := j.hub.StallDownloads()
	pods := []pod{j.start(), other.start()}
	pods[0].waitForBytes(20 << 20) // Each download has the lock of one repository.
	release()
	for _, p := range pods {
		p.ends(0, "")
	}
	j.wantDownloads(weightsFile, 2)
}

func TestAGatedAdapterThroughSquid(t *testing.T) {
	withEachClient(t, func(t *testing.T, j job) {
		c := newCompany(j)
		c.hub.Push(model, smallModel("1"))
		commit := c.hub.Push("org/adapter", filesNamed("adapter_config.json adapter_model.safetensors"))
		c.hub.Gate("org/adapter", token)
		c.Additional = []download.Repository{{Model: "org/adapter"}}
		proxy, err := url.PathUnescape(c.proxy.URLWithPassword())
		if err != nil || !strings.Contains(proxy, "#") {
			t.Fatalf("the proxy's password has no #: %v", err)
		}
		report := c.run("HTTPS_PROXY="+proxy, "SSL_CERT_FILE="+c.authority, "HF_TOKEN="+token).ends(0, "")
		must(t, gangwaytesting.Equal([]string{commit}, report.Additional))
	})
}
