- body: '{"model": "m", "messages": [{"role": "user", "content": "Hello"}]}'
  id: excluded-client
  isExcluded: true
  key: sk-1749c63613795e80e92b7dc9fc95ddf61cb6263b6b93265f
  salt: 415fabb0b863c07ea3de801348403d53af9910b69f57d22f73dfb5b23d51f6a3
  status: 200
  url: http://by-client.example.com/v1/chat/completions
- body: '{"model": "m", "messages": [{"role": "user", "content": "Hello"}]}'
  id: excluded-model
  isExcluded: true
  key: sk-793a2021de2aeb111a25b3aaf05e76655a0d00d60f49c7b9
  salt: 8d1c987353e908529581c4b3e3245fae262cc9359936a510d33355d377262608
  status: 200
  url: http://excluded.example.com/v1/chat/completions
- attributes:
    client.address:
      stringValue: 127.0.0.1
    gangway.api_client:
      stringValue: team
    gangway.backend:
      stringValue: ModelServing/default/audited/28001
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
  key: sk-793a2021de2aeb111a25b3aaf05e76655a0d00d60f49c7b9
  salt: 8d1c987353e908529581c4b3e3245fae262cc9359936a510d33355d377262608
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
  key: sk-656b1ed0de4f71e537c099e1a39752ea4a709352b6705b79
  salt: a622118e1cf5f600804c5d7f630a6caf6d3e3c8ad36ef8d3d47c8484937b1faa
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
  key: eyJhbGciOiJFUzI1NiIsImtpZCI6Ilp1LXRSSkN1eVBMVXJxblJ0NnhWUEkzVkQ2TjBZeFBWd18xTnZaWlZoUlEifQ.eyJhdWQiOlsibGxtIl0sImV4cCI6NDk1MjY3NTA5MCwiaWF0IjoxNzk5MDc1MDkwLCJpc3MiOiJodHRwczovLzEyNy4wLjk5LjE6MjgwMDEiLCJqdGkiOiJlNWMyY2EwMi02YTEyLTQ4MmUtYTJkOS1iNmY5YjE2ZmRmYzgiLCJrdWJlcm5ldGVzLmlvIjp7Im5hbWVzcGFjZSI6ImRlZmF1bHQiLCJzZXJ2aWNlYWNjb3VudCI6eyJuYW1lIjoiYmF0Y2giLCJ1aWQiOiJmNjQ5NWVhNi01NWRlLTQ4ZGYtYWNmNC0yYzA5OGYwZDQxOWYifX0sIm5iZiI6MTc5OTA3NTA5MCwic3ViIjoic3lzdGVtOnNlcnZpY2VhY2NvdW50OmRlZmF1bHQ6YmF0Y2gifQ.EezlK7RAtZdll43GApfXrcI-LCFpNTXhoJvGzpL3-D3SwkdRMKqQxUJ0mELmlYLpVOJvJcadTJvC1MUx5RX6wQ
  salt: 2c2ec535e9ed03b6ae63a032387f87c2a5fa6f42171d4ad1ec6e939642a9df06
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
  key: sk-793a2021de2aeb111a25b3aaf05e76655a0d00d60f49c7b9
  salt: 8d1c987353e908529581c4b3e3245fae262cc9359936a510d33355d377262608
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
  key: sk-e459914790ce6d7e2baea96c715d20fb1cd31b544b582096
  salt: f7d3ffe243a4f891a64e637181a21f94c98c9b39edc394ee7ec2322b1712ca85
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
  key: sk-656b1ed0de4f71e537c099e1a39752ea4a709352b6705b79
  salt: e6bd79784131af3e5c2ad53b896992e611b2410804386ccba704e67ea9e0a07b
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
  key: sk-656b1ed0de4f71e537c099e1a39752ea4a709352b6705b79
  salt: e6bd79784131af3e5c2ad53b896992e611b2410804386ccba704e67ea9e0a07b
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
  key: eyJhbGciOiJFUzI1NiIsImtpZCI6Ilp1LXRSSkN1eVBMVXJxblJ0NnhWUEkzVkQ2TjBZeFBWd18xTnZaWlZoUlEifQ.eyJhdWQiOlsibGxtIl0sImV4cCI6NDk1MjY3NTA5MCwiaWF0IjoxNzk5MDc1MDkwLCJpc3MiOiJodHRwczovLzEyNy4wLjk5LjE6MjgwMDEiLCJqdGkiOiJlNWMyY2EwMi02YTEyLTQ4MmUtYTJkOS1iNmY5YjE2ZmRmYzgiLCJrdWJlcm5ldGVzLmlvIjp7Im5hbWVzcGFjZSI6ImRlZmF1bHQiLCJzZXJ2aWNlYWNjb3VudCI6eyJuYW1lIjoiYmF0Y2giLCJ1aWQiOiJmNjQ5NWVhNi01NWRlLTQ4ZGYtYWNmNC0yYzA5OGYwZDQxOWYifX0sIm5iZiI6MTc5OTA3NTA5MCwic3ViIjoic3lzdGVtOnNlcnZpY2VhY2NvdW50OmRlZmF1bHQ6YmF0Y2gifQ.EezlK7RAtZdll43GApfXrcI-LCFpNTXhoJvGzpL3-D3SwkdRMKqQxUJ0mELmlYLpVOJvJcadTJvC1MUx5RX6wQ
  salt: 5fff94e40bf0b9f27fc969b8ca1fa73e3f4f7c9bf13b124076ec4d7b7748bb8f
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
  key: sk-e459914790ce6d7e2baea96c715d20fb1cd31b544b582096
  salt: 1d9e0452018981405c803655c58b0ca94c1612aba073d958450dca2dcedecc40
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
  key: sk-793a2021de2aeb111a25b3aaf05e76655a0d00d60f49c7b9
  salt: 8d1c987353e908529581c4b3e3245fae262cc9359936a510d33355d377262608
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
  key: sk-793a2021de2aeb111a25b3aaf05e76655a0d00d60f49c7b9
  salt: 8d1c987353e908529581c4b3e3245fae262cc9359936a510d33355d377262608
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
  key: sk-793a2021de2aeb111a25b3aaf05e76655a0d00d60f49c7b9
  salt: 8d1c987353e908529581c4b3e3245fae262cc9359936a510d33355d377262608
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
