- body: '{"model": "m", "messages": [{"role": "user", "content": "Hello"}]}'
  id: excluded-client
  isExcluded: true
  key: sk-de7aa70b7f20f717b19ea525bfb7ea171dea552e22804924
  salt: c52885f0f0b8028d868245901d3c484401d3a659e3e0c4ba169e49b2b4d2b5a2
  status: 200
  url: http://by-client.example.com/v1/chat/completions
- body: '{"model": "m", "messages": [{"role": "user", "content": "Hello"}]}'
  id: excluded-model
  isExcluded: true
  key: sk-2a6d398021a48a37e4df58f2369abc1432ed6bcca8bd5d1f
  salt: edd2db58a1a60ba0d792bc103434ce4b2eb06b4495ca506badbd47401ced9080
  status: 200
  url: http://excluded.example.com/v1/chat/completions
- attributes:
    client.address:
      stringValue: 127.0.0.1
    gangway.api_client:
      stringValue: team
    gangway.backend:
      stringValue: ModelServing/default/audited/28001
    gangway.backends:
      stringValue: '["ModelServing/default/audited/28001"]'
    gangway.request_id:
      stringValue: client
    gangway.route:
      stringValue: default/by-client/0/0
    gangway.token_policy:
      stringValue: default/clients
    gen_ai.input.messages:
      stringValue: '[{"role":"user","parts":[{"type":"text","content":"Hello"}]}]'
    gen_ai.operation.name:
      stringValue: chat
    gen_ai.output.messages:
      stringValue: '[{"role":"assistant","parts":[{"type":"text","content":"{\"usage\":
        {\"prompt_tokens\": 0, \"completion_tokens\": 1000000}}"}],"finish_reason":"stop"}]'
    gen_ai.provider.name:
      stringValue: openai
    gen_ai.request.model:
      stringValue: m
    gen_ai.usage.output_tokens:
      intValue: "1000000"
    http.request.method:
      stringValue: POST
    http.response.status_code:
      intValue: "200"
    server.address:
      stringValue: by-client.example.com
    url.path:
      stringValue: /v1/chat/completions
    url.scheme:
      stringValue: http
    user_agent.original:
      stringValue: Go-http-client/1.1
  body: '{"model": "m", "messages": [{"role": "user", "content": "Hello"}]}'
  id: client
  key: sk-2a6d398021a48a37e4df58f2369abc1432ed6bcca8bd5d1f
  salt: edd2db58a1a60ba0d792bc103434ce4b2eb06b4495ca506badbd47401ced9080
  spanName: chat m
  status: 200
  url: http://by-client.example.com/v1/chat/completions
- attributes:
    client.address:
      stringValue: 127.0.0.1
    gangway.api_client:
      stringValue: chat-page
    gangway.backend:
      stringValue: ModelServing/default/audited/28001
    gangway.backends:
      stringValue: '["ModelServing/default/audited/28001"]'
    gangway.request_id:
      stringValue: user-in-the-cache-of-the-client
    gangway.route:
      stringValue: default/by-client/0/0
    gangway.token_policy:
      stringValue: default/clients
    gen_ai.input.messages:
      stringValue: '[{"role":"user","parts":[{"type":"text","content":"Hello"}]}]'
    gen_ai.operation.name:
      stringValue: chat
    gen_ai.output.messages:
      stringValue: '[{"role":"assistant","parts":[{"type":"text","content":"{\"usage\":
        {\"prompt_tokens\": 0, \"completion_tokens\": 1000000}}"}],"finish_reason":"stop"}]'
    gen_ai.provider.name:
      stringValue: openai
    gen_ai.request.model:
      stringValue: m
    gen_ai.usage.output_tokens:
      intValue: "1000000"
    http.request.method:
      stringValue: POST
    http.response.status_code:
      intValue: "200"
    server.address:
      stringValue: by-client.example.com
    url.path:
      stringValue: /v1/chat/completions
    url.scheme:
      stringValue: http
    user.id:
      stringValue: carol@example.com
    user_agent.original:
      stringValue: Go-http-client/1.1
  body: '{"model": "m", "messages": [{"role": "user", "content": "Hello"}]}'
  id: user-in-the-cache-of-the-client
  key: sk-8b9cd2a6bcd1df95914c68168691be266943b151f18d1edc
  salt: 1cc7df3e37f3c6989d3ddd569cb10234a9fa9e7bc96b8ed36072029e6777ceb1
  spanName: chat m
  status: 200
  url: http://by-client.example.com/v1/chat/completions
  user: carol@example.com
