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

// pythonNumber matches the numbers that Python writes and JSON does not have. Models with Mamba layers use them.
var pythonNumber = regexp.MustCompile(`([:,\[]\s*)(-?Infinity|NaN)\b`)

// asUTF8 returns a text as editors and shells save it: in UTF-8 or UTF-16, with or without a byte order mark.
func asUTF8(text []byte) []byte {
	assumed := unicode.UTF8
	switch bytes.IndexByte(text[:min(2, len(text))], 0) { // JSON and templates begin with ASCII, half of which is 0 in UTF-16.
	case 0:
		assumed = unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
	case 1:
		assumed = unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)
	}
	decoded, _, _ := transform.Bytes(unicode.BOMOverride(assumed.NewDecoder()), text) // The decoders replace what is invalid.
	return decoded
}

// parseJSON accepts what Python writes. Its error continues "the file is", and repeats nothing of the text.
func parseJSON(text []byte) (gjson.Result, error) {
	if !json.Valid(text) {
		text = pythonNumber.ReplaceAll(asUTF8(text), []byte("${1}null"))
	}
	// Unlike gjson, this limits the depth.
	if syntax, isBroken := errors.AsType[*json.SyntaxError](json.Unmarshal(text, new(json.RawMessage))); isBroken {
		return gjson.Result{}, fmt.Errorf("not valid JSON (line %d)", 1+bytes.Count(text[:max(syntax.Offset-1, 0)], []byte("\n")))
	}
	return gjson.ParseBytes(text), nil
}
