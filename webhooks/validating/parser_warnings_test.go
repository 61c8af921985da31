package validating_test

import (
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/util/validation/field"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

const toolFlags = "--enable-auto-tool-choice --tool-call-parser=hermes"

func bothKindsWith(flags string) (*workloadv1alpha1.ModelServing, *aiinfrav1alpha1.VLLMService) {
	base := version{"a", "a", "", 8000}
	ms, v := base.modelServing(), base.vllmService()
	c := &ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0]
	c.Args, v.Spec.ExtraArgs = append(c.Args, strings.Fields(flags)...), strings.Fields(flags)
	return ms, v
}

func TestWarningAboutDroppedParsers(t *testing.T) {
	warns := func(_ field.ErrorList, warnings []validating.Warning) bool {
		return slices.ContainsFunc(warnings, func(w validating.Warning) bool { return w.Rule == "edit-drops-parser" })
	}
	for _, tc := range []struct {
		before, now string
		want        bool
	}{
		{toolFlags, "", true},
		{toolFlags, "--tool-call-parser=hermes", true},
		{toolFlags, "--tool-call-parser=hermes --no-enable-auto-tool-choice", true},
		{toolFlags + " --reasoning-parser qwen3", toolFlags, true},
		{toolFlags, "--enable_auto_tool_choice --tool_call_parser qwen3_xml", false},
		{toolFlags, "--config /etc/vllm.yaml", false},
		{"", toolFlags, false},
	} {
		oldMS, oldV := bothKindsWith(tc.before)
		ms, v := bothKindsWith(tc.now)
		ofMS := warns(validating.ModelServingUpdate(ms, oldMS, validating.ClusterState{}))
		ofV := warns(validating.VLLMServiceUpdate(v, oldV, validating.ClusterState{}))
		if ofMS != tc.want || ofV != tc.want {
			t.Errorf("%q becomes %q: a ModelServing warns %t and a VLLMService %t, want %t", tc.before, tc.now, ofMS, ofV, tc.want)
		}
	}
}
