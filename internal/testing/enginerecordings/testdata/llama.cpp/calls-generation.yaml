# Written by the tests in e2e/engines.
- answer:
    body: '{"choices":[{"finish_reason":"length","index":0,"message":{"role":"assistant","content":"ydsj"}}],"created":1798377660,"model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion","usage":{"completion_tokens":4,"prompt_tokens":66,"total_tokens":70,"prompt_tokens_details":{"cached_tokens":0}},"id":"chatcmpl-XJ8IcN80YnC5P9Sl8CdxA23p9xdoP7so","timings":{"cache_n":0,"prompt_n":66,"prompt_ms":925.799,"prompt_per_token_ms":14.027257575757575,"prompt_per_second":71.28977240200088,"predicted_n":4,"predicted_ms":44.016,"predicted_per_token_ms":11.004,"predicted_per_second":90.87604507451836}}'
    contentType: application/json; charset=utf-8
    status: 200
  path: /v1/chat/completions
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":4}'
  work:
    input: 66
    output: 4
    sequences: 1
- answer:
    body: |+
      data: {"choices":[{"finish_reason":null,"index":0,"delta":{"role":"assistant","content":null}}],"created":1798379028,"id":"chatcmpl-zZShTOcD6Qwrj47jyxHy2kQjF3ObrhYS","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk"}

      data: {"choices":[{"finish_reason":null,"index":0,"delta":{"content":"y"}}],"created":1798379028,"id":"chatcmpl-zZShTOcD6Qwrj47jyxHy2kQjF3ObrhYS","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk"}

      data: {"choices":[{"finish_reason":null,"index":0,"delta":{"content":"d"}}],"created":1798379028,"id":"chatcmpl-zZShTOcD6Qwrj47jyxHy2kQjF3ObrhYS","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk"}

      data: {"choices":[{"finish_reason":null,"index":0,"delta":{"content":"s"}}],"created":1798379028,"id":"chatcmpl-zZShTOcD6Qwrj47jyxHy2kQjF3ObrhYS","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk"}

      data: {"choices":[{"finish_reason":null,"index":0,"delta":{"content":"j"}}],"created":1798379028,"id":"chatcmpl-zZShTOcD6Qwrj47jyxHy2kQjF3ObrhYS","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk"}

      data: {"choices":[{"finish_reason":"length","index":0,"delta":{}}],"created":1798379028,"id":"chatcmpl-zZShTOcD6Qwrj47jyxHy2kQjF3ObrhYS","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk"}

      data: {"choices":[],"created":1798379028,"id":"chatcmpl-zZShTOcD6Qwrj47jyxHy2kQjF3ObrhYS","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk","usage":{"completion_tokens":4,"prompt_tokens":66,"total_tokens":70,"prompt_tokens_details":{"cached_tokens":0}},"timings":{"cache_n":0,"prompt_n":66,"prompt_ms":54.205,"prompt_per_token_ms":0.8212878787878788,"prompt_per_second":1217.5998524121392,"predicted_n":4,"predicted_ms":32.612,"predicted_per_token_ms":8.153,"predicted_per_second":122.65423770391266}}

      data: [DONE]

    contentType: text/event-stream
    status: 200
  path: /v1/chat/completions
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":4,"stream":true,"stream_options":{"include_usage":true}}'
  work:
    input: 66
    output: 4
    sequences: 1
- answer:
    body: '{"choices":[{"finish_reason":"length","index":0,"message":{"role":"assistant","content":"ydsjjjjjjjjjjjjjjjjj"}},{"finish_reason":"length","index":1,"message":{"role":"assistant","content":"ydsjjjjjjjjjjjjjjjjj"}},{"finish_reason":"length","index":2,"message":{"role":"assistant","content":"ydsjjjjjjjjjjjjjjjjj"}}],"created":1798379029,"model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion","usage":{"completion_tokens":20,"prompt_tokens":66,"total_tokens":86,"prompt_tokens_details":{"cached_tokens":0}},"id":"chatcmpl-UQdzInibfseIv27LbLzx26i2leXyJByg","timings":{"cache_n":0,"prompt_n":66,"prompt_ms":64.031,"prompt_per_token_ms":0.9701666666666667,"prompt_per_second":1030.7507301151004,"predicted_n":20,"predicted_ms":200.493,"predicted_per_token_ms":10.02465,"predicted_per_second":99.75410612839352}}'
    contentType: application/json; charset=utf-8
    status: 200
  path: /v1/chat/completions
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":20,"n":3}'
  work:
    input: 198
    output: 60
    sequences: 3
