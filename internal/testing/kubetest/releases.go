package kubetest

import (
	"context"
	"errors"
	"fmt"
	"os"
	"regexp"
	"strconv"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/internal/gang/kueue"
)

// RecordObjects writes objects to a YAML file, including their UIDs, generations and status, so that later versions can
// be tested against what a release stored.
func RecordObjects(t testing.TB, file string, objects []client.Object) {
	t.Helper()
	out, scheme := []byte("# Written by hack/record-release.sh\n"), Scheme()
	for _, o := range objects {
		kind, err := apiutil.GVKForObject(o, scheme)
		if err != nil {
			t.Fatal(err)
		}
		o.GetObjectKind().SetGroupVersionKind(kind)
		o.SetManagedFields(nil)
		o.SetResourceVersion("")
		b, err := yaml.Marshal(o)
		if err != nil {
			t.Fatal(err)
		}
		out = append(append(out, "---\n"...), b...)
	}
	if err := os.WriteFile(file, out, 0o644); err != nil {
		t.Fatal(err)
	}
}

// HasWhole checks that the current API server returns every value in a recorded object's spec and status, and that the
// current Go types know all of its fields. The returned object may have additional values and different messages.
func (s *APIServer) HasWhole(ctx context.Context, recorded *unstructured.Unstructured) error {
	typed, err := s.Client.Scheme().New(recorded.GroupVersionKind())
	if err != nil {
		return err
	}
	current := &unstructured.Unstructured{}
	current.SetGroupVersionKind(recorded.GroupVersionKind())
	if err := s.Client.Get(ctx, client.ObjectKeyFromObject(recorded), current); err != nil {
		return err
	}
	// Gangway's type for Kueue's Workloads has only the fields that Gangway reads.
	_, isPartial := typed.(*kueue.Workload)
	err = runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(current.Object, typed, !isPartial)
	for _, part := range []string{"spec", "status"} {
		err = errors.Join(err, hasValues(recorded.GetKind()+" "+recorded.GetName()+": "+part, recorded.Object[part], current.Object[part]))
	}
	return err
}

func hasValues(path string, recorded, current any) (err error) {
	switch recorded := recorded.(type) {
	case nil:
	case map[string]any:
		fields, _ := current.(map[string]any)
		for name, value := range recorded {
			if name != "message" {
				err = errors.Join(err, hasValues(path+"."+name, value, fields[name]))
			}
		}
	case []any:
		items, _ := current.([]any)
		if len(items) < len(recorded) {
			return fmt.Errorf("%s is %v, and was %v", path, current, recorded)
		}
		for i, item := range recorded {
			err = errors.Join(err, hasValues(fmt.Sprintf("%s[%d]", path, i), item, items[i]))
		}
	default:
		if recorded != current {
			return fmt.Errorf("%s is %v, and was %v", path, current, recorded)
		}
	}
	return err
}

// AsIfRecordedAt shifts all timestamps in a recorded file by the same amount, so that no deadline has passed. The
// latest timestamp in a field with the given name becomes now.
func AsIfRecordedAt(t testing.TB, now time.Time, field string, recorded []byte) []byte {
	t.Helper()
	const wholeSeconds, anyTime = "2006-01-02T15:04:05", `\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d`
	parse := func(text string) time.Time {
		at, err := time.Parse(wholeSeconds, text)
		if err != nil {
			t.Fatal(err)
		}
		return at
	}
	var latest string
	for _, match := range regexp.MustCompile(field+`: "(`+anyTime+`)`).FindAllSubmatch(recorded, -1) {
		latest = max(latest, string(match[1]))
	}
	age := now.Sub(parse(latest))
	// The evidence against a new version is keyed by the Unix time at which its comparison began.
	recorded = regexp.MustCompile(`Errors/\d{10}\b`).ReplaceAllFunc(recorded, func(key []byte) []byte {
		seconds, _ := strconv.ParseInt(string(key[len("Errors/"):]), 10, 64) // The pattern matches only digits.
		return fmt.Appendf(nil, "Errors/%d", time.Unix(seconds, 0).Add(age).Unix())
	})
	return regexp.MustCompile(anyTime).ReplaceAllFunc(recorded, func(text []byte) []byte {
		return parse(string(text)).Add(age).AppendFormat(nil, wholeSeconds)
	})
}
