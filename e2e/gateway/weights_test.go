package gateway

import (
	"bytes"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/tidwall/gjson"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/e2e/cluster"
	"github.com/gangway-serving/gangway/e2e/gateway/node"
	"github.com/gangway-serving/gangway/e2e/internal/apiaudit"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
)

// In these tests, the Job runs Hugging Face's real client. It comes with vLLM, so their names begin with TestVLLM.

// restPeriod is how long the manager must write nothing. It is longer than the interval at which it follows a download.
const restPeriod = 15 * time.Second

func TestVLLMWeightsAreDownloadedOnce(t *testing.T) {
	eachKindWithWeights(t, 3, func(t *testing.T, m *downloadedModel) {
		hub, files := m.ns.hub, filesOf("first", 1)
		inTwoFormats := filesOf("first", 1)
		inTwoFormats["pytorch_model.bin"] = filesOf("pickled", 1)[weightsFile]
		hub.Push(hubModel, inTwoFormats)
		create(t, m.ns.gateway, m.Object)
		m.waitWeights(t, metav1.ConditionTrue, "")
		hub.Fail(hubtest.Fault{Status: http.StatusServiceUnavailable}) // Unlike a closed hub, this one counts calls.
		calls := hub.Calls(hubtest.Any)
		m.waitLoaded(t, 3, files)
		m.waitReady(t)
		m.waitAnswers(t)
		m.ns.wantAtRest(t)

		m.patch(t, "replicas: 4")
		m.waitLoaded(t, 4, files)

		remove(t, &listPods(t, m.pods...)[0])
		m.waitLoaded(t, 4, files)

		m.patch(t, "gatewayRef: {scaleToZero: {idleSeconds: 1}}")
		m.waitAsleep(t)
		m.ask(t, 1)
		m.patch(t, "gatewayRef: {scaleToZero: null}")
		m.waitLoaded(t, 4, files)

		m.ns.wantDownloads(t, 1)
		if later := hub.Calls(hubtest.Any) - calls; later != 0 {
			t.Errorf("the hub got %d calls after the download", later)
		}
	})
}

// wantAtRest fails unless the writes of the manager in the namespace come to an end.
func (ns *weightsNamespace) wantAtRest(t *testing.T) {
	t.Helper()
	var settled []string
	var since time.Time
	gangwaytesting.Eventually(t, "the manager stops writing", func(context.Context) error {
		if writes := ns.managerWrites(t); len(writes) > len(settled) {
			settled, since = writes, time.Now()
		}
		if len(settled) == 0 || time.Since(since) < restPeriod {
			return fmt.Errorf("its writes are %q", settled)
		}
		return nil
	})
}

// managerWrites returns the verb and resource of each write of the manager in the namespace, also of those that changed nothing.
func (ns *weightsNamespace) managerWrites(t *testing.T) (writes []string) {
	t.Helper()
	log, err := os.ReadFile(local.AuditLog())
	if err != nil {
		t.Fatal(err)
	}
	for line := range bytes.Lines(log) {
		if !bytes.Contains(line, []byte("/namespaces/"+ns.name+"/")) || gjson.GetBytes(line, "user.username").Str != apiaudit.Manager {
			continue
		}
		if verb := gjson.GetBytes(line, "verb").String(); !slices.Contains([]string{"get", "list", "watch"}, verb) {
			writes = append(writes, verb+" "+gjson.GetBytes(line, "objectRef.resource").String())
		}
	}
	return writes
}

// The init containers for compile caches and for adapters run in the engine's image.
func TestVLLMWeightsNeedNoShell(t *testing.T) {
	t.Parallel()
	for kind := range weightsManifests {
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			ns, files := newWeightsNamespace(t, "8Mi"), filesOf("first", 1)
			m := ns.newModel(t, kind, fakeEngineImage+node.DistrolessSuffix, 1)
			want := 1
			if m.isModelServing() { // With adapters, a VLLMService names its model by a relative path, which only the real vLLM reads.
				m.addResolver(t.TempDir())
				want++
			}
			ns.hub.Push(hubModel, files)
			create(t, m.Object)
			m.waitLoaded(t, 1, files)
			pod := listPods(t, m.pods...)[0]
			if got := len(pod.Spec.InitContainers); got != want {
				t.Errorf("the Pod has %d init containers, want %d", got, want)
			}
			if _, err := os.Stat(filepath.Join(directoryOfClaim(t, ns.claim), "caches/org--model/nodes", pod.Spec.NodeName, ".seeded")); err != nil {
				t.Errorf("the node has no caches of its own: %v", err)
			}
		})
	}
}

