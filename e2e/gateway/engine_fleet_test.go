package gateway

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/e2e/internal/realengine"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// engineWaitLimit is for waits in which several servers start on a busy machine.
const engineWaitLimit = 6 * time.Minute

// fleet is a ModelServing or VLLMService with the name llm whose Pods run a real engine, and its Gateway.
type fleet struct {
	*service
	gateway *gatewayv1.Gateway
	// These point into the spec.
	image    *string
	replicas **int32
	paths    **[]string
}

func (m *model) fleet() *fleet {
	return &fleet{
		service: m.service(), gateway: m.gateway,
		image: &m.server().Image, replicas: &m.Spec.Replicas, paths: &m.Spec.GatewayRef.Paths,
	}
}

func (f *fleet) engine() *realEngine { return realEngineOf(*f.image) }

func (f *fleet) address() string { return hostURL(hostOf(f.GetNamespace(), "llm")) }

func (f *fleet) deploy(t *testing.T) {
	t.Helper()
	create(t, f.gateway, f.copy())
	f.waitServed(t)
}

func (f *fleet) waitServed(t *testing.T) {
	t.Helper()
	f.waitSettled(t)
	f.waitOpen(t, http.MethodGet, "/v1/models", "")
}

// waitAnswers waits until all data planes give a request the right answer. New connections go to each of them in turn.
func (f *fleet) waitAnswers(t *testing.T, method, path, body string, right func(modelserver.Response) bool) {
	t.Helper()
	gangwaytesting.Eventually(t, method+" "+path, func(ctx context.Context) error {
		for range 4 {
			r, err := modelserver.Request(ctx, httpClient(f.gateway, nil), method, f.address()+path, body)
			if err != nil || !right(r) {
				return cmp.Or(err, fmt.Errorf("status %d: %.500s", r.Code, r.Body))
			}
		}
		return nil
	})
}

func (f *fleet) waitOpen(t *testing.T, method, path, body string) {
	t.Helper()
	f.waitAnswers(t, method, path, body, func(r modelserver.Response) bool { return r.Code == http.StatusOK })
}

// copy is for the API server's responses, which would make the pointers into the object invalid.
func (f *fleet) copy() client.Object { return f.DeepCopyObject().(client.Object) }

func (f *fleet) edit(t *testing.T, change func()) {
	t.Helper()
	before := f.copy()
	change()
	if err := k8s.Patch(t.Context(), f.copy(), client.MergeFrom(before)); err != nil {
		t.Fatal(err)
	}
}

// pods returns the Pods with a real engine, sorted by name.
func (f *fleet) pods(t *testing.T) []corev1.Pod {
	t.Helper()
	var list corev1.PodList
	if err := k8s.List(t.Context(), &list, client.InNamespace(f.GetNamespace())); err != nil {
		t.Fatal(err)
	}
	return slices.DeleteFunc(list.Items, func(p corev1.Pod) bool {
		downloadsWeights := p.Labels[batchv1.JobNameLabel] != ""
		return downloadsWeights || realengine.OfImage(p.Spec.Containers[0].Image) == nil
	})
}

// waitSettled waits until the model has just the Pods of its spec, and all are Ready. It returns their names.
func (f *fleet) waitSettled(t *testing.T) (servers []string) {
	t.Helper()
	gangwaytesting.EventuallyWithin(t, engineWaitLimit, "the model settles", func(context.Context) error {
		servers = nil
		for _, p := range f.pods(t) {
			if !isReady(p) || p.Spec.Containers[0].Image != *f.image {
				return fmt.Errorf("%s is not Ready with the current image", p.Name)
			}
			servers = append(servers, p.Name)
		}
		return gangwaytesting.Equal(int(**f.replicas), len(servers))
	})
	return servers
}

func (f *fleet) client(t *testing.T) *chatClient { return f.clientOf(t, httpClient(f.gateway, nil)) }

func (f *fleet) clientOf(t *testing.T, through *http.Client) *chatClient {
	c := chatClientOf(t, through, f.address(), "llm")
	c.tokensIn = countWords
	return c
}

// countWords counts the tokens of the random model. A busy server sends several in one chunk.
func countWords(content string) int { return len(strings.Fields(content)) }

// startStreams returns when all servers are streaming.
func (f *fleet) startStreams(t *testing.T, c *chatClient) *streams {
	t.Helper()
	s := startStreams(t, c, streamClients, "hello", time.Second)
	s.waitOpenOn(t, f.waitSettled(t)...)
	return s
}

// send sends JSON through the Gateway, or else to a Pod.
func (f *fleet) send(t *testing.T, direct *corev1.Pod, method, path, body string) modelserver.Response {
	t.Helper()
	c, address := httpClient(f.gateway, nil), f.address()
	if direct != nil {
		c, address = clientFor(direct.Status.PodIP), podURL(direct)
	}
	r, err := modelserver.Request(t.Context(), c, method, address+path, body)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// engineOf returns the process that computes the tokens for the API server of a Pod.
func engineOf(t *testing.T, pod *corev1.Pod) *os.Process {
	t.Helper()
	return processOf(t, pod, realEngineOf(pod.Spec.Containers[0].Image).scheduler)
}

// processOf returns the process of a Pod whose title begins with a text.
func processOf(t testing.TB, pod *corev1.Pod, want string) *os.Process {
	t.Helper()
	dirs, _ := filepath.Glob("/proc/[0-9]*")
	for _, dir := range dirs {
		// Processes end meanwhile. The root directory of a container has the UID of its Pod in its path.
		title, _ := os.ReadFile(filepath.Join(dir, "cmdline"))
		root, _ := os.Readlink(filepath.Join(dir, "root"))
		if bytes.HasPrefix(title, []byte(want)) && strings.Contains(root, string(pod.UID)) {
			pid, _ := strconv.Atoi(filepath.Base(dir))
			p, _ := os.FindProcess(pid) // It always succeeds on Linux.
			return p
		}
	}
	t.Fatalf("%s has no process %s", pod.Name, want)
	return nil
}

func signalEngine(t *testing.T, pod *corev1.Pod, signal os.Signal) {
	t.Helper()
	if err := engineOf(t, pod).Signal(signal); err != nil {
		t.Fatal(err)
	}
}
