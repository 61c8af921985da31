package main

// This file has the surroundings of testdata/recorded.yaml, both for a release that is recorded and for today's programs.

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/gomodule/redigo/redis"
	"github.com/tidwall/gjson"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	redistest "github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/plan/names"
)

// A session token is bound to the address of its server, so these addresses are the same in all runs.
const (
	dataPlaneAddress = "127.0.99.100"
	modelAddress     = "127.0.99.4"
	frozenAddress    = "127.0.99.5"
	sizedAddress     = "127.0.99.6"
	auditLogAddress  = "127.0.99.7"
	policiesURL      = "http://policies.example.com"
)

var serviceAddresses = []string{"127.0.99.1", "127.0.99.2", "127.0.99.3"}

// usedTokens is the usage of each answer. At one token an hour, the debt outlasts the record.
const usedTokens = 1_000_000

// recordedTraffic is what requests to a release have left with clients and in the store of rate limits.
type recordedTraffic struct {
	Sessions []recordedSession `json:"sessions"`
	Counters map[string][]byte `json:"counters"`
}

type recordedSession struct {
	Path string `json:"path"`
	// Header has the token, as a client sends it.
	Header http.Header `json:"header"`
	Server string      `json:"server"`
}

// startUpgradeAPIServer starts one for a single test, because a control plane handles all Gateways.
func startUpgradeAPIServer(t *testing.T) *kubetest.APIServer {
	t.Helper()
	// Only the experimental channel has the sessions of rules.
	api, err := kubetest.StartAPIServer(kubetest.APIServerOptions{ExperimentalGatewayAPI: true})
	noError(t, err)
	t.Cleanup(func() { noError(t, api.Stop()) })
	createListenerSecret(t, api)
	return api
}

func startServers(t *testing.T) {
	t.Helper()
	for _, address := range append(slices.Clone(serviceAddresses), modelAddress, frozenAddress, sizedAddress) {
		startServer(t, address, modelServer(address))
	}
}

// startServer waits until its address is free, because a concurrent test run may be using it.
func startServer(t *testing.T, address string, handler http.Handler) {
	t.Helper()
	s := &httptest.Server{Config: &http.Server{Handler: handler}}
	gangwaytesting.Eventually(t, "listen on "+address, func(context.Context) (err error) {
		s.Listener, err = net.Listen("tcp", address+":28001")
		return err
	})
	s.Start()
	t.Cleanup(s.Close)
}

// modelServer is the server with an address. It has a stored response and a response in the background, and hands prompts
// over as vLLM does.
type modelServer string

// holdHeader makes a request stay open until its client leaves.
const holdHeader = "Hold"

const backgroundID = "resp_000000000000000000000000000000b6"

const toolCallResponse = `{"id": "chatcmpl-1", "object": "chat.completion", "model": "m", "choices": [{"index": 0, "finish_reason": "tool_calls",
	"message": {"role": "assistant", "reasoning_content": "I need the weather.", "content": "One moment.",
		"tool_calls": [{"id": "call-2", "type": "function", "function": {"name": "weather", "arguments": "{\"city\": \"Oslo\"}"}}]}}],
	"usage": {"prompt_tokens": 30, "completion_tokens": 12}}`

func (e modelServer) responseID() string { return fmt.Sprintf("resp_%032x", string(e)) }

