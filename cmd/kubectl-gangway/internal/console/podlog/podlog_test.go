package podlog

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/secretmask"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

var (
	running = corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}
	waiting = corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{}}
	never   = corev1.ContainerState{}
)

func exited(code int32) corev1.ContainerState {
	return corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: code}}
}

// podWith returns a Pod that downloads its weights, and whose engine is not its first container.
func podWith(name string, download, engine, lastOfEngine corev1.ContainerState) *corev1.Pod {
	return &corev1.Pod{
		Name: name,
		Spec: corev1.PodSpec{
			NodeName: "node", InitContainers: []corev1.Container{{Name: "download"}},
			Containers: []corev1.Container{{Name: "metrics"}, {Name: "engine", Command: []string{"vllm", "serve", "--api-key", "s3cr3t-1"}}},
		},
		Status: corev1.PodStatus{
			InitContainerStatuses: []corev1.ContainerStatus{{Name: "download", State: download}},
			ContainerStatuses:     []corev1.ContainerStatus{{Name: "engine", State: engine, LastTerminationState: lastOfEngine}},
		},
	}
}

func TestChoose(t *testing.T) {
	ready, pending := podWith("a-ready", exited(0), running, exited(137)), podWith("b-pending", never, never, never)
	ready.Status.ContainerStatuses[0].Ready = true
	ready.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
	pending.Spec.NodeName = ""
	downloading, crashed := podWith("c-downloading", running, waiting, never), podWith("d-crashed", exited(0), waiting, exited(1))
	job, doneJob := podWith("job", exited(0), running, never), podWith("a-done", exited(0), exited(0), never)
	job.Labels = map[string]string{weightsjob.Label: "llm"}
	doneJob.Labels, doneJob.Status.Phase = job.Labels, corev1.PodSucceeded
	all := []*corev1.Pod{doneJob, ready, pending, downloading, crashed}

	for _, tc := range []struct {
		pods []*corev1.Pod
		wish Request
		want string
	}{
		{all, Request{}, "d-crashed engine once: This run exited with code 1, and the container is waiting to"},
		{append(all[:5:5], job), Request{}, "job engine follows"},
		{all[:4], Request{}, "c-downloading download follows"},
		{all[:3], Request{}, "a-ready engine follows: The container restarted"},
		{all, Request{Pod: "a-ready", Container: "engine", IsPrevious: true}, "a-ready engine previous once: This is the previous run, which exited with code 137"},
		{all, Request{Pod: "a-ready", Container: "download", IsPrevious: true}, "a-ready download once: This run exited with code 0."},
		{all, Request{Pod: "a-ready", Container: "gone", IsPrevious: true}, "a-ready engine follows"},
		{all, Request{Pod: "b-pending"}, "b-pending download none: The Pod is not scheduled yet"},
		{all, Request{Pod: "c-downloading", Container: "engine"}, "c-downloading engine none: The container has not started yet"},
		{all[:2], Request{Pod: "../other"}, `a-ready engine follows: The model no longer has a Pod named "../other"`},
	} {
		c := Choose(tc.pods, tc.wish)
		got := c.Pod + " " + c.Container
		if c.Options().Previous {
			got += " previous"
		}
		switch {
		case !c.HasStarted:
			got += " none"
		case c.Options().Follow:
			got += " follows"
		default:
			got += " once"
		}
		got += ": " + strings.Join(c.Notes, " ")
		if !strings.HasPrefix(got, tc.want) {
			t.Errorf("%+v\n got %s\nwant %s", tc.wish, got, tc.want)
		}
	}
}

func TestTheChosenOfManyPodsIsAmongTheChoices(t *testing.T) {
	var pods []*corev1.Pod
	for i := range 1000 {
		pods = append(pods, podWith(fmt.Sprintf("llm-%03d", i), running, waiting, never))
	}
	if c := Choose(pods, Request{Pod: "llm-999"}); len(c.Pods) != maxPods+1 || c.Pods[maxPods] != "llm-999" {
		t.Errorf("got %v", c.Pods)
	}
}

func textOf(all []Line) string {
	var texts []string
	for _, line := range all {
		texts = append(texts, line.Text)
	}
	return strings.Join(texts, "\n")
}

func newFilter() secretmask.Filter { return secretmask.Of(&podWith("", never, never, never).Spec) }

func TestLinesReadAsInATerminal(t *testing.T) {
	for log, want := range map[string]string{
		"start\n\r 10%|█  |\r 50%|██ |\r100%|███|\nend\n": "start\n100%|███|\nend",
		"\r 10%\r 50%\r":                       " 50%",
		"windows\r\n\r\nlines\r\n":             "windows\n\nlines",
		"\x1b[1;36m(Engine)\x1b[0m INFO\x00\n": "(Engine) INFO",
		"\tindented \xff\n":                    "    indented \uFFFD",
		"args: {'api_key': ['s3cr3t-1']}\n":    "args: {'api_key': ['REDACTED']}",
	} {
		var l lines
		for i := range len(log) { // A stream can break anywhere.
			fmt.Fprint(&l, log[i:i+1])
		}
		if all, _ := l.read(newFilter); textOf(all) != want {
			t.Errorf("%q\n got %q\nwant %q", log, textOf(all), want)
		}
	}
}

