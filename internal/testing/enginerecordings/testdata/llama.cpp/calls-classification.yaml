# Written by the tests in e2e/engines.
- answer:
    body: '{"model":"llm","object":"list","usage":{"prompt_tokens":96,"total_tokens":96},"results":[{"index":2,"relevance_score":1.2427829504013062},{"index":0,"relevance_score":-0.15838974714279175},{"index":1,"relevance_score":-0.651218056678772}]}'
    contentType: application/json; charset=utf-8
    status: 200
  path: /rerank
  request: '{"query":"is it so","documents":["we go up to it as he is","so do we","it
    is up to us to go on as we do"]}'
  work:
    input: 96
    output: 0
    sequences: 3
- answer:
    body: '[{"index":1,"score":1.2427829504013062},{"index":0,"score":-0.15838974714279175},{"index":2,"score":-0.651218056678772}]'
    contentType: application/json; charset=utf-8
    status: 200
  path: /reranking
  request: '{"query":"is it so","texts":["we go up to it as he is","so do we","it
    is up to us to go on as we do"]}'
  work:
    input: 96
    output: 0
    sequences: 3
- answer:
    body: '{"model":"llm","object":"list","usage":{"prompt_tokens":96,"total_tokens":96},"results":[{"index":2,"relevance_score":1.2427829504013062}]}'
    contentType: application/json; charset=utf-8
    status: 200
  path: /v1/rerank
  request: '{"query":"is it so","documents":["we go up to it as he is","so do we","it
    is up to us to go on as we do"],"top_n":1}'
  work:
    input: 96
    output: 0
    sequences: 3
- answer:
    body: '{"model":"llm","object":"list","usage":{"prompt_tokens":96,"total_tokens":96},"results":[{"index":2,"relevance_score":1.2427829504013062},{"index":0,"relevance_score":-0.15838974714279175},{"index":1,"relevance_score":-0.651218056678772}]}'
    contentType: application/json; charset=utf-8
    status: 200
  path: /v1/reranking
  request: '{"query":"is it so","documents":["we go up to it as he is","so do we","it
    is up to us to go on as we do"]}'
  work:
    input: 96
    output: 0
    sequences: 3