func (e modelServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)                                 // Only then does the server notice that the client leaves.
	rank, _ := strconv.Atoi(r.Header.Get("X-Data-Parallel-Rank")) // Without the header, the first rank computes.
	transfer := gjson.GetBytes(body, "kv_transfer_params")
	w.Header().Set("Served-By", string(e))
	w.Header().Set("Prefilled-By", transfer.Get("remote_host").Str)
	w.Header().Set("Computed-By-Rank", r.Header.Get("X-Data-Parallel-Rank"))
	w.Header().Set("Cache-Salt", gjson.GetBytes(body, "cache_salt").Str)
	w.Header().Set("Parameters", gjson.GetBytes(body, "{temperature,top_k,chat_template_kwargs.enable_thinking}").Raw)
	w.Header().Set("Plugin", r.Header.Get("Plugin"))
	w.Header().Set("Content-Type", "application/json")
	switch path := r.URL.Path; {
	case e == frozenAddress, r.Header.Get(holdHeader) != "":
		<-r.Context().Done()
	case r.Header.Get(rejectHeader) == string(e):
		rejections.Add(1)
		status, _ := strconv.Atoi(r.Header.Get(rejectStatusHeader)) // failAtNewVersion always sets it.
		http.Error(w, `{"error": {"message": "the server cannot handle this request"}}`, status)
	case rank >= ranksPerPod:
		http.Error(w, `{"error": {"message": "data_parallel_rank is out of range"}}`, http.StatusBadRequest)
	case e == sizedAddress && path == "/metrics":
		serveSizedMetrics(w)
	case transfer.Get("do_remote_decode").Bool():
		fmt.Fprintf(w, `{"kv_transfer_params": {"do_remote_prefill": true, "do_remote_decode": false, "remote_block_ids": [1], `+
			`"remote_engine_id": "engine", "remote_host": %q, "remote_port": 5600}}`, e)
	case gjson.GetBytes(body, "tools").Exists():
		fmt.Fprint(w, toolCallResponse)
	case gjson.GetBytes(body, "background").Bool():
		fmt.Fprintf(w, `{"id": %q, "object": "response", "background": true, "status": "queued"}`, backgroundID)
	case path == "/v1/responses/"+backgroundID:
		fmt.Fprintf(w, `{"id": %q, "object": "response", "background": true, "status": "completed", `+
			`"usage": {"input_tokens": 3, "output_tokens": %d}}`, backgroundID, usedTokens)
	case path == "/v1/responses", path == "/v1/responses/"+e.responseID():
		fmt.Fprintf(w, `{"id": %q, "object": "response", "status": "completed"}`, e.responseID())
	case strings.HasPrefix(path, "/v1/responses/"):
		http.NotFound(w, r)
	default:
		fmt.Fprintf(w, `{"usage": {"prompt_tokens": 0, "completion_tokens": %d}}`, usedTokens)
	}
}

// buildDataPlane returns today's program.
func buildDataPlane(t *testing.T) string { return buildProgram(t, "gangway-proxy") }

// buildProgram uses the folder of make build, so that a program which is up to date is not linked again for each test.
func buildProgram(t *testing.T, name string) string {
	t.Helper()
	program := filepath.Join("../../bin", name)
	build := exec.CommandContext(t.Context(), "go", "build", "-o", program, "../"+name)
	build.Env, build.Stderr = append(os.Environ(), "CGO_ENABLED=0"), t.Output() // As make build, whose packages are cached.
	noError(t, build.Run())
	return program
}

// startProgram returns a function that kills the program before the test ends.
func startProgram(t *testing.T, program string, args ...string) (stop func()) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Stderr = t.Output()
	noError(t, cmd.Start())
	t.Cleanup(func() { _ = cmd.Wait() }) // The context has killed it.
	return func() {
		noError(t, cmd.Process.Kill())
		_ = cmd.Wait() // It only reports the signal.
	}
}

// startDataPlane returns its admin address when it has a configuration. args can override its node and its address.
func startDataPlane(t *testing.T, program string, store *redistest.Server, args ...string) (admin string) {
	t.Helper()
	admin = gangwaytesting.FreeAddress(t)
	startProgram(t, program, append([]string{
		"--node=default/llm/" + recordedLease.Name, "--address=" + dataPlaneAddress, "--admin-bind-address=" + admin, "--rate-limit-store=" + store.URL,
	}, args...)...)
	gangwaytesting.Eventually(t, "the data plane is ready", func(ctx context.Context) error {
		_, err := gangwaytesting.Get(ctx, "http://"+admin+"/readyz")
		return err
	})
	return admin
}

// dataPlaneCertificate returns a directory with the certificate that the control plane issues.
func dataPlaneCertificate(t *testing.T, api *kubetest.APIServer) string {
	t.Helper()
	return mountSecret(t, api, recordedDataPlanes.Name)
}

// mountSecret waits for a Secret, and returns a directory with a file for each of its keys.
func mountSecret(t *testing.T, api *kubetest.APIServer, name string) string {
	t.Helper()
	dir, secret := t.TempDir(), &corev1.Secret{ObjectMeta: inDefault(name)}
	gangwaytesting.Eventually(t, "the Secret "+name+" exists", func(ctx context.Context) error {
		return api.Client.Get(ctx, client.ObjectKeyFromObject(secret), secret)
	})
	for key, content := range secret.Data {
		noError(t, os.WriteFile(filepath.Join(dir, key), content, 0o600))
	}
	return dir
}

func connectStore(t *testing.T, store *redistest.Server) redis.Conn {
	t.Helper()
	conn, err := redis.DialURLContext(t.Context(), store.URL)
	noError(t, err)
	t.Cleanup(func() { _ = conn.Close() })
	return conn
}

