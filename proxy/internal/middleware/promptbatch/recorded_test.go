package promptbatch

import (
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/tidwall/gjson"
	"github.com/tidwall/sjson"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/testing/enginerecordings"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
)

// Each recorded list is asked for twice in one request. Its two parts then are what the engine has really answered.
func TestTheRecordedAnswersOfEnginesAreJoined(t *testing.T) {
	for _, e := range []enginerecordings.Engine{enginerecordings.VLLM, enginerecordings.SGLang, enginerecordings.LlamaCpp} {
		var calls []enginerecordings.Call
		if err := e.Read(enginerecordings.Generation, &calls); err != nil {
			t.Fatal(err)
		}
		lists := 0
		for _, c := range calls {
			o := inference.Of(http.MethodPost, c.Path)
			if p, err := payload.Scan([]byte(c.Request), ""); err == nil && o.CanSplit(p) {
				lists++
				t.Run(string(e)+c.Path, func(t *testing.T) { expectJoinedTwice(t, e, c, &o, p) })
			}
		}
		if lists == 0 {
			t.Errorf("no recording of %s has a list", e)
		}
	}
}

func expectJoinedTwice(t *testing.T, e enginerecordings.Engine, c enginerecordings.Call, o *inference.Operation, p *payload.Request) {
	field, _ := o.BatchField(p)
	list, sequences := p.Raw(field), o.Sequences(p)
	twice := p.With(payload.Edit{Field: field, Value: slices.Concat(list[:len(list)-1], []byte(","), list[1:])})
	for _, limit := range o.Limits { // Only a list of short answers has parts with several prompts.
		one := "1"
		if limit.Inner != "" {
			one, _ = sjson.Set(string(twice.Raw(limit.Field)), limit.Inner, 1)
		}
		twice = twice.With(payload.Edit{Field: limit.Field, Value: []byte(one)})
	}
	b := &bed{room: queue.Capacity{Most: int(sequences), Free: int(sequences)}, script: []string{c.Response.Body}}
	_, got, err := b.ask(t, c.Path, string(twice.Data))
	if err != nil || len(b.sent) != 2 || strings.Count(got, doneData) != strings.Count(c.Response.Body, doneData) {
		t.Fatalf("after %d parts, got %s with the error %v", len(b.sent), got, err)
	}
	want := numbers(c.Response.Body, "index")
	for _, index := range slices.Clone(want) {
		want = append(want, index+sequences)
	}
	if indexes := numbers(got, "index"); !slices.Equal(indexes, want) {
		t.Errorf("the indexes are %d, want %d", indexes, want)
	}
	reportsOnlyFirst := e == enginerecordings.LlamaCpp && !p.Bool(payload.Stream)
	once, joined := sum(numbers(c.Response.Body, "completion_tokens")), sum(numbers(got, "completion_tokens"))
	if joined != 2*once && !reportsOnlyFirst {
		t.Errorf("%d tokens are reported for twice %d", joined, once)
	}
}

// numbers returns the values of all members with a name.
func numbers(text, name string) (all []int64) {
	for _, match := range regexp.MustCompile(`"`+name+`":(\d+)`).FindAllStringSubmatch(text, -1) {
		all = append(all, gjson.Parse(match[1]).Int())
	}
	return all
}

func sum(numbers []int64) (total int64) {
	for _, n := range numbers {
		total += n
	}
	return total
}
