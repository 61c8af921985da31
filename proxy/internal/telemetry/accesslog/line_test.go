package accesslog

import (
	"bytes"
	"encoding/json"
	"math/rand/v2"
	"reflect"
	"testing"
	"time"
)

func TestALineIsThatOfEncodingJSON(t *testing.T) {
	const earlier = "{}\n"
	random := rand.New(rand.NewPCG(1, 2))
	for range 500 {
		record := randomRecord(t, random)
		want := bytes.NewBufferString(earlier)
		encoder := json.NewEncoder(want)
		encoder.SetEscapeHTML(false)
		if err := encoder.Encode(record); err != nil {
			t.Fatal(err)
		}
		if got := record.AppendLine([]byte(earlier)); string(got) != want.String() {
			t.Fatalf("got  %q\nwant %q", got, want)
		}
	}
}

// randomRecord finds the fields by reflection, so that it also fills new ones.
func randomRecord(t *testing.T, random *rand.Rand) *Record {
	t.Helper()
	texts := []string{"", "/v1/models", "<a&b> ~", `a"b`, `a\b`, "a\n", "\x1f", "\x7f", "模型", "\u2028", "\xff"}
	seconds := []float64{0, 1e-9, 1e-6, 0.25, 3, 86400.000001}
	zone := time.FixedZone("", random.IntN(2)*3600)
	record := &Record{Time: time.Unix(random.Int64N(2e9), random.Int64N(1e9)).In(zone)}
	for _, field := range reflect.VisibleFields(reflect.TypeFor[Record]()) {
		switch value := reflect.ValueOf(record).Elem().FieldByIndex(field.Index); {
		case field.Anonymous, field.Name == "Time":
		case value.Kind() == reflect.String:
			value.SetString(texts[random.IntN(len(texts))])
		case value.Kind() == reflect.Bool:
			value.SetBool(random.IntN(2) == 0)
		case value.CanInt():
			value.SetInt(random.Int64N(4) * 101)
		case value.CanFloat():
			value.SetFloat(seconds[random.IntN(len(seconds))])
		default:
			t.Fatalf("the test has no values for the field %s", field.Name)
		}
	}
	return record
}
