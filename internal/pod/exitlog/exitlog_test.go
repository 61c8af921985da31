package exitlog

import (
	"encoding/json"
	"os"
	"regexp"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	corev1 "k8s.io/api/core/v1"
)

// log returns the end of what vLLM 0.10.2 or llama.cpp has printed before its exit. Only the paths are changed.
func log(t testing.TB, name string) string {
	t.Helper()
	text, err := os.ReadFile("testdata/" + name + ".log")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// message returns the part of a log that a kubelet copies.
func message(log string) string { return log[max(0, len(log)-2048):] }

func TestLogsOfEngines(t *testing.T) {
	for name, want := range map[string]struct{ inMessage, inLog string }{
		"vllm-context":       {inMessage: "User-specified max_model_len (4096) is greater than the derived max_model_len (max_position_embeddings=2048 "},
		"vllm-flag":          {inMessage: "vllm: error: unrecognized arguments: --shutdown-timeout 120"},
		"vllm-missing-model": {inMessage: "huggingface_hub.errors.HFValidationError: Repo id must be in the form 'repo_name' or 'namespace/repo_name': '/models/nothing'."},
		"vllm-engine-core": {
			inMessage: "RuntimeError: Engine core initialization failed. See root cause above.",
			inLog:     "safetensors._safetensors_rust.SafetensorError: Error while deserializing header: invalid header length",
		},
		"vllm-engine-killed":      {inMessage: "Engine core proc EngineCore_DP0 died unexpectedly, shutting down client."},
		"llama-cpp-missing-model": {inMessage: "gguf_init_from_file: failed to open GGUF file '/models/chat.gguf' (No such file or directory)"},
		"llama-cpp-value":         {inMessage: `error while handling argument "-c": stoi`},
	} {
		t.Run(name, func(t *testing.T) {
			exit := &corev1.ContainerStateTerminated{ExitCode: 1, Reason: "Error", Message: message(log(t, name))}
			got := Describe(exit)
			if !strings.HasPrefix(got, "exit code 1: Error: "+want.inMessage) {
				t.Errorf("got %q, want the line %q", got, want.inMessage)
			}
			if LacksCause(exit) != (want.inLog != "") || want.inLog != "" && Cause(log(t, name)) != want.inLog {
				t.Errorf("LacksCause is %t, and the whole log has %q; want %q", LacksCause(exit), Cause(log(t, name)), want.inLog)
			}
			exit.Message = regexp.MustCompile(`(pid=|\d\d:|0\.00\.)\d\d`).ReplaceAllString(exit.Message, "${1}59")
			if again := Describe(exit); again != got {
				t.Errorf("another process at another time gives %q, so each restart would change the status", again)
			}
		})
	}
}

func TestDescribe(t *testing.T) {
	const traceback = "Traceback (most recent call last):\n  File \"a.py\", line 1, in run\n    raise ValueError(\"unable to run\")\n"
	killed := log(t, "vllm-engine-killed")
	refused := killed[:strings.Index(killed, "400 Bad Request")+len("400 Bad Request\n")]
	for name, c := range map[string]struct {
		code                  int32
		reason, message, want string
	}{
		"nothing":                  {1, "", "", "exit code 1"},
		"no message":               {1, "Error", "", "exit code 1: Error"},
		"a message of the kubelet": {137, "Unknown", "The container was not found", "exit code 137: Unknown: The container was not found"},
		"no line is an error":      {3, "Error", "starting\nno such model\n\n", "exit code 3: Error: no such model"},
		"a progress bar":           {1, "Error", "Loading 10%\rLoading 20%\rOSError: disk full\n", "exit code 1: Error: OSError: disk full"},
		"killed while it serves":   {137, "Error", refused, "exit code 137: Error"},
		"out of memory":            {137, "OOMKilled", traceback + "ValueError: earlier\n", "exit code 137: OOMKilled"},
		"hints after the error": {
			1, "Error", "[rank0]: RuntimeError: CUDA error: no kernel image\n[rank0]: For debugging, set a variable\n[rank0]:[W1226 08:00:00.1 a.cpp:1] Warning: not destroyed\n",
			"exit code 1: Error: RuntimeError: CUDA error: no kernel image",
		},
		"a warning after the error": {
			1, "Error", "KeyError: 'a'\nWARNING 12-26 08:00:00 [a.py:1] Failed to clean up\n", "exit code 1: Error: KeyError: 'a'",
		},
		"a destructor after the error": {
			1, "Error", traceback + "ValueError: no memory\nException ignored in: <function __del__>\n" + traceback + "AttributeError: closed\n",
			"exit code 1: Error: ValueError: no memory",
		},
		"a field of pydantic": {
			1, "Error", "pydantic_core._pydantic_core.ValidationError: 1 validation error for CacheConfig\nblock_size\n" +
				"  Input should be 8 or 16 [type=literal_error, input_value=7, input_type=int]\n    For further information visit https://example.com\n",
			"exit code 1: Error: block_size: Input should be 8 or 16 (input_value=7)",
		},
		"a wrong folder in a bucket": {
			1, "Error", "  Value error, Invalid repository ID or local directory specified: '/root/.cache/vllm/assets/model_streamer/decfcada'.\nPlease verify\n",
			"exit code 1: Error: Invalid repository ID or local directory specified: '/root/.cache/vllm/assets/model_streamer/decfcada'. " +
				"(the directory in the bucket has no config.json)",
		},
		"a folder without a model": {
			1, "Error", "  Value error, Invalid repository ID or local directory specified: '/mnt/weights'.\nPlease verify\n",
			"exit code 1: Error: Invalid repository ID or local directory specified: '/mnt/weights'. (that directory has no config.json)",
		},
		"a missing folder": {
			1, "Error", "OSError: Repo id must be in the form 'repo_name' or 'namespace/repo_name': '/mnt/a'.\n",
			"exit code 1: Error: OSError: Repo id must be in the form 'repo_name' or 'namespace/repo_name': '/mnt/a'. (the container has no such directory)",
		},
		"a wrong name on the hub": {
			1, "Error", "OSError: Repo id must be in the form 'repo_name' or 'namespace/repo_name': 'a/b/c'.\n",
			"exit code 1: Error: OSError: Repo id must be in the form 'repo_name' or 'namespace/repo_name': 'a/b/c'.",
		},
		"SGLang kills itself": {
			137, "Error", "[2026-12-26 08:00:00 TP0] Scheduler hit an exception: " + traceback + "torch.OutOfMemoryError: CUDA out of memory.\n\n" +
				"[2026-12-26 08:00:01] Received sigquit from a child process. It usually means the child failed.\n",
			"exit code 137: Error: torch.OutOfMemoryError: CUDA out of memory.",
		},
		"SGLang loses its scheduler": {
			1, "Error", "[2026-12-26 08:00:00] Rank 0 scheduler is dead. Please check if there are relevant logs.\n" + traceback + "EOFError\n",
			"exit code 1: Error: Rank 0 scheduler is dead. Please check if there are relevant logs.",
		},
		"C++":                 {134, "Error", "terminate called after throwing\n  what():  std::bad_alloc\n", "exit code 134: Error: what():  std::bad_alloc"},
		"Go":                  {2, "Error", "panic: no port\n\ngoroutine 1 [running]:\nmain.main()\n\t/a.go:1 +0x1\n", "exit code 2: Error: panic: no port"},
		"control characters":  {1, "Error", "OSError: a\x00b\x1b]0;c\x07\u202ed\xff", "exit code 1: Error: OSError: a b ]0;c  d\uFFFD"},
		"a line that is long": {1, "Error", strings.Repeat("ä", 1000), "exit code 1: Error: " + strings.Repeat("ä", 254) + "..."},
	} {
		if got := Describe(&corev1.ContainerStateTerminated{ExitCode: c.code, Reason: c.reason, Message: c.message}); got != c.want {
			t.Errorf("%s:\n got %q\nwant %q", name, got, c.want)
		}
	}
}

// If the API server stored another text than the planner wants, each pass would write the status.
func FuzzLineIsShortText(f *testing.F) {
	for _, name := range []string{"vllm-context", "llama-cpp-missing-model"} {
		f.Add(message(log(f, name)))
	}
	f.Add(strings.Repeat("€", 200)[1:])
	f.Fuzz(func(t *testing.T, message string) {
		line := lineOf(&corev1.ContainerStateTerminated{ExitCode: 1, Message: message})
		var stored string
		encoded, err := json.Marshal(line)
		if err != nil || json.Unmarshal(encoded, &stored) != nil || stored != line || !utf8.ValidString(line) {
			t.Errorf("%q is stored as %q (%v)", line, stored, err)
		}
		if len(line) > maxLine || strings.ContainsFunc(line, func(r rune) bool { return !unicode.IsPrint(r) }) {
			t.Errorf("%q is too long, or not printable", line)
		}
	})
}
