# Written by the tests in e2e/engines.
- answer:
    body: '{"id":"score-a07537217263ddac","object":"list","created":1798378853,"model":"llm","data":[{"index":0,"object":"score","score":0.500255823135376},{"index":1,"object":"score","score":0.5002657771110535},{"index":2,"object":"score","score":0.4995473027229309}],"usage":{"prompt_tokens":37,"total_tokens":37,"completion_tokens":0,"completion_tokens_details":null}}'
    contentType: application/json
    status: 200
  path: /score
  request: '{"model":"llm","text_1":"is it so","text_2":["we go up to it as he is","so
    do we","it is up to us to go on as we do"]}'
  work:
    input: 37
    output: 0
    sequences: 3
- answer:
    body: '{"id":"score-988f36e87de6ff46","object":"list","created":1798378855,"model":"llm","data":[{"index":0,"object":"score","score":0.500255823135376},{"index":1,"object":"score","score":0.5002657771110535},{"index":2,"object":"score","score":0.4995473027229309}],"usage":{"prompt_tokens":37,"total_tokens":37,"completion_tokens":0,"completion_tokens_details":null}}'
    contentType: application/json
    status: 200
  path: /v1/score
  request: '{"model":"llm","queries":"is it so","documents":["we go up to it as he
    is","so do we","it is up to us to go on as we do"]}'
  work:
    input: 37
    output: 0
    sequences: 3
- answer:
    body: '{"id":"score-a190658b15d228ee","model":"llm","usage":{"prompt_tokens":37,"total_tokens":37},"results":[{"index":1,"document":{"text":"so
      do we","multi_modal":null},"relevance_score":0.5002657771110535},{"index":0,"document":{"text":"we
      go up to it as he is","multi_modal":null},"relevance_score":0.500255823135376},{"index":2,"document":{"text":"it
      is up to us to go on as we do","multi_modal":null},"relevance_score":0.4995473027229309}]}'
    contentType: application/json
    status: 200
  path: /rerank
  request: '{"model":"llm","query":"is it so","documents":["we go up to it as he is","so
    do we","it is up to us to go on as we do"]}'
  work:
    input: 37
    output: 0
    sequences: 3
- answer:
    body: '{"id":"score-85e626fb2e778a2b","model":"llm","usage":{"prompt_tokens":37,"total_tokens":37},"results":[{"index":1,"document":{"text":"so
      do we","multi_modal":null},"relevance_score":0.5002657771110535},{"index":0,"document":{"text":"we
      go up to it as he is","multi_modal":null},"relevance_score":0.500255823135376},{"index":2,"document":{"text":"it
      is up to us to go on as we do","multi_modal":null},"relevance_score":0.4995473027229309}]}'
    contentType: application/json
    status: 200
  path: /v1/rerank
  request: '{"model":"llm","query":"is it so","documents":["we go up to it as he is","so
    do we","it is up to us to go on as we do"]}'
  work:
    input: 37
    output: 0
    sequences: 3
- answer:
    body: '{"id":"score-ad3cdbc030a594af","model":"llm","usage":{"prompt_tokens":37,"total_tokens":37},"results":[{"index":1,"document":{"text":"so
      do we","multi_modal":null},"relevance_score":0.5002657771110535}]}'
    contentType: application/json
    status: 200
  path: /v2/rerank
  request: '{"model":"llm","query":"is it so","documents":["we go up to it as he is","so
    do we","it is up to us to go on as we do"],"top_n":1}'
  work:
    input: 37
    output: 0
    sequences: 3
- answer:
    body: '{"id":"classify-ac233c4c19001924","object":"list","created":1798378858,"model":"llm","data":[{"index":0,"label":"LABEL_0","probs":[0.5002523064613342],"num_classes":1},{"index":1,"label":"LABEL_0","probs":[0.5002666115760803],"num_classes":1},{"index":2,"label":"LABEL_0","probs":[0.49954622983932495],"num_classes":1}],"usage":{"prompt_tokens":25,"total_tokens":25,"completion_tokens":0,"completion_tokens_details":null}}'
    contentType: application/json
    status: 200
  path: /classify
  request: '{"model":"llm","input":["we go up to it as he is","so do we","it is up
    to us to go on as we do"]}'
  work:
    input: 25
    output: 0
    sequences: 3
