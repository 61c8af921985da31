# Written by the tests in e2e/engines.
bad request:
  chat/completions:
    body: '{"error":{"message":"1 validation error:\n  {''type'': ''float_parsing'',
      ''loc'': ''body.temperature'', ''msg'': ''Input should be a valid number, unable
      to parse string as a number'', ''input'': ''hot''}","type":"Bad Request","param":"body.temperature","code":400}}'
    contentType: application/json
    status: 400
  chat/completions, streamed:
    body: '{"error":{"message":"1 validation error:\n  {''type'': ''float_parsing'',
      ''loc'': ''body.temperature'', ''msg'': ''Input should be a valid number, unable
      to parse string as a number'', ''input'': ''hot''}","type":"Bad Request","param":"body.temperature","code":400}}'
    contentType: application/json
    status: 400
  completions:
    body: '{"error":{"message":"1 validation error:\n  {''type'': ''float_parsing'',
      ''loc'': ''body.temperature'', ''msg'': ''Input should be a valid number, unable
      to parse string as a number'', ''input'': ''hot''}","type":"Bad Request","param":"body.temperature","code":400}}'
    contentType: application/json
    status: 400
  completions, streamed:
    body: '{"error":{"message":"1 validation error:\n  {''type'': ''float_parsing'',
      ''loc'': ''body.temperature'', ''msg'': ''Input should be a valid number, unable
      to parse string as a number'', ''input'': ''hot''}","type":"Bad Request","param":"body.temperature","code":400}}'
    contentType: application/json
    status: 400
  messages:
    body: '{"error":{"message":"1 validation error:\n  {''type'': ''float_parsing'',
      ''loc'': ''body.temperature'', ''msg'': ''Input should be a valid number, unable
      to parse string as a number'', ''input'': ''hot''}","type":"Bad Request","param":"body.temperature","code":400}}'
    contentType: application/json
    status: 400
  messages, streamed:
    body: '{"error":{"message":"1 validation error:\n  {''type'': ''float_parsing'',
      ''loc'': ''body.temperature'', ''msg'': ''Input should be a valid number, unable
      to parse string as a number'', ''input'': ''hot''}","type":"Bad Request","param":"body.temperature","code":400}}'
    contentType: application/json
    status: 400
  responses:
    body: '{"error":{"message":"1 validation error:\n  {''type'': ''float_parsing'',
      ''loc'': ''body.temperature'', ''msg'': ''Input should be a valid number, unable
      to parse string as a number'', ''input'': ''hot''}","type":"Bad Request","param":"body.temperature","code":400}}'
    contentType: application/json
    status: 400
  responses, streamed:
    body: '{"error":{"message":"1 validation error:\n  {''type'': ''float_parsing'',
      ''loc'': ''body.temperature'', ''msg'': ''Input should be a valid number, unable
      to parse string as a number'', ''input'': ''hot''}","type":"Bad Request","param":"body.temperature","code":400}}'
    contentType: application/json
    status: 400
