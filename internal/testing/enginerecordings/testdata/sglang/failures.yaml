# Written by the tests in e2e/engines.
bad request:
  chat/completions:
    body: '{"object":"error","message":"1 validation error:\n  {''type'': ''float_parsing'',
      ''loc'': (''body'', ''temperature''), ''msg'': ''Input should be a valid number,
      unable to parse string as a number'', ''input'': ''hot''}\n\n  File \"bin/sglang/env/lib/python3.13/site-packages/sglang/srt/entrypoints/http_server.py\",
      line 1992, in openai_v1_chat_completions\n    POST /v1/chat/completions [{''type'':
      ''float_parsing'', ''loc'': (''body'', ''temperature''), ''msg'': ''Input should
      be a valid number, unable to parse string as a number'', ''input'': ''hot''}]","type":"Bad
      Request","param":null,"code":400}'
    contentType: application/json
    status: 400
  chat/completions, streamed:
    body: '{"object":"error","message":"1 validation error:\n  {''type'': ''float_parsing'',
      ''loc'': (''body'', ''temperature''), ''msg'': ''Input should be a valid number,
      unable to parse string as a number'', ''input'': ''hot''}\n\n  File \"bin/sglang/env/lib/python3.13/site-packages/sglang/srt/entrypoints/http_server.py\",
      line 1992, in openai_v1_chat_completions\n    POST /v1/chat/completions [{''type'':
      ''float_parsing'', ''loc'': (''body'', ''temperature''), ''msg'': ''Input should
      be a valid number, unable to parse string as a number'', ''input'': ''hot''}]","type":"Bad
      Request","param":null,"code":400}'
    contentType: application/json
    status: 400
  completions:
    body: '{"object":"error","message":"1 validation error:\n  {''type'': ''float_parsing'',
      ''loc'': (''body'', ''temperature''), ''msg'': ''Input should be a valid number,
      unable to parse string as a number'', ''input'': ''hot''}\n\n  File \"bin/sglang/env/lib/python3.13/site-packages/sglang/srt/entrypoints/http_server.py\",
      line 1982, in openai_v1_completions\n    POST /v1/completions [{''type'': ''float_parsing'',
      ''loc'': (''body'', ''temperature''), ''msg'': ''Input should be a valid number,
      unable to parse string as a number'', ''input'': ''hot''}]","type":"Bad Request","param":null,"code":400}'
    contentType: application/json
    status: 400
  completions, streamed:
    body: '{"object":"error","message":"1 validation error:\n  {''type'': ''float_parsing'',
      ''loc'': (''body'', ''temperature''), ''msg'': ''Input should be a valid number,
      unable to parse string as a number'', ''input'': ''hot''}\n\n  File \"bin/sglang/env/lib/python3.13/site-packages/sglang/srt/entrypoints/http_server.py\",
      line 1982, in openai_v1_completions\n    POST /v1/completions [{''type'': ''float_parsing'',
      ''loc'': (''body'', ''temperature''), ''msg'': ''Input should be a valid number,
      unable to parse string as a number'', ''input'': ''hot''}]","type":"Bad Request","param":null,"code":400}'
    contentType: application/json
    status: 400
  messages:
    body: '{"type":"error","error":{"type":"invalid_request_error","message":"temperature:
      Input should be a valid number, unable to parse string as a number"}}'
    contentType: application/json
    status: 400
  messages, streamed:
    body: '{"type":"error","error":{"type":"invalid_request_error","message":"temperature:
      Input should be a valid number, unable to parse string as a number"}}'
    contentType: application/json
    status: 400
  responses:
    body: '{"error":{"message":"1 validation error:\n  {''type'': ''float_parsing'',
      ''loc'': (''body'', ''temperature''), ''msg'': ''Input should be a valid number,
      unable to parse string as a number'', ''input'': ''hot''}\n\n  File \"bin/sglang/env/lib/python3.13/site-packages/sglang/srt/entrypoints/http_server.py\",
      line 2238, in v1_responses_request\n    POST /v1/responses [{''type'': ''float_parsing'',
      ''loc'': (''body'', ''temperature''), ''msg'': ''Input should be a valid number,
      unable to parse string as a number'', ''input'': ''hot''}]","type":"Bad Request","param":null,"code":400}}'
    contentType: application/json
    status: 400
  responses, streamed:
    body: '{"error":{"message":"1 validation error:\n  {''type'': ''float_parsing'',
      ''loc'': (''body'', ''temperature''), ''msg'': ''Input should be a valid number,
      unable to parse string as a number'', ''input'': ''hot''}\n\n  File \"bin/sglang/env/lib/python3.13/site-packages/sglang/srt/entrypoints/http_server.py\",
      line 2238, in v1_responses_request\n    POST /v1/responses [{''type'': ''float_parsing'',
      ''loc'': (''body'', ''temperature''), ''msg'': ''Input should be a valid number,
      unable to parse string as a number'', ''input'': ''hot''}]","type":"Bad Request","param":null,"code":400}}'
    contentType: application/json
    status: 400
