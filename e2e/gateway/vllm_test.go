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

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/internal/realengine"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// The names of the tests with the real vLLM begin with TestVLLM. They keep the cores busy, so they run one at a time, and
// make runs them apart from the others.

const (
	randomModel = realengine.RandomModel
	// servedBy makes vLLM name its Pod in each response.
	servedBy = "--middleware=served_by.ServedBy"
	// vllmWaitLimit is for waits in which several servers start on a busy machine.
	vllmWaitLimit = 6 * time.Minute
)

// requiresVLLM returns the directory of the installation.
func requiresVLLM(t *testing.T) string {
	t.Helper()
	requiresGangway(t)
	dir, err := realengine.VLLM.Installation(filepath.Join(root, "bin"))
	skipUnlessCI(t, err)
	return dir
}

// fleet is a ModelServing or VLLMService with the name llm whose Pods run the real vLLM, and its Gateway.
type fleet struct {
	*service
	gateway *gatewayv1.Gateway
	// These point into the spec.
	image    *string
	replicas **int32
	paths    **[]string
}

// fleets are the constructors of each kind.
var fleets = map[string]func(t *testing.T, replicas int32) *fleet{"ModelServing": modelServingFleet, "VLLMService": vllmServiceFleet}

// fleetEnv makes the servers write ten tokens a second, and store responses.
func fleetEnv() []corev1.EnvVar {
	return []corev1.EnvVar{{Name: "PLAINCPU_STEP_SECONDS", Value: "0.1"}, {Name: "VLLM_ENABLE_RESPONSES_API_STORE", Value: "1"}}
}

func vllmRole(name string) workloadv1alpha1.Role {
	startup := healthProbe()
	startup.FailureThreshold = int32(vllmWaitLimit.Seconds())
	return workloadv1alpha1.Role{Name: name, EntryTemplate: template(corev1.Container{
		Name: "vllm", Image: realengine.VLLM.Image,
		Command: []string{"vllm", "serve", randomModel}, Args: []string{"--served-model-name=llm", servedBy}, Env: fleetEnv(),
		Ports:        []corev1.ContainerPort{{Name: "http", ContainerPort: 8000}},
		StartupProbe: startup, ReadinessProbe: healthProbe(),
	})}
}

func modelServingFleet(t *testing.T, replicas int32) *fleet {
	requiresVLLM(t)
	m := newModel(t, engine{role: vllmRole("serve")})
	m.Spec.Replicas = &replicas
	return m.fleet()
}

func (m *model) fleet() *fleet {
	return &fleet{
		service: m.service(), gateway: m.gateway,
		image: &m.server().Image, replicas: &m.Spec.Replicas, paths: &m.Spec.GatewayRef.Paths,
	}
}

func vllmServiceFleet(t *testing.T, replicas int32) *fleet {
	requiresVLLM(t)
	return fleetOf(t, &aiinfrav1alpha1.VLLMService{Spec: aiinfrav1alpha1.VLLMServiceSpec{
		Replicas: &replicas, ModelName: "llm", Env: fleetEnv(), GatewayRef: &aiinfrav1alpha1.GatewayReference{},
		Resources: corev1.ResourceRequirements{Limits: corev1.ResourceList{"nvidia.com/gpu": resource.MustParse("1")}},
	}})
}

// fleetOf gives a VLLMService the image, the model and the Gateway that the local cluster can run.
func fleetOf(t *testing.T, v *aiinfrav1alpha1.VLLMService) *fleet {
	v.Namespace, v.Name = namespace(t, nil), "llm"
	s, ref := &v.Spec, v.Spec.GatewayRef
	s.Image, s.ModelPath, s.ExtraArgs = realengine.VLLM.Image, randomModel, append(s.ExtraArgs, servedBy)
	ref.Name, ref.SectionName, ref.Host, ref.DrainSeconds = gatewayName, "http", hostOf(v.Namespace, "llm"), new(drainSeconds)
	return &fleet{
		service: &service{Object: v, status: func() (int64, []metav1.Condition, string) {
			return v.Status.ObservedGeneration, v.Status.Conditions, v.Status.Address
		}},
		gateway: makeGateway(v.Namespace, listener(nil)),
		image:   &s.Image, replicas: &s.Replicas, paths: &ref.Paths,
	}
}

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
	return slices.DeleteFunc(list.Items, func(p corev1.Pod) bool { return realengine.OfImage(p.Spec.Containers[0].Image) == nil })
}

// waitSettled waits until the model has just the Pods of its spec, and all are Ready. It returns their names.
func (f *fleet) waitSettled(t *testing.T) (servers []string) {
	t.Helper()
	gangwaytesting.EventuallyWithin(t, vllmWaitLimit, "the model settles", func(context.Context) error {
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
	// A busy vLLM sends several tokens in one chunk. Each token of the random model is a word.
	c.tokensIn = func(content string) int { return len(strings.Fields(content)) }
	return c
}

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
		c, address = clientFor(direct.Status.PodIP), urlOf("http", direct.Status.PodIP, modelserver.DefaultPort)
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
	dirs, _ := filepath.Glob("/proc/[0-9]*")
	for _, dir := range dirs {
		// Processes end meanwhile. The root directory of a container has the UID of its Pod as its name.
		title, _ := os.ReadFile(filepath.Join(dir, "cmdline"))
		root, _ := os.Readlink(filepath.Join(dir, "root"))
		if bytes.HasPrefix(title, []byte("VLLM::EngineCore")) && strings.HasSuffix(root, string(pod.UID)) {
			pid, _ := strconv.Atoi(filepath.Base(dir))
			p, _ := os.FindProcess(pid) // It always succeeds on Linux.
			return p
		}
	}
	t.Fatalf("%s has no process VLLM::EngineCore", pod.Name)
	return nil
}

func signalEngine(t *testing.T, pod *corev1.Pod, signal os.Signal) {
	t.Helper()
	if err := engineOf(t, pod).Signal(signal); err != nil {
		t.Fatal(err)
	}
}