func modelPod() *corev1.Pod { return entryPod("sleeping", 0, "server", modelAddress) }

// entryPod returns a Pod that gets requests.
func entryPod(model string, group int, role, address string) *corev1.Pod {
	name := fmt.Sprintf("%s-%d-%s-0-0", model, group, role)
	return &corev1.Pod{
		Namespace: "default", Name: name, UID: types.UID(name), Labels: map[string]string{
			names.LabelModelServing: model, names.LabelGroup: names.Group(model, group), names.LabelRole: role,
			names.LabelEntry: names.EntryValue, names.LabelServing: names.EntryValue,
		},
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "server", Image: "llm:1"}}},
		Status: corev1.PodStatus{
			Phase: corev1.PodRunning, PodIP: address, PodIPs: []corev1.PodIP{{IP: address}},
			Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}},
		},
	}
}

// wakeModel does the work of the manager and of a kubelet.
func wakeModel(t *testing.T, api *kubetest.APIServer) {
	t.Helper()
	api.Store(t, modelPod())
}

// isIdle compares the condition by which the manager lets the model sleep.
func isIdle(ctx context.Context, api *kubetest.APIServer, want metav1.ConditionStatus) error {
	route := &gatewayv1.HTTPRoute{}
	if err := api.Client.Get(ctx, client.ObjectKey{Namespace: "default", Name: "sleeping"}, route); err != nil {
		return err
	}
	if parents := route.Status.Parents; len(parents) != 1 || !meta.IsStatusConditionPresentAndEqual(parents[0].Conditions, names.ConditionIdle, want) {
		return fmt.Errorf("%s is not %s: %v", names.ConditionIdle, want, parents)
	}
	return nil
}

// isPolicy is also true for an AIService, which has the status of a policy.
func isPolicy(o *unstructured.Unstructured) bool {
	return o.GroupVersionKind().Group == gangwayv1alpha1.GroupVersion.Group && o.GetKind() != "ModelAutoscaler"
}

type response struct {
	status       int
	header       http.Header
	body, server string
	// session has the headers that continue the session which the response starts.
	session http.Header
}

var viaDataPlane = &http.Client{Transport: &http.Transport{
	DisableKeepAlives: true,
	DialContext: func(ctx context.Context, network, _ string) (net.Conn, error) {
		return (&net.Dialer{}).DialContext(ctx, network, dataPlaneAddress+":28080")
	},
}}

// send makes a GET request or, with a body, a POST request.
func send(ctx context.Context, url, body string, header http.Header) (response, error) {
	method := http.MethodGet
	if body != "" {
		method = http.MethodPost
	}
	request, err := http.NewRequestWithContext(ctx, method, url, strings.NewReader(body))
	if err != nil {
		return response{}, err
	}
	request.Header = header
	answer, err := viaDataPlane.Do(request)
	if err != nil {
		return response{}, err
	}
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	r := response{status: answer.StatusCode, header: answer.Header, body: string(text), server: answer.Header.Get("Served-By"), session: http.Header{}}
	for _, cookie := range answer.Cookies() {
		r.session.Add("Cookie", cookie.Name+"="+cookie.Value)
	}
	if token := answer.Header.Get("X-Gangway-Session"); token != "" {
		r.session.Set("X-Gangway-Session", token)
	}
	return r, err
}

func sendChat(ctx context.Context, key string) (response, error) { return sendChatFor(ctx, key, "") }

// sendChatFor names a user in the userHeader of testdata/recorded-clients.yaml, as a chat application does.
func sendChatFor(ctx context.Context, key, user string) (response, error) {
	header := http.Header{"Authorization": {"Bearer " + key}, "Content-Type": {"application/json"}}
	if user != "" {
		header.Set("X-User", user)
	}
	return send(ctx, policiesURL+"/v1/chat/completions", `{"model": "m", "messages": [{"role": "user", "content": "Hello"}]}`, header)
}

func chat(ctx context.Context, key string, wantStatus int) error {
	r, err := sendChat(ctx, key)
	return errors.Join(err, gangwaytesting.Equal(wantStatus, r.status))
}

// hasDebt checks that a client is refused for longer than the reservation of a request would cause.
func hasDebt(ctx context.Context, key string) error {
	const day = 24 * 3600
	r, err := sendChat(ctx, key)
	if seconds, _ := strconv.Atoi(r.header.Get("Retry-After")); err == nil && (r.status != http.StatusTooManyRequests || seconds < 300*day) {
		err = fmt.Errorf("the response is %d with Retry-After %d: %s", r.status, seconds, r.body)
	}
	return err
}