dead:
  chat/completions:
    end: closed
  chat/completions, streamed:
    end: closed
  completions:
    end: closed
  completions, streamed:
    end: closed
  messages:
    end: closed
  messages, streamed:
    contentType: text/event-stream; charset=utf-8
    end: closed
    status: 200
  responses:
    end: closed
  responses, streamed:
    body: |+
      event: response.created
      data: {"type":"response.created","response":{"id":"resp_0123456789abcdef","object":"response","created_at":1,"model":"llm","output":[],"status":"in_progress","usage":null,"parallel_tool_calls":true,"tool_choice":"auto","tools":[],"error":null,"incomplete_details":null,"instructions":null,"max_output_tokens":1,"previous_response_id":null,"reasoning":{"effort":null,"summary":null},"store":true,"temperature":0.0,"text":null,"top_p":null,"truncation":"disabled","user":null,"metadata":{}},"sequence_number":0}

      event: response.in_progress
      data: {"type":"response.in_progress","response":{"id":"resp_0123456789abcdef","object":"response","created_at":1,"model":"llm","output":[],"status":"in_progress","usage":null,"parallel_tool_calls":true,"tool_choice":"auto","tools":[],"error":null,"incomplete_details":null,"instructions":null,"max_output_tokens":1,"previous_response_id":null,"reasoning":{"effort":null,"summary":null},"store":true,"temperature":0.0,"text":null,"top_p":null,"truncation":"disabled","user":null,"metadata":{}},"sequence_number":1}

    contentType: text/event-stream; charset=utf-8
    end: closed
    status: 200
frozen:
  chat/completions:
    end: hangs
  chat/completions, streamed:
    end: hangs
  completions:
    end: hangs
  completions, streamed:
    end: hangs
  messages:
    end: hangs
  messages, streamed:
    contentType: text/event-stream; charset=utf-8
    end: hangs
    status: 200
  responses:
    end: hangs
  responses, streamed:
    body: |+
      event: response.created
      data: {"type":"response.created","response":{"id":"resp_0123456789abcdef","object":"response","created_at":1,"model":"llm","output":[],"status":"in_progress","usage":null,"parallel_tool_calls":true,"tool_choice":"auto","tools":[],"error":null,"incomplete_details":null,"instructions":null,"max_output_tokens":1,"previous_response_id":null,"reasoning":{"effort":null,"summary":null},"store":true,"temperature":0.0,"text":null,"top_p":null,"truncation":"disabled","user":null,"metadata":{}},"sequence_number":0}

      event: response.in_progress
      data: {"type":"response.in_progress","response":{"id":"resp_0123456789abcdef","object":"response","created_at":1,"model":"llm","output":[],"status":"in_progress","usage":null,"parallel_tool_calls":true,"tool_choice":"auto","tools":[],"error":null,"incomplete_details":null,"instructions":null,"max_output_tokens":1,"previous_response_id":null,"reasoning":{"effort":null,"summary":null},"store":true,"temperature":0.0,"text":null,"top_p":null,"truncation":"disabled","user":null,"metadata":{}},"sequence_number":1}

    contentType: text/event-stream; charset=utf-8
    end: hangs
    status: 200