func TestVLLMWeightsThatFailCostNoReplica(t *testing.T) {
	eachKindWithWeights(t, 2, func(t *testing.T, m *downloadedModel) {
		hub, old, large := m.ns.hub, filesOf("old", 1), filesOf("large", 10)
		hub.Push(hubModel, old)
		hub.Push("org/gated", filesOf("gated", 1))
		hub.Gate("org/gated", "hf_ofAnotherUser")
		hub.Push("org/large", large)
		create(t, m.ns.gateway, m.Object)
		m.waitLoaded(t, 2, old)
		m.waitAnswers(t)
		servers := m.ns.gpuPods(t)

		for _, failure := range []struct{ model, reason, advice string }{
			{"org/mistyped", "ModelNotFound", "weights.model"},
			{"org/gated", "ModelGated", "HF_TOKEN"},
			{"org/large", "VolumeFull", "claim"},
		} {
			m.setModel(t, failure.model)
			m.waitFailure(t, failure.reason, failure.advice)
			gangwaytesting.Consistently(t, 2*time.Second, "the old replicas serve after "+failure.reason, func(ctx context.Context) error {
				return errors.Join(gangwaytesting.Equal(servers, m.ns.gpuPods(t)), wantReady(listPods(t, m.pods...), 2), m.chat(ctx))
			})
		}

		// Scaling and recovery go on with the weights that are there.
		m.patch(t, "replicas: 3")
		remove(t, &listPods(t, m.pods...)[0])
		m.waitLoaded(t, 3, old)

		m.ns.expandClaim(t, "32Mi")
		m.ns.retryNow(t)
		m.waitLoaded(t, 3, large)
	})
}

func TestVLLMWeightsThatFailAreRetriedEverMoreSlowly(t *testing.T) {
	eachKindWithWeights(t, 1, func(t *testing.T, m *downloadedModel) {
		begin := time.Now()
		create(t, m.Object) // The hub does not have the model.
		gangwaytesting.EventuallyWithin(t, weightsWaitLimit, "the third attempt", func(context.Context) error {
			return gangwaytesting.Equal(3, m.ns.hub.Calls(hubtest.Revision))
		})
		// The waits are 10 and 20 seconds. Each begins at a time that the API has rounded down to a second.
		if took := time.Since(begin); took < 28*time.Second {
			t.Errorf("three attempts took only %s", took)
		}
	})
}

// retryNow ends the wait after a failed download.
func (ns *weightsNamespace) retryNow(t *testing.T) {
	t.Helper()
	kubectl(t, "delete", "jobs", "--all", "--namespace="+ns.name)
}

func TestVLLMWeightsKeepTheirCommit(t *testing.T) {
	eachKindWithWeights(t, 1, func(t *testing.T, m *downloadedModel) {
		hub, first, second := m.ns.hub, filesOf("first", 1), filesOf("second", 1)
		firstCommit := hub.Push(hubModel, first)
		create(t, m.Object)
		m.waitLoaded(t, 1, first)

		secondCommit := hub.Push(hubModel, second)
		m.patch(t, "replicas: 2")
		m.waitLoaded(t, 2, first)
		if status := kubectl(t, "get", m.object, "--namespace="+m.ns.name, "--output=jsonpath={.status}"); !strings.Contains(status, firstCommit) {
			t.Errorf("the status lacks the commit %s: %s", firstCommit, status)
		}

		m.patch(t, fmt.Sprintf("weights: {revision: %q}", secondCommit))
		m.waitLoaded(t, 2, second)

		// The first revision names the branch main, which has moved.
		if m.isModelServing() {
			command(t, "bin/kubectl-gangway", "undo", m.object, "--namespace="+m.ns.name)
		} else {
			m.patch(t, "weights: {revision: null}")
		}
		m.waitLoaded(t, 2, first)
		m.ns.wantDownloads(t, 2)
	})
}

