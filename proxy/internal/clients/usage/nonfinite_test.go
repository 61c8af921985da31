package usage

import (
	"strings"
	"testing"
)

var nonFiniteNumbers = []string{"NaN", "Infinity", "-Infinity"}

func TestANonFiniteNumberInAnyObjectDoesNotChangeTheCounts(t *testing.T) {
	for name, tc := range responses {
		for _, number := range nonFiniteNumbers {
			text := strings.ReplaceAll(tc.text, `{"`, `{"x":`+number+`,"`)
			if out, got := pass(t, text, strings.HasPrefix(text, "data"), false, 100); got.Tokens != tc.want || out != text {
				t.Errorf("%s with %s: got %v, want %v; the client got %.200q", name, number, got.Tokens, tc.want, out)
			}
		}
	}
}

func TestANonFiniteCountIsEstimated(t *testing.T) {
	const start = `{"message":{"usage":{"input_tokens":10,"output_tokens":1}}}`
	text := `{"choices":[{"text":"` + strings.Repeat("word", 100) + `"}],`
	for response, want := range map[string]Tokens{
		text + `"usage":{"prompt_tokens":X,"completion_tokens":5}}`:                                      {Input: 100, Output: 5},
		text + `"usage":{"prompt_tokens":10,"completion_tokens":X}}`:                                     {Input: 10, Output: 50},
		text + `"usage":{"input_tokens":1,"cache_read_input_tokens":X,"output_tokens":5}}`:               {Input: 100, Output: 5},
		text + `"timings":{"prompt_n":10,"predicted_n":X}}`:                                              {Input: 10, Output: 50},
		text + `"prompt_eval_count":10,"eval_count":X}`:                                                  {Input: 10, Output: 50},
		data(token, token, `{"choices":[],"usage":{"prompt_tokens":10,"completion_tokens":X}}`):          {Input: 10, Output: 2},
		data(start, `{"delta":{"text":"a"}}`, `{"delta":{"text":"a"}}`, `{"usage":{"output_tokens":X}}`): {Input: 10, Output: 3},
	} {
		for _, number := range nonFiniteNumbers {
			_, result := readThrough(strings.ReplaceAll(response, "X", number), Options{})
			if got, isEstimate := (Estimate{text: 400, choices: 1, output: 50}).Complete(result, 0); got != want || !isEstimate {
				t.Errorf("%s with %s: got %v and estimated = %t, want the estimate %v", response[len(response)-60:], number, got, isEstimate, want)
			}
		}
	}
}

func TestEditedEventsKeepTheirNonFiniteNumbers(t *testing.T) {
	for _, number := range nonFiniteNumbers {
		finish := `{"x":` + number + `,"choices":[{"delta":{},"logprob":` + number + `,"finish_reason":"stop"}]`
		sent := data(finish+`,`+counts+`}`, `{"y":`+number+`,"choices":[],`+counts+`}`, "[DONE]")
		out, result := readThrough(sent, Options{Hidden: HideFinal | HideRunning, Choices: 1})
		if want := data(finish+`,"y":`+number+`}`, "[DONE]"); out != want || result.Total() != 15 {
			t.Errorf("got %d tokens and %q, want 15 and %q", result.Total(), out, want)
		}
	}
}