full queue:
  chat/completions:
    body: '{"object":"error","message":"The request queue is full.","type":"503","param":null,"code":503}'
    contentType: application/json
    status: 503
  chat/completions, streamed:
    body: |+
      data: {"error": {"object": "error", "message": "The request queue is full.", "type": "SERVICE_UNAVAILABLE", "param": null, "code": 503}}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  completions:
    body: '{"object":"error","message":"The request queue is full.","type":"503","param":null,"code":503}'
    contentType: application/json
    status: 503
  completions, streamed:
    body: |+
      data: {"error": {"object": "error", "message": "The request queue is full.", "type": "SERVICE_UNAVAILABLE", "param": null, "code": 503}}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  messages:
    body: '{"type":"error","error":{"type":"overloaded_error","message":"Internal
      server error"}}'
    contentType: application/json
    status: 503
  messages, streamed:
    body: |+
      event: message_start
      data: {"type":"message_start","message":{"id":"msg_0123456789abcdef","type":"message","role":"assistant","content":[],"model":"llm","usage":{"input_tokens":0,"output_tokens":0}}}

      event: error
      data: {"type":"error","error":{"type":"overloaded_error","message":"The request queue is full."}}

      event: message_stop
      data: {"type":"message_stop"}

    contentType: text/event-stream; charset=utf-8
    status: 200
  responses:
    body: '{"error":{"message":"503: The request queue is full.","type":"invalid_request_error","param":null,"code":400}}'
    contentType: application/json
    status: 400
  responses, streamed:
    body: |+
      event: response.created
      data: {"type":"response.created","response":{"id":"resp_0123456789abcdef","object":"response","created_at":1,"model":"llm","output":[],"status":"in_progress","usage":null,"parallel_tool_calls":true,"tool_choice":"auto","tools":[],"error":null,"incomplete_details":null,"instructions":null,"max_output_tokens":1,"previous_response_id":null,"reasoning":{"effort":null,"summary":null},"store":true,"temperature":0.0,"text":null,"top_p":null,"truncation":"disabled","user":null,"metadata":{}},"sequence_number":0}

      event: response.in_progress
      data: {"type":"response.in_progress","response":{"id":"resp_0123456789abcdef","object":"response","created_at":1,"model":"llm","output":[],"status":"in_progress","usage":null,"parallel_tool_calls":true,"tool_choice":"auto","tools":[],"error":null,"incomplete_details":null,"instructions":null,"max_output_tokens":1,"previous_response_id":null,"reasoning":{"effort":null,"summary":null},"store":true,"temperature":0.0,"text":null,"top_p":null,"truncation":"disabled","user":null,"metadata":{}},"sequence_number":1}

      event: response.failed
      data: {"type":"response.failed","response":{"id":"resp_0123456789abcdef","object":"response","created_at":1,"model":"llm","output":[],"status":"failed","usage":{"input_tokens":0,"input_tokens_details":{"cached_tokens":0,"cache_write_tokens":0},"output_tokens":0,"output_tokens_details":{"reasoning_tokens":0},"total_tokens":0},"parallel_tool_calls":true,"tool_choice":"auto","tools":[],"error":{"code":"server_error","message":"The request queue is full."},"incomplete_details":null,"instructions":null,"max_output_tokens":1,"previous_response_id":null,"reasoning":{"effort":null,"summary":null},"store":true,"temperature":0.0,"text":null,"top_p":null,"truncation":"disabled","user":null,"metadata":{}},"sequence_number":2}

    contentType: text/event-stream; charset=utf-8
    status: 200
