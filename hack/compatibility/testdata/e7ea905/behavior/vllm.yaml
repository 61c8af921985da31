# Written by hack/record-release.sh
answers:
  llm.example.com adapter:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  llm.example.com chat:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: smollm
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: smollm
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: llm.example.com
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: smollm
        X-Request-Id: UUID
      name: smollm:8000
      request: POST llm.example.com/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  llm.example.com completion:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: smollm
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        model: smollm
        prompt: Hello
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: llm.example.com
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: smollm
        X-Request-Id: UUID
      name: smollm:8000
      request: POST llm.example.com/v1/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  llm.example.com embedding:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: smollm
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        input: Hello
        model: smollm
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: llm.example.com
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: smollm
        X-Request-Id: UUID
      name: smollm:8000
      request: POST llm.example.com/v1/embeddings
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  llm.example.com failure of the engine:
    body:
      error:
        code: 500
        message: the engine fails
    calls:
    - body:
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: smollm
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        Fail-With: "500"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: llm.example.com
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: smollm
        X-Request-Id: UUID
      name: smollm:8000
      request: POST llm.example.com/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 500
  llm.example.com forwarded:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: smollm
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: smollm
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: llm.example.com
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: smollm
        X-Request-Id: UUID
      name: smollm:8000
      request: POST llm.example.com/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  llm.example.com health:
    body:
      error:
        code: route_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  llm.example.com message:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: smollm
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: smollm
      headers:
        Accept-Encoding: identity
        Anthropic-Version: "2023-06-01"
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: llm.example.com
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: smollm
        X-Request-Id: UUID
      name: smollm:8000
      request: POST llm.example.com/v1/messages
    headers:
      Content-Type: application/json
      Request-Id: UUID
      X-Request-Id: UUID
    status: 200
  llm.example.com metrics:
    body:
      error:
        code: route_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  llm.example.com models:
    body:
      data:
      - created: 0
        id: smollm
        object: model
        owned_by: gangway
      object: list
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  llm.example.com no JSON:
    body:
      error:
        code: unreadable_body
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 400
  llm.example.com no model:
    body:
      error:
        code: missing_model
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 400
  llm.example.com preflight:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: ""
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - headers:
        Accept-Encoding: gzip
        Access-Control-Request-Method: POST
        Origin: https://page.example
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: llm.example.com
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: smollm
        X-Request-Id: UUID
      name: smollm:8000
      request: OPTIONS llm.example.com/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  llm.example.com refusal of the engine:
    body:
      error:
        code: 400
        message: the engine fails
    calls:
    - body:
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: smollm
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        Fail-With: "400"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: llm.example.com
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: smollm
        X-Request-Id: UUID
      name: smollm:8000
      request: POST llm.example.com/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 400
  llm.example.com response:
    body:
      id: resp_gwID
      model: smollm
      object: response
      status: completed
    calls:
    - body:
        input: Hello
        model: smollm
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: llm.example.com
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: smollm
        X-Request-Id: UUID
      name: smollm:8000
      request: POST llm.example.com/v1/responses
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  llm.example.com sleep:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  llm.example.com stream:
    body: |+
      data: {"model": "smollm", "choices": [{"index": 0, "delta": {"content": "Hi"}, "finish_reason": "stop"}]}

      data: [DONE]

    calls:
    - body:
        messages:
        - content: Hello
          role: user
        model: smollm
        stream: true
        stream_options:
          include_usage: true
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: llm.example.com
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: smollm
        X-Request-Id: UUID
      name: smollm:8000
      request: POST llm.example.com/v1/chat/completions
    headers:
      Content-Type: text/event-stream
      X-Request-Id: UUID
    status: 200
  llm.example.com tokenize:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  llm.example.com transfer parameters:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: smollm
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        kv_transfer_params:
          remote_port: 1
        model: smollm
        prompt: Hello
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: llm.example.com
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: smollm
        X-Request-Id: UUID
      name: smollm:8000
      request: POST llm.example.com/v1/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  llm.example.com unknown model:
    body:
      error:
        code: model_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  llm.example.com wrong key:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: smollm
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: smollm
      headers:
        Accept-Encoding: identity
        Authorization: Bearer wrong
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: llm.example.com
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: smollm
        X-Request-Id: UUID
      name: smollm:8000
      request: POST llm.example.com/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  split.example.local adapter:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  split.example.local chat:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: qwen
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        kv_transfer_params:
          do_remote_decode: false
          do_remote_prefill: true
          remote_block_ids:
          - 1
          remote_engine_id: engine
          remote_host: ADDRESS
          remote_port: 5600
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: qwen
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/decode:8000
      request: POST split.example.local/v1/chat/completions
    - body:
        kv_transfer_params:
          do_remote_decode: true
          do_remote_prefill: false
          remote_block_ids: null
          remote_engine_id: null
          remote_host: null
          remote_port: null
        max_tokens: 1
        messages:
        - content: Hello
          role: user
        model: qwen
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/prefill:8000
      request: POST split.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  split.example.local completion:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: qwen
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        kv_transfer_params:
          do_remote_decode: false
          do_remote_prefill: true
          remote_block_ids:
          - 1
          remote_engine_id: engine
          remote_host: ADDRESS
          remote_port: 5600
        model: qwen
        prompt: Hello
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/decode:8000
      request: POST split.example.local/v1/completions
    - body:
        kv_transfer_params:
          do_remote_decode: true
          do_remote_prefill: false
          remote_block_ids: null
          remote_engine_id: null
          remote_host: null
          remote_port: null
        max_tokens: 1
        model: qwen
        prompt: Hello
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/prefill:8000
      request: POST split.example.local/v1/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  split.example.local embedding:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: qwen
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        input: Hello
        model: qwen
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/decode:8000
      request: POST split.example.local/v1/embeddings
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  split.example.local failure of the engine:
    body:
      error:
        code: 500
        message: the engine fails
    calls:
    - body:
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: qwen
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        Fail-With: "500"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/decode:8000
      request: POST split.example.local/v1/chat/completions
    - body:
        kv_transfer_params:
          do_remote_decode: true
          do_remote_prefill: false
          remote_block_ids: null
          remote_engine_id: null
          remote_host: null
          remote_port: null
        max_tokens: 1
        messages:
        - content: Hello
          role: user
        model: qwen
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        Fail-With: "500"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/prefill:8000
      request: POST split.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 500
  split.example.local forwarded:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: qwen
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        kv_transfer_params:
          do_remote_decode: false
          do_remote_prefill: true
          remote_block_ids:
          - 1
          remote_engine_id: engine
          remote_host: ADDRESS
          remote_port: 5600
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: qwen
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/decode:8000
      request: POST split.example.local/v1/chat/completions
    - body:
        kv_transfer_params:
          do_remote_decode: true
          do_remote_prefill: false
          remote_block_ids: null
          remote_engine_id: null
          remote_host: null
          remote_port: null
        max_tokens: 1
        messages:
        - content: Hello
          role: user
        model: qwen
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/prefill:8000
      request: POST split.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  split.example.local health:
    headers:
      Content-Type: text/plain; charset=utf-8
      X-Content-Type-Options: nosniff
      X-Request-Id: UUID
    status: 404
  split.example.local message:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: qwen
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        kv_transfer_params:
          do_remote_decode: false
          do_remote_prefill: true
          remote_block_ids:
          - 1
          remote_engine_id: engine
          remote_host: ADDRESS
          remote_port: 5600
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: qwen
      headers:
        Accept-Encoding: identity
        Anthropic-Version: "2023-06-01"
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/decode:8000
      request: POST split.example.local/v1/messages
    - body:
        kv_transfer_params:
          do_remote_decode: true
          do_remote_prefill: false
          remote_block_ids: null
          remote_engine_id: null
          remote_host: null
          remote_port: null
        max_tokens: 1
        messages:
        - content: Hello
          role: user
        model: qwen
      headers:
        Accept-Encoding: identity
        Anthropic-Version: "2023-06-01"
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/prefill:8000
      request: POST split.example.local/v1/messages
    headers:
      Content-Type: application/json
      Request-Id: UUID
      X-Request-Id: UUID
    status: 200
  split.example.local metrics:
    headers:
      Content-Type: text/plain; charset=utf-8
      X-Content-Type-Options: nosniff
      X-Request-Id: UUID
    status: 404
  split.example.local models:
    body:
      data:
      - id: model-of-the-engine
        object: model
      object: list
    calls:
    - headers:
        Accept-Encoding: gzip
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/decode:8000
      request: GET split.example.local/v1/models
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  split.example.local no JSON:
    body:
      error:
        code: unreadable_body
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 400
  split.example.local no model:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: ""
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        kv_transfer_params:
          do_remote_decode: false
          do_remote_prefill: true
          remote_block_ids:
          - 1
          remote_engine_id: engine
          remote_host: ADDRESS
          remote_port: 5600
        messages:
        - content: Hello
          role: user
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/decode:8000
      request: POST split.example.local/v1/chat/completions
    - body:
        kv_transfer_params:
          do_remote_decode: true
          do_remote_prefill: false
          remote_block_ids: null
          remote_engine_id: null
          remote_host: null
          remote_port: null
        max_tokens: 1
        messages:
        - content: Hello
          role: user
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/prefill:8000
      request: POST split.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  split.example.local preflight:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: ""
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - headers:
        Accept-Encoding: gzip
        Access-Control-Request-Method: POST
        Origin: https://page.example
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/decode:8000
      request: OPTIONS split.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  split.example.local refusal of the engine:
    body:
      error:
        code: 400
        message: the engine fails
    calls:
    - body:
        kv_transfer_params:
          do_remote_decode: true
          do_remote_prefill: false
          remote_block_ids: null
          remote_engine_id: null
          remote_host: null
          remote_port: null
        max_tokens: 1
        messages:
        - content: Hello
          role: user
        model: qwen
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        Fail-With: "400"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/prefill:8000
      request: POST split.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 400
  split.example.local response:
    body:
      id: resp_gwID
      model: qwen
      object: response
      status: completed
    calls:
    - body:
        input: Hello
        kv_transfer_params:
          do_remote_decode: false
          do_remote_prefill: true
          remote_block_ids:
          - 1
          remote_engine_id: engine
          remote_host: ADDRESS
          remote_port: 5600
        model: qwen
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/decode:8000
      request: POST split.example.local/v1/responses
    - body:
        input: Hello
        kv_transfer_params:
          do_remote_decode: true
          do_remote_prefill: false
          remote_block_ids: null
          remote_engine_id: null
          remote_host: null
          remote_port: null
        max_output_tokens: 1
        model: qwen
        store: false
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/prefill:8000
      request: POST split.example.local/v1/responses
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  split.example.local sleep:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  split.example.local stream:
    body: |+
      data: {"model": "qwen", "choices": [{"index": 0, "delta": {"content": "Hi"}, "finish_reason": "stop"}]}

      data: [DONE]

    calls:
    - body:
        kv_transfer_params:
          do_remote_decode: false
          do_remote_prefill: true
          remote_block_ids:
          - 1
          remote_engine_id: engine
          remote_host: ADDRESS
          remote_port: 5600
        messages:
        - content: Hello
          role: user
        model: qwen
        stream: true
        stream_options:
          include_usage: true
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/decode:8000
      request: POST split.example.local/v1/chat/completions
    - body:
        kv_transfer_params:
          do_remote_decode: true
          do_remote_prefill: false
          remote_block_ids: null
          remote_engine_id: null
          remote_host: null
          remote_port: null
        max_tokens: 1
        messages:
        - content: Hello
          role: user
        model: qwen
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/prefill:8000
      request: POST split.example.local/v1/chat/completions
    headers:
      Content-Type: text/event-stream
      X-Request-Id: UUID
    status: 200
  split.example.local tokenize:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  split.example.local transfer parameters:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: qwen
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        kv_transfer_params:
          do_remote_decode: false
          do_remote_prefill: true
          remote_block_ids:
          - 1
          remote_engine_id: engine
          remote_host: ADDRESS
          remote_port: 5600
        model: qwen
        prompt: Hello
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/decode:8000
      request: POST split.example.local/v1/completions
    - body:
        kv_transfer_params:
          do_remote_decode: true
          do_remote_prefill: false
          remote_block_ids: null
          remote_engine_id: null
          remote_host: null
          remote_port: null
        max_tokens: 1
        model: qwen
        prompt: Hello
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/prefill:8000
      request: POST split.example.local/v1/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  split.example.local unknown model:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: unknown
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        kv_transfer_params:
          do_remote_decode: false
          do_remote_prefill: true
          remote_block_ids:
          - 1
          remote_engine_id: engine
          remote_host: ADDRESS
          remote_port: 5600
        messages:
        - content: Hello
          role: user
        model: unknown
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/decode:8000
      request: POST split.example.local/v1/chat/completions
    - body:
        kv_transfer_params:
          do_remote_decode: true
          do_remote_prefill: false
          remote_block_ids: null
          remote_engine_id: null
          remote_host: null
          remote_port: null
        max_tokens: 1
        messages:
        - content: Hello
          role: user
        model: unknown
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/prefill:8000
      request: POST split.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  split.example.local wrong key:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: qwen
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        kv_transfer_params:
          do_remote_decode: false
          do_remote_prefill: true
          remote_block_ids:
          - 1
          remote_engine_id: engine
          remote_host: ADDRESS
          remote_port: 5600
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: qwen
      headers:
        Accept-Encoding: identity
        Authorization: Bearer wrong
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/decode:8000
      request: POST split.example.local/v1/chat/completions
    - body:
        kv_transfer_params:
          do_remote_decode: true
          do_remote_prefill: false
          remote_block_ids: null
          remote_engine_id: null
          remote_host: null
          remote_port: null
        max_tokens: 1
        messages:
        - content: Hello
          role: user
        model: qwen
      headers:
        Accept-Encoding: identity
        Authorization: Bearer wrong
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: split.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: split/prefill:8000
      request: POST split.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
