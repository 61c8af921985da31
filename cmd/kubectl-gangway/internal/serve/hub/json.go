package hub

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/pythonjson"
	"github.com/gangway-serving/gangway/internal/textfile"
)

// parseJSON parses JSON, and also accepts Infinity and NaN, which the configurations of models with Mamba layers
// contain. Its error is worded to follow "the file is", and does not quote the text.
func parseJSON(text []byte) (gjson.Result, error) {
	text = pythonjson.Mask(textfile.Decode(text))
	if syntax, isBroken := errors.AsType[*json.SyntaxError](json.Unmarshal(text, new(json.RawMessage))); isBroken {
		return gjson.Result{}, fmt.Errorf("not valid JSON (line %d)", 1+bytes.Count(text[:max(syntax.Offset-1, 0)], []byte("\n")))
	}
	return gjson.ParseBytes(text), nil
}
