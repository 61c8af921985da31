package health

import (
	"net/http"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

// leave ends a ModelAttempt without a response, after some time.
func leave(v ModelAttempt, after time.Duration) {
	time.Sleep(after)
	v.NoteNoResponse()
	v.EndProbe()
}

func TestAFrozenModelGetsOneProbeAtATime(t *testing.T) {
	withModel(t, 1, func(m *model) {
		defer time.Sleep(time.Minute) // The examinations end before the clock stops.
		patient := ask(m, "0")
		giveUp(ask(m, "0"), time.Second)
		for _, pause := range []time.Duration{10 * time.Second, 20 * time.Second, 30 * time.Second, 30 * time.Second} {
			time.Sleep(pause - time.Millisecond)
			if !m.IsDown() || m.Ejected() != 0 {
				t.Fatalf("within %v, the model is down: %t, and %d servers are ejected", pause, m.IsDown(), m.Ejected())
			}
			time.Sleep(time.Millisecond)
			probe, _ := m.Admit("")
			_, admitsSecond := m.Admit("")
			if !probe.IsProbe || admitsSecond {
				t.Fatalf("after %v, there is a probe: %t, and a second request: %t", pause, probe.IsProbe, admitsSecond)
			}
			leave(probe, 10*time.Second)
		}
		rejected := ask(m, "0")
		rejected.Responded(&http.Response{StatusCode: http.StatusBadRequest})
		rejected.Succeeded()
		if !m.IsDown() {
			t.Error("an answer of the API server has ended the outage")
		}
		patient.Worked()
		if m.IsDown() {
			t.Error("a token has not ended the outage")
		}
	})
}

func TestClientsThatGiveUpInAQueueShowAFrozenModel(t *testing.T) {
	for name, tc := range map[string]struct {
		busy       []string
		patience   time.Duration
		clients    int
		answerTime time.Duration
		isDown     bool
	}{
		"all servers owe an answer":   {[]string{"0", "1"}, 10 * time.Second, 3, time.Second, true},
		"one server is only idle":     {[]string{"0"}, 10 * time.Second, 3, time.Second, false},
		"the clients are impatient":   {[]string{"0", "1"}, 2 * time.Second, 10, time.Second, false},
		"few clients have left":       {[]string{"0", "1"}, 10 * time.Second, 2, time.Second, false},
		"long answers hold the slots": {[]string{"0", "1"}, 10 * time.Second, 5, time.Minute, false},
	} {
		withModel(t, 2, func(m *model) {
			defer time.Sleep(time.Minute) // The examinations end before the clock stops.
			m.latencies.add(waitKind{awaits: wholeResponse}, tc.answerTime)
			for _, address := range tc.busy {
				ask(m, address)
			}
			for range tc.clients {
				v, _ := m.Admit("")
				leave(v, tc.patience)
			}
			if m.IsDown() != tc.isDown || m.HasOutage(ForSomeClients) != tc.isDown {
				t.Errorf("%s: the model is down: %t", name, m.IsDown())
			}
		})
	}
}

func TestAnImpatientClientTakesNoHealthyModelDown(t *testing.T) {
	withModel(t, 1, func(m *model) {
		m.lineOf(m.members[0].Server).answer = func(*http.Request) (int, string) {
			return http.StatusOK, `{"data":[{"id":"llm"}],"choices":[{"text":"a"}]}`
		}
		m.Admit("")
		giveUp(ask(m, "0"), time.Minute)
		synctest.Wait()
		if m.IsDown() {
			t.Error("the model is down, although its engine gives a token")
		}
	})
}

func TestAModelWhoseAnswersAllStallIsDownForTheirClient(t *testing.T) {
	withModel(t, 1, func(m *model) {
		for range m.config.Outliers.Failures {
			c := ask(m, "0")
			c.Worked()
			time.Sleep(time.Second)
			c.Stalled()
			c.End()
		}
		next := ask(m, "0")
		next.Worked()
		_, admitsSameClient := m.Admit(next.client)
		_, admitsOtherClient := m.Admit("other")
		if admitsSameClient || !admitsOtherClient || m.IsDown() {
			t.Errorf("after a first token, the model admits the same client: %t, and another: %t", admitsSameClient, admitsOtherClient)
		}
		next.Succeeded()
		if m.HasOutage(ForSomeClients) {
			t.Error("a whole answer has not ended the outage")
		}
	})
}

func TestAQueueWaitsForTheExaminationOfASilentModel(t *testing.T) {
	withModel(t, 1, func(m *model) {
		m.Admit("")
		giveUp(ask(m, "0"), time.Minute)
		time.Sleep(MinWatchPeriod - time.Second)
		during := m.HasOutage(Confirmed)
		time.Sleep(2 * time.Second)
		if after := m.HasOutage(Confirmed); during || !after {
			t.Errorf("the model is surely down during the examination: %t, and after it: %t", during, after)
		}
	})
}

func TestADrainingServerDoesNotDecideAboutAnOutage(t *testing.T) {
	for name, tc := range map[string]struct {
		draining []int
		isDown   bool
	}{
		"no server drains":          {nil, false},
		"the healthy server drains": {[]int{1}, true},
		"the failing server drains": {[]int{0}, false},
		"both servers drain":        {[]int{0, 1}, false},
	} {
		withModel(t, 2, func(m *model) {
			config := m.config
			config.Servers = slices.Clone(config.Servers)
			for _, i := range tc.draining {
				config.Servers[i].Draining = true
			}
			m.Configure(config)
			m.members[0].keptWith = Lost
			if got := m.HasOutage(Confirmed); got != tc.isDown {
				t.Errorf("%s: HasOutage is %t", name, got)
			}
		})
	}
}