long prompt:
  chat/completions:
    body: '{"object":"error","message":"Input length (9021 tokens) exceeds the maximum
      allowed length (8186 tokens). This model''s maximum context length is 8186 tokens
      on this server. Use a shorter input or enable --allow-auto-truncate.","type":"BadRequestError","param":null,"code":400}'
    contentType: application/json
    status: 400
  chat/completions, streamed:
    body: '{"object":"error","message":"Input length (9021 tokens) exceeds the maximum
      allowed length (8186 tokens). This model''s maximum context length is 8186 tokens
      on this server. Use a shorter input or enable --allow-auto-truncate.","type":"BadRequestError","param":null,"code":400}'
    contentType: application/json
    status: 400
  completions:
    body: '{"object":"error","message":"Input length (9002 tokens) exceeds the maximum
      allowed length (8186 tokens). This model''s maximum context length is 8186 tokens
      on this server. Use a shorter input or enable --allow-auto-truncate.","type":"BadRequestError","param":null,"code":400}'
    contentType: application/json
    status: 400
  completions, streamed:
    body: '{"object":"error","message":"Input length (9002 tokens) exceeds the maximum
      allowed length (8186 tokens). This model''s maximum context length is 8186 tokens
      on this server. Use a shorter input or enable --allow-auto-truncate.","type":"BadRequestError","param":null,"code":400}'
    contentType: application/json
    status: 400
  messages:
    body: '{"type":"error","error":{"type":"BadRequestError","message":"Input length
      (9021 tokens) exceeds the maximum allowed length (8186 tokens). This model''s
      maximum context length is 8186 tokens on this server. Use a shorter input or
      enable --allow-auto-truncate."}}'
    contentType: application/json
    status: 400
  messages, streamed:
    body: |+
      event: message_start
      data: {"type":"message_start","message":{"id":"msg_0123456789abcdef","type":"message","role":"assistant","content":[],"model":"llm","usage":{"input_tokens":0,"output_tokens":0}}}

      event: error
      data: {"type":"error","error":{"type":"invalid_request_error","message":"Input length (9021 tokens) exceeds the maximum allowed length (8186 tokens). This model's maximum context length is 8186 tokens on this server. Use a shorter input or enable --allow-auto-truncate."}}

      event: message_stop
      data: {"type":"message_stop"}

    contentType: text/event-stream; charset=utf-8
    status: 200
  responses:
    body: '{"error":{"message":"Input length (9021 tokens) exceeds the maximum allowed
      length (8186 tokens). This model''s maximum context length is 8186 tokens on
      this server. Use a shorter input or enable --allow-auto-truncate.","type":"invalid_request_error","param":null,"code":400}}'
    contentType: application/json
    status: 400
  responses, streamed:
    body: |+
      event: response.created
      data: {"type":"response.created","response":{"id":"resp_0123456789abcdef","object":"response","created_at":1,"model":"llm","output":[],"status":"in_progress","usage":null,"parallel_tool_calls":true,"tool_choice":"auto","tools":[],"error":null,"incomplete_details":null,"instructions":null,"max_output_tokens":1,"previous_response_id":null,"reasoning":{"effort":null,"summary":null},"store":true,"temperature":0.0,"text":null,"top_p":null,"truncation":"disabled","user":null,"metadata":{}},"sequence_number":0}

      event: response.in_progress
      data: {"type":"response.in_progress","response":{"id":"resp_0123456789abcdef","object":"response","created_at":1,"model":"llm","output":[],"status":"in_progress","usage":null,"parallel_tool_calls":true,"tool_choice":"auto","tools":[],"error":null,"incomplete_details":null,"instructions":null,"max_output_tokens":1,"previous_response_id":null,"reasoning":{"effort":null,"summary":null},"store":true,"temperature":0.0,"text":null,"top_p":null,"truncation":"disabled","user":null,"metadata":{}},"sequence_number":1}

      event: response.failed
      data: {"type":"response.failed","response":{"id":"resp_0123456789abcdef","object":"response","created_at":1,"model":"llm","output":[],"status":"failed","usage":null,"parallel_tool_calls":true,"tool_choice":"auto","tools":[],"error":{"code":"server_error","message":"Input length (9021 tokens) exceeds the maximum allowed length (8186 tokens). This model's maximum context length is 8186 tokens on this server. Use a shorter input or enable --allow-auto-truncate."},"incomplete_details":null,"instructions":null,"max_output_tokens":1,"previous_response_id":null,"reasoning":{"effort":null,"summary":null},"store":true,"temperature":0.0,"text":null,"top_p":null,"truncation":"disabled","user":null,"metadata":{}},"sequence_number":2}

    contentType: text/event-stream; charset=utf-8
    status: 200
