package download

import (
	"bytes"
	"strings"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

// filesNamed returns files of one size. Only those with "small" in their names, and JSON, are much smaller.
func filesNamed(names string) hubtest.Files {
	files := hubtest.Files{}
	for name := range strings.FieldsSeq(names) {
		files[name] = []byte(name)
		if !strings.Contains(name, "small") && !strings.HasSuffix(name, ".json") {
			files[name] = bytes.Repeat([]byte(name), 5000)[:5000]
		}
	}
	return files
}

func TestChoiceOfFiles(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ include, taken, left string }{
		"many formats": {
			taken: "config.json model-1.safetensors model-2.safetensors model.safetensors.index.json modeling.py tokenizer.model",
			left: "pytorch_model.bin pytorch_model.bin.index.json tf_model.h5 flax_model.msgpack model.gguf onnx/config.json " +
				"original/consolidated.00.pth training_args.bin optimizer.pt checkpoint-500/model.safetensors",
		},
		"another precision": {
			taken: "model.safetensors",
			left:  "model.fp32-00001-of-00002.safetensors model.safetensors.index.fp32.json pytorch_model.fp32-00001-of-00002.bin",
		},
		"Mistral in both forms": {
			taken: "config.json tekken.json model-1.safetensors",
			left:  "consolidated.safetensors consolidated.safetensors.index.json params.json",
		},
		"Mistral in its own form": {taken: "consolidated.safetensors params.json tekken.json"},
		"heads in other formats":  {taken: "pytorch_model.bin small_head.pt small_projection.safetensors", left: "model.onnx"},
		"sentence-transformers": {
			taken: "model.safetensors modules.json 1_Pooling/config.json 2_Dense/pytorch_model.bin 3_Dense/model.safetensors",
			left:  "pytorch_model.bin 3_Dense/pytorch_model.bin openvino/openvino_model.bin",
		},
		"weights only in folders": {taken: "model_index.json unet/model.safetensors", left: "unet/model.fp16.safetensors unet/model.bin"},
		"one quantization":        {taken: "README.md m-Q4-00001-of-00002.gguf m-Q4-00002-of-00002.gguf mmproj-F16.gguf"},
		"include": {
			include: "*Q4*.gguf original/ *.absent",
			taken:   "m-Q4_K.gguf big/m-Q4_0.gguf original/params.json",
			left:    "m-Q8_0.gguf config.json model.safetensors",
		},
	} {
		t.Run(name, func(t *testing.T) {
			j := newJob(t)
			j.Include = strings.Fields(c.include)
			commit := j.hub.Push(model, filesNamed(c.taken+" "+c.left))
			j.start().publishes(commit, filesNamed(c.taken))
		})
	}
}

func TestTheFilesFollowTheFormatOfTheEngine(t *testing.T) {
	t.Parallel()
	const (
		shards       = " model-1.safetensors model.safetensors.index.json"
		consolidated = " consolidated.safetensors consolidated.safetensors.index.json params.json"
		devstral     = "config.json tekken.json"
		small        = devstral + " tokenizer_config.json chat_template.jinja"
	)
	for name, c := range map[string]struct {
		asked, want          download.Format
		include, taken, left string
	}{
		"Mistral's flags":              {asked: download.Mistral, want: download.Mistral, taken: small + consolidated, left: shards},
		"only Mistral's tokenizer":     {asked: download.Auto, want: download.Mistral, taken: devstral + consolidated, left: shards},
		"both tokenizers":              {asked: download.Auto, taken: small + shards, left: consolidated},
		"one copy is the usual one":    {asked: download.Mistral, taken: devstral + consolidated},
		"no copy in Mistral's format":  {asked: download.Mistral, taken: small + shards},
		"include overrides the engine": {asked: download.Mistral, include: "model*", taken: shards, left: small + consolidated},
	} {
		t.Run(name, func(t *testing.T) {
			j := newJob(t)
			j.Format, j.Include = c.asked, strings.Fields(c.include)
			commit := j.hub.Push(model, filesNamed(c.taken+" "+c.left))
			must(t, gangwaytesting.Equal(c.want, j.start().publishes(commit, filesNamed(c.taken)).Format))

			// The commit and the format of the report find the files again without the hub.
			j.hub.Close()
			j.Revision, j.Format = commit, c.want
			must(t, gangwaytesting.Equal(c.want, j.start().publishes(commit, filesNamed(c.taken)).Format))
		})
	}
}

func TestMistralsCopyLeavesTheUsualOneAlone(t *testing.T) {
	j := newJob(t)
	j.Revision = j.hub.Push(model, filesNamed("tekken.json model.safetensors consolidated.safetensors params.json"))
	usual := filesNamed("tekken.json model.safetensors")
	j.start().publishes(j.Revision, usual)
	vllm := j
	vllm.Format = download.Auto
	vllm.start().publishes(j.Revision, filesNamed("tekken.json consolidated.safetensors params.json"))
	j.start().publishes(j.Revision, usual)
	j.wantDownloads(weightsFile, 1)
	j.wantDownloads("tekken.json", 1)
}

func TestNothingIsFetchedWithoutAClearChoice(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ include, files, reason, words string }{
		"quantizations":            {"", "m-Q4.gguf Q8/m-00001-of-00002.gguf Q8/m-00002-of-00002.gguf", "SeveralQuantizations", "Q8/m-*.gguf, m-Q4.gguf"},
		"quantizations and a head": {"", "m-Q4.gguf m-Q8.gguf small.bin", "SeveralQuantizations", "m-Q4.gguf, m-Q8.gguf"},
		"only ONNX":                {"", "config.json model.onnx", "NoWeights", "model.onnx"},
		"a misspelt pattern":       {"*.json *.safetensor", "model.safetensors.index.json model.safetensors", "NoWeights", "has: model.safetensors,"},
		"a very long message":      {strings.Repeat("模", 3000), "model.safetensors", "NoWeights", "weights.include"},
		"a name with ..":           {"", "model.safetensors ../../escaped", "InvalidAnswer", "would leave"},
		"an absolute name":         {"", "model.safetensors /escaped", "InvalidAnswer", "would leave"},
	} {
		t.Run(name, func(t *testing.T) {
			j := newJob(t)
			j.Include = strings.Fields(c.include)
			j.hub.Push(model, filesNamed(c.files))
			j.start().fails(download.ExitNeedsUser, c.reason, c.words)
			if calls := j.hub.Calls(hubtest.Resolve); calls != 0 {
				t.Errorf("%d calls for files", calls)
			}
		})
	}
}

func TestCodeInAnotherRepositoryGivesAWarning(t *testing.T) {
	j := newJob(t)
	files := smallModel("1")
	files["config.json"] = []byte(`{"auto_map": {"AutoModel": "other/code--modeling.Model", "AutoConfig": "own.Config"}}`)
	files["tokenizer_config.json"] = []byte(`{"auto_map": {"AutoTokenizer": ["third/code--tokens.Tokenizer", null]}}`)
	j.hub.Push(model, files)
	j.start().ends(0, "", "code in other/code, third/code, which", "HF_HUB_OFFLINE=0")
}
