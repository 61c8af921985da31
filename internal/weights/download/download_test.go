package download

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"strings"
	"testing"
)

const commit = "12fd25f77366fa6b3b4b768ec3050bf629380bac"

// The tests in e2e/download run the command.
func TestTheKubeletFindsNothingToExpand(t *testing.T) {
	const name = `\$(HF_TOKEN) $$ "'`
	command := Command("/models", Request{Model: name, Revision: name, Include: []string{name}, Additional: []Repository{{Model: name}}})
	if strings.Contains(strings.Join(command, " "), "$") {
		t.Error("the command has a dollar sign")
	}
	var got Request
	if err := json.Unmarshal([]byte(command[len(command)-1]), &got); err != nil {
		t.Fatal(err)
	}
	if got.Model != name || got.Revision != name || got.Include[0] != name {
		t.Errorf("the script would get %+v", got)
	}
}

func TestTheCommandTakesAtMost14KB(t *testing.T) {
	for _, task := range []Task{ToPVC, ToNode, ToPod, Resolve} {
		request := Request{Model: "meta-llama/Llama-4-Maverick-17B-128E-Instruct-FP8", Revision: commit, Format: HuggingFace, Task: task}
		if size := len(strings.Join(Command("/gangway/volume", request), " ")); size > 14_000 {
			t.Errorf("task %q: the command has %d bytes", task, size)
		}
	}
}

// sources returns the content of the packer and of all modules, in the order in which pack.py takes their hash.
func sources(t *testing.T) (contents []string) {
	t.Helper()
	modules, err := filepath.Glob("script/*.py")
	if err != nil || len(modules) == 0 {
		t.Fatalf("the modules are %v: %v", modules, err)
	}
	for _, file := range append([]string{"pack.py"}, modules...) {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		contents = append(contents, string(content))
	}
	return contents
}

func TestThePackedScriptIsUpToDate(t *testing.T) {
	if sum := sha256.Sum256([]byte(strings.Join(sources(t), ""))); !strings.Contains(packed, hex.EncodeToString(sum[:])) {
		t.Error("the Python has changed since packed.txt was written; run make download-script")
	}
}

// The modules share one namespace in the script, where a second definition would silently replace the first.
func TestTheModulesDefineEachNameOnce(t *testing.T) {
	isDefined := map[string]bool{}
	for _, match := range regexp.MustCompile(`(?m)^(?:def |class )?(\w+)(?:[(:]| = )`).FindAllStringSubmatch(strings.Join(sources(t)[1:], ""), -1) {
		if isDefined[match[1]] {
			t.Errorf("%s is defined twice", match[1])
		}
		isDefined[match[1]] = true
	}
	if !isDefined["main"] {
		t.Errorf("main is not among %v", isDefined)
	}
}

// Users' volumes have these paths.
func TestPathsNeverChange(t *testing.T) {
	for include, suffix := range map[string]string{
		"":                     "",
		"*.gguf *.json":        "-24c6b0dd9f42",
		"*.json *.gguf *.json": "-24c6b0dd9f42",
		"*.gguf*.json":         "-bd195bb3f057",
	} {
		want := "weights/Qwen--Qwen3-8B/" + commit + suffix
		if got := Path("Qwen/Qwen3-8B", commit, strings.Fields(include)); got != want {
			t.Errorf("include %q: got %s, want %s", include, got, want)
		}
	}
	if got := (Request{Model: "org/m", Revision: commit, Format: Mistral}).Path(); got != "weights/org--m/"+commit+"-mistral" {
		t.Errorf("Mistral's copy is in %s", got)
	}
}

func TestLastReport(t *testing.T) {
	const progress = `{"commit": "` + commit + `", "bytes": 1, "total": 2}`
	for name, c := range map[string]struct {
		text string
		want Report
	}{
		"among other lines":    {"warning\n" + progress + "\r\n{}\n" + progress[:20], Report{Commit: commit, Bytes: 1, Total: 2}},
		"the last of two":      {progress + "\n" + `{"reason": "RateLimited", "retryAfterSeconds": 9}`, Report{Reason: "RateLimited", RetryAfterSeconds: 9}},
		"nothing":              {},
		"no commit":            {text: `{"complete": true}`},
		"a path as commit":     {text: `{"complete": true, "commit": "../` + commit + `"}`},
		"a draft's branch":     {text: `{"complete": true, "commit": "` + commit + `", "additional": ["main"]}`},
		"a failure's commit":   {text: `{"reason": "Stalled", "commit": "main"}`},
		"complete and failed":  {text: `{"complete": true, "reason": "Stalled"}`},
		"a sentence as reason": {text: `{"reason": "It failed"}`},
		"an unknown format":    {text: `{"complete": true, "commit": "` + commit + `", "format": "../other"}`},
		"more than all":        {text: `{"commit": "` + commit + `", "bytes": 3, "total": 2}`},
		"too long":             {text: `{"reason": "Stalled", "message": "` + strings.Repeat("x", maxReportBytes) + `"}`},
	} {
		got, found := LastReport(c.text)
		if !reflect.DeepEqual(got, c.want) || found == reflect.DeepEqual(c.want, Report{}) {
			t.Errorf("%s: got %+v, %t, want %+v", name, got, found, c.want)
		}
	}
}