stopping:
  chat/completions:
    body: '{"id":"0123456789abcdef","object":"chat.completion","created":1,"model":"llm","choices":[{"index":0,"message":{"role":"assistant","content":"
      op","reasoning_content":null},"logprobs":null,"finish_reason":"length","matched_stop":null}],"usage":{"prompt_tokens":24,"total_tokens":25,"completion_tokens":1,"prompt_tokens_details":null,"reasoning_tokens":0,"completion_tokens_details":{"reasoning_tokens":0}},"metadata":{"weight_version":"default","weight_versions":[{"version":"default","start":0,"end":1}]}}'
    contentType: application/json
    status: 200
  chat/completions, streamed:
    body: |+
      data: {"id":"0123456789abcdef","object":"chat.completion.chunk","created":1,"model":"llm","choices":[{"index":0,"delta":{"reasoning_content":null,"role":"assistant","content":""},"logprobs":null,"finish_reason":null,"matched_stop":null}]}

      data: {"id":"0123456789abcdef","object":"chat.completion.chunk","created":1,"model":"llm","choices":[{"index":0,"delta":{"reasoning_content":null,"content":" op"},"logprobs":null,"finish_reason":null,"matched_stop":null}]}

      data: {"id":"0123456789abcdef","object":"chat.completion.chunk","created":1,"model":"llm","choices":[{"index":0,"delta":{"reasoning_content":null},"logprobs":null,"finish_reason":"length","matched_stop":null}]}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  completions:
    body: '{"id":"0123456789abcdef","object":"text_completion","created":1,"model":"llm","choices":[{"index":0,"text":"
      co","logprobs":null,"finish_reason":"length","matched_stop":null}],"usage":{"prompt_tokens":5,"total_tokens":6,"completion_tokens":1,"prompt_tokens_details":null,"reasoning_tokens":0,"completion_tokens_details":{"reasoning_tokens":0}},"metadata":{"weight_version":"default","weight_versions":[{"version":"default","start":0,"end":1}]}}'
    contentType: application/json
    status: 200
  completions, streamed:
    body: |+
      data: {"id":"0123456789abcdef","object":"text_completion","created":1,"model":"llm","choices":[{"index":0,"text":" co","logprobs":null,"finish_reason":"length","matched_stop":null}],"usage":null}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  messages:
    body: '{"id":"msg_0123456789abcdef","type":"message","role":"assistant","content":[{"type":"text","text":"
      op"}],"model":"llm","stop_reason":"max_tokens","usage":{"input_tokens":24,"output_tokens":1}}'
    contentType: application/json
    status: 200
  messages, streamed:
    body: |+
      event: message_start
      data: {"type":"message_start","message":{"id":"msg_0123456789abcdef","type":"message","role":"assistant","content":[],"model":"llm","usage":{"input_tokens":24,"output_tokens":0}}}

      event: content_block_start
      data: {"type":"content_block_start","index":0,"content_block":{"type":"text","text":""}}

      event: content_block_delta
      data: {"type":"content_block_delta","index":0,"delta":{"type":"text_delta","text":" op"}}

      event: content_block_stop
      data: {"type":"content_block_stop","index":0}

      event: message_delta
      data: {"type":"message_delta","delta":{"stop_reason":"max_tokens"},"usage":{"output_tokens":1}}

      event: message_stop
      data: {"type":"message_stop"}

    contentType: text/event-stream; charset=utf-8
    status: 200
  responses:
    body: '{"id":"resp_0123456789abcdef","object":"response","created_at":1,"model":"llm","output":[{"id":"msg_0123456789abcdef","content":[{"annotations":[],"text":"
      op","type":"output_text","logprobs":null}],"role":"assistant","status":"completed","type":"message","phase":"final_answer"}],"status":"incomplete","usage":{"input_tokens":24,"input_tokens_details":{"cached_tokens":23,"cache_write_tokens":0},"output_tokens":1,"output_tokens_details":{"reasoning_tokens":0},"total_tokens":25},"parallel_tool_calls":true,"tool_choice":"auto","tools":[],"error":null,"incomplete_details":{"reason":"max_output_tokens"},"instructions":null,"max_output_tokens":1,"previous_response_id":null,"reasoning":{"effort":null,"summary":null},"store":true,"temperature":0.0,"text":{"format":{"type":"text"}},"top_p":null,"truncation":"disabled","user":null,"metadata":{}}'
    contentType: application/json
    status: 200
  responses, streamed:
    body: |+
      event: response.created
      data: {"type":"response.created","response":{"id":"resp_0123456789abcdef","object":"response","created_at":1,"model":"llm","output":[],"status":"in_progress","usage":null,"parallel_tool_calls":true,"tool_choice":"auto","tools":[],"error":null,"incomplete_details":null,"instructions":null,"max_output_tokens":1,"previous_response_id":null,"reasoning":{"effort":null,"summary":null},"store":true,"temperature":0.0,"text":null,"top_p":null,"truncation":"disabled","user":null,"metadata":{}},"sequence_number":0}

      event: response.in_progress
      data: {"type":"response.in_progress","response":{"id":"resp_0123456789abcdef","object":"response","created_at":1,"model":"llm","output":[],"status":"in_progress","usage":null,"parallel_tool_calls":true,"tool_choice":"auto","tools":[],"error":null,"incomplete_details":null,"instructions":null,"max_output_tokens":1,"previous_response_id":null,"reasoning":{"effort":null,"summary":null},"store":true,"temperature":0.0,"text":null,"top_p":null,"truncation":"disabled","user":null,"metadata":{}},"sequence_number":1}

      event: response.output_item.added
      data: {"item":{"id":"msg_0123456789abcdef","content":[],"role":"assistant","status":"in_progress","type":"message","phase":"final_answer"},"output_index":0,"sequence_number":2,"type":"response.output_item.added"}

      event: response.content_part.added
      data: {"content_index":0,"item_id":"msg_0123456789abcdef","output_index":0,"part":{"annotations":[],"text":"","type":"output_text","logprobs":null},"sequence_number":3,"type":"response.content_part.added"}

      event: response.output_text.delta
      data: {"content_index":0,"delta":" op","item_id":"msg_0123456789abcdef","logprobs":[],"output_index":0,"sequence_number":4,"type":"response.output_text.delta"}

      event: response.output_text.done
      data: {"content_index":0,"item_id":"msg_0123456789abcdef","logprobs":[],"output_index":0,"sequence_number":5,"text":" op","type":"response.output_text.done"}

      event: response.content_part.done
      data: {"content_index":0,"item_id":"msg_0123456789abcdef","output_index":0,"part":{"annotations":[],"text":" op","type":"output_text","logprobs":null},"sequence_number":6,"type":"response.content_part.done"}

      event: response.output_item.done
      data: {"item":{"id":"msg_0123456789abcdef","content":[{"annotations":[],"text":" op","type":"output_text","logprobs":null}],"role":"assistant","status":"completed","type":"message","phase":"final_answer"},"output_index":0,"sequence_number":7,"type":"response.output_item.done"}

      event: response.incomplete
      data: {"type":"response.incomplete","response":{"id":"resp_0123456789abcdef","object":"response","created_at":1,"model":"llm","output":[{"id":"msg_0123456789abcdef","content":[{"annotations":[],"text":" op","type":"output_text","logprobs":null}],"role":"assistant","status":"completed","type":"message","phase":"final_answer"}],"status":"incomplete","usage":{"input_tokens":24,"input_tokens_details":{"cached_tokens":23,"cache_write_tokens":0},"output_tokens":1,"output_tokens_details":{"reasoning_tokens":0},"total_tokens":25},"parallel_tool_calls":true,"tool_choice":"auto","tools":[],"error":null,"incomplete_details":{"reason":"max_output_tokens"},"instructions":null,"max_output_tokens":1,"previous_response_id":null,"reasoning":{"effort":null,"summary":null},"store":true,"temperature":0.0,"text":{"format":{"type":"text"}},"top_p":null,"truncation":"disabled","user":null,"metadata":{}},"sequence_number":8}

    contentType: text/event-stream; charset=utf-8
    status: 200