- attributes:
    client.address:
      stringValue: 127.0.0.1
    gangway.api_client:
      stringValue: batch
    gangway.backend:
      stringValue: ModelServing/default/audited/28001
    gangway.backends:
      stringValue: '["ModelServing/default/audited/28001"]'
    gangway.request_id:
      stringValue: token-in-the-cache-of-the-client
    gangway.route:
      stringValue: default/by-client/0/0
    gangway.token.issuer:
      stringValue: https://127.0.99.1:28001
    gangway.token.subject:
      stringValue: system:serviceaccount:default:batch
    gangway.token_policy:
      stringValue: default/clients
    gen_ai.input.messages:
      stringValue: '[{"role":"user","parts":[{"type":"text","content":"Hello"}]}]'
    gen_ai.operation.name:
      stringValue: chat
    gen_ai.output.messages:
      stringValue: '[{"role":"assistant","parts":[{"type":"text","content":"{\"usage\":
        {\"prompt_tokens\": 0, \"completion_tokens\": 1000000}}"}],"finish_reason":"stop"}]'
    gen_ai.provider.name:
      stringValue: openai
    gen_ai.request.model:
      stringValue: m
    gen_ai.usage.output_tokens:
      intValue: "1000000"
    http.request.method:
      stringValue: POST
    http.response.status_code:
      intValue: "200"
    server.address:
      stringValue: by-client.example.com
    url.path:
      stringValue: /v1/chat/completions
    url.scheme:
      stringValue: http
    user.id:
      stringValue: https://127.0.99.1:28001#system:serviceaccount:default:batch
    user_agent.original:
      stringValue: Go-http-client/1.1
  body: '{"model": "m", "messages": [{"role": "user", "content": "Hello"}]}'
  id: token-in-the-cache-of-the-client
  key: eyJhbGciOiJFUzI1NiIsImtpZCI6IkUtdFNVM1luelZnTjlTU1FFVGZBUUN0a1VrR2VtMHJ5TU1TR05mMUR2bGMifQ.eyJhdWQiOlsibGxtIl0sImV4cCI6NDk1MzE1MDY2NSwiaWF0IjoxNzk5NTUwNjY1LCJpc3MiOiJodHRwczovLzEyNy4wLjk5LjE6MjgwMDEiLCJqdGkiOiJiMjU3MGIzZS1iNDNkLTRiMjQtODhkYS1mY2I5MzZhMGYwOWMiLCJrdWJlcm5ldGVzLmlvIjp7Im5hbWVzcGFjZSI6ImRlZmF1bHQiLCJzZXJ2aWNlYWNjb3VudCI6eyJuYW1lIjoiYmF0Y2giLCJ1aWQiOiI4ZWQwMGIyMS1hN2ZjLTQzOGEtYWFmZi1mZjVlYWE3ODcxMTQifX0sIm5iZiI6MTc5OTU1MDY2NSwic3ViIjoic3lzdGVtOnNlcnZpY2VhY2NvdW50OmRlZmF1bHQ6YmF0Y2gifQ.5JGPzhZnTUCoFwuo6gcrDpA9TLkvXmDlcswyv0TKjgg6fLHFxkCXVnNqlJl54AClnv3CAUU8gIh2MLPTDjNZkw
  salt: 2ace4bea75c12fe59e855f54b9a25b00f7c67ac9e456d45cea8de19bae646170
  spanName: chat m
  status: 200
  url: http://by-client.example.com/v1/chat/completions
