package payload

import (
	"encoding/base64"
	"fmt"
	"slices"
	"strings"
	"testing"
)

// Each string in «» must be found as media, and no other.
func TestWhichStringsAreMedia(t *testing.T) {
	encode := func(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }
	image, words := encode("\x89PNG\r\n\x1a\n"+strings.Repeat("\x00\xfb\xff\xfe", 2000)), strings.Repeat("Call me Ishmael. ", 500)
	fill := strings.NewReplacer(
		"RAW", image, "DATA", "data:image/png;base64,"+image, "LINK", "https://images.example/a.png", "LINES", strings.Repeat(image[:76]+`\n`, 99),
		"PDF", encode("%PDF-1.7\n"+words), "TXT", encode(words), "WORDS", words, "CHINESE", strings.Repeat(`\u8239`, 2000),
	).Replace
	for envelope, parts := range map[string][]string{
		`{"messages":[{"role":"user","uuid":"a","content":[%s]}]}`: {
			`{"type":"image_url","image_url":{"url":«DATA»,"detail":"low"}}`, `{"image_url":«LINK»}`, `{"image_url":{"url":«RAW»}}`,
			`{"image_ur\u006c":{"\u0075rl":«data:image/gif;base64,R0lG»}}`, `{"video_url":{"url":«file:///a.mp4»}}`, `{"audio_url":{"url":«DATA»}}`,
			`{"input_audio":{"data":«LINES»,"format":"wav"}}`, `{"input_video":{"data":«RAW»}}`, `{"type":"video","video":[«LINK»,«DATA»]}`,
			`{"file":{"filename":"a.pdf","file_data":«data:application/pdf;base64,PDF»}}`, `{"type":"file","file":{"file_id":«file-1»}}`,
			`{"image_embeds":{"image_embeds":«RAW»}}`, `{"audio_embeds":«RAW»}`, `{"uuid":«a»,"image_url":null}`, `{"uuid":"a","image_url":«DATA»}`,
			`{"source":{"data":«RAW»,"type":"base64"}}`, `{"source":{"type":"url","url":«LINK»}}`, `{"source":{"type":"file","file_id":«f»}}`,
			`{"type":"tool_result","content":[{"source":{"type":"base64","data":«PDF»}},{"type":"image","data":«RAW»}]}`,
			`{"source":{"type":"content","content":[{"source":{"type":"url","url":«LINK»}}]}}`, `{"data":«RAW»,"image":«LINK»}`,

			`"DATA"`, `{"type":"text","text":"DATA"}`, `{"image_url":""}`, `{"image_url":"WORDS"}`, `{"image_url":"DATA WORDS"}`, `{"image":"CHINESE"}`,
			`{"source":{"data":"RAW","type":"text"}}`, `{"source":{"type":"base64","data":"RAW","typ\u0065":"t\u0065xt"}}`,
			`{"source":{"type":"base64","data":"TXT"}}`, `{"file":{"file_data":"TXT"}}`, `{"file":{"file_data":"data:text/csv;base64,RAW"}}`,
			`{"type":"tool_use","input":{"image_url":"DATA","content":[{"image":"RAW"}]}}`, `{"type":"tool_result","content":"DATA"}`,
			`{"type":"redacted_thinking","data":"RAW"}`, `{"type":"search_result","source":"LINK"}`, `{"type":"web_search_result","url":"LINK"}`,
		},
		`{"input":[%s]}`: {
			`{"content":[{"type":"input_image","image_url":«DATA»},{"file_id":«f»},{"file_url":«LINK»},{"file_data":«PDF»}]}`,
			`{"type":"function_call_output","output":[{"image_url":«DATA»}]}`, `{"type":"computer_call_output","output":{"image_url":«DATA»}}`,
			`{"type":"image_generation_call","id":"a","result":«RAW»}`, `{"outputs":[{"type":"image","url":«LINK»}]}`, `{"text":"a","image":«RAW»}`,

			`"DATA"`, `{"type":"function_call_output","output":"DATA"}`, `{"content":[{"annotations":[{"file_id":"f"}]}]}`,
		},
		`{%s}`: {
			`"image_data":[[«/a.png»,«RAW»]],"audio_data":«LINK»,"video_data":{"url":«DATA»}`, `"image_data":[{"data":«RAW»,"id":1}]`,
			`"prompt":[{"prompt_string":"RAW","multimodal_data":[«RAW»]}]`, `"prompt_embeds":[«RAW»,«RAW»]`, `"instances":[{"image_data":«RAW»}]`,
			`"messages":[{"images":[«RAW»]},{"audio":{"id":«a»}}]`, `"prompt":{"id":"a","variables":{"a":{"image_url":«DATA»},"image":"RAW"}}`,
			`"query":"a","documents":{"content":[{"image_url":{"url":«DATA»}}]}`, `"contents":[{"parts":[{"inlineData":{"data":«RAW»}}]}]`,

			`"prompt":"DATA"`, `"audio":{"voice":"alloy"}`, `"tools":[{"image_url":"DATA"}]`, `"chat_template_kwargs":{"image":"RAW"}`,
			`"documents":[{"image":"RAW"}],"messages":[]`, `"messages":[{"tool_calls":[{"function":{"arguments":{"image_url":"DATA"}}}]}]`,
		},
	} {
		for _, part := range parts {
			plain := fill(fmt.Sprintf(envelope, part))
			for _, marked := range []string{plain, strings.NewReplacer("/", `\/`, "+", `\u002B`, `":`, `" : `).Replace(plain)} {
				r, err := Scan([]byte(strings.NewReplacer("«", `"`, "»", `"`).Replace(marked)), "")
				if err != nil {
					t.Fatalf("%s: %v", part, err)
				}
				var got, want []string
				for _, s := range r.Media {
					got = append(got, string(r.Data[s.Start+1:s.End-1]))
				}
				for _, rest := range strings.Split(marked, "«")[1:] {
					text, _, _ := strings.Cut(rest, "»")
					want = append(want, text)
				}
				if !slices.Equal(got, want) {
					t.Errorf("%s has the media %.30q", part, got)
				}
			}
		}
	}
}

func TestMediaKeepTheirPlacesInAnEditedCopy(t *testing.T) {
	r, err := Scan([]byte(`{"model":"a","input":[{"image_url":"first"}],"messages":[{"image_url":{"url":"second"}}]}`), "")
	if err != nil {
		t.Fatal(err)
	}
	edited := r.With(r.ModelEdit("longer"), Edit{Input, []byte(`""`)}, Edit{Stream, []byte("true")})
	for request, want := range map[*Request]string{r: `"first""second"`, edited: `"second"`} {
		got := ""
		for _, s := range request.Media {
			got += string(request.Data[s.Start:s.End])
		}
		if got != want {
			t.Errorf("%s has the media %s", request.Data, got)
		}
	}
}
