package fleet

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/internal/wire/revisionerrors"
)

func threeContradictions(comparison, client string) demand.Report {
	return demand.Report{service: {Evidence: &revisionerrors.Evidence{
		Comparison: comparison, New: revisionerrors.Counts{Requests: 4, Contradictions: 3}, Old: revisionerrors.Counts{Requests: 20},
		Statuses: []int32{500}, Clients: []string{client},
	}}}
}

func TestTheEvidenceOfAllDataPlanesAddsUpToOneVerdict(t *testing.T) {
	run(t, func(b *bed) {
		b.queue, b.versions = balancing.Queue{}, &balancing.Versions{Comparison: "second"}
		b.publish()
		b.start("foreign", "stranger")
		b.start("llm", "silent")
		b.write("silent", "replica", "{}")
		b.report("llm", "a", threeContradictions("second", "alice"))
		b.report("llm", "b", threeContradictions("first", "bob"))
		b.report("foreign", "stranger", threeContradictions("second", "eve"))
		b.expect("with too little evidence", &podreport.Report{}, b.servers())

		b.report("llm", "b", threeContradictions("second", "bob"))
		want := &podreport.Failure{Comparison: "second", Evidence: workloadv1alpha1.RevisionFailure{
			Time: metav1.Now(), Requests: 8, Contradictions: 6, Statuses: []int32{500}, Clients: []string{"alice", "bob"},
		}}
		b.expect("with enough evidence", want, b.servers().Failure)
		b.report("llm", "b", nil)
		b.expect("after the restart of a data plane", want, b.servers().Failure)

		b.versions = &balancing.Versions{}
		b.publish()
		b.expect("when the manager has the verdict", &podreport.Report{}, b.servers())
	})
}

func TestAVerdictNamesTheSuspectPod(t *testing.T) {
	for address, want := range map[string]string{"10.0.0.2:8000": "qwen-1/qwen-1-uid", "10.9.9.9:8000": ""} {
		run(t, func(b *bed) {
			b.queue, b.versions = balancing.Queue{}, &balancing.Versions{Comparison: "second"}
			b.publish()
			for _, plane := range []string{"a", "b"} {
				report := threeContradictions("second", plane)
				report[service].Evidence.Servers = []revisionerrors.Server{
					{Address: address, Requests: 3, Contradictions: 3},
					{Address: "10.0.0.1:8000", Requests: 2},
				}
				b.report("llm", plane, report)
			}
			b.expect(address, []podreport.Suspect{{Pod: want, Requests: 6, NewPodFailures: 6}}, b.servers().Failure.Suspects)
		})
	}
}