- answer:
    body: |+
      data: {"choices":[{"finish_reason":null,"index":1,"delta":{"role":"assistant","content":null}}],"created":1798379029,"id":"chatcmpl-I1KeABZhpDKIs4e45gJYElMed5uz7OsH","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk"}

      data: {"choices":[{"finish_reason":null,"index":1,"delta":{"content":"y"}}],"created":1798379029,"id":"chatcmpl-I1KeABZhpDKIs4e45gJYElMed5uz7OsH","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk"}

      data: {"choices":[{"finish_reason":null,"index":0,"delta":{"role":"assistant","content":null}}],"created":1798379029,"id":"chatcmpl-I1KeABZhpDKIs4e45gJYElMed5uz7OsH","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk"}

      data: {"choices":[{"finish_reason":null,"index":0,"delta":{"content":"y"}}],"created":1798379029,"id":"chatcmpl-I1KeABZhpDKIs4e45gJYElMed5uz7OsH","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk"}

      data: {"choices":[{"finish_reason":null,"index":1,"delta":{"content":"d"}}],"created":1798379029,"id":"chatcmpl-I1KeABZhpDKIs4e45gJYElMed5uz7OsH","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk"}

      data: {"choices":[{"finish_reason":null,"index":0,"delta":{"content":"d"}}],"created":1798379029,"id":"chatcmpl-I1KeABZhpDKIs4e45gJYElMed5uz7OsH","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk"}

      data: {"choices":[{"finish_reason":null,"index":1,"delta":{"content":"s"}}],"created":1798379029,"id":"chatcmpl-I1KeABZhpDKIs4e45gJYElMed5uz7OsH","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk"}

      data: {"choices":[{"finish_reason":null,"index":0,"delta":{"content":"s"}}],"created":1798379029,"id":"chatcmpl-I1KeABZhpDKIs4e45gJYElMed5uz7OsH","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk"}

      data: {"choices":[{"finish_reason":null,"index":1,"delta":{"content":"j"}}],"created":1798379029,"id":"chatcmpl-I1KeABZhpDKIs4e45gJYElMed5uz7OsH","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk"}

      data: {"choices":[{"finish_reason":"length","index":1,"delta":{}}],"created":1798379029,"id":"chatcmpl-I1KeABZhpDKIs4e45gJYElMed5uz7OsH","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk"}

      data: {"choices":[],"created":1798379029,"id":"chatcmpl-I1KeABZhpDKIs4e45gJYElMed5uz7OsH","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk","usage":{"completion_tokens":4,"prompt_tokens":66,"total_tokens":70,"prompt_tokens_details":{"cached_tokens":0}},"timings":{"cache_n":0,"prompt_n":66,"prompt_ms":58.556,"prompt_per_token_ms":0.8872121212121211,"prompt_per_second":1127.126169820343,"predicted_n":4,"predicted_ms":42.104,"predicted_per_token_ms":10.526,"predicted_per_second":95.00285008550257}}

      data: {"choices":[{"finish_reason":null,"index":0,"delta":{"content":"j"}}],"created":1798379029,"id":"chatcmpl-I1KeABZhpDKIs4e45gJYElMed5uz7OsH","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk"}

      data: {"choices":[{"finish_reason":"length","index":0,"delta":{}}],"created":1798379029,"id":"chatcmpl-I1KeABZhpDKIs4e45gJYElMed5uz7OsH","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk"}

      data: {"choices":[],"created":1798379029,"id":"chatcmpl-I1KeABZhpDKIs4e45gJYElMed5uz7OsH","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk","usage":{"completion_tokens":4,"prompt_tokens":66,"total_tokens":70,"prompt_tokens_details":{"cached_tokens":0}},"timings":{"cache_n":0,"prompt_n":66,"prompt_ms":58.584,"prompt_per_token_ms":0.8876363636363637,"prompt_per_second":1126.5874641540352,"predicted_n":4,"predicted_ms":42.317,"predicted_per_token_ms":10.57925,"predicted_per_second":94.52465912044805}}

      data: [DONE]

    contentType: text/event-stream
    status: 200
  path: /v1/chat/completions
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":4,"n":2,"stream":true,"stream_options":{"include_usage":true}}'
  work:
    input: 132
    output: 8
    sequences: 2
- answer:
    body: '{"choices":[{"text":"gedv","index":0,"logprobs":null,"finish_reason":"length"}],"created":1798377662,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","usage":{"completion_tokens":4,"prompt_tokens":25,"total_tokens":29,"prompt_tokens_details":{"cached_tokens":0}},"id":"chatcmpl-mmC8JEHYBKM4DMcHLOxxCtqcsRqZbCI8","timings":{"cache_n":0,"prompt_n":25,"prompt_ms":91.696,"prompt_per_token_ms":3.66784,"prompt_per_second":272.6400279183389,"predicted_n":4,"predicted_ms":8.054,"predicted_per_token_ms":2.0135,"predicted_per_second":496.64762850757387}}'
    contentType: application/json; charset=utf-8
    status: 200
  path: /v1/completions
  request: '{"model":"llm","prompt":"we go up to it as he is","max_tokens":4}'
  work:
    input: 25
    output: 4
    sequences: 1
