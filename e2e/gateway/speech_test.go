package gateway

import (
	"context"
	"encoding/csv"
	"fmt"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/e2e/internal/transcript"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// speechPage follows docs/recipes/speech.md.
type speechPage struct{ *recipeReader }

// The real vLLM runs the real whisper-tiny, once from the page's command and once from its manifest.
func TestVLLMGuideToSpeech(t *testing.T) {
	gangwaytesting.Variant(t)
	requiresVLLM(t)
	if _, err := exec.LookPath("flite"); err != nil {
		skipUnlessCI(t, fmt.Errorf("`make need-flite` installs the speech synthesizer: %w", err))
	}
	t.Parallel()
	t.Run("serve", func(t *testing.T) {
		t.Parallel()
		p := newSpeechPage(t)
		command, want, _ := strings.Cut(codeUnder(t, p.text, "Serve a speech-to-text model")[0], "\n")
		output := transcript.WithoutSlowDryRuns(p.mustRun(t, strings.TrimPrefix(command, "$ ")+" 2>&1"))
		if !strings.HasPrefix(output, strings.TrimSuffix(want, "...\n")) {
			t.Errorf("the page shows:\n%s", want)
		}
		p.transcribe(t)
		_, request, _ := strings.Cut(output, "Try it:\n")
		p.wantAnswer(t, fmt.Sprintf("cd %q\n%s", p.folder, request), "usage.seconds", "3")
	})
	t.Run("manifest", func(t *testing.T) {
		t.Parallel()
		p := newSpeechPage(t)
		p.mustRun(t, "kubectl apply -f - <<END\n"+codeUnder(t, p.text, "Write the manifest yourself")[0]+"END\n"+
			"kubectl wait modelserving/whisper-tiny --for=condition=Ready --timeout=15m")
		curl := p.transcribe(t)
		p.checkFormats(t, curl)
		p.checkRefusals(t, curl)
	})
}

func newSpeechPage(t *testing.T) *speechPage {
	p := &speechPage{newRecipeReader(t, "docs/recipes/speech.md")}
	// The price comes before the model, so a data plane that knows the model has the price too.
	p.mustRun(t, codeUnder(t, p.text, "Set a price")[0])
	return p
}

// transcribe expects the page's output from each of its commands, and returns the command that sends the recording.
func (p *speechPage) transcribe(t *testing.T) (curl string) {
	for _, command := range p.replay(t, codeUnder(t, p.text, "Transcribe a recording")[0]) {
		if strings.HasPrefix(command, "curl ") {
			curl = command + " --silent"
		}
	}
	return curl
}

// checkFormats sends a recording of 38 seconds, which vLLM has to split, for each cell of the page's table.
func (p *speechPage) checkFormats(t *testing.T, curl string) {
	p.repeatRecording(t, 37.5)
	rows := regexp.MustCompile("(?m)^\\| `(\\w+=.*)` \\| (\\w+) \\| (\\w+) \\|$").FindAllStringSubmatch(p.text, -1)
	if len(rows) != 5 {
		t.Fatalf("the table of the formats has %d rows, want 5", len(rows))
	}
	want := p.usage(t)
	for _, row := range rows {
		for path, cost := range map[string]string{"transcriptions": row[2], "translations": row[3]} {
			fields := " -F language=en -F max_completion_tokens=12 -F " + strings.ReplaceAll(row[1], "` and `", " -F ")
			answer := p.mustRun(t, strings.Replace(curl, "transcriptions", path, 1)+" --fail-with-body"+fields)
			want.Requests++
			switch cost {
			case "duration":
				want.Input += 3800
			case "estimate":
				want.Input, want.Estimates = want.Input+3800, want.Estimates+1
			default:
				const promptOfWhisper = 4
				_, usage, _ := strings.Cut(answer, `"usage":`)
				want.Input, want.Output = want.Input+3750+promptOfWhisper, want.Output+gjson.Get(usage, "completion_tokens").Int()
			}
			gangwaytesting.Eventually(t, path+" with "+row[1]+" cost their "+cost, func(context.Context) error {
				return gangwaytesting.Equal(want, p.usage(t))
			})
		}
	}
}

func (p *speechPage) checkRefusals(t *testing.T, curl string) {
	const secondsInMiB = float64(1<<20) / 32_000
	for _, tt := range []struct {
		seconds                  float64
		options, status, message string
	}{
		{1, "-F response_format=srt", "400", "Currently only support response_format"},
		{601, "", "400", "Audio exceeds maximum allowed duration"},
		{25 * secondsInMiB, "", "400", "Maximum file size exceeded"},
		{32 * secondsInMiB, "", "413", ""},
	} {
		p.repeatRecording(t, tt.seconds)
		answer := p.mustRun(t, curl+" --write-out '%{http_code}' "+tt.options)
		if !strings.HasSuffix(answer, tt.status) || !strings.Contains(answer, tt.message) || !strings.Contains(p.text, tt.message) {
			t.Errorf("want the answer and the page to have %+v, got %s", tt, answer)
		}
	}
}

// repeatRecording gives speech.wav another duration.
func (p *speechPage) repeatRecording(t *testing.T, seconds float64) {
	p.mustRun(t, fmt.Sprintf(`python3 -c '
import wave
with wave.open("speech.wav") as old:
    form, sound = old.getparams(), old.readframes(old.getnframes())
size = int(%f * form.framerate) * form.sampwidth
with wave.open("speech.wav", "w") as new:
    new.setparams(form)
    new.writeframes((sound * (size // len(sound) + 1))[:size])'`, seconds))
}

type speechUsage struct{ Requests, Input, Output, Estimates int64 }

func (p *speechPage) usage(t *testing.T) speechUsage {
	rows, err := csv.NewReader(strings.NewReader(p.mustRun(t, "kubectl gangway usage -o csv"))).ReadAll()
	if err != nil || len(rows) != 2 {
		t.Fatalf("want a header and one client, got %q: %v", rows, err)
	}
	column := func(name string) int64 {
		n, err := strconv.ParseInt(rows[1][slices.Index(rows[0], name)], 10, 64)
		if err != nil {
			t.Fatal(err)
		}
		return n
	}
	return speechUsage{column("requests"), column("input"), column("output"), column("estimated_requests")}
}
