package promptbatch

import (
	"encoding/json"

	"github.com/tidwall/gjson"
	"github.com/tidwall/sjson"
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

func (sum *usageSum) add(usage []byte) {
	var counts map[string]any
	if err := json.Unmarshal(usage, &counts); err == nil {
		*sum = addCounts(*sum, counts)
	}
}

func addCounts(sum, counts map[string]any) map[string]any {
	if sum == nil {
		return counts
	}
	for name, value := range counts {
		switch value := value.(type) {
		case float64:
			before, _ := sum[name].(float64)
			sum[name] = before + value
		case map[string]any:
			before, _ := sum[name].(map[string]any)
			sum[name] = addCounts(before, value)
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
	edited, _ := sjson.SetBytes(object, "usage", *sum) // All values were parsed from JSON, so this cannot fail.
	return edited
}