- attributes:
    client.address:
      stringValue: 127.0.0.1
    gangway.api_client:
      stringValue: team
    gangway.backend:
      stringValue: ModelServing/default/audited/28001
    gangway.backends:
      stringValue: '["ModelServing/default/audited/28001"]'
    gangway.request_id:
      stringValue: client-without-a-user
    gangway.route:
      stringValue: default/by-user/0/0
    gangway.token_policy:
      stringValue: default/clients
    gen_ai.input.messages:
      stringValue: '[{"role":"user","parts":[{"type":"text","content":"Hello"}]}]'
    gen_ai.operation.name:
      stringValue: chat
    gen_ai.output.messages:
      stringValue: '[{"role":"assistant","parts":[{"type":"text","content":"{\"usage\":
        {\"prompt_tokens\": 0, \"completion_tokens\": 1000000}}"}],"finish_reason":"stop"}]'
    gen_ai.provider.name:
      stringValue: openai
    gen_ai.request.model:
      stringValue: m
    gen_ai.usage.output_tokens:
      intValue: "1000000"
    http.request.method:
      stringValue: POST
    http.response.status_code:
      intValue: "200"
    server.address:
      stringValue: by-user.example.com
    url.path:
      stringValue: /v1/chat/completions
    url.scheme:
      stringValue: http
    user_agent.original:
      stringValue: Go-http-client/1.1
  body: '{"model": "m", "messages": [{"role": "user", "content": "Hello"}]}'
  id: client-without-a-user
  key: sk-2a6d398021a48a37e4df58f2369abc1432ed6bcca8bd5d1f
  salt: edd2db58a1a60ba0d792bc103434ce4b2eb06b4495ca506badbd47401ced9080
  spanName: chat m
  status: 200
  url: http://by-user.example.com/v1/chat/completions
- attributes:
    client.address:
      stringValue: 127.0.0.1
    gangway.api_client:
      stringValue: team
    gangway.backend:
      stringValue: ModelServing/default/audited/28001
    gangway.backends:
      stringValue: '["ModelServing/default/audited/28001"]'
    gangway.request_id:
      stringValue: user-of-a-key
    gangway.route:
      stringValue: default/by-user/0/0
    gangway.token_policy:
      stringValue: default/clients
    gen_ai.input.messages:
      stringValue: '[{"role":"user","parts":[{"type":"text","content":"Hello"}]}]'
    gen_ai.operation.name:
      stringValue: chat
    gen_ai.output.messages:
      stringValue: '[{"role":"assistant","parts":[{"type":"text","content":"{\"usage\":
        {\"prompt_tokens\": 0, \"completion_tokens\": 1000000}}"}],"finish_reason":"stop"}]'
    gen_ai.provider.name:
      stringValue: openai
    gen_ai.request.model:
      stringValue: m
    gen_ai.usage.output_tokens:
      intValue: "1000000"
    http.request.method:
      stringValue: POST
    http.response.status_code:
      intValue: "200"
    server.address:
      stringValue: by-user.example.com
    url.path:
      stringValue: /v1/chat/completions
    url.scheme:
      stringValue: http
    user.id:
      stringValue: Alice Smith
    user_agent.original:
      stringValue: Go-http-client/1.1
  body: '{"model": "m", "messages": [{"role": "user", "content": "Hello"}]}'
  id: user-of-a-key
  key: sk-5e8994a23f30fc9155236f705ee3a6270d6aef672fdf51c4
  salt: 10975fdd9557153f0450694eee14dda75e78f3128c8ce848a8ca7d4ad148db01
  spanName: chat m
  status: 200
  url: http://by-user.example.com/v1/chat/completions