dead:
  chat/completions:
    body: '{"error":{"message":"The server had an error while processing your request.","type":"InternalServerError","param":null,"code":500}}'
    contentType: application/json
    status: 500
  chat/completions, streamed:
    body: |+
      data: {"error":{"message":"The server had an error while processing your request.","type":"InternalServerError","param":null,"code":500}}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  completions:
    body: '{"error":{"message":"The server had an error while processing your request.","type":"InternalServerError","param":null,"code":500}}'
    contentType: application/json
    status: 500
  completions, streamed:
    body: |+
      data: {"error": {"message": "The server had an error while processing your request.", "type": "InternalServerError", "param": null, "code": 500}}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  messages:
    body: '{"type":"error","error":{"type":"api_error","message":"The server had an
      error while processing your request."}}'
    contentType: application/json
    status: 500
  messages, streamed:
    body: |+
      event: error
      data: {"type":"error","error":{"type":"api_error","message":"The server had an error while processing your request."}}

    contentType: text/event-stream; charset=utf-8
    status: 200
  responses:
    body: '{"error":{"message":"The server had an error while processing your request.","type":"InternalServerError","param":null,"code":500}}'
    contentType: application/json
    status: 500
  responses, streamed:
    body: |+
      event: response.created
      data: {"response":{"id":"resp_0123456789abcdef","created_at":1,"incomplete_details":null,"instructions":null,"metadata":null,"model":"llm","object":"response","output":[],"parallel_tool_calls":true,"temperature":0.0,"tool_choice":"none","tools":[],"top_p":1.0,"background":false,"max_output_tokens":1,"max_tool_calls":null,"previous_response_id":null,"prompt":null,"prompt_cache_options":null,"prompt_cache_key":null,"prompt_cache_retention":null,"reasoning":null,"safety_identifier":null,"service_tier":"auto","status":"in_progress","text":null,"top_logprobs":null,"truncation":"disabled","usage":null,"user":null,"presence_penalty":0.0,"frequency_penalty":0.0,"kv_transfer_params":null,"ec_transfer_params":null,"input_messages":null,"output_messages":null},"sequence_number":0,"type":"response.created"}

      event: response.in_progress
      data: {"response":{"id":"resp_0123456789abcdef","created_at":1,"incomplete_details":null,"instructions":null,"metadata":null,"model":"llm","object":"response","output":[],"parallel_tool_calls":true,"temperature":0.0,"tool_choice":"none","tools":[],"top_p":1.0,"background":false,"max_output_tokens":1,"max_tool_calls":null,"previous_response_id":null,"prompt":null,"prompt_cache_options":null,"prompt_cache_key":null,"prompt_cache_retention":null,"reasoning":null,"safety_identifier":null,"service_tier":"auto","status":"in_progress","text":null,"top_logprobs":null,"truncation":"disabled","usage":null,"user":null,"presence_penalty":0.0,"frequency_penalty":0.0,"kv_transfer_params":null,"ec_transfer_params":null,"input_messages":null,"output_messages":null},"sequence_number":1,"type":"response.in_progress"}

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
      data: {"response":{"id":"resp_0123456789abcdef","created_at":1,"incomplete_details":null,"instructions":null,"metadata":null,"model":"llm","object":"response","output":[],"parallel_tool_calls":true,"temperature":0.0,"tool_choice":"none","tools":[],"top_p":1.0,"background":false,"max_output_tokens":1,"max_tool_calls":null,"previous_response_id":null,"prompt":null,"prompt_cache_options":null,"prompt_cache_key":null,"prompt_cache_retention":null,"reasoning":null,"safety_identifier":null,"service_tier":"auto","status":"in_progress","text":null,"top_logprobs":null,"truncation":"disabled","usage":null,"user":null,"presence_penalty":0.0,"frequency_penalty":0.0,"kv_transfer_params":null,"ec_transfer_params":null,"input_messages":null,"output_messages":null},"sequence_number":0,"type":"response.created"}

      event: response.in_progress
      data: {"response":{"id":"resp_0123456789abcdef","created_at":1,"incomplete_details":null,"instructions":null,"metadata":null,"model":"llm","object":"response","output":[],"parallel_tool_calls":true,"temperature":0.0,"tool_choice":"none","tools":[],"top_p":1.0,"background":false,"max_output_tokens":1,"max_tool_calls":null,"previous_response_id":null,"prompt":null,"prompt_cache_options":null,"prompt_cache_key":null,"prompt_cache_retention":null,"reasoning":null,"safety_identifier":null,"service_tier":"auto","status":"in_progress","text":null,"top_logprobs":null,"truncation":"disabled","usage":null,"user":null,"presence_penalty":0.0,"frequency_penalty":0.0,"kv_transfer_params":null,"ec_transfer_params":null,"input_messages":null,"output_messages":null},"sequence_number":1,"type":"response.in_progress"}

    contentType: text/event-stream; charset=utf-8
    end: hangs
    status: 200
full queue:
  chat/completions:
    body: '{"error":{"message":"The engine is currently busy and cannot accept new
      requests. Please try again later or on a different instance.","type":"Service
      Unavailable","param":null,"code":503}}'
    contentType: application/json
    status: 503
  chat/completions, streamed:
    body: '{"error":{"message":"The engine is currently busy and cannot accept new
      requests. Please try again later or on a different instance.","type":"Service
      Unavailable","param":null,"code":503}}'
    contentType: application/json
    status: 503
  completions:
    body: '{"error":{"message":"The engine is currently busy and cannot accept new
      requests. Please try again later or on a different instance.","type":"Service
      Unavailable","param":null,"code":503}}'
    contentType: application/json
    status: 503
  completions, streamed:
    body: '{"error":{"message":"The engine is currently busy and cannot accept new
      requests. Please try again later or on a different instance.","type":"Service
      Unavailable","param":null,"code":503}}'
    contentType: application/json
    status: 503
  messages:
    body: '{"type":"error","error":{"type":"overloaded_error","message":"The engine
      is currently busy and cannot accept new requests. Please try again later or
      on a different instance."}}'
    contentType: application/json
    status: 503
  messages, streamed:
    body: '{"type":"error","error":{"type":"overloaded_error","message":"The engine
      is currently busy and cannot accept new requests. Please try again later or
      on a different instance."}}'
    contentType: application/json
    status: 503
  responses:
    body: '{"error":{"message":"The engine is currently busy and cannot accept new
      requests. Please try again later or on a different instance.","type":"Service
      Unavailable","param":null,"code":503}}'
    contentType: application/json
    status: 503
  responses, streamed:
    body: '{"error":{"message":"The engine is currently busy and cannot accept new
      requests. Please try again later or on a different instance.","type":"Service
      Unavailable","param":null,"code":503}}'
    contentType: application/json
    status: 503
