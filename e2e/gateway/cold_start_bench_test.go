package gateway

import (
	"bufio"
	"context"
	"fmt"
	"maps"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"text/tabwriter"
	"time"

	"github.com/tidwall/gjson"
	"golang.org/x/sync/errgroup"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	"github.com/gangway-serving/gangway/e2e/gateway/node"
	"github.com/gangway-serving/gangway/e2e/internal/realengine"
)

// BenchmarkWakeToFirstToken measures the time from a request to its first token for a model that is scaled to zero, with the
// real vLLM and weights on the node. Each iteration is a round that measures the last release and this checkout.
func BenchmarkWakeToFirstToken(b *testing.B) {
	use(gangway)
	images := lastLine(command(b, "e2e/vllm/images.sh"))
	commit := lastRelease(b)
	checkout := gangwayBuild{name: "checkout", image: "gangway:dev"}
	builds := []gangwayBuild{{commit, lastReleaseManager(b), lastReleaseImage(b, "gangway-gateway", "gangway-proxy")}, checkout}

	results := map[string][]coldStart{}
	for b.Loop() {
		for _, build := range builds {
			build.install(b)
			for _, image := range []string{"source", "bytecode"} {
				m := newColdModel(b, filepath.Join(images, image))
				for _, start := range []string{"first", "repeated"} {
					name, result := image+"\t"+start+"\t"+build.name, m.timeColdStart(b)
					results[name] = append(results[name], result)
				}
				remove(b, m.Object)
				remove(b, m.ns.gateway)
			}
		}
		slices.Reverse(builds)
	}
	checkout.install(b)
	reportColdStarts(b, results, commit, checkout.name)
}

// gangwayBuild is a version of the manager, the control plane and the proxy.
type gangwayBuild struct {
	name    string
	manager cluster.GangwayOptions
	// image is the control plane's image, which the proxy Pods also use.
	image string
}

func (g gangwayBuild) install(b *testing.B) {
	b.Helper()
	if err := local.UpdateGangway(b.Context(), g.manager); err != nil {
		b.Fatal(err)
	}
	kubectl(b, "set", "image", "--namespace="+controlPlane.Namespace, "deployment/"+controlPlane.Name, "*="+g.image)
	awaitRollout(b, &appsv1.Deployment{Namespace: controlPlane.Namespace, Name: controlPlane.Name})
}

// newColdModel returns a model that is scaled to zero. Its node has the weights, but vLLM has never run there.
func newColdModel(b *testing.B, imageDirectory string) *downloadedModel {
	b.Helper()
	m := newWeightsNamespace(b, "8Mi").withRandomModel(b, "ModelServing", 1)
	ms := m.Object.(*workloadv1alpha1.ModelServing)
	ms.Spec.Weights.ClaimName, ms.Spec.Weights.HostPath = "", onNode
	ms.Spec.GatewayRef.ScaleToZero = &workloadv1alpha1.ScaleToZero{IdleSeconds: 1}
	template := &ms.Spec.Template.Roles[0].EntryTemplate
	// A mock engine triggers the download. Its PYTHONPYCACHEPREFIX is empty, so it does not fill the bytecode cache.
	template.Spec.Containers[0].Image = fakeEngineImage
	template.Spec.Containers[0].Env = []corev1.EnvVar{{Name: "PYTHONPYCACHEPREFIX"}}
	template.Spec.NodeSelector = map[string]string{corev1.LabelHostname: cluster.NodeName(0)}
	create(b, m.ns.gateway, ms)
	m.waitAnswers(b)
	m.waitAsleep(b)

	edit(b, ms, func(ms *workloadv1alpha1.ModelServing) {
		template := &ms.Spec.Template.Roles[0].EntryTemplate
		template.Spec.Containers[0].Image, template.Spec.Containers[0].Env = realengine.VLLM.Image, nil
		template.Metadata = &workloadv1alpha1.PodMetadata{
			Annotations: map[string]string{node.ImageAnnotation: imageDirectory, node.KubeletProbesAnnotation: "true"},
		}
	})
	m.waitAsleep(b)
	m.client.Timeout = engineWaitLimit
	return m
}

// coldStart records the time from the request to each step.
type coldStart struct {
	created, running, listens, probed, ready, firstToken time.Duration
	// period is the startup probe's period.
	period time.Duration
}

// expected returns the time to the first token with the average wait for the startup probe, which is half a period. The
// actual wait is a matter of luck, because it depends on when the engine finishes between two probes.
func (s coldStart) expected() time.Duration {
	return s.firstToken - (s.probed - s.listens) + s.period/2
}