- attributes:
    client.address:
      stringValue: 127.0.0.1
    gangway.api_client:
      stringValue: chat-page
    gangway.backend:
      stringValue: ModelServing/default/audited/28001
    gangway.backends:
      stringValue: '["ModelServing/default/audited/28001"]'
    gangway.request_id:
      stringValue: user-in-a-header
    gangway.route:
      stringValue: default/by-user/0/0
    gangway.token_policy:
      stringValue: default/clients
    gen_ai.input.messages:
      stringValue: '[{"role":"user","parts":[{"type":"text","content":"Hello"}]}]'
    gen_ai.operation.name:
      stringValue: chat
    gen_ai.output.messages:
      stringValue: '[{"role":"assistant","parts":[{"type":"text","content":"{\"usage\":
        {\"prompt_tokens\": 0, \"completion_tokens\": 1000000}}"}],"finish_reason":"stop"}]'
    gen_ai.provider.name:
      stringValue: openai
    gen_ai.request.model:
      stringValue: m
    gen_ai.usage.output_tokens:
      intValue: "1000000"
    http.request.method:
      stringValue: POST
    http.response.status_code:
      intValue: "200"
    server.address:
      stringValue: by-user.example.com
    url.path:
      stringValue: /v1/chat/completions
    url.scheme:
      stringValue: http
    user.id:
      stringValue: carol@example.com
    user_agent.original:
      stringValue: Go-http-client/1.1
  body: '{"model": "m", "messages": [{"role": "user", "content": "Hello"}]}'
  id: user-in-a-header
  key: sk-8b9cd2a6bcd1df95914c68168691be266943b151f18d1edc
  salt: bd72a54647c9e7b27beb5f0342f84454bbefc23bb4b0e81165df2e5c27a832c9
  spanName: chat m
  status: 200
  url: http://by-user.example.com/v1/chat/completions
  user: carol@example.com
- attributes:
    client.address:
      stringValue: 127.0.0.1
    gangway.api_client:
      stringValue: chat-page
    gangway.backend:
      stringValue: ModelServing/default/audited/28001
    gangway.backends:
      stringValue: '["ModelServing/default/audited/28001"]'
    gangway.request_id:
      stringValue: user-in-another-spelling
    gangway.route:
      stringValue: default/by-user/0/0
    gangway.token_policy:
      stringValue: default/clients
    gen_ai.input.messages:
      stringValue: '[{"role":"user","parts":[{"type":"text","content":"Hello"}]}]'
    gen_ai.operation.name:
      stringValue: chat
    gen_ai.output.messages:
      stringValue: '[{"role":"assistant","parts":[{"type":"text","content":"{\"usage\":
        {\"prompt_tokens\": 0, \"completion_tokens\": 1000000}}"}],"finish_reason":"stop"}]'
    gen_ai.provider.name:
      stringValue: openai
    gen_ai.request.model:
      stringValue: m
    gen_ai.usage.output_tokens:
      intValue: "1000000"
    http.request.method:
      stringValue: POST
    http.response.status_code:
      intValue: "200"
    server.address:
      stringValue: by-user.example.com
    url.path:
      stringValue: /v1/chat/completions
    url.scheme:
      stringValue: http
    user.id:
      stringValue: carol@example.com
    user_agent.original:
      stringValue: Go-http-client/1.1
  body: '{"model": "m", "messages": [{"role": "user", "content": "Hello"}]}'
  id: user-in-another-spelling
  key: sk-8b9cd2a6bcd1df95914c68168691be266943b151f18d1edc
  salt: bd72a54647c9e7b27beb5f0342f84454bbefc23bb4b0e81165df2e5c27a832c9
  spanName: chat m
  status: 200
  url: http://by-user.example.com/v1/chat/completions
  user: Carol@Example.com
