package payload

import (
	"bytes"
	"encoding/json"
	"reflect"
	"strings"
	"testing"
)

func isX(name string) bool  { return name == "x" }
func isIn(name string) bool { return name == "in" }

// The spaces that take the place of members are left out.
var removals = map[string]string{
	`{}`:                                  `{}`,
	`{"x":1}`:                             `{}`,
	`{"x":1,"x":{"a":[2]}}`:               `{}`,
	`{"x":1, "x":2, "model":"m"}`:         `{"model":"m"}`,
	`{"b":1.0,"x":"}","a":2,"\u0078":[]}`: `{"b":1.0,"a":2}`,
	`{"a":{"x":1},"b":[{"x":1}],"X":"x"}`: `{"a":{"x":1},"b":[{"x":1}],"X":"x"}`,
	`{"in":{"x":1,"a":2},"\u0069n":{"in":{"x":1}},"model":"m"}`: `{"in":{"a":2},"\u0069n":{"in":{}},"model":"m"}`,
	"\ufeff\n{ \"x\" : 1 ,\n\"in\" : \"x\" }":                   "\n{\"in\":\"x\"}",
}

func TestWithout(t *testing.T) {
	for data, want := range removals {
		r, err := Scan([]byte(data), "")
		if err != nil {
			t.Fatal(err)
		}
		edited := r.Without(isX, isIn)
		if got := strings.ReplaceAll(string(edited.Data), " ", ""); got != want || string(r.Data) != strings.TrimPrefix(data, "\ufeff") {
			t.Errorf("%s became %s, and the original %s; want %s", data, got, r.Data, want)
		}
		if edited.Text(Model) != r.Model || (edited == r) != (data == want) {
			t.Errorf("%s: the model is %q, and the result is a copy: %t", data, edited.Text(Model), edited != r)
		}
	}
}

func TestWithoutForgetsWhatItRemoves(t *testing.T) {
	r, err := Scan([]byte(`{"bootstrap_room":7,"x":{"image_url":"a"},"messages":[{"image_url":"b"}]}`), "")
	if err != nil {
		t.Fatal(err)
	}
	edited := r.Without(func(name string) bool { return isX(name) || name == BootstrapRoom.String() }, isIn)
	if edited.Has(BootstrapRoom) || len(edited.Media) != 1 || !edited.Has(Messages) || !r.Has(BootstrapRoom) || len(r.Media) != 2 {
		t.Errorf("the copy has the room %q and the media %v, and the original %q and %v", edited.Raw(BootstrapRoom), edited.Media, r.Raw(BootstrapRoom), r.Media)
	}
}

// FuzzWithout compares the result with that of editing the decoded JSON.
func FuzzWithout(f *testing.F) {
	for data := range removals {
		f.Add([]byte(data))
	}
	decode := func(data []byte) (object map[string]any, err error) {
		decoder := json.NewDecoder(bytes.NewReader(TrimMark(data)))
		decoder.UseNumber()
		err = decoder.Decode(&object)
		return object, err
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		r, err := Scan(data, "")
		if err != nil {
			return
		}
		edited := r.Without(isX, isIn)
		want, err := decode(data)
		if err != nil {
			return // Scan leaves the inside of strings to the server.
		}
		for object, level := want, 1; level <= maxNesting; level++ {
			delete(object, "x")
			object, _ = object["in"].(map[string]any)
		}
		if got, err := decode(edited.Data); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%q became %q: %v", data, edited.Data, err)
		}
	})
}
