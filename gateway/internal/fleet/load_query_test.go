package fleet

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
)

func TestASurveyIsReportedOnceAndOnlyOnRequest(t *testing.T) {
	type states = map[string]demand.ServerState
	run(t, func(b *bed) {
		asked := time.Now()
		answer := func(plane string, asked time.Time, all states) {
			b.report("llm", plane, demand.Report{service: {Survey: &demand.Survey{Asked: asked, Servers: all}}})
		}
		ms := &workloadv1alpha1.ModelServing{Namespace: "ai", Name: "qwen"}
		ms.Status.Conditions = []metav1.Condition{{Type: podreport.ConditionScaleDownPending, LastTransitionTime: metav1.NewTime(asked)}}
		b.servings, b.queue = append(b.servings, ms), balancing.Queue{}
		b.publish()
		b.expect("question", asked, b.report("llm", "a", nil)[service].LoadQueryTime)

		b.start("llm", "disconnected")
		b.write("disconnected", "", "{}")
		answer("a", asked, states{"10.0.0.1:8000": {Work: 2, Unresponsive: true}, "10.9.9.9:8000": {Work: 1}})
		answer("b", asked.Add(-time.Minute), nil)
		b.expect("while b answers an earlier question", &podreport.Report{}, b.servers())

		want := &demand.Survey{Asked: asked, Servers: states{podreport.Key(b.pods[0]): {Work: 5, Unresponsive: true}}}
		answer("b", asked, states{"10.0.0.1:8000": {Work: 3}})
		b.expect("sum", want, b.servers().LoadQueryResult)
		answer("b", asked, nil)
		b.expect("after b has restarted", want, b.servers().LoadQueryResult)

		b.servings = nil
		b.publish()
		b.expect("after the question", &podreport.Report{}, b.servers())
		b.expect("advice", demand.Advice{}, b.report("llm", "a", nil))
	})
}
