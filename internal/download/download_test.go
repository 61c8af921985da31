package download

import (
	"encoding/json"
	"io/fs"
	"regexp"
	"strings"
	"testing"
)

const commit = "12fd25f77366fa6b3b4b768ec3050bf629380bac"

// The tests in e2e/download run the command.
func TestTheKubeletFindsNothingToExpand(t *testing.T) {
	const name = `\$(HF_TOKEN) $$ "'`
	command := Command("/models", Request{Model: name, Revision: name, Include: []string{name}})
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

// The modules share one namespace in the script, where a second definition would silently replace the first.
func TestTheScriptDefinesEachNameOfTheModulesOnce(t *testing.T) {
	files, err := fs.Glob(modules, "script/*.py")
	if err != nil || len(files) == 0 {
		t.Fatalf("the modules are %v: %v", files, err)
	}
	for _, file := range files {
		module, err := modules.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, definition := range regexp.MustCompile(`(?m)^(def \w+\(|class \w+[(:]|\w+ = )`).FindAllString(string(module), -1) {
			if count := strings.Count(script(), "\n"+definition); count != 1 {
				t.Errorf("the script has %q of %s %d times", definition, file, count)
			}
		}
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
		"a failure's commit":   {text: `{"reason": "Stalled", "commit": "main"}`},
		"complete and failed":  {text: `{"complete": true, "reason": "Stalled"}`},
		"a sentence as reason": {text: `{"reason": "It failed"}`},
		"an unknown format":    {text: `{"complete": true, "commit": "` + commit + `", "format": "../other"}`},
		"more than all":        {text: `{"commit": "` + commit + `", "bytes": 3, "total": 2}`},
		"too long":             {text: `{"reason": "Stalled", "message": "` + strings.Repeat("x", maxReportBytes) + `"}`},
	} {
		got, found := LastReport(c.text)
		if got != c.want || found != (c.want != Report{}) {
			t.Errorf("%s: got %+v, %t, want %+v", name, got, found, c.want)
		}
	}
}