// timeColdStart sends one request, and waits until the model has scaled to zero again.
func (m *downloadedModel) timeColdStart(b *testing.B) (s coldStart) {
	b.Helper()
	ctx, cancel := context.WithTimeout(b.Context(), engineWaitLimit)
	defer cancel()
	group, ctx := errgroup.WithContext(ctx)
	pods, err := k8s.Watch(ctx, &corev1.PodList{}, m.pods...)
	if err != nil {
		b.Fatal(err)
	}
	begin := time.Now()
	group.Go(func() error {
		return s.followPod(pods, begin, func(address string) {
			group.Go(func() error {
				err := awaitListener(ctx, address)
				s.listens = time.Since(begin)
				return err
			})
		})
	})
	group.Go(func() (err error) {
		s.firstToken, err = m.timeFirstToken(ctx, begin)
		return err
	})
	if err := group.Wait(); err != nil {
		b.Fatal(err)
	}
	m.waitAsleep(b)
	return s
}

// followPod records the steps of a Pod until it is Ready. It calls running with the engine's address when the container starts.
func (s *coldStart) followPod(pods watch.Interface, begin time.Time, running func(address string)) error {
	record := func(step *time.Duration, isReached bool) (isNew bool) {
		if isNew = isReached && *step == 0; isNew {
			*step = time.Since(begin)
		}
		return isNew
	}
	for event := range pods.ResultChan() {
		p, isPod := event.Object.(*corev1.Pod)
		if !isPod {
			break
		}
		record(&s.created, true)
		if len(p.Status.ContainerStatuses) == 0 {
			continue
		}
		spec, status := p.Spec.Containers[0], p.Status.ContainerStatuses[0]
		if status.RestartCount > 0 || spec.Image != realengine.VLLM.Image {
			return fmt.Errorf("the Pod has restarted or does not run vLLM: %+v", status)
		}
		if record(&s.running, status.State.Running != nil) {
			running(net.JoinHostPort(p.Status.PodIP, spec.StartupProbe.HTTPGet.Port.String()))
		}
		record(&s.probed, ptr.Deref(status.Started, false))
		if record(&s.ready, isReady(*p)) {
			s.period = time.Duration(spec.StartupProbe.PeriodSeconds) * time.Second
			return nil
		}
	}
	return fmt.Errorf("the watch ended before the Pod was Ready, with the steps %v, %v and %v", s.created, s.running, s.probed)
}

func awaitListener(ctx context.Context, address string) error {
	return wait.PollUntilContextCancel(ctx, 25*time.Millisecond, true, func(ctx context.Context) (bool, error) {
		conn, err := (&net.Dialer{Timeout: 250 * time.Millisecond}).DialContext(ctx, "tcp", address)
		return err == nil && conn.Close() == nil, nil
	})
}

func (m *downloadedModel) timeFirstToken(ctx context.Context, begin time.Time) (time.Duration, error) {
	body := fmt.Sprintf(`{"model":%q,"stream":true,"max_tokens":8,"messages":[{"role":"user","content":"hello"}]}`, m.GetName())
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, hostURL(hostOf(m.ns.name, m.GetName()))+chatPath, strings.NewReader(body))
	if err != nil {
		return 0, err
	}
	request.Header.Set("Content-Type", "application/json")
	response, err := m.client.Do(request)
	if err != nil {
		return 0, err
	}
	defer response.Body.Close()
	for lines := bufio.NewScanner(response.Body); lines.Scan(); {
		if gjson.Get(strings.TrimPrefix(lines.Text(), "data: "), "choices.0.delta.content").String() != "" {
			return time.Since(begin), nil
		}
	}
	return 0, fmt.Errorf("the response with status %d has no token", response.StatusCode)
}

// reportColdStarts prints the mean duration of each step, and reports the ratio of the expected totals.
func reportColdStarts(b *testing.B, results map[string][]coldStart, release, checkout string) {
	b.Helper()
	table := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "\nimage\tstart\tbuild\tPod created\tcontainer started\tengine listens\tPod Ready\tfirst token\ttotal\twith average probe wait\tin each round")
	for _, name := range slices.Sorted(maps.Keys(results)) {
		var sums [7]time.Duration
		var rounds []time.Duration
		for _, s := range results[name] {
			steps := [...]time.Duration{
				s.created, s.running - s.created, s.listens - s.running, s.ready - s.listens, s.firstToken - s.ready, s.firstToken, s.expected(),
			}
			for i, step := range steps {
				sums[i] += step
			}
			rounds = append(rounds, s.expected().Round(100*time.Millisecond))
		}
		fmt.Fprint(table, name)
		for _, sum := range sums {
			fmt.Fprintf(table, "\t%.2f s", sum.Seconds()/float64(len(rounds)))
		}
		fmt.Fprintf(table, "\t%v\n", rounds)

		if scenario, isCheckout := strings.CutSuffix(name, "\t"+checkout); isCheckout {
			var before time.Duration
			for _, s := range results[scenario+"\t"+release] {
				before += s.expected()
			}
			b.ReportMetric(sums[len(sums)-1].Seconds()/before.Seconds(), strings.ReplaceAll(scenario, "\t", "-")+"/release")
		}
	}
	if err := table.Flush(); err != nil {
		b.Error(err)
	}
	b.ReportMetric(0, "ns/op")
}
