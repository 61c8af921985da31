package redact

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

const object = `
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/last-applied-configuration: '{"env":"s3cr3t-1"}'
    example.com/webhook-token: s3cr3t-2
    example.com/note: the password is s3cr3t-1
  managedFields: [{manager: kubectl}]
spec:
  tolerations: [{key: nvidia.com/gpu, operator: Exists}]
  containers:
  - name: server
    args: [--model=/data, --api-key, s3cr3t-3, --max-num-batched-tokens, "8192", --tokenizer=/data/tokenizer, "--hf-token=s3cr3t-4"]
    command: [sh, -c, 'export DB_PASSWORD="s3cr3t-5"; exec vllm serve --api-key s3cr3t-6 --port 8000']
    env:
    - {name: HF_TOKEN, value: s3cr3t-1}
    - {name: LICENSE_KEY, value: s3cr3t-7}
    - {name: SEED_KEY, value: "1"}
    - {name: OTHER_TOKEN, value: $(HF_TOKEN)}
    - {name: FROM_SECRET_TOKEN, valueFrom: {secretKeyRef: {name: tokens, key: hf}}}
    - {name: PROXY, value: "http://user:s3cr3t-8@proxy:3128"}
    livenessProbe: {httpGet: {httpHeaders: [{name: Authorization, value: Bearer s3cr3t-9}]}}
`

func TestObject(t *testing.T) {
	obj := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(object), &obj.Object); err != nil {
		t.Fatal(err)
	}
	r := New()
	r.Object(obj)
	b, err := yaml.Marshal(r.Value(obj.Object))
	if err != nil {
		t.Fatal(err)
	}
	want := `kind: Pod
metadata:
  annotations:
    example.com/note: the password is REDACTED
    example.com/webhook-token: REDACTED
spec:
  containers:
  - args:
    - --model=/data
    - --api-key
    - REDACTED
    - --max-num-batched-tokens
    - "8192"
    - --tokenizer=/data/tokenizer
    - --hf-token=REDACTED
    command:
    - sh
    - -c
    - export DB_PASSWORD="REDACTED"; exec vllm serve --api-key REDACTED --port 8000
    env:
    - name: HF_TOKEN
      value: REDACTED
    - name: LICENSE_KEY
      value: REDACTED
    - name: SEED_KEY
      value: "1"
    - name: OTHER_TOKEN
      value: $(HF_TOKEN)
    - name: FROM_SECRET_TOKEN
      valueFrom:
        secretKeyRef:
          key: hf
          name: tokens
    - name: PROXY
      value: http://user:REDACTED@proxy:3128
    livenessProbe:
      httpGet:
        httpHeaders:
        - name: Authorization
          value: REDACTED
    name: server
  tolerations:
  - key: nvidia.com/gpu
    operator: Exists
`
	if diff := cmp.Diff(want, string(b)); diff != "" {
		t.Errorf("object (-want +got):\n%s", diff)
	}
	if removed := strings.Join(r.Removed(), "; "); !strings.Contains(removed, "the value of HF_TOKEN") || strings.Contains(removed, "s3cr3t") {
		t.Errorf("Removed: %s", removed)
	}
}

func TestArguments(t *testing.T) {
	for given, want := range map[string]string{
		"--api-key first second --port 80":    "--api-key REDACTED REDACTED --port 80",
		"--api-key=first,second model":        "--api-key=REDACTED model",
		"--api-key 1234":                      "--api-key REDACTED",
		"--hf-token abc model":                "--hf-token REDACTED model",
		"--hf-token --port 80 --api-key $(A)": "--hf-token --port 80 --api-key $(A)",
	} {
		var arguments []any
		for word := range strings.FieldsSeq(given) {
			arguments = append(arguments, word)
		}
		New().Object(&unstructured.Unstructured{Object: map[string]any{"args": arguments}})
		if got := strings.TrimSpace(fmt.Sprintln(arguments...)); got != want {
			t.Errorf("%s\n got %s\nwant %s", given, got, want)
		}
	}
}

func TestText(t *testing.T) {
	r := New()
	r.remove("the value of X", `a"b<c-s3cr3t`)
	for text, want := range map[string]string{
		"Avg generation throughput: 10.5 tokens/s":                                  "",
		"tokenizer=/data max_tokens=100 eos_token_id: 2":                            "",
		`serviceaccount "x": secret "y" not found`:                                  "",
		"serviceAccountToken:\n  expirationSeconds: 3607":                           "",
		"loaded the key: value store":                                               "",
		`args: {'api_key': 'abcdefgh', 'port': 1}`:                                  `args: {'api_key': 'REDACTED', 'port': 1}`,
		`{"msg":"x","hf_token":"abcdefgh"}`:                                         `{"msg":"x","hf_token":"REDACTED"}`,
		`"{\"token\":\"abcdefgh\"}"`:                                                `"{\"token\":\"REDACTED\"}"`,
		"Authorization: Bearer abcdefgh":                                            "Authorization: Bearer REDACTED",
		"login hf_abcdefghijklmnopqrst":                                             "login REDACTED",
		"jwt eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxMjM0In0.abc_def":                      "jwt REDACTED",
		"x\n-----BEGIN RSA PRIVATE KEY-----\nabc\n-----END RSA PRIVATE KEY-----\ny": "x\nREDACTED\ny",
		`plain a"b<c-s3cr3t`:                                                        "plain REDACTED",
		`json "a\"b\u003cc-s3cr3t"`:                                                 `json "REDACTED"`,
		"git clone https://abcdefgh@git.example/a":                                  "git clone https://REDACTED@git.example/a",
		"https://s3.example/a?X-Amz-Signature=abcdefgh&b=c":                         "https://s3.example/a?X-Amz-Signature=REDACTED&b=c",
		`args: {'api_key': ['abcdefgh']}`:                                           `args: {'api_key': ['REDACTED']}`,
		"base64 YSJiPGMtczNjcjN0":                                                   "base64 REDACTED",
	} {
		if want == "" {
			want = text
		}
		if got := r.Text(text); got != want {
			t.Errorf("%s\n got %s\nwant %s", text, got, want)
		}
	}
}

func TestVariablesInAJSONAnnotation(t *testing.T) {
	obj := &unstructured.Unstructured{}
	obj.SetAnnotations(map[string]string{"gangway.dev/settings": `{"initContainers":[{"env":[{"name":"HF_TOKEN","value":"s3cr3"}]}]}`})
	r := New()
	r.Object(obj)
	if got := fmt.Sprint(r.Value(obj.Object)); strings.Contains(got, "s3cr3") || !strings.Contains(got, `"name":"HF_TOKEN"`) {
		t.Errorf("the object is %s", got)
	}
}
