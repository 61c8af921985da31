package weights

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

func (m *model) setFlags(flags string) {
	m.Spec.Include, m.Pod.Spec.Containers[1].Args = nil, strings.Fields("$(MODEL_PATH) "+flags)
}

func (m *model) request() (request download.Request) {
	m.t.Helper()
	if err := json.Unmarshal([]byte(m.jobPod().Containers[0].Command[4]), &request); err != nil {
		m.t.Fatal(err)
	}
	return request
}

func TestTheJobAsksForTheFormatOfTheFlags(t *testing.T) {
	for flags, format := range map[string]download.Format{
		"":                         download.Auto,
		"--tokenizer-mode mistral": download.Auto,
		"--load-format=mistral":    download.Mistral,
		"--tokenizer_mode mistral --config_format mistral --load_format mistral": download.Mistral,
		"--config-format hf --tokenizer-mode mistral":                            download.HuggingFace,
		"--tokenizer-mode=hf --tokenizer=/tokenizer":                             download.HuggingFace,
		"--config-format=mistral --config /etc/vllm.yaml":                        download.Mistral,
		"--tokenizer hf":     download.Auto,
		"--config-f mistral": download.Mistral,
	} {
		m := newModel(t)
		m.setFlags(flags)
		m.pass("Create", ReasonDownloading)
		want(t, format, m.request().Format)
	}
}

func TestOtherFlagsGetOtherFilesOfTheSameCommit(t *testing.T) {
	m := newModel(t)
	m.setFlags("")
	m.download(first)
	m.KnownCommit, m.KnownChoice = first, weightsmount.Choice{Asked: download.Auto}

	m.setFlags("--load-format mistral")
	want(t, "", m.pass("Delete", ReasonDownloading).Commit)
	m.pass("Create", ReasonDownloading)
	want(t, first, m.request().Revision)
	m.exit(download.Report{Commit: first, Complete: true, Format: download.Mistral})
	mistral := weightsmount.Choice{Asked: download.Mistral, Found: download.Mistral}
	want(t, mistral, m.pass("", ReasonDownloaded, "in Mistral's format").Choice)

	m.setFlags("")
	out := m.pass("Delete", ReasonDownloaded)
	want(t, first, out.Commit)
	want(t, m.KnownChoice, out.Choice)
	m.pass("Create", ReasonDownloaded)
	want(t, download.Usual, m.request().Format)
}

func TestFilesOfAnEarlierReleaseStayUntilThePodsChange(t *testing.T) {
	for name, c := range map[string]struct {
		model, flags string
		needsJob     bool
	}{
		"an ordinary model": {model: "Qwen/Qwen3-8B"},
		"Mistral's flags":   {model: "org/model", flags: "--load-format mistral", needsJob: true},
		"Devstral":          {model: "mistralai/Devstral-Small-2507", needsJob: true},
	} {
		t.Run(name, func(t *testing.T) {
			m := newModel(t)
			m.Spec.Model = c.model
			m.setFlags(c.flags)
			m.download(first)
			m.Records[0].EngineFormat = ""
			delete(m.Job.Annotations, annotationFormat)
			m.KnownCommit, m.IsKnownForPod, m.Now = first, true, m.Now.Add(time.Hour)
			records := m.Records
			want(t, weightsmount.Choice{}, m.pass("", ReasonDownloaded).Choice)
			want(t, records, m.Records)

			m.IsKnownForPod = false
			if c.needsJob {
				want(t, "", m.pass("Delete", ReasonDownloading).Commit)
			} else {
				want(t, weightsmount.Choice{Asked: download.Auto}, m.pass("", ReasonDownloaded).Choice)
			}
		})
	}
}