long prompt:
  chat/completions:
    body: '{"error":{"message":"This model''s maximum context length is 8192 tokens.
      However, your prompt contains at least 8193 input tokens, which exceeds this
      limit even without any output tokens. Please reduce the length of the input
      prompt. (parameter=input_tokens, value=8193)","type":"BadRequestError","param":"input_tokens","code":400}}'
    contentType: application/json
    status: 400
  chat/completions, streamed:
    body: '{"error":{"message":"This model''s maximum context length is 8192 tokens.
      However, your prompt contains at least 8193 input tokens, which exceeds this
      limit even without any output tokens. Please reduce the length of the input
      prompt. (parameter=input_tokens, value=8193)","type":"BadRequestError","param":"input_tokens","code":400}}'
    contentType: application/json
    status: 400
  completions:
    body: '{"error":{"message":"This model''s maximum context length is 8192 tokens.
      However, your prompt contains at least 8193 input tokens, which exceeds this
      limit even without any output tokens. Please reduce the length of the input
      prompt. (parameter=input_tokens, value=8193)","type":"BadRequestError","param":"input_tokens","code":400}}'
    contentType: application/json
    status: 400
  completions, streamed:
    body: '{"error":{"message":"This model''s maximum context length is 8192 tokens.
      However, your prompt contains at least 8193 input tokens, which exceeds this
      limit even without any output tokens. Please reduce the length of the input
      prompt. (parameter=input_tokens, value=8193)","type":"BadRequestError","param":"input_tokens","code":400}}'
    contentType: application/json
    status: 400
  messages:
    body: '{"type":"error","error":{"type":"invalid_request_error","message":"This
      model''s maximum context length is 8192 tokens. However, your prompt contains
      at least 8193 input tokens, which exceeds this limit even without any output
      tokens. Please reduce the length of the input prompt. (parameter=input_tokens,
      value=8193)"}}'
    contentType: application/json
    status: 400
  messages, streamed:
    body: '{"type":"error","error":{"type":"invalid_request_error","message":"This
      model''s maximum context length is 8192 tokens. However, your prompt contains
      at least 8193 input tokens, which exceeds this limit even without any output
      tokens. Please reduce the length of the input prompt. (parameter=input_tokens,
      value=8193)"}}'
    contentType: application/json
    status: 400
  responses:
    body: '{"error":{"message":"This model''s maximum context length is 8192 tokens.
      However, your prompt contains at least 8193 input tokens, which exceeds this
      limit even without any output tokens. Please reduce the length of the input
      prompt. (parameter=input_tokens, value=8193)","type":"BadRequestError","param":"input_tokens","code":400}}'
    contentType: application/json
    status: 400
  responses, streamed:
    body: '{"error":{"message":"This model''s maximum context length is 8192 tokens.
      However, your prompt contains at least 8193 input tokens, which exceeds this
      limit even without any output tokens. Please reduce the length of the input
      prompt. (parameter=input_tokens, value=8193)","type":"BadRequestError","param":"input_tokens","code":400}}'
    contentType: application/json
    status: 400
stopping:
  chat/completions:
    body: '{"error":{"message":"cannot schedule new futures after shutdown","type":"InternalServerError","param":null,"code":500}}'
    contentType: application/json
    status: 500
  chat/completions, streamed:
    body: '{"error":{"message":"cannot schedule new futures after shutdown","type":"InternalServerError","param":null,"code":500}}'
    contentType: application/json
    status: 500
  completions:
    body: '{"error":{"message":"cannot schedule new futures after shutdown","type":"InternalServerError","param":null,"code":500}}'
    contentType: application/json
    status: 500
  completions, streamed:
    body: '{"error":{"message":"cannot schedule new futures after shutdown","type":"InternalServerError","param":null,"code":500}}'
    contentType: application/json
    status: 500
  messages:
    body: '{"type":"error","error":{"type":"api_error","message":"cannot schedule
      new futures after shutdown"}}'
    contentType: application/json
    status: 500
  messages, streamed:
    body: '{"type":"error","error":{"type":"api_error","message":"cannot schedule
      new futures after shutdown"}}'
    contentType: application/json
    status: 500
  responses:
    body: '{"error":{"message":"cannot schedule new futures after shutdown","type":"InternalServerError","param":null,"code":500}}'
    contentType: application/json
    status: 500
  responses, streamed:
    body: '{"error":{"message":"cannot schedule new futures after shutdown","type":"InternalServerError","param":null,"code":500}}'
    contentType: application/json
    status: 500