// This test stops the manager, so no other runs beside it.
func TestVLLMWeightsOfTwoModelsSurviveAKilledManager(t *testing.T) {
	ns, files := newWeightsNamespace(t, "8Mi"), filesOf("shared", 2)
	ns.hub.Push(hubModel, files)
	release := ns.hub.StallDownloads()
	var models []*downloadedModel
	for kind := range weightsManifests {
		m := ns.newModel(t, kind, fakeEngineImage, 2)
		create(t, m.Object)
		models = append(models, m)
	}
	gangwaytesting.Eventually(t, "both Jobs know the files, and one has half of the weights", func(context.Context) error {
		return errors.Join(gangwaytesting.Equal(2, ns.hub.Calls(hubtest.Revision)), gangwaytesting.Equal(1, ns.hub.StalledDownloads()))
	})

	if err := local.KillManager(syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	ns.hub.Push(hubModel, filesOf("later", 2))
	if err := local.StartManager(t.Context(), cluster.GangwayOptions{}); err != nil {
		t.Fatal(err)
	}
	for _, m := range models {
		m.patch(t, "replicas: 3") // The status of this generation shows that the new manager has seen the download.
		m.waitWeights(t, metav1.ConditionFalse, "Downloading")
	}
	if servers := ns.gpuPods(t); len(servers) > 0 {
		t.Errorf("%d Pods want GPUs during the download", len(servers))
	}

	release()
	for _, m := range models {
		m.waitLoaded(t, 3, files)
	}
	ns.wantDownloads(t, 1)
	ns.wantOneCopy(t, files)
}

// wantOneCopy checks that the volume has the weights once, and beside them only small files.
func (ns *weightsNamespace) wantOneCopy(t *testing.T, files hubtest.Files) {
	t.Helper()
	sizes, total := map[string]int{}, 0
	for name, content := range hubtest.ReadFiles(t, directoryOfClaim(t, ns.claim)) {
		sizes[name] = len(content)
		total += len(content)
	}
	if rest := total - len(files[weightsFile]); rest < 0 || rest > 4096 {
		t.Errorf("the sizes of the files on the volume are %v", sizes)
	}
}

func TestVLLMWeightsSurviveAKilledJob(t *testing.T) {
	gangwaytesting.Variant(t)
	eachKindWithWeights(t, 1, func(t *testing.T, m *downloadedModel) {
		hub, files := m.ns.hub, filesOf("first", 2)
		hub.Push(hubModel, files)
		release := hub.StallDownloads()
		create(t, m.Object)
		gangwaytesting.Eventually(t, "the Job has half of the weights", func(context.Context) error { return gangwaytesting.Equal(1, hub.StalledDownloads()) })
		if err := nodes.Kill(&m.ns.jobPods(t)[0]); err != nil {
			t.Fatal(err)
		}
		release()
		m.waitLoaded(t, 1, files)
		m.ns.wantOneCopy(t, files)
	})
}

func TestVLLMWeightsWaitForARateLimit(t *testing.T) {
	gangwaytesting.Variant(t)
	eachKindWithWeights(t, 1, func(t *testing.T, m *downloadedModel) {
		hub, files := m.ns.hub, filesOf("first", 1)
		hub.Push(hubModel, files)
		hub.Fail(hubtest.Fault{Status: http.StatusTooManyRequests, RetryAfter: 60})
		create(t, m.Object)
		m.waitFailure(t, "RateLimited", "429")
		calls := hub.Calls(hubtest.Any)
		gangwaytesting.Consistently(t, 40*time.Second, "the hub is left alone", func(context.Context) error {
			return gangwaytesting.Equal(calls, hub.Calls(hubtest.Any))
		})
		hub.Recover()
		m.waitLoaded(t, 1, files)
	})
}

func TestVLLMWeightsWaitForTheirClaimAndSecret(t *testing.T) {
	gangwaytesting.Variant(t)
	eachKindWithWeights(t, 1, func(t *testing.T, m *downloadedModel) {
		files := filesOf("first", 1)
		m.ns.hub.Push(hubModel, files)
		kubectl(t, "delete", "pvc/models", "secret/hub", "--namespace="+m.ns.name)
		create(t, m.Object)
		m.waitFailure(t, "ClaimNotFound", `"models"`)

		create(t, sharedClaim(m.ns.name, "8Mi"))
		m.waitFailure(t, "JobCannotStart", `"hub"`)

		create(t, &corev1.Secret{Namespace: m.ns.name, Name: "hub", Data: m.ns.secret.Data})
		m.waitLoaded(t, 1, files)
	})
}

func TestVLLMWeightsHideTheToken(t *testing.T) {
	const token = "aTokenThatLooksLikeAnyOtherWord"
	eachKindWithWeights(t, 1, func(t *testing.T, m *downloadedModel) {
		hub, files := m.ns.hub, filesOf("private", 1)
		hub.Push(hubModel, files)
		hub.MakePrivate(hubModel, token)
		hub.Fail(hubtest.Fault{Status: http.StatusForbidden, Message: "The token " + token + " awaits approval"})
		m.ns.setToken(t, token)
		create(t, m.Object)
		m.waitFailure(t, "AccessDenied", "awaits approval")
		m.wantHidden(t, token, "awaits approval")

		hub.Recover()
		m.ns.retryNow(t)
		m.waitLoaded(t, 1, files)
		m.wantHidden(t, token, "Loaded "+weightsFile)
	})
}

// wantHidden checks that a secret is in no object, Event, log, bundle or file of the volume. As a control, the logs and the
// bundle must have another text.
func (m *downloadedModel) wantHidden(t *testing.T, secret, control string) {
	t.Helper()
	places := map[string]string{
		"the objects": kubectl(t, "get", "ms,vllm,controllerrevisions,deployments,jobs,pods,events", "--output=json", "--namespace="+m.ns.name),
		"the volume":  fmt.Sprintf("%s", hubtest.ReadFiles(t, directoryOfClaim(t, m.ns.claim))),
		"the logs":    fmt.Sprintf("%s", hubtest.ReadFiles(t, filepath.Join(local.Dir(), "logs"))),
		"the bundle":  m.bundle(t),
	}
	for place, text := range places {
		if strings.Contains(text, secret) || strings.Contains(text, base64.StdEncoding.EncodeToString([]byte(secret))) {
			t.Errorf("the token is in %s", place)
		}
	}
	for _, place := range []string{"the logs", "the bundle"} {
		if !strings.Contains(places[place], control) {
			t.Errorf("%q is not in %s", control, place)
		}
	}
}

// bundle returns the uncompressed archive of kubectl gangway debug.
func (m *downloadedModel) bundle(t *testing.T) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "bundle.tar.gz")
	command(t, "bin/kubectl-gangway", "debug", m.object, "--namespace="+m.ns.name, "--file="+path)
	archive, err := exec.CommandContext(t.Context(), "gzip", "--decompress", "--stdout", path).Output()
	if err != nil {
		t.Fatal(err)
	}
	return string(archive)
}

func TestVLLMWeightsAreServedWhileTheHubIsDown(t *testing.T) {
	t.Parallel()
	for kind := range weightsManifests {
		t.Run(kind, func(t *testing.T) {
			if kind == "ModelServing" {
				gangwaytesting.Variant(t)
			}
			m := newWeightsNamespace(t, "64Mi").withRandomModel(t, kind, 1)
			create(t, m.ns.gateway, m.Object)
			m.waitWeights(t, metav1.ConditionTrue, "")
			m.ns.hub.Close()
			m.waitAnswers(t)
			engineOf(t, &listPods(t, m.pods...)[0]) // A fake has no such process.
			m.ns.wantDownloads(t, 1)
		})
	}
}