func TestAPrivateKeyIsMaskedUpToItsEnd(t *testing.T) {
	const begin, end = "-----BEGIN RSA PRIVATE KEY-----", "-----END RSA PRIVATE KEY-----"
	for log, want := range map[string]string{
		"x\n" + begin + "\nabc\n" + end + "\ny\n": "x\nREDACTED\nREDACTED\nREDACTED\ny",
		begin + "\nabc":                                  "REDACTED\nREDACTED",
		begin + "abc" + end + "\ny\n":                    "REDACTED\ny",
		"expected " + begin + strings.Repeat("\ny", 129): "expected " + strings.Repeat("REDACTED\n", 129) + "y",
	} {
		var l lines
		for i := range len(log) {
			fmt.Fprint(&l, log[i:i+1])
		}
		if all, _ := l.read(newFilter); textOf(all) != want {
			t.Errorf("%q\n got %q\nwant %q", log, textOf(all), want)
		}
	}
}

func TestOnlyTheEndOfALogIsKept(t *testing.T) {
	for _, length := range []int{1, 1000, 10 * maxLineBytes} {
		var l lines
		for range 2 * MaxLines {
			fmt.Fprintln(&l, strings.Repeat(".", length))
		}
		fmt.Fprint(&l, "last")
		all, hasEarlier := l.read(newFilter)
		if size := len(textOf(all)); len(all) > MaxLines+1 || size > maxBytes+4*MaxLines || !hasEarlier || all[len(all)-1] != (Line{2 * MaxLines, "last"}) {
			t.Errorf("lines of %d bytes: %d lines with %d bytes are kept, up to %+v", length, len(all), size, all[len(all)-1])
		}
	}
}

// node hands out streams that a test writes to.
type node struct {
	mu      sync.Mutex
	streams []*io.PipeWriter
	refusal error
}

func (n *node) open(ctx context.Context, _ Run) (io.ReadCloser, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.refusal != nil {
		return nil, n.refusal
	}
	r, w := io.Pipe()
	context.AfterFunc(ctx, func() { w.CloseWithError(ctx.Err()) })
	n.streams = append(n.streams, w)
	return r, nil
}

func (n *node) refuse(err error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.refusal = err
}

// stream returns the latest one, and fails if that has another number.
func (n *node) stream(t *testing.T, number int) *io.PipeWriter {
	t.Helper()
	n.mu.Lock()
	defer n.mu.Unlock()
	if len(n.streams) != number {
		t.Fatalf("%d streams were opened, want %d", len(n.streams), number)
	}
	return n.streams[number-1]
}

func TestAStreamLastsAsLongAsATabShowsIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var n node
		f, pod := NewFollower(t.Context(), n.open), podWith("llm", running, waiting, never)
		// watch updates a tab for a while.
		watch := func(d time.Duration, want string, wantErr error) {
			t.Helper()
			var tail Tail
			for end := time.Now().Add(d); time.Now().Before(end); time.Sleep(700 * time.Millisecond) {
				synctest.Wait()
				tail = f.Read(t.Context(), Choose([]*corev1.Pod{pod}, Request{}))
			}
			if err := gangwaytesting.Equal(want, textOf(tail.Lines)); err != nil || !errors.Is(tail.Err, wantErr) {
				t.Fatal(err, tail.Err)
			}
		}
		watch(time.Second, "", nil)
		fmt.Fprintln(n.stream(t, 1), "one")
		watch(time.Minute, "one", nil)
		time.Sleep(time.Minute) // The tab is in the background.
		watch(time.Millisecond, "one", nil)

		lost := errors.New("the node is lost")
		n.refuse(lost)
		n.stream(t, 1).CloseWithError(lost)
		watch(time.Minute, "one", lost)
		n.refuse(nil)
		watch(2*RetryTime, "one", nil)
		fmt.Fprintln(n.stream(t, 2), "one\ntwo")
		watch(time.Second, "one\ntwo", nil)

		pod.UID = "replaced"
		watch(time.Second, "", nil)
		last := n.stream(t, 3)
		time.Sleep(2 * idleTime)
		if _, err := fmt.Fprintln(last, "unread"); err == nil || len(f.streams) > 0 || n.stream(t, 3) != last {
			t.Errorf("without a tab, %d streams remain, and a write returns %v", len(f.streams), err)
		}
	})
}
