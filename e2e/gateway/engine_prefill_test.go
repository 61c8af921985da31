package gateway

import (
	"context"
	"crypto/rand"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/internal/realengine"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

const prefillRole, decodeRole = "prefill", "decode"

// disaggregated is a fleet whose groups have a prefill and a decode server.
type disaggregated struct {
	*fleet
	model *model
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

// podsOf returns the entries of a role.
func (d *disaggregated) podsOf(t *testing.T, role string) []corev1.Pod {
	t.Helper()
	return slices.DeleteFunc(d.pods(t), func(p corev1.Pod) bool {
		return p.Labels[names.LabelRole] != role || p.Labels[names.LabelEntry] != names.EntryValue
	})
}

// waitSettled waits until both roles have just the Pods of their spec, and all are Ready.
func (d *disaggregated) waitSettled(t *testing.T) {
	t.Helper()
	for _, role := range []string{prefillRole, decodeRole} {
		gangwaytesting.EventuallyWithin(t, engineWaitLimit, role+" settles", func(context.Context) error {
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
	return strings.Count(d.logs(t, pod.Name), d.engine().receivedLine)
}

// waitReceived waits until received is at least n.
func (d *disaggregated) waitReceived(t *testing.T, pod *corev1.Pod, n int) {
	t.Helper()
	gangwaytesting.Eventually(t, pod.Name+" gets requests", func(context.Context) error {
		return gangwaytesting.Equal(n, min(n, d.received(t, pod)))
	})
}

func (d *disaggregated) crashes(t *testing.T) int {
	t.Helper()
	return strings.Count(d.logs(t, "*"), d.engine().crashLine)
}

func (d *disaggregated) wantNoCrash(t *testing.T) {
	t.Helper()
	if n := d.crashes(t); n > 0 {
		t.Fatalf("%d engines have crashed; see %s/logs/%s-*", n, local.Dir(), d.GetNamespace())
	}
}

func (d *disaggregated) waitNoBlocksHeld(t *testing.T) {
	t.Helper()
	for _, pod := range d.pods(t) {
		gangwaytesting.Eventually(t, "the part of the cache that "+pod.Name+" holds", func(context.Context) error {
			return gangwaytesting.Equal(0, d.engine().heldCache(d, t, &pod))
		})
	}
}

// keepsServing checks an event that deletes one server of some roles in each group. No request fails, each passes through
// both engines, and none of these crashes.
func (d *disaggregated) keepsServing(t *testing.T, roles []string, event func()) {
	d.waitSettled(t)
	deletionsOf := func(role string) (stop func() []deletion) {
		return watchDeletions(t, client.InNamespace(d.GetNamespace()), client.MatchingLabels{names.LabelRole: role})
	}
	wantDeleted := func(role string) int {
		if !slices.Contains(roles, role) {
			return 0
		}
		return int(**d.replicas) + d.surgeGroups()
	}
	prefills, decodes := deletionsOf(prefillRole), deletionsOf(decodeRole)
	computed := d.engine().computedByDecode(d, t)

	s := d.startStreams(t)
	d.waitAllServe(t, s)
	event()
	d.waitAllServe(t, s)
	s.wantAllComplete(t)

	d.wantNoCrash(t)
	s.wantDrained(t, decodes(), wantDeleted(decodeRole))
	if deleted := prefills(); len(deleted) != wantDeleted(prefillRole) {
		t.Errorf("deleted prefill servers: %v, want %d", deleted, wantDeleted(prefillRole))
	}
	if now := d.engine().computedByDecode(d, t); now != computed {
		t.Errorf("decode has computed %d prompts itself", now-computed)
	}
	d.waitNoBlocksHeld(t)
}

// surgeGroups returns the number of groups that a rollout adds, and deletes at its end.
func (d *disaggregated) surgeGroups() int {
	s := d.model.Spec.RolloutStrategy
	if s == nil || s.RollingUpdateConfiguration == nil || s.RollingUpdateConfiguration.MaxSurge == nil {
		return 0
	}
	return s.RollingUpdateConfiguration.MaxSurge.IntValue()
}

// waitFirstGroupRecreated is for a rollout with a surge. For a moment only the added group exists, which looks settled.
func (d *disaggregated) waitFirstGroupRecreated(t *testing.T) {
	t.Helper()
	isRecreated := func(p corev1.Pod) bool {
		return p.Labels[names.LabelGroup] == names.Group(d.GetName(), 0) && p.Spec.Containers[0].Image == *d.imageOf(prefillRole)
	}
	gangwaytesting.EventuallyWithin(t, engineWaitLimit, "the first group is recreated", func(context.Context) error {
		return gangwaytesting.Equal(true, slices.ContainsFunc(d.podsOf(t, prefillRole), isRecreated))
	})
}

func (d *disaggregated) startStreams(t *testing.T) *streams {
	return startStreams(t, d.client(t), streamClients, words(t.Name(), promptWords), time.Second)
}

// waitAllServe waits until the model has settled, each prefill server gets requests, and each decode server streams.
func (d *disaggregated) waitAllServe(t *testing.T, s *streams) {
	t.Helper()
	d.waitSettled(t)
	for _, pod := range d.podsOf(t, prefillRole) {
		d.waitReceived(t, &pod, d.received(t, &pod)+1)
	}
	var servers []string
	for _, pod := range d.podsOf(t, decodeRole) {
		servers = append(servers, pod.Name)
	}
	s.waitOpenOn(t, servers...)
}

// blockTokens is the unit of vLLM's cache.
const blockTokens = 64

// onePair is a fleet with one server of each role.
type onePair struct {
	*disaggregated
	prefill, decode *corev1.Pod
	// plain is a server of the same model that can answer alone.
	plain *corev1.Pod
	// These are for the Gateway. Many requests can use them at once.
	http *http.Client
	chat *chatClient
}

func (d *disaggregated) onePair(t *testing.T) *onePair {
	return &onePair{
		disaggregated: d, prefill: &d.podsOf(t, prefillRole)[0], decode: &d.podsOf(t, decodeRole)[0],
		http: httpClient(d.gateway.DeepCopy(), nil), chat: d.client(t),
	}
}

// plainAnswer is that of a server which computes all of a request. The salt keeps it from what others left in its cache.
func (p *onePair) plainAnswer(ctx context.Context, path string, request members) (answer, error) {
	r, err := modelserver.Request(ctx, clientFor(p.plain.Status.PodIP), http.MethodPost, podURL(p.plain)+path,
		request.with(members{"cache_salt": rand.Text()}).String())
	return answerOf(r), err
}

// askBoth sends a request to a plain server and through the Gateway.
func (p *onePair) askBoth(ctx context.Context, path string, request members) (plain, got answer, _ error) {
	plain, err := p.plainAnswer(ctx, path, request)
	if err != nil {
		return plain, got, err
	}
	r, err := modelserver.Request(ctx, p.http, http.MethodPost, p.address()+path, request.String())
	return plain, answerOf(r), err
}

func (p *onePair) answersAsAPlainServer(t *testing.T) {
	wantTransferred := p.engine().watchTransfers(p, t)
	requests := []struct {
		path string
		members
	}{
		{chatPath, chatRequest(words("chat", 2000))},
		{chatPath, chatRequest(words("streamed chat", promptWords)).with(streamed)},
		{completionsPath, completionRequest(words("whole blocks", 8*blockTokens))},
		{completionsPath, completionRequest(words("a token more", 8*blockTokens+1)).with(streamed)},
	}
	var answers []answer
	for _, r := range requests {
		// Without a salt, SGLang would find the first tokens of the chat template in its cache.
		plain, got, err := p.askBoth(t.Context(), r.path, r.with(members{"cache_salt": rand.Text()}))
		if err != nil || plain.Texts[0] == "" {
			t.Fatalf("%s: the plain answer is %+v: %v", r.path, plain, err)
		}
		if err := gangwaytesting.Equal(plain, got); err != nil {
			t.Errorf("%s: %v", r.path, err)
		}
		answers = append(answers, got)
	}
	wantTransferred(answers)
}

// deployDeep starts prefill and decode with the deep model in place of the random one, and at their full speed.
func deployDeep(t *testing.T, m *model, env ...corev1.EnvVar) *onePair {
	t.Helper()
	for i := range m.Spec.Template.Roles {
		c := &m.Spec.Template.Roles[i].EntryTemplate.Spec.Containers[0]
		c.Args[slices.Index(c.Args, realengine.RandomModel)] = realengine.DeepModel
		c.Env = append(slices.DeleteFunc(c.Env, func(v corev1.EnvVar) bool { return v.Name == slowSteps.Name }), env...)
	}
	d := &disaggregated{m.fleet(), m}
	d.deploy(t)
	return d.onePair(t)
}

// holdsLongChats has two chats that take turns, so that each turn lies in another part of the cache than the one before it.
// They are completions, because a chat's template would make each turn seven times as long.
func (p *onePair) holdsLongChats(t *testing.T) {
	const turns = 100
	var chats [2]string
	for turn := 1; turn <= turns; turn++ {
		for i := range chats {
			chats[i] += words(fmt.Sprint("chat ", i, " turn ", turn), 3)
			r := p.send(t, nil, http.MethodPost, completionsPath, completionRequest(chats[i]).with(members{"max_tokens": 1}).String())
			got := answerOf(r)
			if got.Code != http.StatusOK || got.Texts[0] == "" {
				t.Fatalf("turn %d of chat %d: %d %s", turn, i, r.Code, r.Body)
			}
			if turn == turns && got.CachedTokens < got.PromptTokens/2 {
				t.Errorf("the last turn is %+v: prefill has not kept the chat, so the test shows nothing", got)
			}
			chats[i] += got.Texts[0]
		}
	}
	p.wantNoCrash(t)
}
