package audit

import (
	"bytes"
	"encoding/json"
	"os/exec"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

const (
	inputKey     = "gen_ai.input.messages"
	outputKey    = "gen_ai.output.messages"
	systemKey    = "gen_ai.system_instructions"
	toolsKey     = "gen_ai.tool.definitions"
	requestIDKey = "gangway.request_id"
	truncatedKey = "gangway.audit.truncated"
	omittedKey   = "gangway.audit.omitted"
)

// record contains the attributes of a span as text.
type record map[string]string

// message and part have the fields of the GenAI semantic conventions that these tests expect.
type message struct {
	Role         string
	Parts        []part
	FinishReason string `json:"finish_reason"`
}

type part struct {
	Type, Content, ID, Name string
	Arguments, Response     any
}

// decode fails for unknown fields, so that a comparison covers the whole attribute.
func decode[T any](t *testing.T, r record, key string) (value T) {
	t.Helper()
	decoder := json.NewDecoder(strings.NewReader(r[key]))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(&value); err != nil {
		t.Fatalf("%s: %v: %.2000s", key, err, r[key])
	}
	return value
}

func wantAttribute[T any](t *testing.T, r record, key string, want T) {
	t.Helper()
	if diff := cmp.Diff(want, decode[T](t, r, key)); diff != "" {
		t.Errorf("%s (-want +recorded):\n%s", key, diff)
	}
}

// checkSchemas describes the content attributes that violate the schemas of the conventions. It returns "" if all are valid.
func checkSchemas(t *testing.T, records map[string]record) (violations string) {
	t.Helper()
	if len(records) == 0 {
		t.Fatal("there are no records to validate")
	}
	var log strings.Builder
	cmd := exec.CommandContext(t.Context(), installed(t, "bin/phoenix/bin/python", "need-phoenix"), "-I", "check_schemas.py")
	cmd.Stdin, cmd.Stderr = bytes.NewReader(toJSON(t, records)), &log
	output, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, &log)
	}
	return string(output)
}

func wantValidSchemas(t *testing.T, records map[string]record) {
	t.Helper()
	if violations := checkSchemas(t, records); violations != "" {
		t.Errorf("some records violate the GenAI semantic conventions:\n%s", violations)
	}
}

// The schemas accept any part that has a type, so a validation without the script's stricter rule could hardly fail.
func TestTheSchemaCheckFindsInvalidRecords(t *testing.T) {
	invalid := map[string]record{
		"text without content":    {inputKey: `[{"role":"user","parts":[{"type":"text","text":"Hi"}]}]`},
		"no finish reason":        {outputKey: `[{"role":"assistant","parts":[]}]`},
		"call without a name":     {outputKey: `[{"role":"assistant","parts":[{"type":"tool_call"}],"finish_reason":"stop"}]`},
		"plain instructions":      {systemKey: `["Be brief."]`},
		"parameters in a string":  {toolsKey: `[{"type":"function","name":"weather","parameters":"{}"}]`},
		"JSON that was cut short": {inputKey: `[{"role":"user","parts":[`},
		"no content":              {requestIDKey: "1"},
	}
	violations := checkSchemas(t, invalid)
	for name := range invalid {
		if !strings.Contains(violations, name+": ") {
			t.Errorf("the check accepts the record %q; it reports:\n%s", name, violations)
		}
	}
}
