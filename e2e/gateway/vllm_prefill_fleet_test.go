package gateway

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/tidwall/gjson"
	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

const prefillRole, decodeRole = "prefill", "decode"

// disaggregated is a fleet whose groups have a prefill and a decode server, with vLLM's NixlConnector between them.
type disaggregated struct {
	*fleet
	model *model
}

func newDisaggregated(t *testing.T, groups int32) *disaggregated {
	requiresVLLM(t)
	role := func(name, kvRole string) workloadv1alpha1.Role {
		r := vllmRole(name)
		r.Replicas = new(int32(1))
		c := &r.EntryTemplate.Spec.Containers[0]
		c.Args = append(c.Args, "--enable-prompt-tokens-details", "--enable-log-requests", "--max-log-len=0",
			fmt.Sprintf(`--kv-transfer-config={"kv_connector": "NixlConnector", "kv_role": %q}`, kvRole))
		// Blocks that nobody reads must not expire while a test waits for them.
		c.Env = append(c.Env, corev1.EnvVar{Name: "VLLM_NIXL_ABORT_REQUEST_TIMEOUT", Value: "3600"})
		return r
	}
	m := newModel(t, engine{role: role(prefillRole, "kv_producer")})
	m.Spec.Template.Roles = append(m.Spec.Template.Roles, role(decodeRole, "kv_consumer"))
	m.Spec.Replicas = &groups
	m.Spec.GatewayRef.PrefillDecode = &workloadv1alpha1.PrefillDecode{Protocol: workloadv1alpha1.ProtocolVLLM}
	return &disaggregated{m.fleet(), m}
}

func (d *disaggregated) deploy(t *testing.T) {
	t.Helper()
	create(t, d.gateway, d.copy())
	d.waitSettled(t)
	d.waitOpen(t, http.MethodGet, "/v1/models", "")
}

func (d *disaggregated) role(name string) *workloadv1alpha1.Role {
	roles := d.model.Spec.Template.Roles
	return &roles[slices.IndexFunc(roles, func(r workloadv1alpha1.Role) bool { return r.Name == name })]
}

func (d *disaggregated) imageOf(role string) *string {
	return &d.role(role).EntryTemplate.Spec.Containers[0].Image
}

func (d *disaggregated) podsOf(t *testing.T, role string) []corev1.Pod {
	t.Helper()
	return slices.DeleteFunc(d.pods(t), func(p corev1.Pod) bool { return p.Labels[names.LabelRole] != role })
}

// waitSettled waits until both roles have just the Pods of their spec, and all are Ready.
func (d *disaggregated) waitSettled(t *testing.T) {
	t.Helper()
	for _, role := range []string{prefillRole, decodeRole} {
		gangwaytesting.EventuallyWithin(t, vllmWaitLimit, role+" settles", func(context.Context) error {
			pods := d.podsOf(t, role)
			for _, p := range pods {
				if !isReady(p) || p.Spec.Containers[0].Image != *d.imageOf(role) {
					return fmt.Errorf("%s is not Ready with the current image", p.Name)
				}
			}
			return gangwaytesting.Equal(int(**d.replicas**d.role(role).Replicas), len(pods))
		})
	}
}

// logs returns the output of all Pods, also deleted ones, whose names match a pattern.
func (d *disaggregated) logs(t *testing.T, pattern string) string {
	t.Helper()
	files, _ := filepath.Glob(filepath.Join(local.Dir(), "logs", d.GetNamespace()+"-"+pattern+".log"))
	if len(files) == 0 {
		t.Fatalf("no Pod %s has a log", pattern)
	}
	var all strings.Builder
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		all.Write(content)
	}
	return all.String()
}

// received returns the number of requests that the API server of a Pod has sent to its engine.
func (d *disaggregated) received(t *testing.T, pod *corev1.Pod) int {
	t.Helper()
	return strings.Count(d.logs(t, pod.Name), "Added request ")
}

// waitReceived waits until received is at least n.
func (d *disaggregated) waitReceived(t *testing.T, pod *corev1.Pod, n int) {
	t.Helper()
	gangwaytesting.Eventually(t, pod.Name+" gets requests", func(context.Context) error {
		return gangwaytesting.Equal(n, min(n, d.received(t, pod)))
	})
}

// computedLine is what e2e/vllm/site/plaincpu/worker.py prints for each request.
var computedLine = regexp.MustCompile(`\d+ present, (\d+) computed`)