- answer:
    body: |+
      data: {"choices":[{"text":"g","index":0,"logprobs":null,"finish_reason":null}],"created":1798379029,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","id":"chatcmpl-NP1V7BmBzr36Yv33T3kxvQqCNtOVxqUc"}

      data: {"choices":[{"text":"e","index":0,"logprobs":null,"finish_reason":null}],"created":1798379029,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","id":"chatcmpl-NP1V7BmBzr36Yv33T3kxvQqCNtOVxqUc"}

      data: {"choices":[{"text":"d","index":0,"logprobs":null,"finish_reason":null}],"created":1798379029,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","id":"chatcmpl-NP1V7BmBzr36Yv33T3kxvQqCNtOVxqUc"}

      data: {"choices":[{"text":"v","index":0,"logprobs":null,"finish_reason":null}],"created":1798379029,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","id":"chatcmpl-NP1V7BmBzr36Yv33T3kxvQqCNtOVxqUc"}

      data: {"choices":[{"text":"","index":0,"logprobs":null,"finish_reason":"length"}],"created":1798379029,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","usage":{"completion_tokens":4,"prompt_tokens":25,"total_tokens":29,"prompt_tokens_details":{"cached_tokens":0}},"id":"chatcmpl-NP1V7BmBzr36Yv33T3kxvQqCNtOVxqUc","timings":{"cache_n":0,"prompt_n":25,"prompt_ms":49.578,"prompt_per_token_ms":1.9831200000000002,"prompt_per_second":504.2559199645003,"predicted_n":4,"predicted_ms":1.934,"predicted_per_token_ms":0.4835,"predicted_per_second":2068.252326783868}}

      data: [DONE]

    contentType: text/event-stream
    status: 200
  path: /v1/completions
  request: '{"model":"llm","prompt":"we go up to it as he is","max_tokens":4,"stream":true,"stream_options":{"include_usage":true}}'
  work:
    input: 25
    output: 4
    sequences: 1
- answer:
    body: '{"choices":[{"text":"gedvzvzvzvzvvvdggzvd","index":0,"logprobs":null,"finish_reason":"length"},{"text":"hjedvzjvzvzvdddddddd","index":1,"logprobs":null,"finish_reason":"length"},{"text":"evzvzvzvzvvvvvvvvvvv","index":2,"logprobs":null,"finish_reason":"length"}],"created":1798379030,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","usage":{"completion_tokens":20,"prompt_tokens":25,"total_tokens":45,"prompt_tokens_details":{"cached_tokens":0}},"id":"chatcmpl-OCcys7UM95rrypJInCYRnarLAq7l5WMr","timings":{"cache_n":0,"prompt_n":25,"prompt_ms":31.935,"prompt_per_token_ms":1.2773999999999999,"prompt_per_second":782.8401440425865,"predicted_n":20,"predicted_ms":239.971,"predicted_per_token_ms":11.99855,"predicted_per_second":83.34340399464935}}'
    contentType: application/json; charset=utf-8
    status: 200
  path: /v1/completions
  request: '{"model":"llm","prompt":["we go up to it as he is","so do we","it is up
    to us to go on as we do"],"max_tokens":20}'
  work:
    input: 69
    output: 60
    sequences: 3
- answer:
    body: |+
      data: {"choices":[{"text":"e","index":2,"logprobs":null,"finish_reason":null}],"created":1798379030,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","id":"chatcmpl-Wgj0LHQQoM4y9kOnWYsSdrMo8ch43JDU"}

      data: {"choices":[{"text":"g","index":0,"logprobs":null,"finish_reason":null}],"created":1798379030,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","id":"chatcmpl-Wgj0LHQQoM4y9kOnWYsSdrMo8ch43JDU"}

      data: {"choices":[{"text":"h","index":1,"logprobs":null,"finish_reason":null}],"created":1798379030,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","id":"chatcmpl-Wgj0LHQQoM4y9kOnWYsSdrMo8ch43JDU"}

      data: {"choices":[{"text":"v","index":2,"logprobs":null,"finish_reason":null}],"created":1798379030,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","id":"chatcmpl-Wgj0LHQQoM4y9kOnWYsSdrMo8ch43JDU"}

      data: {"choices":[{"text":"e","index":0,"logprobs":null,"finish_reason":null}],"created":1798379030,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","id":"chatcmpl-Wgj0LHQQoM4y9kOnWYsSdrMo8ch43JDU"}

      data: {"choices":[{"text":"j","index":1,"logprobs":null,"finish_reason":null}],"created":1798379030,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","id":"chatcmpl-Wgj0LHQQoM4y9kOnWYsSdrMo8ch43JDU"}

      data: {"choices":[{"text":"z","index":2,"logprobs":null,"finish_reason":null}],"created":1798379030,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","id":"chatcmpl-Wgj0LHQQoM4y9kOnWYsSdrMo8ch43JDU"}

      data: {"choices":[{"text":"","index":2,"logprobs":null,"finish_reason":"length"}],"created":1798379030,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","usage":{"completion_tokens":3,"prompt_tokens":34,"total_tokens":37,"prompt_tokens_details":{"cached_tokens":0}},"id":"chatcmpl-Wgj0LHQQoM4y9kOnWYsSdrMo8ch43JDU","timings":{"cache_n":0,"prompt_n":34,"prompt_ms":24.459,"prompt_per_token_ms":0.7193823529411765,"prompt_per_second":1390.0813606443435,"predicted_n":3,"predicted_ms":26.361,"predicted_per_token_ms":8.787,"predicted_per_second":113.80448389666552}}

      data: {"choices":[{"text":"d","index":0,"logprobs":null,"finish_reason":null}],"created":1798379030,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","id":"chatcmpl-Wgj0LHQQoM4y9kOnWYsSdrMo8ch43JDU"}

      data: {"choices":[{"text":"","index":0,"logprobs":null,"finish_reason":"length"}],"created":1798379030,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","usage":{"completion_tokens":3,"prompt_tokens":25,"total_tokens":28,"prompt_tokens_details":{"cached_tokens":0}},"id":"chatcmpl-Wgj0LHQQoM4y9kOnWYsSdrMo8ch43JDU","timings":{"cache_n":0,"prompt_n":25,"prompt_ms":34.79,"prompt_per_token_ms":1.3916,"prompt_per_second":718.5972980741592,"predicted_n":3,"predicted_ms":24.554,"predicted_per_token_ms":8.184666666666667,"predicted_per_second":122.17968559094243}}

      data: {"choices":[{"text":"e","index":1,"logprobs":null,"finish_reason":null}],"created":1798379030,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","id":"chatcmpl-Wgj0LHQQoM4y9kOnWYsSdrMo8ch43JDU"}

      data: {"choices":[{"text":"","index":1,"logprobs":null,"finish_reason":"length"}],"created":1798379030,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","usage":{"completion_tokens":3,"prompt_tokens":10,"total_tokens":13,"prompt_tokens_details":{"cached_tokens":0}},"id":"chatcmpl-Wgj0LHQQoM4y9kOnWYsSdrMo8ch43JDU","timings":{"cache_n":0,"prompt_n":10,"prompt_ms":34.716,"prompt_per_token_ms":3.4716,"prompt_per_second":288.0516188500979,"predicted_n":3,"predicted_ms":25.0,"predicted_per_token_ms":8.333333333333334,"predicted_per_second":120.0}}

      data: [DONE]

    contentType: text/event-stream
    status: 200
  path: /v1/completions
  request: '{"model":"llm","prompt":["we go up to it as he is","so do we","it is up
    to us to go on as we do"],"max_tokens":3,"stream":true,"stream_options":{"include_usage":true}}'
  work:
    input: 69
    output: 9
    sequences: 3
- answer:
    body: '{"choices":[{"text":"duxxxxxxxzszgzjxgzji","index":0,"logprobs":null,"finish_reason":"length"},{"text":"duxxxxxxxxggggcgcacg","index":1,"logprobs":null,"finish_reason":"length"},{"text":"oofepykyyyeyyyyyyyyy","index":2,"logprobs":null,"finish_reason":"length"},{"text":"oofepykyyyeyyyyyyeyy","index":3,"logprobs":null,"finish_reason":"length"}],"created":1798377664,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","usage":{"completion_tokens":20,"prompt_tokens":3,"total_tokens":23,"prompt_tokens_details":{"cached_tokens":0}},"id":"chatcmpl-oJSzwFbGkUQGp82rGwzCZS17M3sZfTzu","timings":{"cache_n":0,"prompt_n":3,"prompt_ms":17.011,"prompt_per_token_ms":5.670333333333333,"prompt_per_second":176.35647522191525,"predicted_n":20,"predicted_ms":354.619,"predicted_per_token_ms":17.73095,"predicted_per_second":56.39855732490362}}'
    contentType: application/json; charset=utf-8
    status: 200
  path: /v1/completions
  request: '{"model":"llm","prompt":[[70,71,72],[73,74]],"max_tokens":20,"n":2}'
  work:
    input: 10
    output: 80
    sequences: 4
- answer:
    body: '{"completed_at":1798377665,"created_at":1798377665,"id":"resp_Mg33rhc8rChQS1jzxKqKHxnpcdKPsus1","model":"llm","object":"response","output":[{"content":[{"type":"output_text","annotations":[],"logprobs":[],"text":"yjjj"}],"id":"msg_drZAs2GKGWLkwlyBm74skhialWVeDd6s","role":"assistant","status":"completed","type":"message"}],"status":"completed","usage":{"input_tokens":75,"output_tokens":4,"total_tokens":79,"input_tokens_details":{"cached_tokens":33}}}'
    contentType: application/json; charset=utf-8
    status: 200
  path: /v1/responses
  request: '{"model":"llm","input":"we go up to it as he is","max_output_tokens":4}'
  work:
    input: 75
    output: 4
    sequences: 1
- answer:
    body: |+
      event: response.created
      data: {"type":"response.created","response":{"id":"resp_EvRnqrGjjUVt9TUoFBrsfimPAK2WJPDO","object":"response","status":"in_progress"}}

      event: response.in_progress
      data: {"type":"response.in_progress","response":{"id":"resp_EvRnqrGjjUVt9TUoFBrsfimPAK2WJPDO","object":"response","status":"in_progress"}}

      event: response.output_item.added
      data: {"type":"response.output_item.added","item":{"content":[],"id":"msg_M8I7dwO63hhEbOezuuHwXUHFV09O2ehp","role":"assistant","status":"in_progress","type":"message"}}

      event: response.content_part.added
      data: {"type":"response.content_part.added","item_id":"msg_M8I7dwO63hhEbOezuuHwXUHFV09O2ehp","part":{"type":"output_text","text":""}}

      event: response.output_text.delta
      data: {"type":"response.output_text.delta","item_id":"msg_M8I7dwO63hhEbOezuuHwXUHFV09O2ehp","delta":"y"}

      event: response.output_text.delta
      data: {"type":"response.output_text.delta","item_id":"msg_M8I7dwO63hhEbOezuuHwXUHFV09O2ehp","delta":"j"}

      event: response.output_text.delta
      data: {"type":"response.output_text.delta","item_id":"msg_M8I7dwO63hhEbOezuuHwXUHFV09O2ehp","delta":"j"}

      event: response.output_text.delta
      data: {"type":"response.output_text.delta","item_id":"msg_M8I7dwO63hhEbOezuuHwXUHFV09O2ehp","delta":"j"}

      event: response.output_text.done
      data: {"type":"response.output_text.done","item_id":"msg_M8I7dwO63hhEbOezuuHwXUHFV09O2ehp","text":"yjjj"}

      event: response.content_part.done
      data: {"type":"response.content_part.done","item_id":"msg_M8I7dwO63hhEbOezuuHwXUHFV09O2ehp","part":{"type":"output_text","annotations":[],"logprobs":[],"text":"yjjj"}}

      event: response.output_item.done
      data: {"type":"response.output_item.done","item":{"type":"message","status":"completed","id":"msg_M8I7dwO63hhEbOezuuHwXUHFV09O2ehp","content":[{"type":"output_text","annotations":[],"logprobs":[],"text":"yjjj"}],"role":"assistant"}}

      event: response.completed
      data: {"type":"response.completed","response":{"id":"resp_EvRnqrGjjUVt9TUoFBrsfimPAK2WJPDO","object":"response","created_at":1798377665,"status":"completed","model":"llm","output":[{"type":"message","status":"completed","id":"msg_M8I7dwO63hhEbOezuuHwXUHFV09O2ehp","content":[{"type":"output_text","annotations":[],"logprobs":[],"text":"yjjj"}],"role":"assistant"}],"usage":{"input_tokens":75,"output_tokens":4,"total_tokens":79,"input_tokens_details":{"cached_tokens":74}}}}

    contentType: text/event-stream
    status: 200
  path: /v1/responses
  request: '{"model":"llm","input":"we go up to it as he is","max_output_tokens":4,"stream":true}'
  work:
    input: 75
    output: 4
    sequences: 1
- answer:
    body: '{"id":"chatcmpl-stl0zK8yxv8Td0YNM4fOMCYs4uBC4Pgz","type":"message","role":"assistant","content":[{"type":"text","text":"ydsj"}],"model":"llm","stop_reason":"max_tokens","stop_sequence":null,"usage":{"cache_read_input_tokens":0,"input_tokens":66,"output_tokens":4}}'
    contentType: application/json; charset=utf-8
    status: 200
  path: /v1/messages
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":4}'
  work:
    input: 66
    output: 4
    sequences: 1
- answer:
    body: |+
      event: message_start
      data: {"type":"message_start","message":{"id":"chatcmpl-aWTmnVPqmbaxVwiE9xFCs5MaTcCXiCHW","type":"message","role":"assistant","content":[],"model":"llm","stop_reason":null,"stop_sequence":null,"usage":{"cache_read_input_tokens":0,"input_tokens":66,"output_tokens":0}}}

      event: content_block_start
      data: {"type":"content_block_start","index":0,"content_block":{"type":"text","text":""}}

      event: content_block_delta
      data: {"type":"content_block_delta","index":0,"delta":{"type":"text_delta","text":"y"}}

      event: content_block_delta
      data: {"type":"content_block_delta","index":0,"delta":{"type":"text_delta","text":"d"}}

      event: content_block_delta
      data: {"type":"content_block_delta","index":0,"delta":{"type":"text_delta","text":"s"}}

      event: content_block_delta
      data: {"type":"content_block_delta","index":0,"delta":{"type":"text_delta","text":"j"}}

      event: content_block_stop
      data: {"type":"content_block_stop","index":0}

      event: message_delta
      data: {"type":"message_delta","delta":{"stop_reason":"max_tokens","stop_sequence":null},"usage":{"output_tokens":4}}

      event: message_stop
      data: {"type":"message_stop"}

    contentType: text/event-stream
    status: 200
  path: /v1/messages
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":4,"stream":true}'
  work:
    input: 66
    output: 4
    sequences: 1
- answer:
    body: '{"input_tokens":66}'
    contentType: application/json; charset=utf-8
    status: 200
  path: /v1/messages/count_tokens
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}]}'
  work:
    input: 0
    output: 0
    sequences: 0
- answer:
    body: |+
      data: {"choices":[{"finish_reason":null,"index":0,"delta":{"role":"assistant","content":null}}],"created":1798379031,"id":"chatcmpl-BmT1MzwJLD5tYMR78eak2kq7AEmzZMko","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk"}

      data: {"choices":[{"finish_reason":null,"index":0,"delta":{"content":"y"}}],"created":1798379031,"id":"chatcmpl-BmT1MzwJLD5tYMR78eak2kq7AEmzZMko","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk"}

      data: {"choices":[{"finish_reason":null,"index":0,"delta":{"content":"d"}}],"created":1798379031,"id":"chatcmpl-BmT1MzwJLD5tYMR78eak2kq7AEmzZMko","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk"}

      data: {"choices":[{"finish_reason":"length","index":0,"delta":{}}],"created":1798379031,"id":"chatcmpl-BmT1MzwJLD5tYMR78eak2kq7AEmzZMko","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk","timings":{"cache_n":0,"prompt_n":66,"prompt_ms":32.777,"prompt_per_token_ms":0.49662121212121213,"prompt_per_second":2013.6071025414162,"predicted_n":2,"predicted_ms":0.799,"predicted_per_token_ms":0.3995,"predicted_per_second":2503.1289111389237}}

      data: [DONE]

    contentType: text/event-stream
    status: 200
  path: /v1/chat/completions
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":2,"stream":true,"stream_options":{"continuous_usage_stats":true}}'
  work:
    input: 66
    output: 2
    sequences: 1
- answer:
    body: |+
      data: {"choices":[{"finish_reason":null,"index":0,"delta":{"role":"assistant","content":null}}],"created":1798379031,"id":"chatcmpl-xOngFRblUHZWY3qHCRAGttbGuhuutaCZ","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk"}

      data: {"choices":[{"finish_reason":null,"index":0,"delta":{"content":"y"}}],"created":1798379031,"id":"chatcmpl-xOngFRblUHZWY3qHCRAGttbGuhuutaCZ","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk"}

      data: {"choices":[{"finish_reason":null,"index":0,"delta":{"content":"d"}}],"created":1798379031,"id":"chatcmpl-xOngFRblUHZWY3qHCRAGttbGuhuutaCZ","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk"}

      data: {"choices":[{"finish_reason":"length","index":0,"delta":{}}],"created":1798379031,"id":"chatcmpl-xOngFRblUHZWY3qHCRAGttbGuhuutaCZ","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk"}

      data: {"choices":[],"created":1798379031,"id":"chatcmpl-xOngFRblUHZWY3qHCRAGttbGuhuutaCZ","model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion.chunk","usage":{"completion_tokens":2,"prompt_tokens":66,"total_tokens":68,"prompt_tokens_details":{"cached_tokens":0}},"timings":{"cache_n":0,"prompt_n":66,"prompt_ms":3.143,"prompt_per_token_ms":0.04762121212121212,"prompt_per_second":20999.045497931915,"predicted_n":2,"predicted_ms":21.44,"predicted_per_token_ms":10.72,"predicted_per_second":93.28358208955224}}

      data: [DONE]

    contentType: text/event-stream
    status: 200
  path: /v1/chat/completions
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":2,"stream":true,"stream_options":{"continuous_usage_stats":true,"include_usage":true}}'
  work:
    input: 66
    output: 2
    sequences: 1
- answer:
    body: |+
      data: {"choices":[{"text":"g","index":0,"logprobs":null,"finish_reason":null}],"created":1798379031,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","id":"chatcmpl-MWSLlqFVZ7K7rJv2nVXJWlNE8kV2x2VD"}

      data: {"choices":[{"text":"e","index":0,"logprobs":null,"finish_reason":null}],"created":1798379031,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","id":"chatcmpl-MWSLlqFVZ7K7rJv2nVXJWlNE8kV2x2VD"}

      data: {"choices":[{"text":"","index":0,"logprobs":null,"finish_reason":"length"}],"created":1798379031,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","usage":{"completion_tokens":2,"prompt_tokens":25,"total_tokens":27,"prompt_tokens_details":{"cached_tokens":0}},"id":"chatcmpl-MWSLlqFVZ7K7rJv2nVXJWlNE8kV2x2VD","timings":{"cache_n":0,"prompt_n":25,"prompt_ms":10.522,"prompt_per_token_ms":0.42088000000000003,"prompt_per_second":2375.9741494012546,"predicted_n":2,"predicted_ms":3.878,"predicted_per_token_ms":1.939,"predicted_per_second":515.7297576070139}}

      data: [DONE]

    contentType: text/event-stream
    status: 200
  path: /v1/completions
  request: '{"model":"llm","prompt":"we go up to it as he is","max_tokens":2,"stream":true,"stream_options":{"continuous_usage_stats":true}}'
  work:
    input: 25
    output: 2
    sequences: 1
- answer:
    body: |+
      data: {"choices":[{"text":"g","index":0,"logprobs":null,"finish_reason":null}],"created":1798379031,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","id":"chatcmpl-Nm2Vn5Jhu1HFmskMOHvw7VZk0HSVyHre"}

      data: {"choices":[{"text":"e","index":0,"logprobs":null,"finish_reason":null}],"created":1798379031,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","id":"chatcmpl-Nm2Vn5Jhu1HFmskMOHvw7VZk0HSVyHre"}

      data: {"choices":[{"text":"","index":0,"logprobs":null,"finish_reason":"length"}],"created":1798379031,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","usage":{"completion_tokens":2,"prompt_tokens":25,"total_tokens":27,"prompt_tokens_details":{"cached_tokens":0}},"id":"chatcmpl-Nm2Vn5Jhu1HFmskMOHvw7VZk0HSVyHre","timings":{"cache_n":0,"prompt_n":25,"prompt_ms":2.758,"prompt_per_token_ms":0.11032,"prompt_per_second":9064.539521392313,"predicted_n":2,"predicted_ms":15.278,"predicted_per_token_ms":7.639,"predicted_per_second":130.90718680455558}}

      data: [DONE]

    contentType: text/event-stream
    status: 200
  path: /v1/completions
  request: '{"model":"llm","prompt":"we go up to it as he is","max_tokens":2,"stream":true,"stream_options":{"continuous_usage_stats":true,"include_usage":true}}'
  work:
    input: 25
    output: 2
    sequences: 1
- answer:
    body: '{"choices":[{"finish_reason":"length","index":0,"message":{"role":"assistant","content":"ydsjjjjjjjjjjjjjjjjj"}},{"finish_reason":"length","index":1,"message":{"role":"assistant","content":"ydsjjjjjjjjjjjjjjjjj"}}],"created":1798379031,"model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion","usage":{"completion_tokens":20,"prompt_tokens":66,"total_tokens":86,"prompt_tokens_details":{"cached_tokens":0}},"id":"chatcmpl-a1cogemCcObK4XrDM6NBV65QVGOKKF3r","timings":{"cache_n":0,"prompt_n":66,"prompt_ms":47.615,"prompt_per_token_ms":0.7214393939393939,"prompt_per_second":1386.1178200147012,"predicted_n":20,"predicted_ms":111.854,"predicted_per_token_ms":5.5927,"predicted_per_second":178.80451302590876}}'
    contentType: application/json; charset=utf-8
    status: 200
  path: /chat/completions
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":20,"n_cmpl":2}'
  work:
    input: 132
    output: 40
    sequences: 2
- answer:
    body: '{"completed_at":1798377668,"created_at":1798377668,"id":"resp_1z80XHmqqGDz52P33vrkqvYQvaJXISDP","model":"llm","object":"response","output":[{"content":[{"type":"output_text","annotations":[],"logprobs":[],"text":"yjjj"}],"id":"msg_R4O9YFBnnjCoKDEjKEKVC2BFnL1jvLKd","role":"assistant","status":"completed","type":"message"}],"status":"completed","usage":{"input_tokens":75,"output_tokens":4,"total_tokens":79,"input_tokens_details":{"cached_tokens":74}}}'
    contentType: application/json; charset=utf-8
    status: 200
  path: /responses
  request: '{"model":"llm","input":"we go up to it as he is","max_output_tokens":4}'
  work:
    input: 75
    output: 4
    sequences: 1
- answer:
    body: '{"index":0,"content":"gedv","tokens":[],"id_slot":3,"stop":true,"model":"llm","tokens_predicted":4,"tokens_evaluated":25,"generation_settings":{"seed":4294967295,"temperature":0.800000011920929,"dynatemp_range":0.0,"dynatemp_exponent":1.0,"top_k":40,"top_p":0.949999988079071,"min_p":0.05000000074505806,"top_n_sigma":-1.0,"xtc_probability":0.0,"xtc_threshold":0.10000000149011612,"typical_p":1.0,"repeat_last_n":64,"repeat_penalty":1.0,"presence_penalty":0.0,"frequency_penalty":0.0,"dry_multiplier":0.0,"dry_base":1.75,"dry_allowed_length":2,"dry_penalty_last_n":16384,"dry_sequence_breakers":["\n",":","\"","*"],"mirostat":0,"mirostat_tau":5.0,"mirostat_eta":0.10000000149011612,"stop":[],"max_tokens":4,"n_predict":4,"n_keep":0,"n_discard":0,"ignore_eos":false,"stream":false,"logit_bias":[],"n_probs":0,"min_keep":0,"grammar":"","grammar_lazy":false,"grammar_triggers":[],"preserved_tokens":[],"chat_format":"Content-only","reasoning_format":"deepseek","reasoning_in_content":false,"generation_prompt":"","samplers":["penalties","dry","top_n_sigma","top_k","typ_p","top_p","min_p","xtc","temperature"],"speculative.types":"none","timings_per_token":false,"post_sampling_probs":false,"backend_sampling":false,"lora":[]},"prompt":"<s>
      we go up to it as he is","has_new_line":false,"truncated":false,"stop_type":"limit","stopping_word":"","tokens_cached":28,"timings":{"cache_n":0,"prompt_n":25,"prompt_ms":18.676,"prompt_per_token_ms":0.7470399999999999,"prompt_per_second":1338.6164060826732,"predicted_n":4,"predicted_ms":15.821,"predicted_per_token_ms":3.95525,"predicted_per_second":252.82851905694963}}'
    contentType: application/json; charset=utf-8
    status: 200
  path: /completion
  request: '{"prompt":"we go up to it as he is","n_predict":4}'
  work:
    input: 25
    output: 4
    sequences: 1
- answer:
    body: |+
      data: {"index":1,"content":"e","tokens":[105],"stop":false,"id_slot":-1,"tokens_predicted":1,"tokens_evaluated":10}

      data: {"index":0,"content":"g","tokens":[107],"stop":false,"id_slot":-1,"tokens_predicted":1,"tokens_evaluated":25}

      data: {"index":1,"content":"x","tokens":[124],"stop":false,"id_slot":-1,"tokens_predicted":2,"tokens_evaluated":10}

      data: {"index":1,"content":"","tokens":[],"id_slot":1,"stop":true,"model":"llm","tokens_predicted":2,"tokens_evaluated":10,"generation_settings":{"seed":4294967295,"temperature":0.800000011920929,"dynatemp_range":0.0,"dynatemp_exponent":1.0,"top_k":40,"top_p":0.949999988079071,"min_p":0.05000000074505806,"top_n_sigma":-1.0,"xtc_probability":0.0,"xtc_threshold":0.10000000149011612,"typical_p":1.0,"repeat_last_n":64,"repeat_penalty":1.0,"presence_penalty":0.0,"frequency_penalty":0.0,"dry_multiplier":0.0,"dry_base":1.75,"dry_allowed_length":2,"dry_penalty_last_n":16384,"dry_sequence_breakers":["\n",":","\"","*"],"mirostat":0,"mirostat_tau":5.0,"mirostat_eta":0.10000000149011612,"stop":[],"max_tokens":2,"n_predict":2,"n_keep":0,"n_discard":0,"ignore_eos":false,"stream":true,"logit_bias":[],"n_probs":0,"min_keep":0,"grammar":"","grammar_lazy":false,"grammar_triggers":[],"preserved_tokens":[],"chat_format":"Content-only","reasoning_format":"deepseek","reasoning_in_content":false,"generation_prompt":"","samplers":["penalties","dry","top_n_sigma","top_k","typ_p","top_p","min_p","xtc","temperature"],"speculative.types":"none","timings_per_token":false,"post_sampling_probs":false,"backend_sampling":false,"lora":[]},"prompt":"<s> is it so","has_new_line":false,"truncated":false,"stop_type":"limit","stopping_word":"","tokens_cached":11,"timings":{"cache_n":0,"prompt_n":10,"prompt_ms":4.938,"prompt_per_token_ms":0.49379999999999996,"prompt_per_second":2025.111381125962,"predicted_n":2,"predicted_ms":0.844,"predicted_per_token_ms":0.422,"predicted_per_second":2369.6682464454975}}

      data: {"index":0,"content":"e","tokens":[105],"stop":false,"id_slot":-1,"tokens_predicted":2,"tokens_evaluated":25}

      data: {"index":0,"content":"","tokens":[],"id_slot":3,"stop":true,"model":"llm","tokens_predicted":2,"tokens_evaluated":25,"generation_settings":{"seed":4294967295,"temperature":0.800000011920929,"dynatemp_range":0.0,"dynatemp_exponent":1.0,"top_k":40,"top_p":0.949999988079071,"min_p":0.05000000074505806,"top_n_sigma":-1.0,"xtc_probability":0.0,"xtc_threshold":0.10000000149011612,"typical_p":1.0,"repeat_last_n":64,"repeat_penalty":1.0,"presence_penalty":0.0,"frequency_penalty":0.0,"dry_multiplier":0.0,"dry_base":1.75,"dry_allowed_length":2,"dry_penalty_last_n":16384,"dry_sequence_breakers":["\n",":","\"","*"],"mirostat":0,"mirostat_tau":5.0,"mirostat_eta":0.10000000149011612,"stop":[],"max_tokens":2,"n_predict":2,"n_keep":0,"n_discard":0,"ignore_eos":false,"stream":true,"logit_bias":[],"n_probs":0,"min_keep":0,"grammar":"","grammar_lazy":false,"grammar_triggers":[],"preserved_tokens":[],"chat_format":"Content-only","reasoning_format":"deepseek","reasoning_in_content":false,"generation_prompt":"","samplers":["penalties","dry","top_n_sigma","top_k","typ_p","top_p","min_p","xtc","temperature"],"speculative.types":"none","timings_per_token":false,"post_sampling_probs":false,"backend_sampling":false,"lora":[]},"prompt":"<s> we go up to it as he is","has_new_line":false,"truncated":false,"stop_type":"limit","stopping_word":"","tokens_cached":26,"timings":{"cache_n":0,"prompt_n":25,"prompt_ms":4.919,"prompt_per_token_ms":0.19676,"prompt_per_second":5082.333807684489,"predicted_n":2,"predicted_ms":26.147,"predicted_per_token_ms":13.0735,"predicted_per_second":76.49061077752707}}

    contentType: text/event-stream
    status: 200
  path: /completion
  request: '{"prompt":["we go up to it as he is","is it so"],"n_predict":2,"stream":true}'
  work:
    input: 35
    output: 4
    sequences: 2
- answer:
    body: '[{"index":0,"content":"gedv","tokens":[],"id_slot":3,"stop":true,"model":"llm","tokens_predicted":4,"tokens_evaluated":25,"generation_settings":{"seed":4294967295,"temperature":0.800000011920929,"dynatemp_range":0.0,"dynatemp_exponent":1.0,"top_k":40,"top_p":0.949999988079071,"min_p":0.05000000074505806,"top_n_sigma":-1.0,"xtc_probability":0.0,"xtc_threshold":0.10000000149011612,"typical_p":1.0,"repeat_last_n":64,"repeat_penalty":1.0,"presence_penalty":0.0,"frequency_penalty":0.0,"dry_multiplier":0.0,"dry_base":1.75,"dry_allowed_length":2,"dry_penalty_last_n":16384,"dry_sequence_breakers":["\n",":","\"","*"],"mirostat":0,"mirostat_tau":5.0,"mirostat_eta":0.10000000149011612,"stop":[],"max_tokens":4,"n_predict":4,"n_keep":0,"n_discard":0,"ignore_eos":false,"stream":false,"logit_bias":[],"n_probs":0,"min_keep":0,"grammar":"","grammar_lazy":false,"grammar_triggers":[],"preserved_tokens":[],"chat_format":"Content-only","reasoning_format":"deepseek","reasoning_in_content":false,"generation_prompt":"","samplers":["penalties","dry","top_n_sigma","top_k","typ_p","top_p","min_p","xtc","temperature"],"speculative.types":"none","timings_per_token":false,"post_sampling_probs":false,"backend_sampling":false,"lora":[]},"prompt":"<s>
      we go up to it as he is","has_new_line":false,"truncated":false,"stop_type":"limit","stopping_word":"","tokens_cached":28,"timings":{"cache_n":0,"prompt_n":25,"prompt_ms":46.027,"prompt_per_token_ms":1.84108,"prompt_per_second":543.1594498881092,"predicted_n":4,"predicted_ms":24.379,"predicted_per_token_ms":6.09475,"predicted_per_second":164.07563886951883}},{"index":1,"content":"exjh","tokens":[],"id_slot":0,"stop":true,"model":"llm","tokens_predicted":4,"tokens_evaluated":10,"generation_settings":{"seed":4294967295,"temperature":0.800000011920929,"dynatemp_range":0.0,"dynatemp_exponent":1.0,"top_k":40,"top_p":0.949999988079071,"min_p":0.05000000074505806,"top_n_sigma":-1.0,"xtc_probability":0.0,"xtc_threshold":0.10000000149011612,"typical_p":1.0,"repeat_last_n":64,"repeat_penalty":1.0,"presence_penalty":0.0,"frequency_penalty":0.0,"dry_multiplier":0.0,"dry_base":1.75,"dry_allowed_length":2,"dry_penalty_last_n":16384,"dry_sequence_breakers":["\n",":","\"","*"],"mirostat":0,"mirostat_tau":5.0,"mirostat_eta":0.10000000149011612,"stop":[],"max_tokens":4,"n_predict":4,"n_keep":0,"n_discard":0,"ignore_eos":false,"stream":false,"logit_bias":[],"n_probs":0,"min_keep":0,"grammar":"","grammar_lazy":false,"grammar_triggers":[],"preserved_tokens":[],"chat_format":"Content-only","reasoning_format":"deepseek","reasoning_in_content":false,"generation_prompt":"","samplers":["penalties","dry","top_n_sigma","top_k","typ_p","top_p","min_p","xtc","temperature"],"speculative.types":"none","timings_per_token":false,"post_sampling_probs":false,"backend_sampling":false,"lora":[]},"prompt":"<s>
      is it so","has_new_line":false,"truncated":false,"stop_type":"limit","stopping_word":"","tokens_cached":13,"timings":{"cache_n":0,"prompt_n":10,"prompt_ms":56.638,"prompt_per_token_ms":5.6638,"prompt_per_second":176.55990677636922,"predicted_n":4,"predicted_ms":18.691,"predicted_per_token_ms":4.67275,"predicted_per_second":214.0067412123482}}]'
    contentType: application/json; charset=utf-8
    status: 200
  path: /completions
  request: '{"prompt":["we go up to it as he is","is it so"],"n_predict":4}'
  work:
    input: 35
    output: 8
    sequences: 2
- answer:
    body: '{"predictions":[{"choices":[{"finish_reason":"length","index":0,"message":{"role":"assistant","content":"ydsj"}}],"created":1798379032,"model":"llm","system_fingerprint":"b1-3c585b3","object":"chat.completion","usage":{"completion_tokens":4,"prompt_tokens":66,"total_tokens":70,"prompt_tokens_details":{"cached_tokens":0}},"id":"chatcmpl-QkaOQKF02FiwKTppXTKjITXFhV2zskXl","timings":{"cache_n":0,"prompt_n":66,"prompt_ms":26.801,"prompt_per_token_ms":0.40607575757575753,"prompt_per_second":2462.594679303011,"predicted_n":4,"predicted_ms":30.194,"predicted_per_token_ms":7.5485,"predicted_per_second":132.47665099026298}},{"choices":[{"text":"gedv","index":0,"logprobs":null,"finish_reason":"length"}],"created":1798379032,"model":"llm","system_fingerprint":"b1-3c585b3","object":"text_completion","usage":{"completion_tokens":4,"prompt_tokens":25,"total_tokens":29,"prompt_tokens_details":{"cached_tokens":0}},"id":"chatcmpl-VNDAWfDawd6tooLltjh8q1O4goJBDCHP","timings":{"cache_n":0,"prompt_n":25,"prompt_ms":39.215,"prompt_per_token_ms":1.5686000000000002,"prompt_per_second":637.5111564452378,"predicted_n":4,"predicted_ms":48.477,"predicted_per_token_ms":12.11925,"predicted_per_second":82.51335684964005}}]}'
    contentType: application/json; charset=utf-8
    status: 200
  path: /predict
  request: '{"instances":[{"@requestFormat":"chatCompletions","messages":[{"role":"user","content":"we
    go up to it"}],"max_tokens":4},{"@requestFormat":"/v1/completions","prompt":"we
    go up to it as he is","max_tokens":4}]}'
  work:
    input: 91
    output: 8
    sequences: 2
- answer:
    body: '{"tokens":[3,123,105,3,107,115,3,121,116,3,120,115,3,109,120,3,101,119,3,108,105,3,109,119]}'
    contentType: application/json; charset=utf-8
    status: 200
  path: /tokenize
  request: '{"content":"we go up to it as he is"}'
  work:
    input: 0
    output: 0
    sequences: 0
- answer:
    body: '{"content":"BC"}'
    contentType: application/json; charset=utf-8
    status: 200
  path: /detokenize
  request: '{"tokens":[70,71]}'
  work:
    input: 0
    output: 0
    sequences: 0
- answer:
    body: '{"prompt":"<|im_start|>user\nwe go up to it<|im_end|>\n<|im_start|>assistant\n"}'
    contentType: application/json; charset=utf-8
    status: 200
  path: /apply-template
  request: '{"messages":[{"role":"user","content":"we go up to it"}]}'
  work:
    input: 0
    output: 0
    sequences: 0
