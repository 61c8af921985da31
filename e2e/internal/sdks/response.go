package sdks

import "github.com/tidwall/gjson"

// Texts returns the text of each choice of an answer. The APIs without choices have one.
func (r Result) Texts() map[int64]string {
	texts, whole := map[int64]string{}, gjson.ParseBytes(r.Whole)
	add := func(choices gjson.Result) {
		for _, choice := range choices.Array() {
			texts[choice.Get("index").Int()] += choice.Get("text").Str + choice.Get("message.content").Str + choice.Get("delta.content").Str
		}
	}
	addWhole := func(whole gjson.Result) {
		add(whole.Get("choices"))
		add(whole.Get("content"))
		for _, item := range whole.Get("output").Array() {
			add(item.Get("content"))
		}
	}
	if whole.IsObject() {
		addWhole(whole)
		return texts
	}
	for _, event := range r.Events {
		add(gjson.GetBytes(event, "choices"))
		addWhole(gjson.GetBytes(event, "response"))
	}
	return texts
}

// Tokens returns the usage of an answer, or zeros.
func (r Result) Tokens() (input, output int64) {
	usage := gjson.GetBytes(r.Whole, "usage")
	if !usage.IsObject() && len(r.Events) > 0 {
		usage = gjson.GetBytes(r.Events[len(r.Events)-1], "usage")
	}
	return usage.Get("prompt_tokens").Int() + usage.Get("input_tokens").Int(), usage.Get("completion_tokens").Int() + usage.Get("output_tokens").Int()
}
