# Written by the tests in e2e/engines.
bad request:
  chat/completions:
    body: '{"error":{"message":"1 validation error:\n  {''type'': ''float_parsing'',
      ''loc'': (''body'', ''temperature''), ''msg'': ''Input should be a valid number,
      unable to parse string as a number'', ''input'': ''hot''}\n\n  File \"bin/vllm/env/lib/python3.11/site-packages/vllm/entrypoints/utils.py\",
      line 668, in create_chat_completion\n    POST /v1/chat/completions [{''type'':
      ''float_parsing'', ''loc'': (''body'', ''temperature''), ''msg'': ''Input should
      be a valid number, unable to parse string as a number'', ''input'': ''hot''}]","type":"Bad
      Request","param":null,"code":400}}'
    contentType: application/json
    status: 400
  chat/completions, streamed:
    body: '{"error":{"message":"1 validation error:\n  {''type'': ''float_parsing'',
      ''loc'': (''body'', ''temperature''), ''msg'': ''Input should be a valid number,
      unable to parse string as a number'', ''input'': ''hot''}\n\n  File \"bin/vllm/env/lib/python3.11/site-packages/vllm/entrypoints/utils.py\",
      line 668, in create_chat_completion\n    POST /v1/chat/completions [{''type'':
      ''float_parsing'', ''loc'': (''body'', ''temperature''), ''msg'': ''Input should
      be a valid number, unable to parse string as a number'', ''input'': ''hot''}]","type":"Bad
      Request","param":null,"code":400}}'
    contentType: application/json
    status: 400
  completions:
    body: '{"error":{"message":"1 validation error:\n  {''type'': ''float_parsing'',
      ''loc'': (''body'', ''temperature''), ''msg'': ''Input should be a valid number,
      unable to parse string as a number'', ''input'': ''hot''}\n\n  File \"bin/vllm/env/lib/python3.11/site-packages/vllm/entrypoints/utils.py\",
      line 709, in create_completion\n    POST /v1/completions [{''type'': ''float_parsing'',
      ''loc'': (''body'', ''temperature''), ''msg'': ''Input should be a valid number,
      unable to parse string as a number'', ''input'': ''hot''}]","type":"Bad Request","param":null,"code":400}}'
    contentType: application/json
    status: 400
  completions, streamed:
    body: '{"error":{"message":"1 validation error:\n  {''type'': ''float_parsing'',
      ''loc'': (''body'', ''temperature''), ''msg'': ''Input should be a valid number,
      unable to parse string as a number'', ''input'': ''hot''}\n\n  File \"bin/vllm/env/lib/python3.11/site-packages/vllm/entrypoints/utils.py\",
      line 709, in create_completion\n    POST /v1/completions [{''type'': ''float_parsing'',
      ''loc'': (''body'', ''temperature''), ''msg'': ''Input should be a valid number,
      unable to parse string as a number'', ''input'': ''hot''}]","type":"Bad Request","param":null,"code":400}}'
    contentType: application/json
    status: 400
  messages:
    body: '{"detail":"Not Found"}'
    contentType: application/json
    status: 404
  messages, streamed:
    body: '{"detail":"Not Found"}'
    contentType: application/json
    status: 404
  responses:
    body: '{"error":{"message":"1 validation error:\n  {''type'': ''float_parsing'',
      ''loc'': (''body'', ''temperature''), ''msg'': ''Input should be a valid number,
      unable to parse string as a number'', ''input'': ''hot''}\n\n  File \"bin/vllm/env/lib/python3.11/site-packages/vllm/entrypoints/utils.py\",
      line 580, in create_responses\n    POST /v1/responses [{''type'': ''float_parsing'',
      ''loc'': (''body'', ''temperature''), ''msg'': ''Input should be a valid number,
      unable to parse string as a number'', ''input'': ''hot''}]","type":"Bad Request","param":null,"code":400}}'
    contentType: application/json
    status: 400
  responses, streamed:
    body: '{"error":{"message":"1 validation error:\n  {''type'': ''float_parsing'',
      ''loc'': (''body'', ''temperature''), ''msg'': ''Input should be a valid number,
      unable to parse string as a number'', ''input'': ''hot''}\n\n  File \"bin/vllm/env/lib/python3.11/site-packages/vllm/entrypoints/utils.py\",
      line 580, in create_responses\n    POST /v1/responses [{''type'': ''float_parsing'',
      ''loc'': (''body'', ''temperature''), ''msg'': ''Input should be a valid number,
      unable to parse string as a number'', ''input'': ''hot''}]","type":"Bad Request","param":null,"code":400}}'
    contentType: application/json
    status: 400
