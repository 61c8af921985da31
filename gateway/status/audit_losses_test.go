package status

import (
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
)

func TestALossIsReportedForAWeekByAnyLeader(t *testing.T) {
	start, reports := time.Now().Truncate(time.Second), map[string]auditlog.State{"a": {Enabled: true, Holding: true}}
	first := &auditHistory{}
	first.update(reports, sets.New("a").Has, start)
	// The Pod and its Lease are deleted while there is no leader.
	second := restoreAuditHistory(nil, first.holders())
	if second.update(nil, sets.New[string]().Has, start); second.loss == nil || second.holders() != "" {
		t.Fatalf("the second leader has %+v", second)
	}

	h := restoreAuditHistory([]metav1.Condition{*second.loss}, "")
	now := start
	for _, want := range []struct {
		age               time.Duration
		isRecent, isShown bool
	}{{0, true, true}, {recentLoss, false, true}, {lossRetention, false, false}} {
		h.update(reports, sets.New[string]().Has, now) // The Lease is still there.
		if now.Sub(start) != want.age || (h.recentStop(now) != "") != want.isRecent || (h.loss != nil) != want.isShown {
			t.Errorf("after %v, the condition is %v, want %+v", now.Sub(start), h.loss, want)
		}
		now = now.Add(h.nextChange(now))
	}
}

func TestProblemsOfTheAuditLogHaveAMetric(t *testing.T) {
	gateway, h := types.NamespacedName{Namespace: "metric", Name: "llm"}, &auditHistory{}
	a := auditLog{isWanted: true, recentStop: "stopped", pods: []auditedPod{{name: "old"}, {"new", auditlog.State{Enabled: true, SwitchFailure: auditlog.Refused}}}}
	h.publish(gateway, a.reasons())
	for _, reason := range []string{conditions.ReasonNotRecording, conditions.ReasonNewSettingsFail, conditions.ReasonPodStopped} {
		if got := testutil.ToFloat64(auditProblems.WithLabelValues("metric/llm", reason)); got != 1 {
			t.Errorf("%s is %v", reason, got)
		}
	}
	if h.publish(gateway, nil); auditProblems.DeletePartialMatch(map[string]string{"gateway": "metric/llm"}) != 0 {
		t.Error("a series has outlasted its problem")
	}
}
