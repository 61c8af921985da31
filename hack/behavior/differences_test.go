package behavior

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// differences compares two decoded YAML values. Each line is one change, so an exception for it excuses no other.
func differences(path string, was, is any) []string {
	if reflect.DeepEqual(was, is) {
		return nil
	}
	oldFields, wasMap := was.(map[string]any)
	newFields, isMap := is.(map[string]any)
	oldItems, wasList := was.([]any)
	newItems, isList := is.([]any)
	switch {
	case wasMap && isMap:
		return mapDifferences(path, oldFields, newFields)
	case wasList && isList:
		return listDifferences(path, oldItems, newItems)
	case was == nil:
		return []string{path + ": adds " + encode(is)}
	case is == nil:
		return []string{path + ": drops " + encode(was)}
	default:
		return []string{fmt.Sprintf("%s: was %s, is %s", path, encode(was), encode(is))}
	}
}

func mapDifferences(path string, was, is map[string]any) (lines []string) {
	keys := slices.AppendSeq(slices.Collect(maps.Keys(was)), maps.Keys(is))
	slices.Sort(keys)
	for _, key := range slices.Compact(keys) {
		lines = append(lines, differences(path+": "+key, was[key], is[key])...)
	}
	return lines
}

// listDifferences compares the items that have the same identity. Their order counts too, as it does for arguments and variables.
func listDifferences(path string, was, is []any) (lines []string) {
	oldIDs, newIDs := identities(was), identities(is)
	var oldOrder, newOrder []string
	for i, id := range oldIDs {
		j := slices.Index(newIDs, id)
		if j < 0 {
			lines = append(lines, path+": drops "+encode(was[i]))
			continue
		}
		oldOrder = append(oldOrder, id)
		lines = append(lines, differences(path+": "+id, was[i], is[j])...)
	}
	for j, id := range newIDs {
		if slices.Contains(oldIDs, id) {
			newOrder = append(newOrder, id)
		} else {
			lines = append(lines, path+": adds "+encode(is[j]))
		}
	}
	if !slices.Equal(oldOrder, newOrder) {
		lines = append(lines, fmt.Sprintf("%s: the order was %v, is %v", path, oldOrder, newOrder))
	}
	return lines
}

// identities returns the name of each item, or else its value. Repetitions are numbered.
func identities(items []any) (ids []string) {
	seen := map[string]int{}
	for _, item := range items {
		fields, _ := item.(map[string]any)
		id := cmp.Or(stringOf(fields["name"]), stringOf(fields["alert"]), encode(item))
		seen[id]++
		if seen[id] > 1 {
			id = fmt.Sprintf("%s #%d", id, seen[id])
		}
		ids = append(ids, id)
	}
	return ids
}

func stringOf(value any) string {
	text, _ := value.(string)
	return text
}

func encode(value any) string {
	var text strings.Builder
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	_ = encoder.Encode(value) // It was decoded from YAML.
	return strings.TrimSpace(text.String())
}

func TestDifferences(t *testing.T) {
	for _, c := range []struct {
		was, is string
		want    []string
	}{
		{`{a: 1, b: [c]}`, `{b: [c], a: 1}`, nil},
		{`{a: 1, b: 2}`, `{b: "2", c: {d: 3}}`, []string{`x: a: drops 1`, `x: b: was 2, is "2"`, `x: c: adds {"d":3}`}},
		{`[a, b]`, `[c, a]`, []string{`x: drops "b"`, `x: adds "c"`}},
		{`[a, b]`, `[b, a]`, []string{`x: the order was ["a" "b"], is ["b" "a"]`}},
		{`[a]`, `[a, a]`, []string{`x: adds "a"`}},
		{`[{name: a, value: 1}]`, `[{name: b}, {name: a, value: 2}]`, []string{`x: a: value: was 1, is 2`, `x: adds {"name":"b"}`}},
		{`[a]`, `{a: 1}`, []string{`x: was ["a"], is {"a":1}`}},
	} {
		var was, is any
		noError(t, yaml.Unmarshal([]byte(c.was), &was))
		noError(t, yaml.Unmarshal([]byte(c.is), &is))
		if err := gangwaytesting.Equal(c.want, differences("x", was, is)); err != nil {
			t.Errorf("from %s to %s: %v", c.was, c.is, err)
		}
	}
}
