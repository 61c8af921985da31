# Written by hack/record-release.sh
answers:
  chat.example.local adapter:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  chat.example.local chat:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: chat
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
        model: chat
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: chat.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: chat
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST chat.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  chat.example.local completion:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: chat
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        model: chat
        prompt: Hello
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: chat.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: chat
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST chat.example.local/v1/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  chat.example.local embedding:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: chat
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        input: Hello
        model: chat
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: chat.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: chat
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST chat.example.local/v1/embeddings
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  chat.example.local failure of the engine:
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
        model: chat
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        Fail-With: "500"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: chat.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: chat
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST chat.example.local/v1/chat/completions
    - body:
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: chat
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        Fail-With: "500"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: chat.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: chat
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST chat.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 500
  chat.example.local forwarded:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: chat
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
        model: chat
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: chat.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: chat
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST chat.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  chat.example.local health:
    body:
      error:
        code: route_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  chat.example.local message:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: chat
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
        model: chat
      headers:
        Accept-Encoding: identity
        Anthropic-Version: "2023-06-01"
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: chat.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: chat
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST chat.example.local/v1/messages
    headers:
      Content-Type: application/json
      Request-Id: UUID
      X-Request-Id: UUID
    status: 200
  chat.example.local metrics:
    body:
      error:
        code: route_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  chat.example.local models:
    body:
      data:
      - created: 0
        id: chat
        object: model
        owned_by: gangway
      object: list
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  chat.example.local no JSON:
    body:
      error:
        code: unreadable_body
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 400
  chat.example.local no model:
    body:
      error:
        code: missing_model
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 400
  chat.example.local preflight:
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
        X-Forwarded-Host: chat.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: chat
        X-Request-Id: UUID
      name: chat/server:8080
      request: OPTIONS chat.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  chat.example.local refusal of the engine:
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
        model: chat
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        Fail-With: "400"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: chat.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: chat
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST chat.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 400
  chat.example.local response:
    body:
      id: resp_gwID
      model: chat
      object: response
      status: completed
    calls:
    - body:
        input: Hello
        model: chat
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: chat.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: chat
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST chat.example.local/v1/responses
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  chat.example.local sleep:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  chat.example.local stream:
    body: |+
      data: {"model": "chat", "choices": [{"index": 0, "delta": {"content": "Hi"}, "finish_reason": "stop"}]}

      data: [DONE]

    calls:
    - body:
        messages:
        - content: Hello
          role: user
        model: chat
        stream: true
        stream_options:
          include_usage: true
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: chat.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: chat
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST chat.example.local/v1/chat/completions
    headers:
      Content-Type: text/event-stream
      X-Request-Id: UUID
    status: 200
  chat.example.local tokenize:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  chat.example.local transfer parameters:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: chat
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        kv_transfer_params:
          remote_port: 1
        model: chat
        prompt: Hello
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: chat.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: chat
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST chat.example.local/v1/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  chat.example.local unknown model:
    body:
      error:
        code: model_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  chat.example.local wrong key:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: chat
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
        model: chat
      headers:
        Accept-Encoding: identity
        Authorization: Bearer wrong
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: chat.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: chat
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST chat.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  models.example.local adapter:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  models.example.local chat:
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
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: qwen
        X-Request-Id: UUID
      name: qwen/server:8080
      request: POST models.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  models.example.local completion:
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
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: qwen
        X-Request-Id: UUID
      name: qwen/server:8080
      request: POST models.example.local/v1/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  models.example.local embedding:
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
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: qwen
        X-Request-Id: UUID
      name: qwen/server:8080
      request: POST models.example.local/v1/embeddings
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  models.example.local failure of the engine:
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
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: qwen
        X-Request-Id: UUID
      name: qwen/server:8080
      request: POST models.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 500
  models.example.local forwarded:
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
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: qwen
        X-Request-Id: UUID
      name: qwen/server:8080
      request: POST models.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  models.example.local health:
    body:
      error:
        code: route_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  models.example.local message:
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
        Accept-Encoding: identity
        Anthropic-Version: "2023-06-01"
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: qwen
        X-Request-Id: UUID
      name: qwen/server:8080
      request: POST models.example.local/v1/messages
    headers:
      Content-Type: application/json
      Request-Id: UUID
      X-Request-Id: UUID
    status: 200
  models.example.local metrics:
    body:
      error:
        code: route_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  models.example.local models:
    body:
      data:
      - created: 0
        id: gemma
        object: model
        owned_by: gangway
      - created: 0
        id: qwen
        object: model
        owned_by: gangway
      object: list
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  models.example.local no JSON:
    body:
      error:
        code: unreadable_body
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 400
  models.example.local no model:
    body:
      error:
        code: missing_model
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 400
  models.example.local preflight:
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
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: gemma
        X-Request-Id: UUID
      name: gemma/server:8080
      request: OPTIONS models.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  models.example.local refusal of the engine:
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
        Accept-Encoding: identity
        Content-Type: application/json
        Fail-With: "400"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: qwen
        X-Request-Id: UUID
      name: qwen/server:8080
      request: POST models.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 400
  models.example.local response:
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
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: qwen
        X-Request-Id: UUID
      name: qwen/server:8080
      request: POST models.example.local/v1/responses
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  models.example.local sleep:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  models.example.local stream:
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
        stream_options:
          include_usage: true
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: qwen
        X-Request-Id: UUID
      name: qwen/server:8080
      request: POST models.example.local/v1/chat/completions
    headers:
      Content-Type: text/event-stream
      X-Request-Id: UUID
    status: 200
  models.example.local tokenize:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  models.example.local transfer parameters:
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
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: qwen
        X-Request-Id: UUID
      name: qwen/server:8080
      request: POST models.example.local/v1/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  models.example.local unknown model:
    body:
      error:
        code: model_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  models.example.local wrong key:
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
        Accept-Encoding: identity
        Authorization: Bearer wrong
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: qwen
        X-Request-Id: UUID
      name: qwen/server:8080
      request: POST models.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  reasoning.example.local adapter:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  reasoning.example.local chat:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: any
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
        model: any
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: reasoning.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: long-answers/server:8000
      request: POST reasoning.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  reasoning.example.local completion:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: any
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        model: any
        prompt: Hello
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: reasoning.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: long-answers/server:8000
      request: POST reasoning.example.local/v1/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  reasoning.example.local embedding:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: any
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        input: Hello
        model: any
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: reasoning.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: long-answers/server:8000
      request: POST reasoning.example.local/v1/embeddings
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  reasoning.example.local failure of the engine:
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
        model: any
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        Fail-With: "500"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: reasoning.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: long-answers/server:8000
      request: POST reasoning.example.local/v1/chat/completions
    - body:
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: any
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        Fail-With: "500"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: reasoning.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: long-answers/server:8000
      request: POST reasoning.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 500
  reasoning.example.local forwarded:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: any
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
        model: any
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: reasoning.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: long-answers/server:8000
      request: POST reasoning.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  reasoning.example.local health:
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
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: reasoning.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: long-answers/server:8000
      request: GET reasoning.example.local/health
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  reasoning.example.local message:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: any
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
        model: any
      headers:
        Accept-Encoding: gzip
        Anthropic-Version: "2023-06-01"
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: reasoning.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: long-answers/server:8000
      request: POST reasoning.example.local/v1/messages
    headers:
      Content-Type: application/json
      Request-Id: UUID
      X-Request-Id: UUID
    status: 200
  reasoning.example.local metrics:
    headers:
      Content-Type: text/plain; charset=utf-8
      X-Content-Type-Options: nosniff
      X-Request-Id: UUID
    status: 404
  reasoning.example.local models:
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
        X-Forwarded-Host: reasoning.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: long-answers/server:8000
      request: GET reasoning.example.local/v1/models
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  reasoning.example.local no JSON:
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
        X-Forwarded-Host: reasoning.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: long-answers/server:8000
      request: POST reasoning.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  reasoning.example.local no model:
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
        X-Forwarded-Host: reasoning.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: long-answers/server:8000
      request: POST reasoning.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  reasoning.example.local preflight:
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
        X-Forwarded-Host: reasoning.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: long-answers/server:8000
      request: OPTIONS reasoning.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  reasoning.example.local refusal of the engine:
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
        model: any
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        Fail-With: "400"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: reasoning.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: long-answers/server:8000
      request: POST reasoning.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 400
  reasoning.example.local response:
    body:
      id: resp_gwID
      model: any
      object: response
      status: completed
    calls:
    - body:
        input: Hello
        model: any
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: reasoning.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: long-answers/server:8000
      request: POST reasoning.example.local/v1/responses
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  reasoning.example.local sleep:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  reasoning.example.local stream:
    body: |+
      data: {"model": "any", "choices": [{"index": 0, "delta": {"content": "Hi"}, "finish_reason": "stop"}]}

      data: [DONE]

    calls:
    - body:
        messages:
        - content: Hello
          role: user
        model: any
        stream: true
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: reasoning.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: long-answers/server:8000
      request: POST reasoning.example.local/v1/chat/completions
    headers:
      Content-Type: text/event-stream
      X-Request-Id: UUID
    status: 200
  reasoning.example.local tokenize:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: any
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        model: any
        prompt: Hello
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: reasoning.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: long-answers/server:8000
      request: POST reasoning.example.local/tokenize
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  reasoning.example.local transfer parameters:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: any
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        kv_transfer_params:
          remote_port: 1
        model: any
        prompt: Hello
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: reasoning.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: long-answers/server:8000
      request: POST reasoning.example.local/v1/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  reasoning.example.local unknown model:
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
        X-Forwarded-Host: reasoning.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: long-answers/server:8000
      request: POST reasoning.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  reasoning.example.local wrong key:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: any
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
        model: any
      headers:
        Accept-Encoding: gzip
        Authorization: Bearer wrong
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: reasoning.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: long-answers/server:8000
      request: POST reasoning.example.local/v1/chat/completions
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
            - --node=chat/llm/$(POD_NAME)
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
  HTTPRoute chat:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: chat
    spec:
      hostnames:
      - chat.example.local
      parentRefs:
      - group: gateway.networking.k8s.io
        kind: Gateway
        name: llm
        namespace: chat
        sectionName: http
      rules:
      - backendRefs:
        - group: ""
          kind: Service
          name: chat
          port: 8080
          weight: 1
        matches:
        - headers:
          - name: X-Gateway-Model-Name
            type: Exact
            value: chat
          path:
            type: PathPrefix
            value: /v1
        - headers:
          - name: X-Gateway-Model-Name
            type: Exact
            value: chat
          path:
            type: PathPrefix
            value: /health
  HTTPRoute gemma:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: gemma
    spec:
      hostnames:
      - models.example.local
      parentRefs:
      - group: gateway.networking.k8s.io
        kind: Gateway
        name: llm
        namespace: chat
        sectionName: http
      rules:
      - backendRefs:
        - group: ""
          kind: Service
          name: gemma
          port: 8080
          weight: 1
        matches:
        - headers:
          - name: X-Gateway-Model-Name
            type: Exact
            value: gemma
          path:
            type: PathPrefix
            value: /v1
        - headers:
          - name: X-Gateway-Model-Name
            type: Exact
            value: gemma
          path:
            type: PathPrefix
            value: /health
  HTTPRoute long-answers:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: long-answers
    spec:
      hostnames:
      - reasoning.example.local
      parentRefs:
      - group: gateway.networking.k8s.io
        kind: Gateway
        name: llm
        namespace: chat
        sectionName: http
      rules:
      - backendRefs:
        - group: ""
          kind: Service
          name: long-answers
          port: 8000
          weight: 1
        matches:
        - path:
            type: PathPrefix
            value: /
  HTTPRoute qwen:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: qwen
    spec:
      hostnames:
      - models.example.local
      parentRefs:
      - group: gateway.networking.k8s.io
        kind: Gateway
        name: llm
        namespace: chat
        sectionName: http
      rules:
      - backendRefs:
        - group: ""
          kind: Service
          name: qwen
          port: 8080
          weight: 1
        matches:
        - headers:
          - name: X-Gateway-Model-Name
            type: Exact
            value: qwen
          path:
            type: PathPrefix
            value: /v1
        - headers:
          - name: X-Gateway-Model-Name
            type: Exact
            value: qwen
          path:
            type: PathPrefix
            value: /health
  Pod chat-0-server-0-0:
    annotations:
      gangway.dev/drain-hook: "true"
      scheduling.k8s.io/group-name: chat-0
      volcano.sh/task-spec: server
    labels:
      gangway.dev/serving: "true"
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: chat-0
      modelserving.volcano.sh/name: chat
      modelserving.volcano.sh/revision: 7f5584ff85
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: 75c856f9d5
    spec:
      containers:
      - args:
        - --hf-repo
        - Qwen/Qwen2.5-1.5B-Instruct-GGUF
        - --alias
        - chat
        - --ctx-size
        - "4096"
        - --threads
        - "1"
        env:
        - name: ENTRY_ADDRESS
          value: chat-0-server-0-0.chat
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        image: ghcr.io/ggml-org/llama.cpp:server
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            sleep:
              seconds: 30
        name: server
        ports:
        - containerPort: 8080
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
          requests:
            cpu: 500m
            memory: 1536Mi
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
  Pod chat-0-server-1-0:
    annotations:
      gangway.dev/drain-hook: "true"
      scheduling.k8s.io/group-name: chat-0
      volcano.sh/task-spec: server
    labels:
      gangway.dev/serving: "true"
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: chat-0
      modelserving.volcano.sh/name: chat
      modelserving.volcano.sh/revision: 7f5584ff85
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-1
      modelserving.volcano.sh/role-template-hash: 75c856f9d5
    spec:
      containers:
      - args:
        - --hf-repo
        - Qwen/Qwen2.5-1.5B-Instruct-GGUF
        - --alias
        - chat
        - --ctx-size
        - "4096"
        - --threads
        - "1"
        env:
        - name: ENTRY_ADDRESS
          value: chat-0-server-1-0.chat
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        image: ghcr.io/ggml-org/llama.cpp:server
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            sleep:
              seconds: 30
        name: server
        ports:
        - containerPort: 8080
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
          requests:
            cpu: 500m
            memory: 1536Mi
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
  Pod gemma-0-server-0-0:
    annotations:
      gangway.dev/drain-hook: "true"
      scheduling.k8s.io/group-name: gemma-0
      volcano.sh/task-spec: server
    labels:
      gangway.dev/serving: "true"
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: gemma-0
      modelserving.volcano.sh/name: gemma
      modelserving.volcano.sh/revision: 9c8744d45
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: 74b7c7c4d5
    spec:
      containers:
      - args:
        - --hf-repo
        - ggml-org/gemma-4-E2B-it-GGUF:Q4_0
        - --alias
        - gemma
        - --ctx-size
        - "4096"
        - --threads
        - "1"
        env:
        - name: ENTRY_ADDRESS
          value: gemma-0-server-0-0.chat
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        image: ghcr.io/ggml-org/llama.cpp:server
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            sleep:
              seconds: 30
        name: server
        ports:
        - containerPort: 8080
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health
            port: 8080
            scheme: HTTP
          periodSeconds: 2
          successThreshold: 1
          timeoutSeconds: 5
        resources:
          requests:
            cpu: 500m
            memory: 4Gi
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
  Pod gemma-0-server-1-0:
    annotations:
      gangway.dev/drain-hook: "true"
      scheduling.k8s.io/group-name: gemma-0
      volcano.sh/task-spec: server
    labels:
      gangway.dev/serving: "true"
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: gemma-0
      modelserving.volcano.sh/name: gemma
      modelserving.volcano.sh/revision: 9c8744d45
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-1
      modelserving.volcano.sh/role-template-hash: 74b7c7c4d5
    spec:
      containers:
      - args:
        - --hf-repo
        - ggml-org/gemma-4-E2B-it-GGUF:Q4_0
        - --alias
        - gemma
        - --ctx-size
        - "4096"
        - --threads
        - "1"
        env:
        - name: ENTRY_ADDRESS
          value: gemma-0-server-1-0.chat
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        image: ghcr.io/ggml-org/llama.cpp:server
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            sleep:
              seconds: 30
        name: server
        ports:
        - containerPort: 8080
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health
            port: 8080
            scheme: HTTP
          periodSeconds: 2
          successThreshold: 1
          timeoutSeconds: 5
        resources:
          requests:
            cpu: 500m
            memory: 4Gi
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
  Pod long-answers-0-server-0-0:
    annotations:
      gangway.dev/drain-hook: "true"
      scheduling.k8s.io/group-name: long-answers-0
      volcano.sh/task-spec: server
    labels:
      gangway.dev/serving: "true"
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: long-answers-0
      modelserving.volcano.sh/name: long-answers
      modelserving.volcano.sh/revision: 66674749dd
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: "5584599584"
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: long-answers-0-server-0-0.chat
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            sleep:
              seconds: 120
        name: server
        ports:
        - containerPort: 8000
          protocol: TCP
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
      dnsPolicy: ClusterFirst
      enableServiceLinks: true
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Always
      schedulerName: volcano
      securityContext: {}
      terminationGracePeriodSeconds: 150
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 300
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 300
  Pod long-answers-1-server-0-0:
    annotations:
      gangway.dev/drain-hook: "true"
      scheduling.k8s.io/group-name: long-answers-1
      volcano.sh/task-spec: server
    labels:
      gangway.dev/serving: "true"
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: long-answers-1
      modelserving.volcano.sh/name: long-answers
      modelserving.volcano.sh/revision: 66674749dd
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: "5584599584"
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: long-answers-1-server-0-0.chat
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            sleep:
              seconds: 120
        name: server
        ports:
        - containerPort: 8000
          protocol: TCP
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
      dnsPolicy: ClusterFirst
      enableServiceLinks: true
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Always
      schedulerName: volcano
      securityContext: {}
      terminationGracePeriodSeconds: 150
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 300
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 300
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
      modelserving.volcano.sh/revision: c8f84d586
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: 7cb576f78
    spec:
      containers:
      - args:
        - --hf-repo
        - Qwen/Qwen2.5-0.5B-Instruct-GGUF
        - --alias
        - qwen
        - --ctx-size
        - "4096"
        - --threads
        - "1"
        env:
        - name: ENTRY_ADDRESS
          value: qwen-0-server-0-0.chat
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        image: ghcr.io/ggml-org/llama.cpp:server
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            sleep:
              seconds: 10
        name: server
        ports:
        - containerPort: 8080
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health
            port: 8080
            scheme: HTTP
          periodSeconds: 2
          successThreshold: 1
          timeoutSeconds: 5
        resources:
          requests:
            cpu: 500m
            memory: 1536Mi
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
      dnsPolicy: ClusterFirst
      enableServiceLinks: true
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Always
      schedulerName: volcano
      securityContext: {}
      terminationGracePeriodSeconds: 40
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 300
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 300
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
  PodGroup chat-0:
    annotations:
      scheduling.k8s.io/group-name: chat
    labels:
      modelinfer.volcano.sh/name: chat-0
      modelserving.volcano.sh/group-name: chat-0
      modelserving.volcano.sh/name: chat
      modelserving.volcano.sh/revision: 7f5584ff85
    spec:
      minMember: 2
      minResources:
        cpu: "1"
        memory: 3Gi
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: chat
            modelserving.volcano.sh/role: server
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 2
        name: server
        subGroupSize: 1
  PodGroup gemma-0:
    annotations:
      scheduling.k8s.io/group-name: gemma
    labels:
      modelinfer.volcano.sh/name: gemma-0
      modelserving.volcano.sh/group-name: gemma-0
      modelserving.volcano.sh/name: gemma
      modelserving.volcano.sh/revision: 9c8744d45
    spec:
      minMember: 2
      minResources:
        cpu: "1"
        memory: 8Gi
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: gemma
            modelserving.volcano.sh/role: server
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 2
        name: server
        subGroupSize: 1
  PodGroup long-answers-0:
    annotations:
      scheduling.k8s.io/group-name: long-answers
    labels:
      modelinfer.volcano.sh/name: long-answers-0
      modelserving.volcano.sh/group-name: long-answers-0
      modelserving.volcano.sh/name: long-answers
      modelserving.volcano.sh/revision: 66674749dd
    spec:
      minMember: 1
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: long-answers
            modelserving.volcano.sh/role: server
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 1
        name: server
        subGroupSize: 1
  PodGroup long-answers-1:
    annotations:
      scheduling.k8s.io/group-name: long-answers
    labels:
      modelinfer.volcano.sh/name: long-answers-1
      modelserving.volcano.sh/group-name: long-answers-1
      modelserving.volcano.sh/name: long-answers
      modelserving.volcano.sh/revision: 66674749dd
    spec:
      minMember: 1
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: long-answers
            modelserving.volcano.sh/role: server
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 1
        name: server
        subGroupSize: 1
  PodGroup qwen-0:
    annotations:
      scheduling.k8s.io/group-name: qwen
    labels:
      modelinfer.volcano.sh/name: qwen-0
      modelserving.volcano.sh/group-name: qwen-0
      modelserving.volcano.sh/name: qwen
      modelserving.volcano.sh/revision: c8f84d586
    spec:
      minMember: 1
      minResources:
        cpu: 500m
        memory: 1536Mi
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
  Service chat:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: chat
    spec:
      internalTrafficPolicy: Cluster
      ipFamilies:
      - IPv4
      ipFamilyPolicy: SingleStack
      ports:
      - name: http
        port: 8080
        protocol: TCP
        targetPort: 8080
      selector:
        gangway.dev/serving: "true"
        modelserving.volcano.sh/entry: "true"
        modelserving.volcano.sh/name: chat
        modelserving.volcano.sh/role: server
      sessionAffinity: None
      type: ClusterIP
  Service gemma:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: gemma
    spec:
      internalTrafficPolicy: Cluster
      ipFamilies:
      - IPv4
      ipFamilyPolicy: SingleStack
      ports:
      - name: http
        port: 8080
        protocol: TCP
        targetPort: 8080
      selector:
        gangway.dev/serving: "true"
        modelserving.volcano.sh/entry: "true"
        modelserving.volcano.sh/name: gemma
        modelserving.volcano.sh/role: server
      sessionAffinity: None
      type: ClusterIP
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
  Service long-answers:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: long-answers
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
        modelserving.volcano.sh/name: long-answers
        modelserving.volcano.sh/role: server
      sessionAffinity: None
      type: ClusterIP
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
        port: 8080
        protocol: TCP
        targetPort: 8080
      selector:
        gangway.dev/serving: "true"
        modelserving.volcano.sh/entry: "true"
        modelserving.volcano.sh/name: qwen
        modelserving.volcano.sh/role: server
      sessionAffinity: None
      type: ClusterIP