objects:
  Deployment llm-gangway:
    annotations:
      gangway.dev/replicas: "2"
    labels:
      app.kubernetes.io/managed-by: gangway
      gateway.networking.k8s.io/gateway-class-name: gangway
      gateway.networking.k8s.io/gateway-name: llm
    spec:
      progressDeadlineSeconds: 600
      replicas: 2
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          gateway.networking.k8s.io/gateway-class-name: gangway
          gateway.networking.k8s.io/gateway-name: llm
      strategy:
        rollingUpdate:
          maxSurge: 1
          maxUnavailable: 0
        type: RollingUpdate
      template:
        metadata:
          labels:
            app.kubernetes.io/managed-by: gangway
            gateway.networking.k8s.io/gateway-class-name: gangway
            gateway.networking.k8s.io/gateway-name: llm
        spec:
          automountServiceAccountToken: false
          containers:
          - args:
            - --control-plane=control-plane:18000
            - --node=vllm/llm/$(POD_NAME)
            - --tls-dir=/etc/gangway/tls
            - --state-file=/var/lib/gangway/config
            - --drain-timeout=10m0s
            command:
            - /gangway-proxy
            env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.name
            image: gangway
            imagePullPolicy: Always
            lifecycle:
              preStop:
                sleep:
                  seconds: 10
            livenessProbe:
              failureThreshold: 6
              httpGet:
                path: /healthz
                port: admin
                scheme: HTTP
              periodSeconds: 10
              successThreshold: 1
              timeoutSeconds: 1
            name: proxy
            ports:
            - containerPort: 18083
              name: admin
              protocol: TCP
            readinessProbe:
              failureThreshold: 3
              httpGet:
                path: /readyz
                port: admin
                scheme: HTTP
              periodSeconds: 5
              successThreshold: 1
              timeoutSeconds: 1
            resources:
              requests:
                cpu: 100m
                memory: 128Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
            volumeMounts:
            - mountPath: /etc/gangway/tls
              name: tls
              readOnly: true
            - mountPath: /var/lib/gangway
              name: state
          dnsPolicy: ClusterFirst
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext:
            fsGroup: 65532
            runAsGroup: 65532
            runAsNonRoot: true
            runAsUser: 65532
            seccompProfile:
              type: RuntimeDefault
            sysctls:
            - name: net.ipv4.ip_unprivileged_port_start
              value: "0"
          serviceAccount: llm-gangway
          serviceAccountName: llm-gangway
          terminationGracePeriodSeconds: 620
          topologySpreadConstraints:
          - labelSelector:
              matchLabels:
                gateway.networking.k8s.io/gateway-class-name: gangway
                gateway.networking.k8s.io/gateway-name: llm
            matchLabelKeys:
            - pod-template-hash
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
          volumes:
          - name: tls
            secret:
              defaultMode: 288
              secretName: llm-gangway
          - emptyDir:
              medium: Memory
            name: state
  Deployment smollm:
    annotations:
      gangway.dev/pod-defaults: "10"
      gangway.dev/weights: 9dc109c790501e22/1111111111111111111111111111111111111111
      gangway.dev/weights-format: Auto/
    labels:
      app.kubernetes.io/managed-by: gangway
      gangway.dev/vllmservice: smollm
    spec:
      progressDeadlineSeconds: 3000
      replicas: 1
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          gangway.dev/vllmservice: smollm
      strategy:
        rollingUpdate:
          maxSurge: 0
          maxUnavailable: 1
        type: RollingUpdate
      template:
        metadata:
          labels:
            gangway.dev/vllmservice: smollm
        spec:
          containers:
          - args:
            - /gangway/volume/weights/HuggingFaceTB--SmolLM2-135M-Instruct/1111111111111111111111111111111111111111
            - --served-model-name
            - smollm
            - --port
            - "8000"
            - --enable-prompt-tokens-details
            - --dtype
            - auto
            - --max-model-len
            - "8192"
            - --max-num-seqs
            - "32"
            - --shutdown-timeout
            - "120"
            - --enable-auto-tool-choice
            - --tool-call-parser=hermes
            env:
            - name: GANGWAY_NODE_NAME
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: spec.nodeName
            - name: MODEL_PATH
              value: /gangway/volume/weights/HuggingFaceTB--SmolLM2-135M-Instruct/1111111111111111111111111111111111111111
            - name: HF_HUB_OFFLINE
              value: "1"
            - name: HF_MODULES_CACHE
              value: /gangway/scratch/modules
            - name: VLLM_CACHE_ROOT
              value: /gangway/caches/HuggingFaceTB--SmolLM2-135M-Instruct/nodes/$(GANGWAY_NODE_NAME)/vllm
            - name: SGLANG_DG_CACHE_DIR
              value: /gangway/caches/HuggingFaceTB--SmolLM2-135M-Instruct/nodes/$(GANGWAY_NODE_NAME)/deep_gemm
            - name: TORCHINDUCTOR_CACHE_DIR
              value: /gangway/caches/HuggingFaceTB--SmolLM2-135M-Instruct/nodes/$(GANGWAY_NODE_NAME)/inductor
            - name: TRITON_CACHE_DIR
              value: /gangway/caches/HuggingFaceTB--SmolLM2-135M-Instruct/nodes/$(GANGWAY_NODE_NAME)/triton
            - name: GANGWAY_POD_IP
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: status.podIP
            - name: FLASHINFER_WORKSPACE_BASE
              value: /gangway/caches/HuggingFaceTB--SmolLM2-135M-Instruct/nodes/$(GANGWAY_NODE_NAME)/flashinfer/9c2c676be323
            image: vllm/vllm-openai:v0.36.0
            imagePullPolicy: IfNotPresent
            lifecycle:
              preStop:
                exec:
                  command:
                  - python3
                  - -c
                  - |
                    """Gangway: delay SIGTERM until vLLM has no open requests."""

                    import http.client
                    import os
                    import sys
                    import time

                    OPEN = ("vllm:num_requests_running", "vllm:num_requests_waiting")
                    WORK = (
                        "vllm:generation_tokens_total",
                        "vllm:prompt_tokens_total",
                        "vllm:kv_cache_usage_perc",
                        "vllm:gpu_cache_usage_perc",
                    )


                    def read_metrics(port: int) -> list[str]:
                        server = http.client.HTTPConnection(os.environ["GANGWAY_POD_IP"], port, timeout=5)
                        server.request("GET", "/metrics")
                        return server.getresponse().read().decode().splitlines()


                    def drain(port: int, min_seconds: int, max_seconds: int, frozen_seconds: int) -> None:
                        deadline = time.monotonic() + max_seconds
                        time.sleep(min_seconds)
                        last_work, last_progress = None, time.monotonic()
                        while time.monotonic() < min(deadline, last_progress + frozen_seconds):
                            try:
                                lines = read_metrics(port)
                            except ConnectionRefusedError:
                                return  # It still loads, or has ended.
                            except (OSError, http.client.HTTPException):
                                time.sleep(1)  # It may only be busy.
                                continue
                            time.sleep(1)  # This also lets the last tokens reach their clients.
                            if not any(float(line.split()[-1]) for line in lines if line.startswith(OPEN)):
                                return
                            work = [line for line in lines if line.startswith(WORK)]
                            if work != last_work:
                                last_work, last_progress = work, time.monotonic()


                    drain(*map(int, sys.argv[1:]))
                  - "8000"
                  - "5"
                  - "600"
                  - "60"
            name: vllm
            ports:
            - containerPort: 8000
              name: http
              protocol: TCP
            readinessProbe:
              failureThreshold: 3
              httpGet:
                path: /health
                port: http
                scheme: HTTP
              periodSeconds: 10
              successThreshold: 1
              timeoutSeconds: 5
            resources:
              limits:
                nvidia.com/gpu: "1"
            startupProbe:
              failureThreshold: 1800
              httpGet:
                path: /health
                port: http
                scheme: HTTP
              periodSeconds: 1
              successThreshold: 1
              timeoutSeconds: 5
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: FallbackToLogsOnError
            volumeMounts:
            - mountPath: /gangway/volume
              name: gangway-weights
              readOnly: true
            - mountPath: /gangway/caches
              name: gangway-weights
              subPath: caches
            - mountPath: /gangway/scratch
              name: gangway-scratch
            - mountPath: /dev/shm
              name: dshm
          dnsPolicy: ClusterFirst
          enableServiceLinks: false
          initContainers:
          - command:
            - python3
            - -c
            - |-
              import sys, traceback
              try:
                  exec(sys.argv.pop(1), {"__name__": "__main__"})
              except Exception:
                  traceback.print_exc()
            - a long text with the hash 2cffeda59726
            - /gangway/caches/HuggingFaceTB--SmolLM2-135M-Instruct
            - $(GANGWAY_NODE_NAME)
            env:
            - name: GANGWAY_NODE_NAME
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: spec.nodeName
            image: vllm/vllm-openai:v0.36.0
            imagePullPolicy: IfNotPresent
            name: gangway-caches
            resources: {}
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: FallbackToLogsOnError
            volumeMounts:
            - mountPath: /gangway/caches
              name: gangway-weights
              subPath: caches
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext: {}
          terminationGracePeriodSeconds: 730
          volumes:
          - name: gangway-weights
            persistentVolumeClaim:
              claimName: models
          - emptyDir: {}
            name: gangway-scratch
          - emptyDir:
              medium: Memory
            name: dshm
  HTTPRoute smollm:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      gangway.dev/vllmservice: smollm
    spec:
      hostnames:
      - llm.example.com
      parentRefs:
      - group: gateway.networking.k8s.io
        kind: Gateway
        name: llm
        namespace: vllm
        sectionName: http
      rules:
      - backendRefs:
        - group: ""
          kind: Service
          name: smollm
          port: 8000
          weight: 1
        matches:
        - headers:
          - name: X-Gateway-Model-Name
            type: Exact
            value: smollm
          path:
            type: PathPrefix
            value: /v1
  HTTPRoute split:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: split
    spec:
      hostnames:
      - split.example.local
      parentRefs:
      - group: gateway.networking.k8s.io
        kind: Gateway
        name: llm
        namespace: vllm
        sectionName: http
      rules:
      - backendRefs:
        - group: ""
          kind: Service
          name: split
          port: 8000
          weight: 1
        matches:
        - path:
            type: PathPrefix
            value: /v1
  Job smollm-weights-HASH:
    annotations:
      gangway.dev/weights-engine-format: Auto
      gangway.dev/weights-failures: "0"
      gangway.dev/weights-settings: 669722261fbca244
      gangway.dev/weights-source: 9dc109c790501e22
    labels:
      app.kubernetes.io/managed-by: gangway
      gangway.dev/weights-of: smollm
    spec:
      backoffLimit: 0
      completionMode: NonIndexed
      completions: 1
      manualSelector: false
      parallelism: 1
      podReplacementPolicy: TerminatingOrFailed
      selector:
        matchLabels:
          batch.kubernetes.io/controller-uid: UUID
      suspend: false
      template:
        metadata:
          annotations:
            linkerd.io/inject: disabled
          labels:
            batch.kubernetes.io/controller-uid: UUID
            batch.kubernetes.io/job-name: smollm-weights-HASH
            controller-uid: UUID
            gangway.dev/weights-of: smollm
            job-name: smollm-weights-HASH
            sidecar.istio.io/inject: "false"
        spec:
          affinity:
            podAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
              - podAffinityTerm:
                  labelSelector:
                    matchLabels:
                      gangway.dev/vllmservice: smollm
                  topologyKey: kubernetes.io/hostname
                weight: 100
          automountServiceAccountToken: false
          containers:
          - command:
            - python3
            - -c
            - a long text with the hash a5a9b95332c6
            - /gangway/volume
            - '{"cache_folder":"caches","folder_suffix":"","format":"Auto","include":[],"mistral_suffix":"-mistral","model":"HuggingFaceTB/SmolLM2-135M-Instruct","model_folder":"weights/HuggingFaceTB--SmolLM2-135M-Instruct","revision":"main","task":""}'
            env:
            - name: HF_HUB_OFFLINE
              value: "0"
            - name: NVIDIA_VISIBLE_DEVICES
              value: void
            image: vllm/vllm-openai:v0.36.0
            imagePullPolicy: IfNotPresent
            name: download
            resources:
              limits:
                memory: 8Gi
              requests:
                cpu: 250m
                memory: 512Mi
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
            volumeMounts:
            - mountPath: /gangway/volume
              name: gangway-weights
          dnsPolicy: ClusterFirst
          enableServiceLinks: false
          restartPolicy: Never
          schedulerName: default-scheduler
          securityContext: {}
          terminationGracePeriodSeconds: 30
          tolerations:
          - effect: NoSchedule
            key: nvidia.com/gpu
            operator: Exists
          volumes:
          - name: gangway-weights
            persistentVolumeClaim:
              claimName: models
      ttlSecondsAfterFinished: 2147483647
  Pod split-0-decode-0-0:
    annotations:
      gangway.dev/drain-hook: "true"
      scheduling.k8s.io/group-name: split-0
      volcano.sh/task-spec: decode
    labels:
      gangway.dev/serving: "true"
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: split-0
      modelserving.volcano.sh/name: split
      modelserving.volcano.sh/revision: 6847666b6b
      modelserving.volcano.sh/role: decode
      modelserving.volcano.sh/role-id: decode-0
      modelserving.volcano.sh/role-template-hash: 54bfd8f949
    spec:
      containers:
      - args:
        - Qwen/Qwen3-0.6B
        - --served-model-name=qwen
        - --enable-auto-tool-choice
        - --tool-call-parser=hermes
        - --reasoning-parser=qwen3
        - --port=8000
        - --enable-prompt-tokens-details
        - --shutdown-timeout=120
        - --kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_consumer"}
        command:
        - vllm
        - serve
        env:
        - name: ENTRY_ADDRESS
          value: split-0-decode-0-0.vllm
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        - name: VLLM_NIXL_SIDE_CHANNEL_HOST
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: status.podIP
        image: vllm/vllm-openai:v0.36.0
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            sleep:
              seconds: 30
        name: vllm
        ports:
        - containerPort: 8000
          name: http
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health
            port: 8000
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        resources:
          limits:
            memory: 16Gi
            nvidia.com/gpu: "1"
          requests:
            cpu: "2"
            memory: 16Gi
            nvidia.com/gpu: "1"
        startupProbe:
          failureThreshold: 1800
          httpGet:
            path: /health
            port: 8000
            scheme: HTTP
          periodSeconds: 1
          successThreshold: 1
          timeoutSeconds: 5
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /dev/shm
          name: dshm
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Always
      schedulerName: volcano
      securityContext: {}
      terminationGracePeriodSeconds: 160
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 300
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 300
      volumes:
      - emptyDir:
          medium: Memory
        name: dshm
  Pod split-0-prefill-0-0:
    annotations:
      gangway.dev/drain-hook: "true"
      scheduling.k8s.io/group-name: split-0
      volcano.sh/task-spec: prefill
    labels:
      gangway.dev/serving: prefill
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: split-0
      modelserving.volcano.sh/name: split
      modelserving.volcano.sh/revision: 6847666b6b
      modelserving.volcano.sh/role: prefill
      modelserving.volcano.sh/role-id: prefill-0
      modelserving.volcano.sh/role-template-hash: 6b5d89f87
    spec:
      containers:
      - args:
        - Qwen/Qwen3-0.6B
        - --served-model-name=qwen
        - --enable-auto-tool-choice
        - --tool-call-parser=hermes
        - --reasoning-parser=qwen3
        - --port=8000
        - --enable-prompt-tokens-details
        - --shutdown-timeout=120
        - --kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_producer"}
        command:
        - vllm
        - serve
        env:
        - name: ENTRY_ADDRESS
          value: split-0-prefill-0-0.vllm
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        - name: VLLM_NIXL_SIDE_CHANNEL_HOST
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: status.podIP
        image: vllm/vllm-openai:v0.36.0
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            sleep:
              seconds: 30
        name: vllm
        ports:
        - containerPort: 8000
          name: http
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health
            port: 8000
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        resources:
          limits:
            memory: 16Gi
            nvidia.com/gpu: "1"
          requests:
            cpu: "2"
            memory: 16Gi
            nvidia.com/gpu: "1"
        startupProbe:
          failureThreshold: 1800
          httpGet:
            path: /health
            port: 8000
            scheme: HTTP
          periodSeconds: 1
          successThreshold: 1
          timeoutSeconds: 5
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /dev/shm
          name: dshm
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Always
      schedulerName: volcano
      securityContext: {}
      terminationGracePeriodSeconds: 160
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 300
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 300
      volumes:
      - emptyDir:
          medium: Memory
        name: dshm
  PodDisruptionBudget llm-gangway:
    annotations: {}
    labels:
      app.kubernetes.io/managed-by: gangway
      gateway.networking.k8s.io/gateway-class-name: gangway
      gateway.networking.k8s.io/gateway-name: llm
    spec:
      maxUnavailable: 1
      selector:
        matchLabels:
          gateway.networking.k8s.io/gateway-class-name: gangway
          gateway.networking.k8s.io/gateway-name: llm
      unhealthyPodEvictionPolicy: AlwaysAllow
  PodGroup split-0:
    annotations:
      scheduling.k8s.io/group-name: split
    labels:
      modelinfer.volcano.sh/name: split-0
      modelserving.volcano.sh/group-name: split-0
      modelserving.volcano.sh/name: split
      modelserving.volcano.sh/revision: 6847666b6b
    spec:
      minMember: 2
      minResources:
        cpu: "4"
        memory: 32Gi
        nvidia.com/gpu: "2"
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: split
            modelserving.volcano.sh/role: prefill
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 1
        name: prefill
        subGroupSize: 1
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: split
            modelserving.volcano.sh/role: decode
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 1
        name: decode
        subGroupSize: 1
  Service llm-gangway:
    annotations: {}
    labels:
      app.kubernetes.io/managed-by: gangway
      gateway.networking.k8s.io/gateway-class-name: gangway
      gateway.networking.k8s.io/gateway-name: llm
    spec:
      allocateLoadBalancerNodePorts: true
      externalTrafficPolicy: Cluster
      internalTrafficPolicy: Cluster
      ipFamilies:
      - IPv4
      ipFamilyPolicy: SingleStack
      ports:
      - name: tcp-28080
        port: 28080
        protocol: TCP
        targetPort: 28080
      selector:
        gateway.networking.k8s.io/gateway-class-name: gangway
        gateway.networking.k8s.io/gateway-name: llm
      sessionAffinity: None
      type: LoadBalancer
  Service smollm:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      gangway.dev/vllmservice: smollm
    spec:
      internalTrafficPolicy: Cluster
      ipFamilies:
      - IPv4
      ipFamilyPolicy: SingleStack
      ports:
      - name: http
        port: 8000
        protocol: TCP
        targetPort: 8000
      selector:
        gangway.dev/vllmservice: smollm
      sessionAffinity: None
      type: ClusterIP
  Service split:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: split
    spec:
      internalTrafficPolicy: Cluster
      ipFamilies:
      - IPv4
      ipFamilyPolicy: SingleStack
      ports:
      - name: http
        port: 8000
        protocol: TCP
        targetPort: 8000
      selector:
        gangway.dev/serving: "true"
        modelserving.volcano.sh/entry: "true"
        modelserving.volcano.sh/name: split
        modelserving.volcano.sh/role: decode
      sessionAffinity: None
      type: ClusterIP
