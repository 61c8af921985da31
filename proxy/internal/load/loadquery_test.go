package load

import (
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

func TestEachQuestionGetsOneSurvey(t *testing.T) {
	var counts Counts
	surveys := 0
	counts.Of("model").SetLoadQueryHandler(func(*demand.Survey) { surveys++ })
	first, second := time.Unix(1, 0), time.Unix(2, 0)
	for i, asked := range []time.Time{{}, first, first, second, {}} {
		counts.Advise(demand.Advice{"model": {LoadQueryTime: asked}})
		load, isReported := counts.Sample()["model"]
		if isReported == asked.IsZero() || isReported && !load.Survey.Answers(asked) {
			t.Errorf("report %d for the question at %v has the survey %+v", i, asked, load.Survey)
		}
	}
	if surveys != 2 {
		t.Errorf("two questions have caused %d surveys", surveys)
	}
}
