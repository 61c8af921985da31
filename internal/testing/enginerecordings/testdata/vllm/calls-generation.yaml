# Written by the tests in e2e/engines.
- answer:
    body: '{"id":"chatcmpl-898f866183c9bda5","object":"chat.completion","created":1798377927,"model":"llm","choices":[{"index":0,"message":{"role":"assistant","content":"
      id hq pr dj","refusal":null,"audio":null,"function_call":null,"reasoning":null},"logprobs":null,"finish_reason":"length","stop_reason":null,"token_ids":null,"routed_experts":null,"weight_versions":null}],"service_tier":null,"system_fingerprint":"vllm-0.36.0-fb9dfc89","usage":{"prompt_tokens":25,"total_tokens":29,"completion_tokens":4,"completion_tokens_details":null},"prompt_logprobs":null,"prompt_token_ids":null,"prompt_text":null,"kv_transfer_params":null,"ec_transfer_params":null,"metrics":null}'
    contentType: application/json
    status: 200
  path: /v1/chat/completions
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":4}'
  work:
    input: 25
    output: 4
    sequences: 1
- answer:
    body: |+
      data: {"id":"chatcmpl-ad65de6a712133e8","object":"chat.completion.chunk","created":1798377927,"model":"llm","choices":[{"index":0,"delta":{"role":"assistant","content":""},"logprobs":null,"finish_reason":null}],"prompt_token_ids":null,"prompt_text":null}

      data: {"id":"chatcmpl-ad65de6a712133e8","object":"chat.completion.chunk","created":1798377927,"model":"llm","choices":[{"index":0,"delta":{"content":" id"},"logprobs":null,"finish_reason":null,"token_ids":null}],"kv_transfer_params":null}

      data: {"id":"chatcmpl-ad65de6a712133e8","object":"chat.completion.chunk","created":1798377927,"model":"llm","choices":[{"index":0,"delta":{"content":" hq"},"logprobs":null,"finish_reason":null,"token_ids":null}],"kv_transfer_params":null}

      data: {"id":"chatcmpl-ad65de6a712133e8","object":"chat.completion.chunk","created":1798377927,"model":"llm","choices":[{"index":0,"delta":{"content":" pr"},"logprobs":null,"finish_reason":null,"token_ids":null}],"kv_transfer_params":null}

      data: {"id":"chatcmpl-ad65de6a712133e8","object":"chat.completion.chunk","created":1798377927,"model":"llm","choices":[{"index":0,"delta":{"content":" dj"},"logprobs":null,"finish_reason":"length","stop_reason":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"chatcmpl-ad65de6a712133e8","object":"chat.completion.chunk","created":1798377927,"model":"llm","choices":[],"usage":{"prompt_tokens":25,"total_tokens":29,"completion_tokens":4},"system_fingerprint":"vllm-0.36.0-fb9dfc89"}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  path: /v1/chat/completions
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":4,"stream":true,"stream_options":{"include_usage":true}}'
  work:
    input: 25
    output: 4
    sequences: 1
- answer:
    body: '{"id":"chatcmpl-a731e55802ed64f3","object":"chat.completion","created":1798377928,"model":"llm","choices":[{"index":0,"message":{"role":"assistant","content":"
      id hq pr dj ki si ht op xc ss yx qc li oo zm yo dp op ab cn","refusal":null,"audio":null,"function_call":null,"reasoning":null},"logprobs":null,"finish_reason":"length","stop_reason":null,"token_ids":null,"routed_experts":null,"weight_versions":null},{"index":1,"message":{"role":"assistant","content":"
      id hq pr dj ki si ht op xc ss yx qc li oo zm yo dp op ab cn","refusal":null,"audio":null,"function_call":null,"reasoning":null},"logprobs":null,"finish_reason":"length","stop_reason":null,"token_ids":null,"routed_experts":null,"weight_versions":null},{"index":2,"message":{"role":"assistant","content":"
      id hq pr dj ki si ht op xc ss yx qc li oo zm yo dp op ab cn","refusal":null,"audio":null,"function_call":null,"reasoning":null},"logprobs":null,"finish_reason":"length","stop_reason":null,"token_ids":null,"routed_experts":null,"weight_versions":null}],"service_tier":null,"system_fingerprint":"vllm-0.36.0-fb9dfc89","usage":{"prompt_tokens":25,"total_tokens":85,"completion_tokens":60,"completion_tokens_details":null},"prompt_logprobs":null,"prompt_token_ids":null,"prompt_text":null,"kv_transfer_params":null,"ec_transfer_params":null,"metrics":null}'
    contentType: application/json
    status: 200
  path: /v1/chat/completions
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":20,"n":3}'
  work:
    input: 75
    output: 60
    sequences: 3
- answer:
    body: |+
      data: {"id":"chatcmpl-b5dfb980d05252f6","object":"chat.completion.chunk","created":1798377931,"model":"llm","choices":[{"index":0,"delta":{"role":"assistant","content":""},"logprobs":null,"finish_reason":null}],"prompt_token_ids":null,"prompt_text":null}

      data: {"id":"chatcmpl-b5dfb980d05252f6","object":"chat.completion.chunk","created":1798377931,"model":"llm","choices":[{"index":1,"delta":{"role":"assistant","content":""},"logprobs":null,"finish_reason":null}],"prompt_token_ids":null,"prompt_text":null}

      data: {"id":"chatcmpl-b5dfb980d05252f6","object":"chat.completion.chunk","created":1798377931,"model":"llm","choices":[{"index":0,"delta":{"content":" id"},"logprobs":null,"finish_reason":null,"token_ids":null}],"kv_transfer_params":null}

      data: {"id":"chatcmpl-b5dfb980d05252f6","object":"chat.completion.chunk","created":1798377931,"model":"llm","choices":[{"index":1,"delta":{"content":" id"},"logprobs":null,"finish_reason":null,"token_ids":null}],"kv_transfer_params":null}

      data: {"id":"chatcmpl-b5dfb980d05252f6","object":"chat.completion.chunk","created":1798377931,"model":"llm","choices":[{"index":0,"delta":{"content":" hq"},"logprobs":null,"finish_reason":null,"token_ids":null}],"kv_transfer_params":null}

      data: {"id":"chatcmpl-b5dfb980d05252f6","object":"chat.completion.chunk","created":1798377931,"model":"llm","choices":[{"index":1,"delta":{"content":" hq"},"logprobs":null,"finish_reason":null,"token_ids":null}],"kv_transfer_params":null}

      data: {"id":"chatcmpl-b5dfb980d05252f6","object":"chat.completion.chunk","created":1798377931,"model":"llm","choices":[{"index":0,"delta":{"content":" pr"},"logprobs":null,"finish_reason":null,"token_ids":null}],"kv_transfer_params":null}

      data: {"id":"chatcmpl-b5dfb980d05252f6","object":"chat.completion.chunk","created":1798377931,"model":"llm","choices":[{"index":1,"delta":{"content":" pr"},"logprobs":null,"finish_reason":null,"token_ids":null}],"kv_transfer_params":null}

      data: {"id":"chatcmpl-b5dfb980d05252f6","object":"chat.completion.chunk","created":1798377931,"model":"llm","choices":[{"index":0,"delta":{"content":" dj"},"logprobs":null,"finish_reason":"length","stop_reason":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"chatcmpl-b5dfb980d05252f6","object":"chat.completion.chunk","created":1798377931,"model":"llm","choices":[{"index":1,"delta":{"content":" dj"},"logprobs":null,"finish_reason":"length","stop_reason":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"chatcmpl-b5dfb980d05252f6","object":"chat.completion.chunk","created":1798377931,"model":"llm","choices":[],"usage":{"prompt_tokens":25,"total_tokens":33,"completion_tokens":8},"system_fingerprint":"vllm-0.36.0-fb9dfc89"}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  path: /v1/chat/completions
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":4,"n":2,"stream":true,"stream_options":{"include_usage":true}}'
  work:
    input: 50
    output: 8
    sequences: 2
- answer:
    body: '{"id":"cmpl-ae2373a8ca435b8e","object":"text_completion","created":1798377931,"model":"llm","choices":[{"index":0,"text":"
      ki ya cg od","logprobs":null,"finish_reason":"length","stop_reason":null,"token_ids":null,"prompt_logprobs":null,"prompt_token_ids":null,"routed_experts":null,"weight_versions":null}],"service_tier":null,"system_fingerprint":"vllm-0.36.0-fb9dfc89","usage":{"prompt_tokens":9,"total_tokens":13,"completion_tokens":4,"completion_tokens_details":null},"kv_transfer_params":null,"ec_transfer_params":null,"metrics":null}'
    contentType: application/json
    status: 200
  path: /v1/completions
  request: '{"model":"llm","prompt":"we go up to it as he is","max_tokens":4}'
  work:
    input: 9
    output: 4
    sequences: 1
- answer:
    body: |+
      data: {"id":"cmpl-8fe86182d333afb8","object":"text_completion","created":1798377932,"model":"llm","choices":[{"index":0,"text":" ki","logprobs":null,"finish_reason":null,"stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"cmpl-8fe86182d333afb8","object":"text_completion","created":1798377932,"model":"llm","choices":[{"index":0,"text":" ya","logprobs":null,"finish_reason":null,"stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"cmpl-8fe86182d333afb8","object":"text_completion","created":1798377932,"model":"llm","choices":[{"index":0,"text":" cg","logprobs":null,"finish_reason":null,"stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"cmpl-8fe86182d333afb8","object":"text_completion","created":1798377932,"model":"llm","choices":[{"index":0,"text":" od","logprobs":null,"finish_reason":"length","stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"cmpl-8fe86182d333afb8","object":"text_completion","created":1798377932,"model":"llm","choices":[],"usage":{"prompt_tokens":9,"total_tokens":13,"completion_tokens":4},"system_fingerprint":"vllm-0.36.0-fb9dfc89"}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  path: /v1/completions
  request: '{"model":"llm","prompt":"we go up to it as he is","max_tokens":4,"stream":true,"stream_options":{"include_usage":true}}'
  work:
    input: 9
    output: 4
    sequences: 1
- answer:
    body: '{"id":"cmpl-9072a754b86b7cd4","object":"text_completion","created":1798377932,"model":"llm","choices":[{"index":0,"text":"
      ki ya cg od ex lj fl zh fj so jr yx lp ve hd sx rq rm ho il","logprobs":null,"finish_reason":"length","stop_reason":null,"token_ids":null,"prompt_logprobs":null,"prompt_token_ids":null,"routed_experts":null,"weight_versions":null},{"index":1,"text":"
      ar om pj au ai zd qp zj id ng hn al qp ux vs bd pk pz xy ww","logprobs":null,"finish_reason":"length","stop_reason":null,"token_ids":null,"prompt_logprobs":null,"prompt_token_ids":null,"routed_experts":null,"weight_versions":null},{"index":2,"text":"
      oe jk vf om co it om co cf ia qe yp jx zk co hn rq mo zt ux","logprobs":null,"finish_reason":"length","stop_reason":null,"token_ids":null,"prompt_logprobs":null,"prompt_token_ids":null,"routed_experts":null,"weight_versions":null}],"service_tier":null,"system_fingerprint":"vllm-0.36.0-fb9dfc89","usage":{"prompt_tokens":25,"total_tokens":85,"completion_tokens":60,"completion_tokens_details":null},"kv_transfer_params":null,"ec_transfer_params":null,"metrics":null}'
    contentType: application/json
    status: 200
  path: /v1/completions
  request: '{"model":"llm","prompt":["we go up to it as he is","so do we","it is up
    to us to go on as we do"],"max_tokens":20}'
  work:
    input: 25
    output: 60
    sequences: 3
- answer:
    body: |+
      data: {"id":"cmpl-a078ca0d424599dc","object":"text_completion","created":1798377934,"model":"llm","choices":[{"index":1,"text":" ar","logprobs":null,"finish_reason":null,"stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"cmpl-a078ca0d424599dc","object":"text_completion","created":1798377934,"model":"llm","choices":[{"index":0,"text":" ki","logprobs":null,"finish_reason":null,"stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"cmpl-a078ca0d424599dc","object":"text_completion","created":1798377934,"model":"llm","choices":[{"index":0,"text":" ya","logprobs":null,"finish_reason":null,"stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"cmpl-a078ca0d424599dc","object":"text_completion","created":1798377934,"model":"llm","choices":[{"index":2,"text":" oe","logprobs":null,"finish_reason":null,"stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"cmpl-a078ca0d424599dc","object":"text_completion","created":1798377934,"model":"llm","choices":[{"index":1,"text":" om","logprobs":null,"finish_reason":null,"stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"cmpl-a078ca0d424599dc","object":"text_completion","created":1798377934,"model":"llm","choices":[{"index":1,"text":" pj","logprobs":null,"finish_reason":"length","stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"cmpl-a078ca0d424599dc","object":"text_completion","created":1798377934,"model":"llm","choices":[{"index":2,"text":" jk","logprobs":null,"finish_reason":null,"stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"cmpl-a078ca0d424599dc","object":"text_completion","created":1798377934,"model":"llm","choices":[{"index":0,"text":" cg","logprobs":null,"finish_reason":"length","stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"cmpl-a078ca0d424599dc","object":"text_completion","created":1798377934,"model":"llm","choices":[{"index":2,"text":" vf","logprobs":null,"finish_reason":"length","stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"cmpl-a078ca0d424599dc","object":"text_completion","created":1798377934,"model":"llm","choices":[],"usage":{"prompt_tokens":25,"total_tokens":34,"completion_tokens":9},"system_fingerprint":"vllm-0.36.0-fb9dfc89"}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  path: /v1/completions
  request: '{"model":"llm","prompt":["we go up to it as he is","so do we","it is up
    to us to go on as we do"],"max_tokens":3,"stream":true,"stream_options":{"include_usage":true}}'
  work:
    input: 25
    output: 9
    sequences: 3
- answer:
    body: '{"id":"cmpl-a0d37906290d56df","object":"text_completion","created":1798377935,"model":"llm","choices":[{"index":0,"text":"
      yk al me gb ka of yf ud uk pb ug qq lp si qe sw za si ha ow","logprobs":null,"finish_reason":"length","stop_reason":null,"token_ids":null,"prompt_logprobs":null,"prompt_token_ids":null,"routed_experts":null,"weight_versions":null},{"index":1,"text":"
      yk al me gb ka of yf ud uk pb ug qq lp si qe sw za si ha ow","logprobs":null,"finish_reason":"length","stop_reason":null,"token_ids":null,"prompt_logprobs":null,"prompt_token_ids":null,"routed_experts":null,"weight_versions":null},{"index":2,"text":"
      it vb ob uc zi ld jm sw dz ye ss de mb qx oj as oc ha il ws","logprobs":null,"finish_reason":"length","stop_reason":null,"token_ids":null,"prompt_logprobs":null,"prompt_token_ids":null,"routed_experts":null,"weight_versions":null},{"index":3,"text":"
      it vb ob uc zi ld jm sw dz ye ss de mb qx oj as oc ha il ws","logprobs":null,"finish_reason":"length","stop_reason":null,"token_ids":null,"prompt_logprobs":null,"prompt_token_ids":null,"routed_experts":null,"weight_versions":null}],"service_tier":null,"system_fingerprint":"vllm-0.36.0-fb9dfc89","usage":{"prompt_tokens":5,"total_tokens":85,"completion_tokens":80,"completion_tokens_details":null},"kv_transfer_params":null,"ec_transfer_params":null,"metrics":null}'
    contentType: application/json
    status: 200
  path: /v1/completions
  request: '{"model":"llm","prompt":[[70,71,72],[73,74]],"max_tokens":20,"n":2}'
  work:
    input: 10
    output: 80
    sequences: 4
- answer:
    body: '{"id":"resp_a35b3df9a567a8c1","created_at":1798377938,"incomplete_details":{"reason":"max_output_tokens"},"instructions":null,"metadata":null,"model":"llm","object":"response","output":[{"id":"msg_82a0ab8041eaa3ca","content":[{"annotations":[],"text":"
      ma ro zf by","type":"output_text","logprobs":null}],"role":"assistant","status":"incomplete","type":"message","phase":null}],"parallel_tool_calls":true,"temperature":1.0,"tool_choice":"none","tools":[],"top_p":1.0,"background":false,"max_output_tokens":4,"max_tool_calls":null,"previous_response_id":null,"prompt":null,"prompt_cache_options":null,"prompt_cache_key":null,"prompt_cache_retention":null,"reasoning":null,"safety_identifier":null,"service_tier":"auto","status":"incomplete","text":null,"top_logprobs":null,"truncation":"disabled","usage":{"input_tokens":28,"input_tokens_details":{"cached_tokens":0,"cache_write_tokens":0,"input_tokens_per_turn":[],"cached_tokens_per_turn":[]},"output_tokens":4,"output_tokens_details":{"reasoning_tokens":0,"tool_output_tokens":0,"output_tokens_per_turn":[],"tool_output_tokens_per_turn":[]},"total_tokens":32},"user":null,"presence_penalty":0.0,"frequency_penalty":0.0,"kv_transfer_params":null,"ec_transfer_params":null,"input_messages":null,"output_messages":null}'
    contentType: application/json
    status: 200
  path: /v1/responses
  request: '{"model":"llm","input":"we go up to it as he is","max_output_tokens":4}'
  work:
    input: 28
    output: 4
    sequences: 1
- answer:
    body: |+
      event: response.created
      data: {"response":{"id":"resp_bb2b0c682db6a334","created_at":1798377939,"incomplete_details":null,"instructions":null,"metadata":null,"model":"llm","object":"response","output":[],"parallel_tool_calls":true,"temperature":1.0,"tool_choice":"none","tools":[],"top_p":1.0,"background":false,"max_output_tokens":4,"max_tool_calls":null,"previous_response_id":null,"prompt":null,"prompt_cache_options":null,"prompt_cache_key":null,"prompt_cache_retention":null,"reasoning":null,"safety_identifier":null,"service_tier":"auto","status":"in_progress","text":null,"top_logprobs":null,"truncation":"disabled","usage":null,"user":null,"presence_penalty":0.0,"frequency_penalty":0.0,"kv_transfer_params":null,"ec_transfer_params":null,"input_messages":null,"output_messages":null},"sequence_number":0,"type":"response.created"}

      event: response.in_progress
      data: {"response":{"id":"resp_bb2b0c682db6a334","created_at":1798377939,"incomplete_details":null,"instructions":null,"metadata":null,"model":"llm","object":"response","output":[],"parallel_tool_calls":true,"temperature":1.0,"tool_choice":"none","tools":[],"top_p":1.0,"background":false,"max_output_tokens":4,"max_tool_calls":null,"previous_response_id":null,"prompt":null,"prompt_cache_options":null,"prompt_cache_key":null,"prompt_cache_retention":null,"reasoning":null,"safety_identifier":null,"service_tier":"auto","status":"in_progress","text":null,"top_logprobs":null,"truncation":"disabled","usage":null,"user":null,"presence_penalty":0.0,"frequency_penalty":0.0,"kv_transfer_params":null,"ec_transfer_params":null,"input_messages":null,"output_messages":null},"sequence_number":1,"type":"response.in_progress"}

      event: response.output_item.added
      data: {"item":{"id":"msg_8e5a1e5b8ac34dbf","content":[],"role":"assistant","status":"in_progress","type":"message","phase":null},"output_index":0,"sequence_number":2,"type":"response.output_item.added"}

      event: response.content_part.added
      data: {"content_index":0,"item_id":"msg_8e5a1e5b8ac34dbf","output_index":0,"part":{"annotations":[],"text":"","type":"output_text","logprobs":[]},"sequence_number":3,"type":"response.content_part.added"}

      event: response.output_text.delta
      data: {"content_index":0,"delta":" ma","item_id":"msg_8e5a1e5b8ac34dbf","logprobs":[],"output_index":0,"sequence_number":4,"type":"response.output_text.delta"}

      event: response.output_text.delta
      data: {"content_index":0,"delta":" ro zf by","item_id":"msg_8e5a1e5b8ac34dbf","logprobs":[],"output_index":0,"sequence_number":5,"type":"response.output_text.delta"}

      event: response.output_text.done
      data: {"content_index":0,"item_id":"msg_8e5a1e5b8ac34dbf","logprobs":[],"output_index":0,"sequence_number":6,"text":" ma ro zf by","type":"response.output_text.done"}

      event: response.content_part.done
      data: {"content_index":0,"item_id":"msg_8e5a1e5b8ac34dbf","output_index":0,"part":{"annotations":[],"text":" ma ro zf by","type":"output_text","logprobs":null},"sequence_number":7,"type":"response.content_part.done"}

      event: response.output_item.done
      data: {"item":{"id":"msg_8e5a1e5b8ac34dbf","content":[{"annotations":[],"text":" ma ro zf by","type":"output_text","logprobs":null}],"role":"assistant","status":"incomplete","type":"message","phase":null},"output_index":0,"sequence_number":8,"type":"response.output_item.done"}

      event: response.incomplete
      data: {"response":{"id":"resp_bb2b0c682db6a334","created_at":1798377939,"incomplete_details":{"reason":"max_output_tokens"},"instructions":null,"metadata":null,"model":"llm","object":"response","output":[{"id":"msg_8e5a1e5b8ac34dbf","content":[{"annotations":[],"text":" ma ro zf by","type":"output_text","logprobs":null}],"role":"assistant","status":"incomplete","type":"message","phase":null}],"parallel_tool_calls":true,"temperature":1.0,"tool_choice":"none","tools":[],"top_p":1.0,"background":false,"max_output_tokens":4,"max_tool_calls":null,"previous_response_id":null,"prompt":null,"prompt_cache_options":null,"prompt_cache_key":null,"prompt_cache_retention":null,"reasoning":null,"safety_identifier":null,"service_tier":"auto","status":"incomplete","text":null,"top_logprobs":null,"truncation":"disabled","usage":{"input_tokens":28,"input_tokens_details":{"cached_tokens":0,"cache_write_tokens":0,"input_tokens_per_turn":[],"cached_tokens_per_turn":[]},"output_tokens":4,"output_tokens_details":{"reasoning_tokens":0,"tool_output_tokens":0,"output_tokens_per_turn":[],"tool_output_tokens_per_turn":[]},"total_tokens":32},"user":null,"presence_penalty":0.0,"frequency_penalty":0.0,"kv_transfer_params":null,"ec_transfer_params":null,"input_messages":null,"output_messages":null},"sequence_number":9,"type":"response.incomplete"}

    contentType: text/event-stream; charset=utf-8
    status: 200
  path: /v1/responses
  request: '{"model":"llm","input":"we go up to it as he is","max_output_tokens":4,"stream":true}'
  work:
    input: 28
    output: 4
    sequences: 1
- answer:
    body: '{"id":"chatcmpl-92b25c57015a7487","type":"message","role":"assistant","content":[{"type":"text","text":"
      id hq pr dj"}],"model":"llm","stop_reason":"max_tokens","usage":{"input_tokens":25,"output_tokens":4}}'
    contentType: application/json
    status: 200
  path: /v1/messages
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":4}'
  work:
    input: 25
    output: 4
    sequences: 1
- answer:
    body: |+
      event: message_start
      data: {"type":"message_start","message":{"id":"chatcmpl-985bc9548d65d500","type":"message","role":"assistant","content":[],"model":"llm","stop_reason":null,"stop_sequence":null,"usage":{"input_tokens":25,"output_tokens":0}}}

      event: content_block_start
      data: {"type":"content_block_start","content_block":{"type":"text","text":""},"index":0}

      event: content_block_delta
      data: {"type":"content_block_delta","delta":{"type":"text_delta","text":" id"},"index":0}

      event: content_block_delta
      data: {"type":"content_block_delta","delta":{"type":"text_delta","text":" hq"},"index":0}

      event: content_block_delta
      data: {"type":"content_block_delta","delta":{"type":"text_delta","text":" pr"},"index":0}

      event: content_block_delta
      data: {"type":"content_block_delta","delta":{"type":"text_delta","text":" dj"},"index":0}

      event: content_block_stop
      data: {"type":"content_block_stop","index":0}

      event: message_delta
      data: {"type":"message_delta","delta":{"stop_reason":"max_tokens","stop_sequence":null},"usage":{"input_tokens":25,"output_tokens":4}}

      event: message_stop
      data: {"type":"message_stop"}

    contentType: text/event-stream; charset=utf-8
    status: 200
  path: /v1/messages
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":4,"stream":true}'
  work:
    input: 25
    output: 4
    sequences: 1
- answer:
    body: '{"input_tokens":25,"context_management":{"original_input_tokens":25}}'
    contentType: application/json
    status: 200
  path: /v1/messages/count_tokens
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}]}'
  work:
    input: 0
    output: 0
    sequences: 0
- answer:
    body: |+
      data: {"id":"chatcmpl-9bd90e4b24ae9606","object":"chat.completion.chunk","created":1798377942,"model":"llm","choices":[{"index":0,"delta":{"role":"assistant","content":""},"logprobs":null,"finish_reason":null}],"prompt_token_ids":null,"prompt_text":null}

      data: {"id":"chatcmpl-9bd90e4b24ae9606","object":"chat.completion.chunk","created":1798377942,"model":"llm","choices":[{"index":0,"delta":{"content":" id"},"logprobs":null,"finish_reason":null,"token_ids":null}],"kv_transfer_params":null}

      data: {"id":"chatcmpl-9bd90e4b24ae9606","object":"chat.completion.chunk","created":1798377942,"model":"llm","choices":[{"index":0,"delta":{"content":" hq"},"logprobs":null,"finish_reason":"length","stop_reason":null,"token_ids":null,"weight_versions":null}],"system_fingerprint":"vllm-0.36.0-fb9dfc89","kv_transfer_params":null}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  path: /v1/chat/completions
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":2,"stream":true,"stream_options":{"continuous_usage_stats":true}}'
  work:
    input: 25
    output: 2
    sequences: 1
- answer:
    body: |+
      data: {"id":"chatcmpl-995bb069843a77b4","object":"chat.completion.chunk","created":1798377943,"model":"llm","choices":[{"index":0,"delta":{"role":"assistant","content":""},"logprobs":null,"finish_reason":null}],"usage":{"prompt_tokens":25,"total_tokens":25,"completion_tokens":0,"completion_tokens_details":null},"prompt_token_ids":null,"prompt_text":null}

      data: {"id":"chatcmpl-995bb069843a77b4","object":"chat.completion.chunk","created":1798377943,"model":"llm","choices":[{"index":0,"delta":{"content":" id"},"logprobs":null,"finish_reason":null,"token_ids":null}],"usage":{"prompt_tokens":25,"total_tokens":26,"completion_tokens":1,"completion_tokens_details":null},"kv_transfer_params":null}

      data: {"id":"chatcmpl-995bb069843a77b4","object":"chat.completion.chunk","created":1798377943,"model":"llm","choices":[{"index":0,"delta":{"content":" hq"},"logprobs":null,"finish_reason":"length","stop_reason":null,"token_ids":null,"weight_versions":null}],"usage":{"prompt_tokens":25,"total_tokens":27,"completion_tokens":2,"completion_tokens_details":null},"kv_transfer_params":null}

      data: {"id":"chatcmpl-995bb069843a77b4","object":"chat.completion.chunk","created":1798377943,"model":"llm","choices":[],"usage":{"prompt_tokens":25,"total_tokens":27,"completion_tokens":2},"system_fingerprint":"vllm-0.36.0-fb9dfc89"}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  path: /v1/chat/completions
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":2,"stream":true,"stream_options":{"continuous_usage_stats":true,"include_usage":true}}'
  work:
    input: 25
    output: 2
    sequences: 1
- answer:
    body: |+
      data: {"id":"cmpl-bd1c6a0345d11483","object":"text_completion","created":1798377943,"model":"llm","choices":[{"index":0,"text":" ki","logprobs":null,"finish_reason":null,"stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"cmpl-bd1c6a0345d11483","object":"text_completion","created":1798377943,"model":"llm","choices":[{"index":0,"text":" ya","logprobs":null,"finish_reason":"length","stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"system_fingerprint":"vllm-0.36.0-fb9dfc89","kv_transfer_params":null}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  path: /v1/completions
  request: '{"model":"llm","prompt":"we go up to it as he is","max_tokens":2,"stream":true,"stream_options":{"continuous_usage_stats":true}}'
  work:
    input: 9
    output: 2
    sequences: 1
- answer:
    body: |+
      data: {"id":"cmpl-86ab5407414985cd","object":"text_completion","created":1798377944,"model":"llm","choices":[{"index":0,"text":" ki","logprobs":null,"finish_reason":null,"stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"usage":{"prompt_tokens":9,"total_tokens":10,"completion_tokens":1},"kv_transfer_params":null}

      data: {"id":"cmpl-86ab5407414985cd","object":"text_completion","created":1798377944,"model":"llm","choices":[{"index":0,"text":" ya","logprobs":null,"finish_reason":"length","stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"usage":{"prompt_tokens":9,"total_tokens":11,"completion_tokens":2},"kv_transfer_params":null}

      data: {"id":"cmpl-86ab5407414985cd","object":"text_completion","created":1798377944,"model":"llm","choices":[],"usage":{"prompt_tokens":9,"total_tokens":11,"completion_tokens":2},"system_fingerprint":"vllm-0.36.0-fb9dfc89"}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  path: /v1/completions
  request: '{"model":"llm","prompt":"we go up to it as he is","max_tokens":2,"stream":true,"stream_options":{"continuous_usage_stats":true,"include_usage":true}}'
  work:
    input: 9
    output: 2
    sequences: 1
- answer:
    body: '{"id":"chatcmpl-8d89c546d42de962","object":"chat.completion","created":1798377945,"model":"llm","choices":[{"index":0,"message":{"role":"assistant","content":"
      id hq pr dj","refusal":null,"audio":null,"function_call":null,"reasoning":null},"logprobs":null,"finish_reason":"length","stop_reason":null,"token_ids":null,"routed_experts":null,"weight_versions":null}],"service_tier":null,"system_fingerprint":"vllm-0.36.0-fb9dfc89","usage":{"prompt_tokens":25,"total_tokens":29,"completion_tokens":4,"completion_tokens_details":null},"prompt_logprobs":null,"prompt_token_ids":null,"prompt_text":null,"kv_transfer_params":null,"ec_transfer_params":null,"metrics":null}'
    contentType: application/json
    status: 200
  path: /invocations
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":4}'
  work:
    input: 25
    output: 4
    sequences: 1
- answer:
    body: |+
      data: {"id":"cmpl-b9da5912964e9b9e","object":"text_completion","created":1798377945,"model":"llm","choices":[{"index":0,"text":" ki","logprobs":null,"finish_reason":null,"stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"cmpl-b9da5912964e9b9e","object":"text_completion","created":1798377945,"model":"llm","choices":[{"index":0,"text":" ya","logprobs":null,"finish_reason":null,"stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"cmpl-b9da5912964e9b9e","object":"text_completion","created":1798377945,"model":"llm","choices":[{"index":2,"text":" oe","logprobs":null,"finish_reason":null,"stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"cmpl-b9da5912964e9b9e","object":"text_completion","created":1798377945,"model":"llm","choices":[{"index":1,"text":" ar","logprobs":null,"finish_reason":null,"stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"cmpl-b9da5912964e9b9e","object":"text_completion","created":1798377945,"model":"llm","choices":[{"index":1,"text":" om","logprobs":null,"finish_reason":null,"stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"cmpl-b9da5912964e9b9e","object":"text_completion","created":1798377945,"model":"llm","choices":[{"index":0,"text":" cg","logprobs":null,"finish_reason":"length","stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"cmpl-b9da5912964e9b9e","object":"text_completion","created":1798377945,"model":"llm","choices":[{"index":2,"text":" jk","logprobs":null,"finish_reason":null,"stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"cmpl-b9da5912964e9b9e","object":"text_completion","created":1798377945,"model":"llm","choices":[{"index":2,"text":" vf","logprobs":null,"finish_reason":"length","stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"cmpl-b9da5912964e9b9e","object":"text_completion","created":1798377945,"model":"llm","choices":[{"index":1,"text":" pj","logprobs":null,"finish_reason":"length","stop_reason":null,"prompt_token_ids":null,"token_ids":null,"weight_versions":null}],"kv_transfer_params":null}

      data: {"id":"cmpl-b9da5912964e9b9e","object":"text_completion","created":1798377945,"model":"llm","choices":[],"usage":{"prompt_tokens":25,"total_tokens":34,"completion_tokens":9},"system_fingerprint":"vllm-0.36.0-fb9dfc89"}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  path: /invocations
  request: '{"model":"llm","prompt":["we go up to it as he is","so do we","it is up
    to us to go on as we do"],"max_tokens":3,"stream":true,"stream_options":{"include_usage":true}}'
  work:
    input: 25
    output: 9
    sequences: 3
- answer:
    body: '{"count":9,"max_model_len":32768,"tokens":[86,68,452,817,790,509,300,468,508],"token_strs":null}'
    contentType: application/json
    status: 200
  path: /tokenize
  request: '{"model":"llm","prompt":"we go up to it as he is"}'
  work:
    input: 0
    output: 0
    sequences: 0
- answer:
    body: '{"prompt":"gh"}'
    contentType: application/json
    status: 200
  path: /detokenize
  request: '{"model":"llm","tokens":[70,71]}'
  work:
    input: 0
    output: 0
    sequences: 0
- answer:
    body: '{"id":"chatcmpl-8b69740c2636724c","object":"chat.completion","created":1798377947,"model":"llm","choices":[{"index":0,"message":{"role":"assistant","content":"
      id hq pr dj","refusal":null,"audio":null,"function_call":null,"reasoning":null},"logprobs":null,"finish_reason":"length","stop_reason":null,"token_ids":null,"routed_experts":null,"weight_versions":null},{"index":1,"message":{"role":"assistant","content":"
      id hq pr dj","refusal":null,"audio":null,"function_call":null,"reasoning":null},"logprobs":null,"finish_reason":"length","stop_reason":null,"token_ids":null,"routed_experts":null,"weight_versions":null},{"index":2,"message":{"role":"assistant","content":"
      id hq pr dj","refusal":null,"audio":null,"function_call":null,"reasoning":null},"logprobs":null,"finish_reason":"length","stop_reason":null,"token_ids":null,"routed_experts":null,"weight_versions":null}],"service_tier":null,"system_fingerprint":"vllm-0.36.0-fb9dfc89","usage":{"prompt_tokens":75,"total_tokens":87,"completion_tokens":12,"completion_tokens_details":null},"prompt_logprobs":null,"prompt_token_ids":null,"prompt_text":null,"kv_transfer_params":null,"ec_transfer_params":null,"metrics":null}'
    contentType: application/json
    status: 200
  path: /v1/chat/completions/batch
  request: '{"model":"llm","messages":[[{"role":"user","content":"we go up to it"}],[{"role":"user","content":"we
    go up to it"}],[{"role":"user","content":"we go up to it"}]],"max_tokens":4}'
  work:
    input: 75
    output: 12
    sequences: 3
- answer:
    body: '{"request_id":"generate-tokens-889b656fe4ebde6c","model":"llm","created":1798377948,"usage":{"prompt_tokens":3,"total_tokens":11,"completion_tokens":8,"completion_tokens_details":null},"prompt_logprobs":null,"prompt_token_id_logprobs":null,"prompt_token_ids":null,"mm_placeholders":null,"mm_hashes":null,"metrics":null,"kv_transfer_params":null,"ec_transfer_params":null,"output_mode":"tokens","choices":[{"index":0,"finish_reason":"length","stop_reason":null,"token_ids":[916,293,598,439],"routed_experts":null,"sampling_mask":null,"weight_versions":[{"version":"default","start":0,"end":4}],"aux_objects":null,"logprobs":null},{"index":1,"finish_reason":"length","stop_reason":null,"token_ids":[916,870,302,577],"routed_experts":null,"sampling_mask":null,"weight_versions":[{"version":"default","start":0,"end":4}],"aux_objects":null,"logprobs":null}]}'
    contentType: application/json
    status: 200
  path: /inference/v1/generate
  request: '{"model":"llm","token_ids":[70,71,72],"sampling_params":{"max_tokens":4,"n":2}}'
  work:
    input: 6
    output: 8
    sequences: 2
- answer:
    body: |+
      data: {"request_id":"generate-tokens-ae211ad677da986b","usage":null,"output_mode":"tokens","choices":[{"index":0,"finish_reason":null,"stop_reason":null,"token_ids":[916],"routed_experts":null,"sampling_mask":null,"weight_versions":null,"aux_objects":null,"logprobs":null}]}

      data: {"request_id":"generate-tokens-ae211ad677da986b","usage":null,"output_mode":"tokens","choices":[{"index":0,"finish_reason":null,"stop_reason":null,"token_ids":[293],"routed_experts":null,"sampling_mask":null,"weight_versions":null,"aux_objects":null,"logprobs":null}]}

      data: {"request_id":"generate-tokens-ae211ad677da986b","usage":null,"output_mode":"tokens","choices":[{"index":0,"finish_reason":null,"stop_reason":null,"token_ids":[598],"routed_experts":null,"sampling_mask":null,"weight_versions":null,"aux_objects":null,"logprobs":null}]}

      data: {"request_id":"generate-tokens-ae211ad677da986b","usage":null,"output_mode":"tokens","choices":[{"index":0,"finish_reason":"length","stop_reason":null,"token_ids":[439],"routed_experts":null,"sampling_mask":null,"weight_versions":[{"version":"default","start":0,"end":4}],"aux_objects":null,"logprobs":null}]}

      data: {"request_id":"generate-tokens-ae211ad677da986b","usage":{"prompt_tokens":3,"total_tokens":7,"completion_tokens":4},"output_mode":"tokens","choices":[]}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  path: /inference/v1/generate
  request: '{"model":"llm","token_ids":[70,71,72],"sampling_params":{"max_tokens":4},"stream":true,"stream_options":{"include_usage":true}}'
  work:
    input: 3
    output: 4
    sequences: 1
- answer:
    body: '{"id":"generative-scoring-b9fb64270f34ea9d","object":"list","created":1798377949,"model":"llm","data":[{"index":0,"object":"score","score":0.5},{"index":1,"object":"score","score":0.5},{"index":2,"object":"score","score":0.5}],"usage":{"prompt_tokens":37,"total_tokens":40,"completion_tokens":3,"completion_tokens_details":null}}'
    contentType: application/json
    status: 200
  path: /generative_scoring
  request: '{"model":"llm","query":"is it so","items":["we go up to it as he is","so
    do we","it is up to us to go on as we do"],"label_token_ids":[70,71]}'
  work:
    input: 37
    output: 3
    sequences: 3
- answer:
    body: '{"request_id":"chatcmpl-85f610fecc1f4cd5","token_ids":[959,84,82,68,81,198,86,68,452,817,790,509,958,198,959,64,82,82,72,82,83,64,77,83,198],"token_offsets":null,"features":null,"content_parts":null,"sampling_params":{"presence_penalty":0.0,"frequency_penalty":0.0,"repetition_penalty":1.0,"temperature":1.0,"top_p":1.0,"top_k":1,"min_p":0.0,"stop":[],"stop_token_ids":[],"max_tokens":4,"output_kind":2,"skip_clone":true,"bad_words":[],"skip_reading_prefix_cache":false},"model":"llm","reasoning_ended":null,"reasoning_parser_kwargs":null,"return_token_ids":null,"return_prompt_features":false,"output_mode":"tokens","parse_context":{"tools":null,"tool_choice":"none","parallel_tool_calls":true,"include_reasoning":true,"chat_template_kwargs":{"add_generation_prompt":true,"continue_final_message":false},"history_tool_call_cnt":0},"stream":false,"stream_options":null,"cache_salt":null,"priority":0,"kv_transfer_params":null,"ec_transfer_params":null}'
    contentType: application/json
    status: 200
  path: /v1/chat/completions/render
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":4}'
  work:
    input: 0
    output: 0
    sequences: 0
- answer:
    body: '[{"request_id":"cmpl-9d6aa4a445f1b458","token_ids":[86,68,452,817,790,509,300,468,508],"token_offsets":null,"features":null,"content_parts":null,"sampling_params":{"presence_penalty":0.0,"frequency_penalty":0.0,"repetition_penalty":1.0,"temperature":1.0,"top_p":1.0,"top_k":1,"min_p":0.0,"stop":[],"stop_token_ids":[],"max_tokens":4,"output_kind":2,"skip_clone":true,"bad_words":[],"skip_reading_prefix_cache":false},"model":"llm","reasoning_ended":null,"reasoning_parser_kwargs":null,"return_token_ids":null,"return_prompt_features":false,"output_mode":"tokens","parse_context":null,"stream":false,"stream_options":null,"cache_salt":null,"priority":0,"kv_transfer_params":null,"ec_transfer_params":null}]'
    contentType: application/json
    status: 200
  path: /v1/completions/render
  request: '{"model":"llm","prompt":"we go up to it as he is","max_tokens":4}'
  work:
    input: 0
    output: 0
    sequences: 0
- answer:
    body: '{"request_id":"chatcmpl-a0c5c1c9845de15c","token_ids":[959,84,82,68,81,198,86,68,452,817,790,509,958,198,959,64,82,82,72,82,83,64,77,83,198],"token_offsets":null,"features":null,"content_parts":null,"sampling_params":{"presence_penalty":0.0,"frequency_penalty":0.0,"repetition_penalty":1.0,"temperature":1.0,"top_p":1.0,"top_k":1,"min_p":0.0,"stop":[],"stop_token_ids":[],"max_tokens":4,"output_kind":2,"skip_clone":true,"bad_words":[],"skip_reading_prefix_cache":false},"model":"llm","reasoning_ended":null,"reasoning_parser_kwargs":null,"return_token_ids":null,"return_prompt_features":false,"output_mode":"tokens","parse_context":{"tools":null,"tool_choice":null,"parallel_tool_calls":true,"include_reasoning":true,"chat_template_kwargs":{"add_generation_prompt":true,"continue_final_message":false},"history_tool_call_cnt":0},"stream":false,"stream_options":null,"cache_salt":null,"priority":0,"kv_transfer_params":null,"ec_transfer_params":null}'
    contentType: application/json
    status: 200
  path: /v1/messages/render
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":4}'
  work:
    input: 0
    output: 0
    sequences: 0
- answer:
    body: '{"request_id":"resp_bce1915bfcf46827","token_ids":[959,84,82,68,81,198,86,68,452,817,790,509,300,468,508,958,198,959,64,82,82,72,82,83,64,77,83,198],"token_offsets":null,"features":null,"content_parts":null,"sampling_params":{"presence_penalty":0.0,"frequency_penalty":0.0,"repetition_penalty":1.0,"temperature":1.0,"top_p":1.0,"top_k":1,"min_p":0.0,"stop":[],"stop_token_ids":[],"max_tokens":4,"output_kind":2,"skip_clone":true,"extra_args":{},"bad_words":[],"skip_reading_prefix_cache":false},"model":"llm","reasoning_ended":null,"reasoning_parser_kwargs":null,"return_token_ids":null,"return_prompt_features":false,"output_mode":"tokens","parse_context":null,"stream":false,"stream_options":null,"cache_salt":null,"priority":0,"kv_transfer_params":null,"ec_transfer_params":null}'
    contentType: application/json
    status: 200
  path: /v1/responses/render
  request: '{"model":"llm","input":"we go up to it as he is","max_output_tokens":4}'
  work:
    input: 0
    output: 0
    sequences: 0
- answer:
    body: '{"id":"894196ad11022b80","object":"chat.completion","created":1798377952,"model":"llm","choices":[{"index":0,"message":{"role":"assistant","content":"gh","refusal":null,"audio":null,"function_call":null,"reasoning":null},"logprobs":null,"finish_reason":"stop","stop_reason":null,"token_ids":null,"routed_experts":null,"weight_versions":null}],"service_tier":null,"system_fingerprint":null,"usage":{"prompt_tokens":9,"total_tokens":11,"completion_tokens":2,"completion_tokens_details":null},"prompt_logprobs":null,"prompt_token_ids":null,"prompt_text":null,"kv_transfer_params":null,"ec_transfer_params":null,"metrics":null}'
    contentType: application/json
    status: 200
  path: /v1/chat/completions/derender
  request: '{"model":"llm","generate_response":{"output_mode":"tokens","choices":[{"index":0,"token_ids":[70,71]}]},"prompt_tokens":9}'
  work:
    input: 0
    output: 0
    sequences: 0
- answer:
    body: '{"id":"bdcb9d0f75e70557","object":"text_completion","created":1798377952,"model":"llm","choices":[{"index":0,"text":"gh","logprobs":null,"finish_reason":"stop","stop_reason":null,"token_ids":null,"prompt_logprobs":null,"prompt_token_ids":null,"routed_experts":null,"weight_versions":null}],"service_tier":null,"system_fingerprint":null,"usage":{"prompt_tokens":9,"total_tokens":11,"completion_tokens":2,"completion_tokens_details":null},"kv_transfer_params":null,"ec_transfer_params":null,"metrics":null}'
    contentType: application/json
    status: 200
  path: /v1/completions/derender
  request: '{"model":"llm","generate_responses":[{"output_mode":"tokens","choices":[{"index":0,"token_ids":[70,71]}]}],"prompt_tokens":[9]}'
  work:
    input: 0
    output: 0
    sequences: 0
- answer:
    status: 200
  path: /ping
  request: '{}'
  work:
    input: 0
    output: 0
    sequences: 0
