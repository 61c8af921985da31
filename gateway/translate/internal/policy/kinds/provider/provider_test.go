package provider

import (
	"net/url"
	"testing"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/aiservice"
)

// Many engines are declared with the provider openai, and must keep getting their own parameters.
func TestOnlyOpenAIItselfHasItsFormatByDefault(t *testing.T) {
	for host, want := range map[string]string{"api.openai.com": aiservice.OpenAI, "vllm.example.com": ""} {
		if got := configOf(&gangwayv1alpha1.AIServiceSpec{Provider: "openai"}, url.URL{Host: host}).Format; got != want {
			t.Errorf("%s has the format %q, want %q", host, got, want)
		}
	}
}
