package realengine

import (
	"fmt"
	"strings"
)

// UncachedCompletion returns the body of a completion with an exact number of tokens, at least four in the prompt. Requests
// with different numbers begin differently, so that each needs its own room in the cache.
func UncachedCompletion(number, promptTokens, answerTokens int) string {
	var ids []string
	for range promptTokens {
		ids = append(ids, fmt.Sprint(70+number%10))
		number /= 10
	}
	return fmt.Sprintf(`{"model":"llm","prompt":[%s],"max_tokens":%d,"ignore_eos":true}`, strings.Join(ids, ","), answerTokens)
}
