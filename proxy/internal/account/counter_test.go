package account

import "testing"

func TestAnAIServiceDoesNotShareTheCounterOfAModel(t *testing.T) {
	for cluster, want := range map[string]bool{"Service/ai/qwen/80": true, "AIService/ai/qwen": false, "AIService/ai/qwen/443": false} {
		if shared := modelCounter(cluster) == modelCounter("ModelServing/ai/qwen/8000"); shared != want {
			t.Errorf("%s shares the counter: %t, want %t", cluster, shared, want)
		}
	}
}
