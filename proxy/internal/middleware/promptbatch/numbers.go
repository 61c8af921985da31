package promptbatch

import (
	"encoding/json"

	"github.com/tidwall/gjson"
	"github.com/tidwall/sjson"
)

// indexes numbers the answers to all parts in one row. An engine begins at 0 in each part.
//
// A request does not always say how many answers a prompt gets. So a part that is joined in its order begins after the highest
// index that has been seen.
type indexes struct{ first, next int64 }

func (x *indexes) beginPart(prompts int64) {
	x.first = x.next
	x.next += prompts
}

// shift returns JSON in which the index at a path, if it has one, is that in the whole answer.
func (x *indexes) shift(data []byte, path string) []byte {
	inPart := gjson.GetBytes(data, path)
	if inPart.Type != gjson.Number {
		return data
	}
	index := x.first + inPart.Int()
	x.next = max(x.next, index+1)
	shifted, _ := sjson.SetBytes(data, path, index) // The path exists.
	return shifted
}

// usageSum adds up the usage of the parts. It adds each number, so that it needs no list of the details that engines report.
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

// setIn returns a JSON object with the sum as its usage, if any part has had one.
func (sum *usageSum) setIn(object []byte) []byte {
	if *sum == nil {
		return object
	}
	edited, _ := sjson.SetBytes(object, "usage", *sum) // All values come from JSON.
	return edited
}