// decodePrompts counts the prompts that the decode engines have got from elsewhere, and those that they have computed. An
// engine always computes the last token of a prompt.
func (d *disaggregated) decodePrompts(t *testing.T) (transferred, computed int) {
	t.Helper()
	for _, line := range computedLine.FindAllStringSubmatch(d.logs(t, "*-decode-*"), -1) {
		if line[1] == "1" {
			transferred++
		} else {
			computed++
		}
	}
	return transferred, computed
}

func (d *disaggregated) crashes(t *testing.T) int {
	t.Helper()
	return strings.Count(d.logs(t, "*"), "EngineCore encountered a fatal error")
}

func (d *disaggregated) wantNoCrash(t *testing.T) {
	t.Helper()
	if n := d.crashes(t); n > 0 {
		t.Fatalf("%d engines have crashed; see %s/logs/%s-*", n, local.Dir(), d.GetNamespace())
	}
}

// metric returns the value of one of vLLM's own metrics.
func (d *disaggregated) metric(t *testing.T, pod *corev1.Pod, name string) float64 {
	t.Helper()
	for line := range strings.Lines(string(d.send(t, pod, http.MethodGet, "/metrics", "").Body)) {
		if strings.HasPrefix(line, "vllm:"+name+"{") {
			value, err := strconv.ParseFloat(strings.TrimSpace(line[strings.LastIndexByte(line, ' '):]), 64)
			if err != nil {
				t.Fatal(err)
			}
			return value
		}
	}
	t.Fatalf("%s has no metric vllm:%s", pod.Name, name)
	return 0
}

// heldBlocks returns the share of a server's cache that is in use.
func (d *disaggregated) heldBlocks(t *testing.T, pod *corev1.Pod) float64 {
	t.Helper()
	// An engine notices that blocks were read, and sets its gauge, only while it has a request.
	d.send(t, pod, http.MethodPost, chatPath, chatRequest("x").with(members{"max_tokens": 2}).String())
	return d.metric(t, pod, "kv_cache_usage_perc")
}

func (d *disaggregated) waitNoBlocksHeld(t *testing.T) {
	t.Helper()
	for _, pod := range d.pods(t) {
		gangwaytesting.Eventually(t, "the share of the cache that "+pod.Name+" holds", func(context.Context) error {
			return gangwaytesting.Equal(0, d.heldBlocks(t, &pod))
		})
	}
}

// members are those of the body of a request.
type members map[string]any

func (m members) with(more members) members {
	all := maps.Clone(m)
	maps.Copy(all, more)
	return all
}

func (m members) String() string {
	body, _ := json.Marshal(m) // It has only values of JSON.
	return string(body)
}

// chatRequest has the messages of the user and the assistant in turn. The model's default is to answer greedily.
func chatRequest(turns ...string) members {
	var messages []members
	for i, content := range turns {
		messages = append(messages, members{"role": []string{"user", "assistant"}[i%2], "content": content})
	}
	return members{"model": "llm", "max_tokens": 6, "messages": messages}
}

// words returns a text that is the same for the same name, with a token and three bytes for each word.
func words(name string, n int) string {
	var seed [32]byte
	copy(seed[:], name)
	random := rand.New(rand.NewChaCha8(seed))
	var text []byte
	for range n {
		text = append(text, ' ', byte('a'+random.IntN(26)), byte('a'+random.IntN(26)))
	}
	return string(text)
}

// answer is what a client reads from a response of a chat or a completion, streamed or not.
type answer struct {
	Code int
	// Texts has one for each choice.
	Texts                      map[int64]string
	PromptTokens, CachedTokens int64
}

func answerOf(r modelserver.Response) answer {
	a := answer{Code: r.Code, Texts: map[int64]string{}}
	for event := range strings.SplitSeq(string(r.Body), "\n\n") {
		event := gjson.Parse(strings.TrimPrefix(event, "data: "))
		for _, c := range event.Get("choices").Array() {
			a.Texts[c.Get("index").Int()] += c.Get("text").Str + c.Get("message.content").Str + c.Get("delta.content").Str
		}
		if usage := event.Get("usage"); usage.IsObject() {
			a.PromptTokens, a.CachedTokens = usage.Get("prompt_tokens").Int(), usage.Get("prompt_tokens_details.cached_tokens").Int()
		}
	}
	return a
}