- attributes:
    client.address:
      stringValue: 127.0.0.1
    gangway.api_client:
      stringValue: batch
    gangway.backend:
      stringValue: ModelServing/default/audited/28001
    gangway.backends:
      stringValue: '["ModelServing/default/audited/28001"]'
    gangway.request_id:
      stringValue: subject-of-a-token
    gangway.route:
      stringValue: default/by-user/0/0
    gangway.token.issuer:
      stringValue: https://127.0.99.1:28001
    gangway.token.subject:
      stringValue: system:serviceaccount:default:batch
    gangway.token_policy:
      stringValue: default/clients
    gen_ai.input.messages:
      stringValue: '[{"role":"user","parts":[{"type":"text","content":"Hello"}]}]'
    gen_ai.operation.name:
      stringValue: chat
    gen_ai.output.messages:
      stringValue: '[{"role":"assistant","parts":[{"type":"text","content":"{\"usage\":
        {\"prompt_tokens\": 0, \"completion_tokens\": 1000000}}"}],"finish_reason":"stop"}]'
    gen_ai.provider.name:
      stringValue: openai
    gen_ai.request.model:
      stringValue: m
    gen_ai.usage.output_tokens:
      intValue: "1000000"
    http.request.method:
      stringValue: POST
    http.response.status_code:
      intValue: "200"
    server.address:
      stringValue: by-user.example.com
    url.path:
      stringValue: /v1/chat/completions
    url.scheme:
      stringValue: http
    user.id:
      stringValue: https://127.0.99.1:28001#system:serviceaccount:default:batch
    user_agent.original:
      stringValue: Go-http-client/1.1
  body: '{"model": "m", "messages": [{"role": "user", "content": "Hello"}]}'
  id: subject-of-a-token
  key: eyJhbGciOiJFUzI1NiIsImtpZCI6IkUtdFNVM1luelZnTjlTU1FFVGZBUUN0a1VrR2VtMHJ5TU1TR05mMUR2bGMifQ.eyJhdWQiOlsibGxtIl0sImV4cCI6NDk1MzE1MDY2NSwiaWF0IjoxNzk5NTUwNjY1LCJpc3MiOiJodHRwczovLzEyNy4wLjk5LjE6MjgwMDEiLCJqdGkiOiJiMjU3MGIzZS1iNDNkLTRiMjQtODhkYS1mY2I5MzZhMGYwOWMiLCJrdWJlcm5ldGVzLmlvIjp7Im5hbWVzcGFjZSI6ImRlZmF1bHQiLCJzZXJ2aWNlYWNjb3VudCI6eyJuYW1lIjoiYmF0Y2giLCJ1aWQiOiI4ZWQwMGIyMS1hN2ZjLTQzOGEtYWFmZi1mZjVlYWE3ODcxMTQifX0sIm5iZiI6MTc5OTU1MDY2NSwic3ViIjoic3lzdGVtOnNlcnZpY2VhY2NvdW50OmRlZmF1bHQ6YmF0Y2gifQ.5JGPzhZnTUCoFwuo6gcrDpA9TLkvXmDlcswyv0TKjgg6fLHFxkCXVnNqlJl54AClnv3CAUU8gIh2MLPTDjNZkw
  salt: 7df9316c5ff279f6a74ddfc504b07e9e90a1d6ad8596658cbf3d77c68f5f28d6
  spanName: chat m
  status: 200
  url: http://by-user.example.com/v1/chat/completions
- attributes:
    client.address:
      stringValue: 127.0.0.1
    gangway.api_client:
      stringValue: team
    gangway.audit.omitted:
      stringValue: '["credentials"]'
    gangway.backend:
      stringValue: ModelServing/default/audited/28001
    gangway.backends:
      stringValue: '["ModelServing/default/audited/28001"]'
    gangway.request.parameters:
      stringValue: '{"cache_salt":"[redacted]"}'
    gangway.request_id:
      stringValue: own-salt
    gangway.route:
      stringValue: default/by-user/0/0
    gangway.token_policy:
      stringValue: default/clients
    gen_ai.input.messages:
      stringValue: '[{"role":"user","parts":[{"type":"text","content":"Hello"}]}]'
    gen_ai.operation.name:
      stringValue: chat
    gen_ai.output.messages:
      stringValue: '[{"role":"assistant","parts":[{"type":"text","content":"{\"usage\":
        {\"prompt_tokens\": 0, \"completion_tokens\": 1000000}}"}],"finish_reason":"stop"}]'
    gen_ai.provider.name:
      stringValue: openai
    gen_ai.request.model:
      stringValue: m
    gen_ai.usage.output_tokens:
      intValue: "1000000"
    http.request.method:
      stringValue: POST
    http.response.status_code:
      intValue: "200"
    server.address:
      stringValue: by-user.example.com
    url.path:
      stringValue: /v1/chat/completions
    url.scheme:
      stringValue: http
    user.id:
      stringValue: Alice Smith
    user_agent.original:
      stringValue: Go-http-client/1.1
  body: '{"model": "m", "cache_salt": "project", "messages": [{"role": "user", "content":
    "Hello"}]}'
  id: own-salt
  key: sk-5e8994a23f30fc9155236f705ee3a6270d6aef672fdf51c4
  salt: 9dbe4d5baabb604d231a86e77db1b5611da6d132088fa8875fae472da841e33c
  spanName: chat m
  status: 200
  url: http://by-user.example.com/v1/chat/completions
