package hub

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"

	"github.com/tidwall/gjson"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// pythonNumber matches Infinity and NaN, which Python writes but JSON does not allow. The configurations of models with
// Mamba layers contain them.
var pythonNumber = regexp.MustCompile(`([:,\[]\s*)(-?Infinity|NaN)\b`)

// asUTF8 converts text to UTF-8. It accepts the encodings that editors and shells save: UTF-8 or UTF-16, with or
// without a byte order mark.
func asUTF8(text []byte) []byte {
	assumed := unicode.UTF8
	switch bytes.IndexByte(text[:min(2, len(text))], 0) { // JSON and templates begin with an ASCII character, which has one zero byte in UTF-16.
	case 0:
		assumed = unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
	case 1:
		assumed = unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)
	}
	decoded, _, _ := transform.Bytes(unicode.BOMOverride(assumed.NewDecoder()), text) // The decoders replace invalid bytes instead of failing.
	return decoded
}

// parseJSON parses JSON, and also accepts the Infinity and NaN that Python writes. Its error is worded to follow "the
// file is", and does not quote the text.
func parseJSON(text []byte) (gjson.Result, error) {
	if !json.Valid(text) {
		text = pythonNumber.ReplaceAll(asUTF8(text), []byte("${1}null"))
	}
	// Validate with encoding/json, which limits the nesting depth, unlike gjson.
	if syntax, isBroken := errors.AsType[*json.SyntaxError](json.Unmarshal(text, new(json.RawMessage))); isBroken {
		return gjson.Result{}, fmt.Errorf("not valid JSON (line %d)", 1+bytes.Count(text[:max(syntax.Offset-1, 0)], []byte("\n")))
	}
	return gjson.ParseBytes(text), nil
}
