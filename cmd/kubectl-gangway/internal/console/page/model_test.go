package page

import (
	"errors"
	"html"
	"regexp"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/modellist"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/podlog"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/fixture"
	"github.com/gangway-serving/gangway/plan/explain"
)

func TestAModelSaysWhatItIsAndHasALog(t *testing.T) {
	s := newScene(t)
	v := s.model("deepseek-v3")
	v.Log.Choice = podlog.Choose(v.Inspection.PodsWithLogs, podlog.Request{Pod: "deepseek-v3-0-decode-0-1"})
	v.Log.Tail = podlog.Tail{Lines: []podlog.Line{{Text: "<b>loading"}}, HasEarlier: true}
	s.wantText(t, v.View(s.frame), `To see earlier lines, run: kubectl logs deepseek-v3-0-decode-0-1 -c \S+ -n \S+ &lt;b&gt;loading`,
		"Configuration after the rollout Role prefill 2 Pods in each ServingGroup .* Image registry.example/llm:2 GPUs 4 nvidia.com/gpu per Pod .*Workers of role decode 3 Pods")

	v.Log.Tail = podlog.Tail{Err: apierrors.NewForbidden(corev1.Resource("pods"), v.Log.Pod, errors.New("no"))}
	s.wantText(t, v.View(s.frame), "You do not have permission to read this log. You need get access to pods/log in namespace "+v.Namespace)
}

func TestEventsThatBeginAlikeStayWhole(t *testing.T) {
	v := modelValues{Events: make([]event, 2)}
	const short, long = "Started container gangway-weights", "Started container gangway-weights-2"
	v.Events[0].Message, v.Events[1].Message = short, long
	v.dropRepeats(explain.Answer{})
	if v.Events[0].Message != short || v.Events[1].Message != long {
		t.Errorf("the Events became %+v", v.Events)
	}
}

// sentences matches the parts of a view that have sentences about the model.
var sentences = regexp.MustCompile(`(?s)<section class="card[^>]*data-key="(why|events|weights)">.*?</section>|<p class="rollout".*?</p>|<tr class="reason">.*?</tr>`)

func TestNoCauseStandsTwice(t *testing.T) {
	const noRoom = "0/4 nodes are available: 1 node(s) had untolerated taint(s), 3 Insufficient nvidia.com/gpu."
	findNoRoom := func(f *fixture.Fixture) {
		for _, pod := range f.Pods {
			if pod.Spec.NodeName == "" {
				f.Pod(pod.Name).Unschedulable(f.Now, noRoom)
				f.AddEvent(pod, "Pod", "", "FailedScheduling", noRoom)
			}
		}
	}
	for name, tc := range map[string]struct {
		cause  string
		change func(*fixture.Fixture)
	}{
		"a gang that waits": {"nvidia.com/gpu", func(f *fixture.Fixture) {
			f.Reconcile()
			f.Reconcile()
			findNoRoom(f)
		}},
		"a stalled rollout that waits": {"nvidia.com/gpu", func(f *fixture.Fixture) {
			f.Converge().SetImage("registry.example/llm:2")
			for range 4 {
				f.Reconcile()
			}
			findNoRoom(f)
		}},
		"a wrong image": {"there is no image of that name", func(f *fixture.Fixture) {
			f.Converge().Pod("llm-0-decode-0-0").Starting(f.Now).Waiting("ImagePullBackOff", "there is no image of that name")
		}},
		"a missing claim": {`"models"`, func(f *fixture.Fixture) {
			f.ModelServing.Spec.Weights = &workloadv1alpha1.WeightsSpec{Model: "Qwen/Qwen3-8B", ClaimName: "models"}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			f := fixture.New(t, disaggregated("llm", 1))
			tc.change(f)
			for range 2 {
				f.Reconcile()
				f.Now = f.Now.Add(time.Hour)
			}
			s := &scene{inspections: map[string]modellist.Inspection{}, frame: Frame{Kubectl: kubectl, Now: f.Now}}
			s.add(t, f)
			for _, v := range []View{s.models().View(s.frame), s.model("llm").View(s.frame)} {
				text := strings.Join(sentences.FindAllString(s.html(t, v), -1), " ")
				text = html.UnescapeString(strings.Join(strings.Fields(tags.ReplaceAllString(text, " ")), " "))
				if err := gangwaytesting.SaysNothingTwice(text); err != nil {
					t.Error(err)
				}
				if v.template == "model.html" && !strings.Contains(text, tc.cause) {
					t.Errorf("%q lacks the cause", text)
				}
			}
		})
	}
}

func TestOnlyAWholeSentenceIsAQuote(t *testing.T) {
	for text, want := range map[string]string{
		"failed: exit code 1":        "failed: …",
		"exit code 1; it restarts":   "…; it restarts",
		"failed: exit code 137":      "failed: exit code 137",
		"no exit code 1: it is fine": "no exit code 1: it is fine",
	} {
		if got := withoutQuotes(text, []string{"exit code 1"}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