- attributes:
    client.address:
      stringValue: 127.0.0.1
    gangway.api_client:
      stringValue: team
    gangway.audit.omitted:
      stringValue: '["media"]'
    gangway.backend:
      stringValue: ModelServing/default/audited/28001
    gangway.backends:
      stringValue: '["ModelServing/default/audited/28001"]'
    gangway.request.parameters:
      stringValue: '{"temperature":0.5}'
    gangway.request_id:
      stringValue: tools
    gangway.route:
      stringValue: default/by-client/0/0
    gangway.token_policy:
      stringValue: default/clients
    gen_ai.input.messages:
      stringValue: '[{"role":"user","parts":[{"type":"text","content":"Is it raining
        here?"},{"type":"blob","modality":"image","mime_type":"image/png","content":"","size":3}]},{"role":"assistant","parts":[{"type":"tool_call","id":"call-1","name":"weather","arguments":{}}]},{"role":"tool","parts":[{"type":"tool_call_response","id":"call-1","response":"Name
        a city."}]}]'
    gen_ai.operation.name:
      stringValue: chat
    gen_ai.output.messages:
      stringValue: '[{"role":"assistant","parts":[{"type":"reasoning","content":"I
        need the weather."},{"type":"text","content":"One moment."},{"type":"tool_call","id":"call-2","name":"weather","arguments":{"city":
        "Oslo"}}],"finish_reason":"tool_call"}]'
    gen_ai.provider.name:
      stringValue: openai
    gen_ai.request.model:
      stringValue: m
    gen_ai.response.id:
      stringValue: chatcmpl-1
    gen_ai.response.model:
      stringValue: m
    gen_ai.tool.definitions:
      stringValue: '[{"type":"function","name":"weather"}]'
    gen_ai.usage.input_tokens:
      intValue: "30"
    gen_ai.usage.output_tokens:
      intValue: "12"
    http.request.method:
      stringValue: POST
    http.response.status_code:
      intValue: "200"
    server.address:
      stringValue: by-client.example.com
    url.path:
      stringValue: /v1/chat/completions
    url.scheme:
      stringValue: http
    user_agent.original:
      stringValue: Go-http-client/1.1
  body: "{\"model\": \"m\", \"temperature\": 0.5, \"tools\": [{\"type\": \"function\",
    \"function\": {\"name\": \"weather\"}}], \"messages\": [\n\t\t\t{\"role\": \"user\",
    \"content\": [{\"type\": \"text\", \"text\": \"Is it raining here?\"}, {\"type\":
    \"image_url\", \"image_url\": {\"url\": \"data:image/png;base64,AAAA\"}}]},\n\t\t\t{\"role\":
    \"assistant\", \"tool_calls\": [{\"id\": \"call-1\", \"type\": \"function\", \"function\":
    {\"name\": \"weather\", \"arguments\": \"{}\"}}]},\n\t\t\t{\"role\": \"tool\",
    \"tool_call_id\": \"call-1\", \"content\": \"Name a city.\"}]}"
  id: tools
  key: sk-2a6d398021a48a37e4df58f2369abc1432ed6bcca8bd5d1f
  salt: edd2db58a1a60ba0d792bc103434ce4b2eb06b4495ca506badbd47401ced9080
  spanName: chat m
  status: 200
  url: http://by-client.example.com/v1/chat/completions
- attributes:
    client.address:
      stringValue: 127.0.0.1
    gangway.api_client:
      stringValue: team
    gangway.backend:
      stringValue: ModelServing/default/audited/28001
    gangway.backends:
      stringValue: '["ModelServing/default/audited/28001"]'
    gangway.request_id:
      stringValue: instructions
    gangway.route:
      stringValue: default/by-client/0/0
    gangway.token_policy:
      stringValue: default/clients
    gen_ai.operation.name:
      stringValue: chat
    gen_ai.output.messages:
      stringValue: '[{"role":"assistant","parts":[{"type":"text","content":"{\"usage\":
        {\"prompt_tokens\": 0, \"completion_tokens\": 1000000}}"}],"finish_reason":"stop"}]'
    gen_ai.provider.name:
      stringValue: anthropic
    gen_ai.request.model:
      stringValue: m
    gen_ai.system_instructions:
      stringValue: '[{"type":"text","content":"Be brief."}]'
    gen_ai.usage.output_tokens:
      intValue: "1000000"
    http.request.method:
      stringValue: POST
    http.response.status_code:
      intValue: "200"
    server.address:
      stringValue: by-client.example.com
    url.path:
      stringValue: /v1/messages
    url.scheme:
      stringValue: http
    user_agent.original:
      stringValue: Go-http-client/1.1
  body: '{"model": "m", "system": "Be brief.", "messages": []}'
  id: instructions
  key: sk-2a6d398021a48a37e4df58f2369abc1432ed6bcca8bd5d1f
  salt: edd2db58a1a60ba0d792bc103434ce4b2eb06b4495ca506badbd47401ced9080
  spanName: chat m
  status: 200
  url: http://by-client.example.com/v1/messages
