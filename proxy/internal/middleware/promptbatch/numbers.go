package promptbatch

import (
	"bytes"
	"encoding/json"

	"github.com/tidwall/gjson"
	"github.com/tidwall/sjson"

	"github.com/gangway-serving/gangway/internal/pythonjson"
)

// indexes renumbers the completions of all parts of a prompt list into one sequence, because an engine numbers each
// part's completions from 0.
//
// A request does not always say how many completions each prompt gets. So a part that is merged in list order starts
// after the highest index seen so far.
type indexes struct{ first, next int64 }

func (x *indexes) beginPart(prompts int64) {
	x.first = x.next
	x.next += prompts
}

// shift returns data with the index at the JSON path converted from a position in the part to a position in the whole
// response. It returns data unchanged if there is no number at the path.
func (x *indexes) shift(data []byte, path string) []byte {
	inPart := gjson.GetBytes(data, path)
	if inPart.Type != gjson.Number {
		return data
	}
	index := x.first + inPart.Int()
	x.next = max(x.next, index+1)
	shifted, _ := sjson.SetBytes(data, path, index) // The path exists, so this cannot fail.
	return shifted
}

// usageSum adds up the usage objects of the parts. It sums every numeric field, so that it does not need to know which
// details each engine reports.
type usageSum map[string]any

// notANumber stands in for a sum that includes a non-finite count, because encoding/json cannot encode NaN. The other
// parts' counts must not pass for the total.
const notANumber = "NaN"

// add adds a usage object, whose non-finite numbers must be masked.
func (sum *usageSum) add(usage []byte) {
	if parsed := gjson.ParseBytes(usage); parsed.IsObject() {
		*sum = addCounts(*sum, parsed)
	}
}

func addCounts(sum map[string]any, counts gjson.Result) map[string]any {
	if sum == nil {
		sum = map[string]any{}
	}
	for key, value := range counts.ForEach {
		switch name := key.Str; {
		case sum[name] == notANumber, pythonjson.IsNonFinite(value):
			sum[name] = notANumber
		case value.Type == gjson.Number:
			before, _ := sum[name].(float64)
			sum[name] = before + value.Num
		case value.IsObject():
			before, _ := sum[name].(map[string]any)
			sum[name] = addCounts(before, value)
		case sum[name] == nil:
			sum[name] = value.Value()
		}
	}
	return sum
}

// setIn returns the JSON object with its "usage" field set to the sum. It returns the object unchanged if no part
// reported usage.
func (sum *usageSum) setIn(object []byte) []byte {
	if *sum == nil {
		return object
	}
	usage, _ := json.Marshal(*sum) // All values were parsed from JSON, so neither call can fail.
	edited, _ := sjson.SetRawBytes(object, "usage", bytes.ReplaceAll(usage, []byte(`"`+notANumber+`"`), []byte(notANumber)))
	return edited
}
