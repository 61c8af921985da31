package webhooks_test

import (
	"strings"
	"testing"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
)

func TestAIServiceWithAMisspeltProviderIsAcceptedWithAWarning(t *testing.T) {
	c := sharedCluster(t)
	user, warnings := c.recordingClient(t, "")
	service := &gangwayv1alpha1.AIService{
		Namespace: c.Namespace(t, nil), Name: "claude",
		Spec: gangwayv1alpha1.AIServiceSpec{Provider: "Anthropic", Model: "claude-haiku-4-5", Endpoint: "https://provider.example"},
	}
	if err := user.Create(t.Context(), service); err != nil {
		t.Fatal(err)
	}
	if got := warnings.take(); len(got) != 1 || !strings.Contains(got[0], `use "anthropic"`) {
		t.Errorf("the warnings are %q", got)
	}
}
