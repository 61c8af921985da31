# Written by hack/record-release.sh
answers:
  qwen.example.local adapter:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  qwen.example.local chat:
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
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: qwen
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: qwen.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: qwen/server:30000
      request: POST qwen.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  qwen.example.local completion:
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
        model: qwen
        prompt: Hello
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: qwen.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: qwen/server:30000
      request: POST qwen.example.local/v1/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  qwen.example.local embedding:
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
        Accept-Encoding: gzip
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: qwen.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: qwen/server:30000
      request: POST qwen.example.local/v1/embeddings
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  qwen.example.local failure of the engine:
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
        Accept-Encoding: gzip
        Content-Type: application/json
        Fail-With: "500"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: qwen.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: qwen/server:30000
      request: POST qwen.example.local/v1/chat/completions
    - body:
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: qwen
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        Fail-With: "500"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: qwen.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: qwen/server:30000
      request: POST qwen.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 500
  qwen.example.local forwarded:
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
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: qwen
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: qwen.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: qwen/server:30000
      request: POST qwen.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  qwen.example.local health:
    headers:
      Content-Type: text/plain; charset=utf-8
      X-Content-Type-Options: nosniff
      X-Request-Id: UUID
    status: 404
  qwen.example.local message:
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
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: qwen
      headers:
        Accept-Encoding: gzip
        Anthropic-Version: "2023-06-01"
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: qwen.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: qwen/server:30000
      request: POST qwen.example.local/v1/messages
    headers:
      Content-Type: application/json
      Request-Id: UUID
      X-Request-Id: UUID
    status: 200
  qwen.example.local metrics:
    headers:
      Content-Type: text/plain; charset=utf-8
      X-Content-Type-Options: nosniff
      X-Request-Id: UUID
    status: 404
  qwen.example.local models:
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
        X-Forwarded-Host: qwen.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: qwen/server:30000
      request: GET qwen.example.local/v1/models
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  qwen.example.local no JSON:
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
    - body: '{"model": '
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: qwen.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: qwen/server:30000
      request: POST qwen.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  qwen.example.local no model:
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
        messages:
        - content: Hello
          role: user
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: qwen.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: qwen/server:30000
      request: POST qwen.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  qwen.example.local preflight:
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
        X-Forwarded-Host: qwen.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: qwen/server:30000
      request: OPTIONS qwen.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  qwen.example.local refusal of the engine:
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
        model: qwen
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        Fail-With: "400"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: qwen.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: qwen/server:30000
      request: POST qwen.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 400
  qwen.example.local response:
    body:
      id: resp_gwID
      model: qwen
      object: response
      status: completed
    calls:
    - body:
        input: Hello
        model: qwen
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: qwen.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: qwen/server:30000
      request: POST qwen.example.local/v1/responses
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  qwen.example.local sleep:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  qwen.example.local stream:
    body: |+
      data: {"model": "qwen", "choices": [{"index": 0, "delta": {"content": "Hi"}, "finish_reason": "stop"}]}

      data: [DONE]

    calls:
    - body:
        messages:
        - content: Hello
          role: user
        model: qwen
        stream: true
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: qwen.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: qwen/server:30000
      request: POST qwen.example.local/v1/chat/completions
    headers:
      Content-Type: text/event-stream
      X-Request-Id: UUID
    status: 200
  qwen.example.local tokenize:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  qwen.example.local transfer parameters:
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
          remote_port: 1
        model: qwen
        prompt: Hello
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: qwen.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: qwen/server:30000
      request: POST qwen.example.local/v1/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  qwen.example.local unknown model:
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
        messages:
        - content: Hello
          role: user
        model: unknown
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: qwen.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: qwen/server:30000
      request: POST qwen.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  qwen.example.local wrong key:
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
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: qwen
      headers:
        Accept-Encoding: gzip
        Authorization: Bearer wrong
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: qwen.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: qwen/server:30000
      request: POST qwen.example.local/v1/chat/completions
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
        bootstrap_host: ADDRESS
        bootstrap_port: 8998
        bootstrap_room: NUMBER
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
      name: split/decode:30000
      request: POST split.example.local/v1/chat/completions
    - body:
        bootstrap_host: ADDRESS
        bootstrap_port: 8998
        bootstrap_room: NUMBER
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
      name: split/prefill:30000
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
        bootstrap_host: ADDRESS
        bootstrap_port: 8998
        bootstrap_room: NUMBER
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
      name: split/decode:30000
      request: POST split.example.local/v1/completions
    - body:
        bootstrap_host: ADDRESS
        bootstrap_port: 8998
        bootstrap_room: NUMBER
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
      name: split/prefill:30000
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
      name: split/decode:30000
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
        bootstrap_host: ADDRESS
        bootstrap_port: 8998
        bootstrap_room: NUMBER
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
      name: split/decode:30000
      request: POST split.example.local/v1/chat/completions
    - body:
        bootstrap_host: ADDRESS
        bootstrap_port: 8998
        bootstrap_room: NUMBER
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
      name: split/prefill:30000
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
        bootstrap_host: ADDRESS
        bootstrap_port: 8998
        bootstrap_room: NUMBER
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
      name: split/decode:30000
      request: POST split.example.local/v1/chat/completions
    - body:
        bootstrap_host: ADDRESS
        bootstrap_port: 8998
        bootstrap_room: NUMBER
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
      name: split/prefill:30000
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
        bootstrap_host: ADDRESS
        bootstrap_port: 8998
        bootstrap_room: NUMBER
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
      name: split/decode:30000
      request: POST split.example.local/v1/messages
    - body:
        bootstrap_host: ADDRESS
        bootstrap_port: 8998
        bootstrap_room: NUMBER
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
      name: split/prefill:30000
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
      name: split/decode:30000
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
        bootstrap_host: ADDRESS
        bootstrap_port: 8998
        bootstrap_room: NUMBER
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
      name: split/decode:30000
      request: POST split.example.local/v1/chat/completions
    - body:
        bootstrap_host: ADDRESS
        bootstrap_port: 8998
        bootstrap_room: NUMBER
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
      name: split/prefill:30000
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
      name: split/decode:30000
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
        bootstrap_host: ADDRESS
        bootstrap_port: 8998
        bootstrap_room: NUMBER
        max_tokens: 9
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
      name: split/decode:30000
      request: POST split.example.local/v1/chat/completions
    - body:
        bootstrap_host: ADDRESS
        bootstrap_port: 8998
        bootstrap_room: NUMBER
        max_tokens: 9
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
      name: split/prefill:30000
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
        bootstrap_host: ADDRESS
        bootstrap_port: 8998
        bootstrap_room: NUMBER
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
      name: split/decode:30000
      request: POST split.example.local/v1/responses
    - body:
        bootstrap_host: ADDRESS
        bootstrap_port: 8998
        bootstrap_room: NUMBER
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
      name: split/prefill:30000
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
        bootstrap_host: ADDRESS
        bootstrap_port: 8998
        bootstrap_room: NUMBER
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
      name: split/decode:30000
      request: POST split.example.local/v1/chat/completions
    - body:
        bootstrap_host: ADDRESS
        bootstrap_port: 8998
        bootstrap_room: NUMBER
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
      name: split/prefill:30000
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
        bootstrap_host: ADDRESS
        bootstrap_port: 8998
        bootstrap_room: NUMBER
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
      name: split/decode:30000
      request: POST split.example.local/v1/completions
    - body:
        bootstrap_host: ADDRESS
        bootstrap_port: 8998
        bootstrap_room: NUMBER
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
      name: split/prefill:30000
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
        bootstrap_host: ADDRESS
        bootstrap_port: 8998
        bootstrap_room: NUMBER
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
      name: split/decode:30000
      request: POST split.example.local/v1/chat/completions
    - body:
        bootstrap_host: ADDRESS
        bootstrap_port: 8998
        bootstrap_room: NUMBER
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
      name: split/prefill:30000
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
        bootstrap_host: ADDRESS
        bootstrap_port: 8998
        bootstrap_room: NUMBER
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
      name: split/decode:30000
      request: POST split.example.local/v1/chat/completions
    - body:
        bootstrap_host: ADDRESS
        bootstrap_port: 8998
        bootstrap_room: NUMBER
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
      name: split/prefill:30000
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
            - --node=sglang/llm/$(POD_NAME)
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
  HTTPRoute qwen:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: qwen
    spec:
      hostnames:
      - qwen.example.local
      parentRefs:
      - group: gateway.networking.k8s.io
        kind: Gateway
        name: llm
        namespace: sglang
        sectionName: http
      rules:
      - backendRefs:
        - group: ""
          kind: Service
          name: qwen
          port: 30000
          weight: 1
        matches:
        - path:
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
        namespace: sglang
        sectionName: http
      rules:
      - backendRefs:
        - group: ""
          kind: Service
          name: split
          port: 30000
          weight: 1
        matches:
        - path:
            type: PathPrefix
            value: /v1
  Pod qwen-0-server-0-0:
    annotations:
      gangway.dev/drain-hook: "true"
      scheduling.k8s.io/group-name: qwen-0
      volcano.sh/task-spec: server
    labels:
      gangway.dev/serving: "true"
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: qwen-0
      modelserving.volcano.sh/name: qwen
      modelserving.volcano.sh/revision: 7f7b7644b7
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: 58c98fdbcf
    spec:
      containers:
      - args:
        - --served-model-name=qwen
        - --host=0.0.0.0
        - --enable-cache-report
        - --enable-metrics
        - --tool-call-parser=qwen
        - --reasoning-parser=qwen3
        command:
        - sglang
        - serve
        - Qwen/Qwen3-0.6B
        env:
        - name: ENTRY_ADDRESS
          value: qwen-0-server-0-0.sglang
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        image: lmsysorg/sglang:v1.0.1
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            sleep:
              seconds: 30
        name: sglang
        ports:
        - containerPort: 30000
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
          timeoutSeconds: 10
        resources:
          limits:
            memory: 16Gi
            nvidia.com/gpu: "1"
          requests:
            cpu: "2"
            memory: 16Gi
            nvidia.com/gpu: "1"
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
      dnsPolicy: ClusterFirst
      enableServiceLinks: true
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Always
      schedulerName: volcano
      securityContext: {}
      terminationGracePeriodSeconds: 60
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 300
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 300
  Pod qwen-1-server-0-0:
    annotations:
      gangway.dev/drain-hook: "true"
      scheduling.k8s.io/group-name: qwen-1
      volcano.sh/task-spec: server
    labels:
      gangway.dev/serving: "true"
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: qwen-1
      modelserving.volcano.sh/name: qwen
      modelserving.volcano.sh/revision: 7f7b7644b7
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: 58c98fdbcf
    spec:
      containers:
      - args:
        - --served-model-name=qwen
        - --host=0.0.0.0
        - --enable-cache-report
        - --enable-metrics
        - --tool-call-parser=qwen
        - --reasoning-parser=qwen3
        command:
        - sglang
        - serve
        - Qwen/Qwen3-0.6B
        env:
        - name: ENTRY_ADDRESS
          value: qwen-1-server-0-0.sglang
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        image: lmsysorg/sglang:v1.0.1
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            sleep:
              seconds: 30
        name: sglang
        ports:
        - containerPort: 30000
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
          timeoutSeconds: 10
        resources:
          limits:
            memory: 16Gi
            nvidia.com/gpu: "1"
          requests:
            cpu: "2"
            memory: 16Gi
            nvidia.com/gpu: "1"
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
      dnsPolicy: ClusterFirst
      enableServiceLinks: true
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Always
      schedulerName: volcano
      securityContext: {}
      terminationGracePeriodSeconds: 60
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 300
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 300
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
      modelserving.volcano.sh/revision: 655c866768
      modelserving.volcano.sh/role: decode
      modelserving.volcano.sh/role-id: decode-0
      modelserving.volcano.sh/role-template-hash: 56856d544d
    spec:
      containers:
      - args:
        - Qwen/Qwen3-0.6B
        - --served-model-name=qwen
        - --tool-call-parser=qwen
        - --reasoning-parser=qwen3
        - --port=30000
        - --host=0.0.0.0
        - --enable-cache-report
        - --enable-metrics
        - --disaggregation-mode=decode
        - --disaggregation-transfer-backend=mooncake_tcp
        command:
        - sglang
        - serve
        env:
        - name: ENTRY_ADDRESS
          value: split-0-decode-0-0.sglang
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        - name: MC_TCP_MAX_QUEUED_TRANSFERS_PER_PEER
          value: "65535"
        - name: SGLANG_MOONCAKE_MAX_TRANSFER_BATCH_INDICES
          value: "64"
        image: lmsysorg/sglang:v1.0.1
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            sleep:
              seconds: 30
        name: sglang
        ports:
        - containerPort: 30000
          name: http
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health
            port: 30000
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 10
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
            port: 30000
            scheme: HTTP
          periodSeconds: 1
          successThreshold: 1
          timeoutSeconds: 10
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
      modelserving.volcano.sh/revision: 655c866768
      modelserving.volcano.sh/role: prefill
      modelserving.volcano.sh/role-id: prefill-0
      modelserving.volcano.sh/role-template-hash: 6bbc4bcbbb
    spec:
      containers:
      - args:
        - Qwen/Qwen3-0.6B
        - --served-model-name=qwen
        - --tool-call-parser=qwen
        - --reasoning-parser=qwen3
        - --port=30000
        - --host=0.0.0.0
        - --enable-cache-report
        - --enable-metrics
        - --disaggregation-mode=prefill
        - --disaggregation-transfer-backend=mooncake_tcp
        command:
        - sglang
        - serve
        env:
        - name: ENTRY_ADDRESS
          value: split-0-prefill-0-0.sglang
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        - name: MC_TCP_MAX_QUEUED_TRANSFERS_PER_PEER
          value: "65535"
        - name: SGLANG_MOONCAKE_MAX_TRANSFER_BATCH_INDICES
          value: "64"
        image: lmsysorg/sglang:v1.0.1
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            sleep:
              seconds: 30
        name: sglang
        ports:
        - containerPort: 30000
          name: http
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health
            port: 30000
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 10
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
            port: 30000
            scheme: HTTP
          periodSeconds: 1
          successThreshold: 1
          timeoutSeconds: 10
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
  PodGroup qwen-0:
    annotations:
      scheduling.k8s.io/group-name: qwen
    labels:
      modelinfer.volcano.sh/name: qwen-0
      modelserving.volcano.sh/group-name: qwen-0
      modelserving.volcano.sh/name: qwen
      modelserving.volcano.sh/revision: 7f7b7644b7
    spec:
      minMember: 1
      minResources:
        cpu: "2"
        memory: 16Gi
        nvidia.com/gpu: "1"
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: qwen
            modelserving.volcano.sh/role: server
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 1
        name: server
        subGroupSize: 1
  PodGroup qwen-1:
    annotations:
      scheduling.k8s.io/group-name: qwen
    labels:
      modelinfer.volcano.sh/name: qwen-1
      modelserving.volcano.sh/group-name: qwen-1
      modelserving.volcano.sh/name: qwen
      modelserving.volcano.sh/revision: 7f7b7644b7
    spec:
      minMember: 1
      minResources:
        cpu: "2"
        memory: 16Gi
        nvidia.com/gpu: "1"
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: qwen
            modelserving.volcano.sh/role: server
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 1
        name: server
        subGroupSize: 1
  PodGroup split-0:
    annotations:
      scheduling.k8s.io/group-name: split
    labels:
      modelinfer.volcano.sh/name: split-0
      modelserving.volcano.sh/group-name: split-0
      modelserving.volcano.sh/name: split
      modelserving.volcano.sh/revision: 655c866768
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
  Service qwen:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: qwen
    spec:
      internalTrafficPolicy: Cluster
      ipFamilies:
      - IPv4
      ipFamilyPolicy: SingleStack
      ports:
      - name: http
        port: 30000
        protocol: TCP
        targetPort: 30000
      selector:
        gangway.dev/serving: "true"
        modelserving.volcano.sh/entry: "true"
        modelserving.volcano.sh/name: qwen
        modelserving.volcano.sh/role: server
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
        port: 30000
        protocol: TCP
        targetPort: 30000
      selector:
        gangway.dev/serving: "true"
        modelserving.volcano.sh/entry: "true"
        modelserving.volcano.sh/name: split
        modelserving.volcano.sh/role: decode
      sessionAffinity: None
      type: ClusterIP