- attributes:
    client.address:
      stringValue: 127.0.0.1
    gangway.api_client:
      stringValue: team
    gangway.audit.truncated:
      boolValue: true
    gangway.backend:
      stringValue: ModelServing/default/audited/28001
    gangway.backends:
      stringValue: '["ModelServing/default/audited/28001"]'
    gangway.request_id:
      stringValue: truncated
    gangway.route:
      stringValue: default/by-client/0/0
    gangway.token_policy:
      stringValue: default/clients
    gen_ai.input.messages:
      stringValue: '[{"role":"user","parts":[{"type":"text","content":"word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word[…truncated…]ord word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word word word word word word word word word word word word word word
        word word "}]},{"role":"user","parts":[{"type":"text","content":"Hello"}]}]'
    gen_ai.operation.name:
      stringValue: chat
    gen_ai.output.messages:
      stringValue: '[{"role":"assistant","parts":[{"type":"text","content":"{\"usage\":
        {\"prompt_tokens\": 0, \"completion_tokens\": 1000000}}"}],"finish_reason":"stop"}]'
    gen_ai.provider.name:
      stringValue: openai
    gen_ai.request.model:
      stringValue: m
    gen_ai.usage.output_tokens:
      intValue: "1000000"
    http.request.method:
      stringValue: POST
    http.response.status_code:
      intValue: "200"
    server.address:
      stringValue: by-client.example.com
    url.path:
      stringValue: /v1/chat/completions
    url.scheme:
      stringValue: http
    user_agent.original:
      stringValue: Go-http-client/1.1
  body: '{"model": "m", "messages": [{"role": "user", "content": "LONG_TEXT"}, {"role":
    "user", "content": "Hello"}]}'
  id: truncated
  key: sk-2a6d398021a48a37e4df58f2369abc1432ed6bcca8bd5d1f
  salt: edd2db58a1a60ba0d792bc103434ce4b2eb06b4495ca506badbd47401ced9080
  spanName: chat m
  status: 200
  url: http://by-client.example.com/v1/chat/completions
- attributes:
    client.address:
      stringValue: 127.0.0.1
    error.type:
      stringValue: invalid_api_key
    gangway.backend:
      stringValue: ModelServing/default/audited/28001
    gangway.request_id:
      stringValue: invalid-key
    gangway.route:
      stringValue: default/by-client/0/0
    gen_ai.operation.name:
      stringValue: chat
    gen_ai.provider.name:
      stringValue: openai
    http.request.method:
      stringValue: POST
    http.response.status_code:
      intValue: "401"
    server.address:
      stringValue: by-client.example.com
    url.path:
      stringValue: /v1/chat/completions
    url.scheme:
      stringValue: http
    user_agent.original:
      stringValue: Go-http-client/1.1
  body: '{"model": "m", "messages": [{"role": "user", "content": "Hello"}]}'
  id: invalid-key
  key: invalid
  spanName: chat
  status: 401
  url: http://by-client.example.com/v1/chat/completions
