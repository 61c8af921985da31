package payload

import (
	"bytes"
	"encoding/json"
	"errors"
	"math"
	"math/rand/v2"
	"mime/multipart"
	"regexp"
	"strings"
	"testing"
)

const formType = "multipart/form-data; boundary=b"

type example struct {
	name, body, model string
	err               error
}

func nested(depth int) string {
	return `{"model":"a","x":` + strings.Repeat("[", depth-1) + strings.Repeat("]", depth-1) + "}"
}

var objects = []example{
	{"last", `{"messages":[{"model":"b","content":"\"model\":\"c\\"}],"n":-1.5e+3,"x":[true,null,{}],"model":"a"}`, "a", nil},
	{"escapes", `{"m\u006fdel":"org\/\u0061"}`, "org/a", nil},
	{"saved on Windows", "\ufeff{\r\n\t\"model\" : \"a\"\r\n}\r\n", "a", nil},
	{"no model", `{ }`, "", nil},
	{"not a string", `{"model":["a"]}`, "", nil},
	{"deepest", nested(MaxDepth), "a", nil},
	{"too deep", nested(MaxDepth + 1), "", ErrTooDeep},
	{"twice", `{"model":"a","\u006dodel":"b"}`, "", ErrAmbiguousModel},
	{"another case", `{"Model":"b"}`, "", ErrAmbiguousModel},
	{"two objects", `{"model":"a"}{"model":"b"}`, "", ErrSyntax},
	{"comment", `{"model":"a"/*,"model":"b"*/}`, "", ErrSyntax},
	{"trailing comma", `{"model":"a",}`, "", ErrSyntax},
	{"leading zero", `{"n":01}`, "", ErrSyntax},
	{"cut off", `{"model":"a\"`, "", ErrSyntax},
	{"array", `[{"model":"a"}]`, "", ErrSyntax},
	{"empty", ``, "", ErrSyntax},
}

func part(parameters, value string) string {
	return "--b\r\nContent-Disposition: form-data; " + parameters + "\r\n\r\n" + value + "\r\n"
}

var forms = []example{
	{"after a file", part(`name="file"; filename="ü.wav"`, "RIFF\x00\r\n\r\n--") + part(`name="model"`, "a") + "--b--\r\n", "a", nil},
	{"without quotes", part(`name=file; filename=a; filename*=utf-8''a`, "") + part("name=model", "a") + "--b--", "a", nil},
	{"twice", part("name=model", "a") + part("name=model", "b") + "--b--", "", ErrAmbiguousModel},
	{"as a file", part("name=model; filename=x", "a") + "--b--", "", ErrAmbiguousModel},
	{"encoded", part("name=model\r\nContent-Transfer-Encoding: quoted-printable", "=61") + "--b--", "", ErrAmbiguousModel},
	{"two names", part("name=model; name*=utf-8''x", "a") + "--b--", "", ErrSyntax},
	{"JSON before it", "{\"model\":\"b\"}\r\n" + part("name=model", "a") + "--b--", "", ErrSyntax},
	{"a part after its end", "--b--\r\n" + part("name=model", "a") + "--b--", "", ErrSyntax},
	{"cut off", part("name=model", "a"), "", ErrSyntax},
	{"too many parts", strings.Repeat(part("name=x", ""), maxParts+1) + "--b--", "", ErrSyntax},
}

func TestScan(t *testing.T) {
	for contentType, examples := range map[string][]example{"": objects, formType: forms} {
		for _, e := range examples {
			r, err := Scan([]byte(e.body), contentType)
			if !errors.Is(err, e.err) || err == nil && r.Model != e.model {
				t.Errorf("%s %s: got %+v, %v, want model %q, %v", contentType, e.name, r, err, e.model, e.err)
			}
		}
	}
}

func TestValuesAreReadAsServersReadThem(t *testing.T) {
	r, err := Scan([]byte(`{"stream":false,"stream":"True","n":"3","best_of":2.0,"max_tokens":1e999,"n_predict":null}`), "")
	if err != nil {
		t.Fatal(err)
	}
	if !r.Bool(Stream) || r.Bool(User) || r.Ambiguous != "stream" {
		t.Errorf("stream is %v, user %v, ambiguous %q", r.Bool(Stream), r.Bool(User), r.Ambiguous)
	}
	for m, want := range map[Field]int64{N: 3, BestOf: 2, MaxTokens: math.MaxInt32, NPredict: 0, MaxOutputTokens: 0} {
		if got, ok := r.Int(m); got != want || ok != (want != 0) {
			t.Errorf("%s is %d, %v, want %d", m, got, ok, want)
		}
	}
}

func TestStringsEndAtTheirQuote(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 5000 {
		text := make([]byte, random.IntN(60))
		for i := range text {
			text[i] = `""\a#]`[random.IntN(6)]
		}
		data, _ := json.Marshal(map[string]string{"model": string(text), "user": string(text)})
		if r, err := Scan(data, ""); err != nil || r.Model != string(text) || r.Text(User) != r.Model {
			t.Fatalf("%s: %+v, %v", data, r, err)
		}
	}
}

func FuzzJSON(f *testing.F) {
	for _, e := range objects {
		f.Add([]byte(e.body))
	}
	texts := regexp.MustCompile(`(?s)"([^"\\]|\\.)*"`)
	f.Fuzz(func(t *testing.T, data []byte) {
		r, err := Scan(data, "")
		data = TrimMark(data)
		var members map[string]json.RawMessage
		valid := json.Unmarshal(data, &members) == nil && members != nil
		if valid && (errors.Is(err, ErrSyntax) || errors.Is(err, ErrNonFinite)) || err == nil && !json.Valid(texts.ReplaceAll(data, []byte(`""`))) {
			t.Fatalf("valid is %v, but the error is %v", valid, err)
		}
		if !valid || err != nil {
			return
		}
		for m, name := range &names {
			if got := r.Raw(Field(m)); !bytes.Equal(got, members[name]) {
				t.Errorf("%s is %s, want %s", name, got, members[name])
			}
		}
		var server struct{ Model string }
		_ = json.Unmarshal(data, &server) // A model of another type stays empty.
		if r.Model != server.Model {
			t.Errorf("the model is %q, but a server reads %q", r.Model, server.Model)
		}
		edited := r.With(Edit{StreamOptions, []byte("{}")}, Edit{Model, []byte(`"other"`)})
		if again, err := Scan(edited.Data, ""); err != nil || again.spans != edited.spans || edited.Model != "other" {
			t.Errorf("after edits: %s has %v, %v", edited.Data, edited.spans, err)
		}
	})
}

// Otherwise the time for a body would grow with the square of its size.
func TestALongKeyIsNotCopiedForEachOfItsMembers(t *testing.T) {
	data := []byte(`{"` + strings.Repeat("k", 1000) + `":{` + strings.Repeat(`"url":"",`, 1000) + `"a":1}}`)
	if n := testing.AllocsPerRun(1, func() { _, _ = Scan(data, "") }); n > 100 {
		t.Errorf("%v allocations", n)
	}
}

func FuzzForm(f *testing.F) {
	for _, e := range forms {
		f.Add([]byte(e.body[:min(len(e.body), 1000)]))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		r, err := Scan(data, formType)
		if err != nil {
			return
		}
		for _, r := range []*Request{r, r.With(Edit{Model, []byte("other")})} {
			form, err := multipart.NewReader(bytes.NewReader(r.Data), "b").ReadForm(math.MaxInt32)
			if err == nil && strings.Join(form.Value["model"], ",") != r.Model {
				t.Errorf("the model is %q, but a server reads %q", r.Model, form.Value["model"])
			}
		}
	})
}
