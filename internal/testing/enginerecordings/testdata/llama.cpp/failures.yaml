# Written by the tests in e2e/engines.
bad request:
  chat/completions:
    body: '{"error":{"code":400,"message":"All non-assistant messages must contain
      ''content''","type":"invalid_request_error"}}'
    contentType: application/json; charset=utf-8
    status: 400
  chat/completions, streamed:
    body: '{"error":{"code":400,"message":"All non-assistant messages must contain
      ''content''","type":"invalid_request_error"}}'
    contentType: application/json; charset=utf-8
    status: 400
  completions:
    body: '{"error":{"code":400,"message":"\"prompt\" elements must be a string, a
      list of tokens, a JSON object containing a prompt string, or a list of mixed
      strings & tokens.","type":"invalid_request_error"}}'
    contentType: application/json; charset=utf-8
    status: 400
  completions, streamed:
    body: '{"error":{"code":400,"message":"\"prompt\" elements must be a string, a
      list of tokens, a JSON object containing a prompt string, or a list of mixed
      strings & tokens.","type":"invalid_request_error"}}'
    contentType: application/json; charset=utf-8
    status: 400
  messages:
    body: '{"error":{"code":400,"message":"All non-assistant messages must contain
      ''content''","type":"invalid_request_error"}}'
    contentType: application/json; charset=utf-8
    status: 400
  messages, streamed:
    body: '{"error":{"code":400,"message":"All non-assistant messages must contain
      ''content''","type":"invalid_request_error"}}'
    contentType: application/json; charset=utf-8
    status: 400
  responses:
    body: '{"error":{"code":400,"message":"''input'' must be a string or array of
      objects","type":"invalid_request_error"}}'
    contentType: application/json; charset=utf-8
    status: 400
  responses, streamed:
    body: '{"error":{"code":400,"message":"''input'' must be a string or array of
      objects","type":"invalid_request_error"}}'
    contentType: application/json; charset=utf-8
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
    end: closed
  responses:
    end: closed
  responses, streamed:
    end: closed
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
    end: hangs
  responses:
    end: hangs
  responses, streamed:
    end: hangs
long prompt:
  chat/completions:
    body: '{"error":{"code":400,"message":"request (27052 tokens) exceeds the available
      context size (8192 tokens), try increasing it","type":"exceed_context_size_error","n_prompt_tokens":27052,"n_ctx":8192}}'
    contentType: application/json; charset=utf-8
    status: 400
  chat/completions, streamed:
    body: '{"error":{"code":400,"message":"request (27052 tokens) exceeds the available
      context size (8192 tokens), try increasing it","type":"exceed_context_size_error","n_prompt_tokens":27052,"n_ctx":8192}}'
    contentType: application/json; charset=utf-8
    status: 400
  completions:
    body: '{"error":{"code":400,"message":"request (27002 tokens) exceeds the available
      context size (8192 tokens), try increasing it","type":"exceed_context_size_error","n_prompt_tokens":27002,"n_ctx":8192}}'
    contentType: application/json; charset=utf-8
    status: 400
  completions, streamed:
    body: '{"error":{"code":400,"message":"request (27002 tokens) exceeds the available
      context size (8192 tokens), try increasing it","type":"exceed_context_size_error","n_prompt_tokens":27002,"n_ctx":8192}}'
    contentType: application/json; charset=utf-8
    status: 400
  messages:
    body: '{"error":{"code":400,"message":"request (27052 tokens) exceeds the available
      context size (8192 tokens), try increasing it","type":"exceed_context_size_error","n_prompt_tokens":27052,"n_ctx":8192}}'
    contentType: application/json; charset=utf-8
    status: 400
  messages, streamed:
    body: '{"error":{"code":400,"message":"request (27052 tokens) exceeds the available
      context size (8192 tokens), try increasing it","type":"exceed_context_size_error","n_prompt_tokens":27052,"n_ctx":8192}}'
    contentType: application/json; charset=utf-8
    status: 400
  responses:
    body: '{"error":{"code":400,"message":"request (27052 tokens) exceeds the available
      context size (8192 tokens), try increasing it","type":"exceed_context_size_error","n_prompt_tokens":27052,"n_ctx":8192}}'
    contentType: application/json; charset=utf-8
    status: 400
  responses, streamed:
    body: '{"error":{"code":400,"message":"request (27052 tokens) exceeds the available
      context size (8192 tokens), try increasing it","type":"exceed_context_size_error","n_prompt_tokens":27052,"n_ctx":8192}}'
    contentType: application/json; charset=utf-8
    status: 400
stopping:
  chat/completions:
    end: refused
  chat/completions, streamed:
    end: refused
  completions:
    end: refused
  completions, streamed:
    end: refused
  messages:
    end: refused
  messages, streamed:
    end: refused
  responses:
    end: refused
  responses, streamed:
    end: refused
