package swapstartup

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// at returns a time in seconds after the model woke.
func at(second int) metav1.Time { return metav1.Unix(int64(1e9+second), 0) }

func podWith(created int, containers ...corev1.ContainerStatus) *state.Pod {
	return &state.Pod{Pod: &corev1.Pod{CreationTimestamp: at(created), Status: corev1.PodStatus{ContainerStatuses: containers}}}
}

// restarted returns a container that runs again after a crash.
func restarted(count int32, began, ended int) corev1.ContainerStatus {
	c := corev1.ContainerStatus{Name: "vllm", RestartCount: count, State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}}
	c.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{ExitCode: 2, Message: "wrong flag", StartedAt: at(began), FinishedAt: at(ended)}
	return c
}

func placed(pods ...*state.Pod) Observed { return Observed{IsPlaced: true, Pods: pods} }

func TestJudge(t *testing.T) {
	const crashes, noRoom = `container "vllm" terminated with exit code 2: wrong flag`, "the model is scaling up from zero, but there is no capacity for its first replica"
	const notCreated = "its Pods cannot be created: no"
	waiting := func(reason string) Observed {
		return placed(podWith(0, corev1.ContainerStatus{Name: "vllm", State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason}}}))
	}
	evicted := func(created int) Observed {
		p := podWith(created)
		p.Status.Phase, p.Status.Reason = corev1.PodFailed, "Evicted"
		return placed(p)
	}
	initializing := func(c corev1.ContainerStatus) Observed {
		p := podWith(0)
		p.Status.InitContainerStatuses = []corev1.ContainerStatus{c}
		return placed(p)
	}
	served := func(c corev1.ContainerStatus) Observed {
		p := podWith(-900, c)
		p.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodInitialized, Status: corev1.ConditionTrue}, {Type: corev1.PodReady, LastTransitionTime: at(0)}}
		return placed(p)
	}
	download := corev1.ContainerStatus{Name: initcontainer.Container, State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}}
	once, twice, ignored := placed(podWith(0, restarted(1, 1, 5))), placed(podWith(0, restarted(2, 6, 9))), podWith(0, restarted(5, 6, 9))
	ignored.Annotations = map[string]string{names.AnnotationIgnoreRestarts: "vllm"}
	alone := func(c corev1.ContainerStatus) Observed {
		return Observed{IsPlaced: true, HasAllPods: true, Pods: []*state.Pod{podWith(-900, c)}}
	}
	refused, rejected := Observed{LacksCapacity: true}, Observed{Rejection: "no"}
	for name, steps := range map[string][]struct {
		second int
		seen   Observed
		want   string
	}{
		"the second crash lasts":      {{5, once, ""}, {6, once, ""}, {9, twice, crashes}, {10, Observed{}, crashes}, {11, placed(), crashes}},
		"others take its room":        {{9, twice, crashes}, {10, Observed{FreesCapacity: true}, crashes}, {11, refused, crashes}, {21, refused, noRoom}},
		"accepted without room":       {{1, rejected, ""}, {21, rejected, notCreated}, {22, refused, noRoom}},
		"accepted with room":          {{1, rejected, ""}, {21, rejected, notCreated}, {22, placed(), ""}},
		"no plan saw the first":       {{9, twice, crashes}},
		"replicas crash together":     {{7, placed(once.Pods[0], podWith(0, restarted(1, 2, 7))), ""}},
		"a recovery in between":       {{5, once, ""}, {6, Observed{}, ""}, {9, placed(podWith(7, restarted(1, 8, 9))), crashes}},
		"an edit":                     {{9, twice, crashes}, {10, Observed{TemplateHash: "new", Pods: twice.Pods}, ""}},
		"an init container":           {{9, initializing(restarted(2, 6, 9)), crashes}},
		"an ignored container":        {{9, placed(ignored), ""}},
		"failed Pods":                 {{5, evicted(0), ""}, {6, evicted(0), ""}, {9, evicted(7), "a Pod terminated: Evicted"}},
		"one failed pull":             {{1, waiting("ErrImagePull"), ""}, {30, placed(), ""}},
		"a missing image":             {{1, waiting("ErrImagePull"), ""}, {21, waiting("ImagePullBackOff"), `the image of container "vllm" cannot be pulled`}},
		"a missing Secret":            {{1, waiting("CreateContainerConfigError"), ""}, {21, waiting("CreateContainerConfigError"), `container "vllm" cannot be started`}, {900, placed(), ""}},
		"a long download":             {{1, initializing(download), ""}, {900, initializing(download), ""}},
		"its own Pod frees room":      {{1, Observed{LacksCapacity: true, FreesCapacity: true}, ""}, {60, refused, ""}, {70, refused, noRoom}},
		"a canary that never ran":     {{5, placed(podWith(-900, restarted(8, 1, 5))), ""}, {9, placed(podWith(-900, restarted(9, 6, 9))), ""}},
		"an edit that reaches no Pod": {{5, alone(restarted(8, 1, 5)), ""}, {9, alone(restarted(9, 6, 9)), crashes}},
		"time without room": {
			{1, placed(), ""}, {2, refused, noRoom}, {900, placed(), ""}, {999, placed(), ""}, {1000, placed(), "it did not become Ready within 100 s"},
		},
		"an engine that has served": {
			{1, served(restarted(7, -500, 0)), ""},
			{5, served(restarted(8, 1, 5)), ""},
			{9, served(restarted(9, 6, 9)), crashes},
		},
	} {
		verdict := Analyze(nil, Observed{}, &facts.Clock{Now: at(0).Time})
		for _, step := range steps {
			step.seen.Deadline = 100 * time.Second
			verdict = Analyze(verdict.Record, step.seen, &facts.Clock{Now: at(step.second).Time})
			if got := verdict.Describe(metav1.Condition{}).Message; got != step.want {
				t.Errorf("%s, after %d s: got %q, want %q", name, step.second, got, step.want)
			}
		}
	}
}

func TestAStartThatBeganBeforeItsRecord(t *testing.T) {
	for _, wasDown := range []bool{true, false} {
		seen := placed(podWith(-900, restarted(8, -50, -40)))
		seen.WasDown, seen.Deadline = wasDown, time.Hour
		if got := Analyze(nil, seen, &facts.Clock{Now: at(0).Time}).Record.Failure; (got != "") != wasDown {
			t.Errorf("the model was down before: %t, and its failure is %q", wasDown, got)
		}
	}
}
