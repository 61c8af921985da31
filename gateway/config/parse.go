package config

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"reflect"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/yaml"
)

// Read parses and validates a configuration file. If file is "", it returns the defaults. The error lists all invalid
// fields, not only the first.
func Read(file string) (Config, error) {
	c := Default()
	if file == "" {
		return c, nil
	}
	text, err := os.ReadFile(file)
	if err != nil {
		return c, fmt.Errorf("read the configuration: %w", err)
	}
	document, err := yaml.YAMLToJSONStrict(text)
	if err != nil {
		return c, fmt.Errorf("%s is not valid YAML: %w", file, err)
	}
	errs := decode(nil, document, reflect.ValueOf(&c).Elem())
	return c, append(errs, c.validate()...).ToAggregate()
}

// decode stores a JSON document in into, field by field. Unlike the JSON and YAML decoders, it continues after an
// error, so that all errors can be reported together.
func decode(path *field.Path, document json.RawMessage, into reflect.Value) field.ErrorList {
	_, isDuration := into.Interface().(metav1.Duration)
	if into.Kind() != reflect.Struct || isDuration {
		if err := json.Unmarshal(document, into.Addr().Interface()); err != nil {
			return field.ErrorList{field.Invalid(path, document, "must be "+describe(into))}
		}
		return nil
	}
	content := map[string]json.RawMessage{}
	if err := json.Unmarshal(document, &content); err != nil {
		return field.ErrorList{field.Invalid(path, document, "must be a map")}
	}
	fields := map[string]reflect.Value{}
	for f, value := range into.Fields() {
		fields[f.Tag.Get("json")] = value
	}
	var errs field.ErrorList
	for _, name := range slices.Sorted(maps.Keys(content)) {
		if value, exists := fields[name]; exists {
			errs = append(errs, decode(path.Child(name), content[name], value)...)
		} else {
			errs = append(errs, field.Forbidden(path.Child(name), "unknown field; use one of "+strings.Join(slices.Sorted(maps.Keys(fields)), ", ")))
		}
	}
	return errs
}

func describe(value reflect.Value) string {
	switch value.Interface().(type) {
	case metav1.Duration:
		return "a duration with a unit, for example 20ms or 1m"
	case []string:
		return "a list of strings"
	case string:
		return "a string"
	case bool:
		return "true or false"
	default:
		return "an integer"
	}
}