dead:
  chat/completions:
    body: '{"error":{"message":"EngineCore encountered an issue. See stack trace (above)
      for the root cause.","type":"Internal Server Error","param":null,"code":500}}'
    contentType: application/json
    status: 500
  chat/completions, streamed:
    body: |+
      data: {"error": {"message": "EngineCore encountered an issue. See stack trace (above) for the root cause.", "type": "BadRequestError", "param": null, "code": 400}}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  completions:
    body: '{"error":{"message":"EngineCore encountered an issue. See stack trace (above)
      for the root cause.","type":"Internal Server Error","param":null,"code":500}}'
    contentType: application/json
    status: 500
  completions, streamed:
    body: |+
      data: {"error": {"message": "EngineCore encountered an issue. See stack trace (above) for the root cause.", "type": "BadRequestError", "param": null, "code": 400}}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  messages:
    body: '{"detail":"Not Found"}'
    contentType: application/json
    status: 404
  messages, streamed:
    body: '{"detail":"Not Found"}'
    contentType: application/json
    status: 404
  responses:
    body: '{"error":{"message":"EngineCore encountered an issue. See stack trace (above)
      for the root cause.","type":"BadRequestError","param":null,"code":400}}'
    contentType: application/json
    status: 400
  responses, streamed:
    body: |+
      event: response.created
      data: {"response":{"id":"resp_0123456789abcdef","created_at":1,"error":null,"incomplete_details":null,"instructions":null,"metadata":null,"model":"llm","object":"response","output":[],"parallel_tool_calls":true,"temperature":0.0,"tool_choice":"auto","tools":[],"top_p":1.0,"background":false,"completed_at":null,"conversation":null,"max_output_tokens":1,"max_tool_calls":null,"previous_response_id":null,"prompt":null,"prompt_cache_key":null,"prompt_cache_retention":null,"reasoning":null,"safety_identifier":null,"service_tier":"auto","status":"in_progress","text":null,"top_logprobs":null,"truncation":"disabled","usage":null,"user":null},"sequence_number":0,"type":"response.created"}

      event: response.in_progress
      data: {"response":{"id":"resp_0123456789abcdef","created_at":1,"error":null,"incomplete_details":null,"instructions":null,"metadata":null,"model":"llm","object":"response","output":[],"parallel_tool_calls":true,"temperature":0.0,"tool_choice":"auto","tools":[],"top_p":1.0,"background":false,"completed_at":null,"conversation":null,"max_output_tokens":1,"max_tool_calls":null,"previous_response_id":null,"prompt":null,"prompt_cache_key":null,"prompt_cache_retention":null,"reasoning":null,"safety_identifier":null,"service_tier":"auto","status":"in_progress","text":null,"top_logprobs":null,"truncation":"disabled","usage":null,"user":null},"sequence_number":1,"type":"response.in_progress"}

    contentType: text/event-stream; charset=utf-8
    end: closed
    status: 200
frozen:
  chat/completions:
    end: hangs
  chat/completions, streamed:
    contentType: text/event-stream; charset=utf-8
    end: hangs
    status: 200
  completions:
    end: hangs
  completions, streamed:
    contentType: text/event-stream; charset=utf-8
    end: hangs
    status: 200
  messages:
    body: '{"detail":"Not Found"}'
    contentType: application/json
    status: 404
  messages, streamed:
    body: '{"detail":"Not Found"}'
    contentType: application/json
    status: 404
  responses:
    end: hangs
  responses, streamed:
    body: |+
      event: response.created
      data: {"response":{"id":"resp_0123456789abcdef","created_at":1,"error":null,"incomplete_details":null,"instructions":null,"metadata":null,"model":"llm","object":"response","output":[],"parallel_tool_calls":true,"temperature":0.0,"tool_choice":"auto","tools":[],"top_p":1.0,"background":false,"completed_at":null,"conversation":null,"max_output_tokens":1,"max_tool_calls":null,"previous_response_id":null,"prompt":null,"prompt_cache_key":null,"prompt_cache_retention":null,"reasoning":null,"safety_identifier":null,"service_tier":"auto","status":"in_progress","text":null,"top_logprobs":null,"truncation":"disabled","usage":null,"user":null},"sequence_number":0,"type":"response.created"}

      event: response.in_progress
      data: {"response":{"id":"resp_0123456789abcdef","created_at":1,"error":null,"incomplete_details":null,"instructions":null,"metadata":null,"model":"llm","object":"response","output":[],"parallel_tool_calls":true,"temperature":0.0,"tool_choice":"auto","tools":[],"top_p":1.0,"background":false,"completed_at":null,"conversation":null,"max_output_tokens":1,"max_tool_calls":null,"previous_response_id":null,"prompt":null,"prompt_cache_key":null,"prompt_cache_retention":null,"reasoning":null,"safety_identifier":null,"service_tier":"auto","status":"in_progress","text":null,"top_logprobs":null,"truncation":"disabled","usage":null,"user":null},"sequence_number":1,"type":"response.in_progress"}

    contentType: text/event-stream; charset=utf-8
    end: hangs
    status: 200
long prompt:
  chat/completions:
    body: '{"error":{"message":"This model''s maximum context length is 8192 tokens.
      However, your request has 9021 input tokens. Please reduce the length of the
      input messages. None","type":"BadRequestError","param":null,"code":400}}'
    contentType: application/json
    status: 400
  chat/completions, streamed:
    body: '{"error":{"message":"This model''s maximum context length is 8192 tokens.
      However, your request has 9021 input tokens. Please reduce the length of the
      input messages. None","type":"BadRequestError","param":null,"code":400}}'
    contentType: application/json
    status: 400
  completions:
    body: '{"error":{"message":"This maximum context length is 8191 tokens. However,
      your request has 9002 input tokens. Please reduce the length of the input messages.","type":"BadRequestError","param":null,"code":400}}'
    contentType: application/json
    status: 400
  completions, streamed:
    body: '{"error":{"message":"This maximum context length is 8191 tokens. However,
      your request has 9002 input tokens. Please reduce the length of the input messages.","type":"BadRequestError","param":null,"code":400}}'
    contentType: application/json
    status: 400
  messages:
    body: '{"detail":"Not Found"}'
    contentType: application/json
    status: 404
  messages, streamed:
    body: '{"detail":"Not Found"}'
    contentType: application/json
    status: 404
  responses:
    body: '{"error":{"message":"This model''s maximum context length is 8192 tokens.
      However, your request has 9021 input tokens. Please reduce the length of the
      input messages. None","type":"BadRequestError","param":null,"code":400}}'
    contentType: application/json
    status: 400
  responses, streamed:
    body: '{"error":{"message":"This model''s maximum context length is 8192 tokens.
      However, your request has 9021 input tokens. Please reduce the length of the
      input messages. None","type":"BadRequestError","param":null,"code":400}}'
    contentType: application/json
    status: 400
