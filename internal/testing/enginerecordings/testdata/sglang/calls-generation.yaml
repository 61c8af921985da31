# Written by the tests in e2e/engines.
- answer:
    body: '{"id":"80f02c131f664329840451226798a994","object":"chat.completion","created":1798381070,"model":"llm","choices":[{"index":0,"message":{"role":"assistant","content":"
      id hq pr dj","reasoning_content":null},"logprobs":null,"finish_reason":"length","matched_stop":null}],"usage":{"prompt_tokens":25,"total_tokens":29,"completion_tokens":4,"prompt_tokens_details":null,"reasoning_tokens":0,"completion_tokens_details":{"reasoning_tokens":0}},"metadata":{"weight_version":"default","weight_versions":[{"version":"default","start":0,"end":4}]}}'
    contentType: application/json
    status: 200
  path: /v1/chat/completions
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":4}'
  work:
    input: 25
    output: 4
    sequences: 1
- answer:
    body: |+
      data: {"id":"043d2f01e9a04488880c7270200c8e3c","object":"chat.completion.chunk","created":1798381071,"model":"llm","choices":[{"index":0,"delta":{"reasoning_content":null,"role":"assistant","content":""},"logprobs":null,"finish_reason":null,"matched_stop":null}]}

      data: {"id":"043d2f01e9a04488880c7270200c8e3c","object":"chat.completion.chunk","created":1798381071,"model":"llm","choices":[{"index":0,"delta":{"reasoning_content":null,"content":" id"},"logprobs":null,"finish_reason":null,"matched_stop":null}]}

      data: {"id":"043d2f01e9a04488880c7270200c8e3c","object":"chat.completion.chunk","created":1798381071,"model":"llm","choices":[{"index":0,"delta":{"reasoning_content":null,"content":" hq"},"logprobs":null,"finish_reason":null,"matched_stop":null}]}

      data: {"id":"043d2f01e9a04488880c7270200c8e3c","object":"chat.completion.chunk","created":1798381071,"model":"llm","choices":[{"index":0,"delta":{"reasoning_content":null,"content":" pr"},"logprobs":null,"finish_reason":null,"matched_stop":null}]}

      data: {"id":"043d2f01e9a04488880c7270200c8e3c","object":"chat.completion.chunk","created":1798381071,"model":"llm","choices":[{"index":0,"delta":{"reasoning_content":null,"content":" dj"},"logprobs":null,"finish_reason":null,"matched_stop":null}]}

      data: {"id":"043d2f01e9a04488880c7270200c8e3c","object":"chat.completion.chunk","created":1798381071,"model":"llm","choices":[{"index":0,"delta":{"reasoning_content":null},"logprobs":null,"finish_reason":"length","matched_stop":null}]}

      data: {"id":"043d2f01e9a04488880c7270200c8e3c","object":"chat.completion.chunk","created":1798381071,"model":"llm","choices":[],"usage":{"prompt_tokens":25,"total_tokens":29,"completion_tokens":4,"prompt_tokens_details":null,"reasoning_tokens":0,"completion_tokens_details":{"reasoning_tokens":0}}}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  path: /v1/chat/completions
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":4,"stream":true,"stream_options":{"include_usage":true}}'
  work:
    input: 25
    output: 4
    sequences: 1
- answer:
    body: '{"id":"6ec0c7dfcc2746968c0a0eb9412e5da6","object":"chat.completion","created":1798381071,"model":"llm","choices":[{"index":0,"message":{"role":"assistant","content":"
      id hq pr dj ki si ht op xc ss yx qc li oo zm yo dp op ab cn","reasoning_content":null},"logprobs":null,"finish_reason":"length","matched_stop":null},{"index":1,"message":{"role":"assistant","content":"
      id hq pr dj ki si ht op xc ss yx qc li oo zm yo dp op ab cn","reasoning_content":null},"logprobs":null,"finish_reason":"length","matched_stop":null},{"index":2,"message":{"role":"assistant","content":"
      id hq pr dj ki si ht op xc ss yx qc li oo zm yo dp op ab cn","reasoning_content":null},"logprobs":null,"finish_reason":"length","matched_stop":null}],"usage":{"prompt_tokens":25,"total_tokens":85,"completion_tokens":60,"prompt_tokens_details":null,"reasoning_tokens":0,"completion_tokens_details":{"reasoning_tokens":0}},"metadata":{"weight_version":"default","weight_versions":[{"version":"default","start":0,"end":20}]}}'
    contentType: application/json
    status: 200
  path: /v1/chat/completions
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":20,"n":3}'
  work:
    input: 100
    output: 60
    sequences: 4
- answer:
    body: |+
      data: {"id":"f6c74d8207ba40e1a9ead7ff6f2aef7a","object":"chat.completion.chunk","created":1798381072,"model":"llm","choices":[{"index":0,"delta":{"reasoning_content":null,"role":"assistant","content":""},"logprobs":null,"finish_reason":null,"matched_stop":null}]}

      data: {"id":"f6c74d8207ba40e1a9ead7ff6f2aef7a","object":"chat.completion.chunk","created":1798381072,"model":"llm","choices":[{"index":0,"delta":{"reasoning_content":null,"content":" id"},"logprobs":null,"finish_reason":null,"matched_stop":null}]}

      data: {"id":"45c848aa46a24fca8ce99bb65a652e7f","object":"chat.completion.chunk","created":1798381072,"model":"llm","choices":[{"index":1,"delta":{"reasoning_content":null,"role":"assistant","content":""},"logprobs":null,"finish_reason":null,"matched_stop":null}]}

      data: {"id":"45c848aa46a24fca8ce99bb65a652e7f","object":"chat.completion.chunk","created":1798381072,"model":"llm","choices":[{"index":1,"delta":{"reasoning_content":null,"content":" id"},"logprobs":null,"finish_reason":null,"matched_stop":null}]}

      data: {"id":"45c848aa46a24fca8ce99bb65a652e7f","object":"chat.completion.chunk","created":1798381072,"model":"llm","choices":[{"index":1,"delta":{"reasoning_content":null,"content":" hq"},"logprobs":null,"finish_reason":null,"matched_stop":null}]}

      data: {"id":"f6c74d8207ba40e1a9ead7ff6f2aef7a","object":"chat.completion.chunk","created":1798381072,"model":"llm","choices":[{"index":0,"delta":{"reasoning_content":null,"content":" hq"},"logprobs":null,"finish_reason":null,"matched_stop":null}]}

      data: {"id":"45c848aa46a24fca8ce99bb65a652e7f","object":"chat.completion.chunk","created":1798381072,"model":"llm","choices":[{"index":1,"delta":{"reasoning_content":null,"content":" pr"},"logprobs":null,"finish_reason":null,"matched_stop":null}]}

      data: {"id":"f6c74d8207ba40e1a9ead7ff6f2aef7a","object":"chat.completion.chunk","created":1798381072,"model":"llm","choices":[{"index":0,"delta":{"reasoning_content":null,"content":" pr"},"logprobs":null,"finish_reason":null,"matched_stop":null}]}

      data: {"id":"f6c74d8207ba40e1a9ead7ff6f2aef7a","object":"chat.completion.chunk","created":1798381072,"model":"llm","choices":[{"index":0,"delta":{"reasoning_content":null,"content":" dj"},"logprobs":null,"finish_reason":null,"matched_stop":null}]}

      data: {"id":"45c848aa46a24fca8ce99bb65a652e7f","object":"chat.completion.chunk","created":1798381072,"model":"llm","choices":[{"index":1,"delta":{"reasoning_content":null,"content":" dj"},"logprobs":null,"finish_reason":null,"matched_stop":null}]}

      data: {"id":"45c848aa46a24fca8ce99bb65a652e7f","object":"chat.completion.chunk","created":1798381072,"model":"llm","choices":[{"index":0,"delta":{"reasoning_content":null},"logprobs":null,"finish_reason":"length","matched_stop":null}]}

      data: {"id":"45c848aa46a24fca8ce99bb65a652e7f","object":"chat.completion.chunk","created":1798381072,"model":"llm","choices":[{"index":1,"delta":{"reasoning_content":null},"logprobs":null,"finish_reason":"length","matched_stop":null}]}

      data: {"id":"45c848aa46a24fca8ce99bb65a652e7f","object":"chat.completion.chunk","created":1798381072,"model":"llm","choices":[],"usage":{"prompt_tokens":25,"total_tokens":33,"completion_tokens":8,"prompt_tokens_details":null,"reasoning_tokens":0,"completion_tokens_details":{"reasoning_tokens":0}}}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  path: /v1/chat/completions
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":4,"n":2,"stream":true,"stream_options":{"include_usage":true}}'
  work:
    input: 75
    output: 8
    sequences: 3
- answer:
    body: '{"id":"fe12d5497de349c6bc11fabbdc014c10","object":"text_completion","created":1798381072,"model":"llm","choices":[{"index":0,"text":"
      ki ya au so","logprobs":null,"finish_reason":"length","matched_stop":null}],"usage":{"prompt_tokens":9,"total_tokens":13,"completion_tokens":4,"prompt_tokens_details":null,"reasoning_tokens":0,"completion_tokens_details":{"reasoning_tokens":0}},"metadata":{"weight_version":"default","weight_versions":[{"version":"default","start":0,"end":4}]}}'
    contentType: application/json
    status: 200
  path: /v1/completions
  request: '{"model":"llm","prompt":"we go up to it as he is","max_tokens":4}'
  work:
    input: 9
    output: 4
    sequences: 1
- answer:
    body: |+
      data: {"id":"b5215705e2ec4d369edcf97a99004342","object":"text_completion","created":1798381072,"model":"llm","choices":[{"index":0,"text":" ki","logprobs":null,"finish_reason":null,"matched_stop":null}],"usage":null}

      data: {"id":"b5215705e2ec4d369edcf97a99004342","object":"text_completion","created":1798381072,"model":"llm","choices":[{"index":0,"text":" dc","logprobs":null,"finish_reason":null,"matched_stop":null}],"usage":null}

      data: {"id":"b5215705e2ec4d369edcf97a99004342","object":"text_completion","created":1798381072,"model":"llm","choices":[{"index":0,"text":" nm","logprobs":null,"finish_reason":null,"matched_stop":null}],"usage":null}

      data: {"id":"b5215705e2ec4d369edcf97a99004342","object":"text_completion","created":1798381072,"model":"llm","choices":[{"index":0,"text":" co","logprobs":null,"finish_reason":"length","matched_stop":null}],"usage":null}

      data: {"id":"b5215705e2ec4d369edcf97a99004342","object":"text_completion","created":1798381072,"model":"llm","choices":[],"usage":{"prompt_tokens":9,"total_tokens":13,"completion_tokens":4,"reasoning_tokens":0,"completion_tokens_details":{"reasoning_tokens":0}}}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  path: /v1/completions
  request: '{"model":"llm","prompt":"we go up to it as he is","max_tokens":4,"stream":true,"stream_options":{"include_usage":true}}'
  work:
    input: 9
    output: 4
    sequences: 1
- answer:
    body: '{"id":"d200cf5f1c3b4c4cb8826f2d273251c4","object":"text_completion","created":1798381073,"model":"llm","choices":[{"index":0,"text":"
      ki mi mo gn de qm yt qe re ya xr pa sk jr du fs de at my df","logprobs":null,"finish_reason":"length","matched_stop":null},{"index":1,"text":"
      ar om pj us wo nm gj uv hq rx il iu yp dx bo kt ki ea zs wn","logprobs":null,"finish_reason":"length","matched_stop":null},{"index":2,"text":"
      oe rw vq cx vq pw bj me fn tl gi ya qp hl aj qc sx cx sn ep","logprobs":null,"finish_reason":"length","matched_stop":null}],"usage":{"prompt_tokens":25,"total_tokens":85,"completion_tokens":60,"prompt_tokens_details":null,"reasoning_tokens":0,"completion_tokens_details":{"reasoning_tokens":0}},"metadata":{"weight_version":"default","weight_versions":[{"version":"default","start":0,"end":20}]}}'
    contentType: application/json
    status: 200
  path: /v1/completions
  request: '{"model":"llm","prompt":["we go up to it as he is","so do we","it is up
    to us to go on as we do"],"max_tokens":20}'
  work:
    input: 25
    output: 60
    sequences: 3
- answer:
    body: |+
      data: {"id":"70c682789db242babb0560bef88e5349","object":"text_completion","created":1798381074,"model":"llm","choices":[{"index":2,"text":" oe","logprobs":null,"finish_reason":null,"matched_stop":null}],"usage":null}

      data: {"id":"428d4b95cbf741d2898746c1feb6710c","object":"text_completion","created":1798381074,"model":"llm","choices":[{"index":0,"text":" ki","logprobs":null,"finish_reason":null,"matched_stop":null}],"usage":null}

      data: {"id":"73a12440575b4a1b82a800fe9090ebd3","object":"text_completion","created":1798381074,"model":"llm","choices":[{"index":1,"text":" ar","logprobs":null,"finish_reason":null,"matched_stop":null}],"usage":null}

      data: {"id":"73a12440575b4a1b82a800fe9090ebd3","object":"text_completion","created":1798381074,"model":"llm","choices":[{"index":1,"text":" om","logprobs":null,"finish_reason":null,"matched_stop":null}],"usage":null}

      data: {"id":"428d4b95cbf741d2898746c1feb6710c","object":"text_completion","created":1798381074,"model":"llm","choices":[{"index":0,"text":" mi","logprobs":null,"finish_reason":null,"matched_stop":null}],"usage":null}

      data: {"id":"70c682789db242babb0560bef88e5349","object":"text_completion","created":1798381074,"model":"llm","choices":[{"index":2,"text":" kv","logprobs":null,"finish_reason":null,"matched_stop":null}],"usage":null}

      data: {"id":"428d4b95cbf741d2898746c1feb6710c","object":"text_completion","created":1798381074,"model":"llm","choices":[{"index":0,"text":" mo","logprobs":null,"finish_reason":"length","matched_stop":null}],"usage":null}

      data: {"id":"73a12440575b4a1b82a800fe9090ebd3","object":"text_completion","created":1798381074,"model":"llm","choices":[{"index":1,"text":" pj","logprobs":null,"finish_reason":"length","matched_stop":null}],"usage":null}

      data: {"id":"70c682789db242babb0560bef88e5349","object":"text_completion","created":1798381074,"model":"llm","choices":[{"index":2,"text":" jm","logprobs":null,"finish_reason":"length","matched_stop":null}],"usage":null}

      data: {"id":"70c682789db242babb0560bef88e5349","object":"text_completion","created":1798381074,"model":"llm","choices":[],"usage":{"prompt_tokens":25,"total_tokens":34,"completion_tokens":9,"reasoning_tokens":0,"completion_tokens_details":{"reasoning_tokens":0}}}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  path: /v1/completions
  request: '{"model":"llm","prompt":["we go up to it as he is","so do we","it is up
    to us to go on as we do"],"max_tokens":3,"stream":true,"stream_options":{"include_usage":true}}'
  work:
    input: 25
    output: 9
    sequences: 3
- answer:
    body: '{"id":"38fe97e98df945cc9888f150e1474eef","object":"text_completion","created":1798381075,"model":"llm","choices":[{"index":0,"text":"
      yk al me gb ou ba yv yi xk rn ge il yz tv ks kr tu db sw kr","logprobs":null,"finish_reason":"length","matched_stop":null},{"index":1,"text":"
      yk al me gb ou ba yv yi xk rn nz eg ik me cs ld qs si zm zp","logprobs":null,"finish_reason":"length","matched_stop":null},{"index":2,"text":"
      tu ae gb ix ha my mu ha ck qj kq ck pq en go gq hd me ka sp","logprobs":null,"finish_reason":"length","matched_stop":null},{"index":3,"text":"
      it vb ob uc zi ld me za si qs uu jv ui ut oj za ys qm jv il","logprobs":null,"finish_reason":"length","matched_stop":null}],"usage":{"prompt_tokens":5,"total_tokens":85,"completion_tokens":80,"prompt_tokens_details":null,"reasoning_tokens":0,"completion_tokens_details":{"reasoning_tokens":0}},"metadata":{"weight_version":"default","weight_versions":[{"version":"default","start":0,"end":20}]}}'
    contentType: application/json
    status: 200
  path: /v1/completions
  request: '{"model":"llm","prompt":[[70,71,72],[73,74]],"max_tokens":20,"n":2}'
  work:
    input: 15
    output: 80
    sequences: 6
- answer:
    body: '{"id":"resp_e90b217c262e4369a701a8eb03ea9b88","object":"response","created_at":1798381075,"model":"llm","output":[{"id":"msg_46588e1f9a684d30b6172a3a73f38069","content":[{"annotations":[],"text":"
      ma ro zf by","type":"output_text","logprobs":null}],"role":"assistant","status":"completed","type":"message","phase":"final_answer"}],"status":"incomplete","usage":{"input_tokens":28,"input_tokens_details":{"cached_tokens":12,"cache_write_tokens":0},"output_tokens":4,"output_tokens_details":{"reasoning_tokens":0},"total_tokens":32},"parallel_tool_calls":true,"tool_choice":"auto","tools":[],"error":null,"incomplete_details":{"reason":"max_output_tokens"},"instructions":null,"max_output_tokens":4,"previous_response_id":null,"reasoning":{"effort":null,"summary":null},"store":true,"temperature":null,"text":{"format":{"type":"text"}},"top_p":null,"truncation":"disabled","user":null,"metadata":{}}'
    contentType: application/json
    status: 200
  path: /v1/responses
  request: '{"model":"llm","input":"we go up to it as he is","max_output_tokens":4}'
  work:
    input: 28
    output: 4
    sequences: 1
- answer:
    body: |+
      event: response.created
      data: {"type":"response.created","response":{"id":"resp_5a2b32afbcbd4b06916f2c808a14b52e","object":"response","created_at":1798381075,"model":"llm","output":[],"status":"in_progress","usage":null,"parallel_tool_calls":true,"tool_choice":"auto","tools":[],"error":null,"incomplete_details":null,"instructions":null,"max_output_tokens":4,"previous_response_id":null,"reasoning":{"effort":null,"summary":null},"store":true,"temperature":null,"text":null,"top_p":null,"truncation":"disabled","user":null,"metadata":{}},"sequence_number":0}

      event: response.in_progress
      data: {"type":"response.in_progress","response":{"id":"resp_5a2b32afbcbd4b06916f2c808a14b52e","object":"response","created_at":1798381075,"model":"llm","output":[],"status":"in_progress","usage":null,"parallel_tool_calls":true,"tool_choice":"auto","tools":[],"error":null,"incomplete_details":null,"instructions":null,"max_output_tokens":4,"previous_response_id":null,"reasoning":{"effort":null,"summary":null},"store":true,"temperature":null,"text":null,"top_p":null,"truncation":"disabled","user":null,"metadata":{}},"sequence_number":1}

      event: response.output_item.added
      data: {"item":{"id":"msg_b03f94ae96434fd3af08a718800f1cfa","content":[],"role":"assistant","status":"in_progress","type":"message","phase":"final_answer"},"output_index":0,"sequence_number":2,"type":"response.output_item.added"}

      event: response.content_part.added
      data: {"content_index":0,"item_id":"msg_b03f94ae96434fd3af08a718800f1cfa","output_index":0,"part":{"annotations":[],"text":"","type":"output_text","logprobs":null},"sequence_number":3,"type":"response.content_part.added"}

      event: response.output_text.delta
      data: {"content_index":0,"delta":" ma","item_id":"msg_b03f94ae96434fd3af08a718800f1cfa","logprobs":[],"output_index":0,"sequence_number":4,"type":"response.output_text.delta"}

      event: response.output_text.delta
      data: {"content_index":0,"delta":" ro","item_id":"msg_b03f94ae96434fd3af08a718800f1cfa","logprobs":[],"output_index":0,"sequence_number":5,"type":"response.output_text.delta"}

      event: response.output_text.delta
      data: {"content_index":0,"delta":" zf","item_id":"msg_b03f94ae96434fd3af08a718800f1cfa","logprobs":[],"output_index":0,"sequence_number":6,"type":"response.output_text.delta"}

      event: response.output_text.delta
      data: {"content_index":0,"delta":" by","item_id":"msg_b03f94ae96434fd3af08a718800f1cfa","logprobs":[],"output_index":0,"sequence_number":7,"type":"response.output_text.delta"}

      event: response.output_text.done
      data: {"content_index":0,"item_id":"msg_b03f94ae96434fd3af08a718800f1cfa","logprobs":[],"output_index":0,"sequence_number":8,"text":" ma ro zf by","type":"response.output_text.done"}

      event: response.content_part.done
      data: {"content_index":0,"item_id":"msg_b03f94ae96434fd3af08a718800f1cfa","output_index":0,"part":{"annotations":[],"text":" ma ro zf by","type":"output_text","logprobs":null},"sequence_number":9,"type":"response.content_part.done"}

      event: response.output_item.done
      data: {"item":{"id":"msg_b03f94ae96434fd3af08a718800f1cfa","content":[{"annotations":[],"text":" ma ro zf by","type":"output_text","logprobs":null}],"role":"assistant","status":"completed","type":"message","phase":"final_answer"},"output_index":0,"sequence_number":10,"type":"response.output_item.done"}

      event: response.incomplete
      data: {"type":"response.incomplete","response":{"id":"resp_5a2b32afbcbd4b06916f2c808a14b52e","object":"response","created_at":1798381075,"model":"llm","output":[{"id":"msg_b03f94ae96434fd3af08a718800f1cfa","content":[{"annotations":[],"text":" ma ro zf by","type":"output_text","logprobs":null}],"role":"assistant","status":"completed","type":"message","phase":"final_answer"}],"status":"incomplete","usage":{"input_tokens":28,"input_tokens_details":{"cached_tokens":27,"cache_write_tokens":0},"output_tokens":4,"output_tokens_details":{"reasoning_tokens":0},"total_tokens":32},"parallel_tool_calls":true,"tool_choice":"auto","tools":[],"error":null,"incomplete_details":{"reason":"max_output_tokens"},"instructions":null,"max_output_tokens":4,"previous_response_id":null,"reasoning":{"effort":null,"summary":null},"store":true,"temperature":null,"text":{"format":{"type":"text"}},"top_p":null,"truncation":"disabled","user":null,"metadata":{}},"sequence_number":11}

    contentType: text/event-stream; charset=utf-8
    status: 200
  path: /v1/responses
  request: '{"model":"llm","input":"we go up to it as he is","max_output_tokens":4,"stream":true}'
  work:
    input: 28
    output: 4
    sequences: 1
- answer:
    body: '{"id":"msg_3bed582e78db433499af6d095593e877","type":"message","role":"assistant","content":[{"type":"text","text":"
      id hq pr dj"}],"model":"llm","stop_reason":"max_tokens","usage":{"input_tokens":25,"output_tokens":4}}'
    contentType: application/json
    status: 200
  path: /v1/messages
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":4}'
  work:
    input: 25
    output: 4
    sequences: 1
- answer:
    body: |+
      event: message_start
      data: {"type":"message_start","message":{"id":"msg_72a62beb018243e28341e865bbe3912d","type":"message","role":"assistant","content":[],"model":"llm","usage":{"input_tokens":25,"output_tokens":0}}}

      event: content_block_start
      data: {"type":"content_block_start","index":0,"content_block":{"type":"text","text":""}}

      event: content_block_delta
      data: {"type":"content_block_delta","index":0,"delta":{"type":"text_delta","text":" id"}}

      event: content_block_delta
      data: {"type":"content_block_delta","index":0,"delta":{"type":"text_delta","text":" hq"}}

      event: content_block_delta
      data: {"type":"content_block_delta","index":0,"delta":{"type":"text_delta","text":" pr"}}

      event: content_block_delta
      data: {"type":"content_block_delta","index":0,"delta":{"type":"text_delta","text":" dj"}}

      event: content_block_stop
      data: {"type":"content_block_stop","index":0}

      event: message_delta
      data: {"type":"message_delta","delta":{"stop_reason":"max_tokens"},"usage":{"output_tokens":4}}

      event: message_stop
      data: {"type":"message_stop"}

    contentType: text/event-stream; charset=utf-8
    status: 200
  path: /v1/messages
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":4,"stream":true}'
  work:
    input: 25
    output: 4
    sequences: 1
- answer:
    body: '{"input_tokens":25}'
    contentType: application/json
    status: 200
  path: /v1/messages/count_tokens
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}]}'
  work:
    input: 0
    output: 0
    sequences: 0
- answer:
    body: |+
      data: {"id":"8d55c6c732d545e59f90b2bd863c5b23","object":"chat.completion.chunk","created":1798381076,"model":"llm","choices":[{"index":0,"delta":{"reasoning_content":null,"role":"assistant","content":""},"logprobs":null,"finish_reason":null,"matched_stop":null}]}

      data: {"id":"8d55c6c732d545e59f90b2bd863c5b23","object":"chat.completion.chunk","created":1798381076,"model":"llm","choices":[{"index":0,"delta":{"reasoning_content":null,"content":" id"},"logprobs":null,"finish_reason":null,"matched_stop":null}],"usage":{"prompt_tokens":25,"total_tokens":26,"completion_tokens":1,"prompt_tokens_details":null,"reasoning_tokens":0,"completion_tokens_details":{"reasoning_tokens":0}}}

      data: {"id":"8d55c6c732d545e59f90b2bd863c5b23","object":"chat.completion.chunk","created":1798381076,"model":"llm","choices":[{"index":0,"delta":{"reasoning_content":null,"content":" hq"},"logprobs":null,"finish_reason":null,"matched_stop":null}],"usage":{"prompt_tokens":25,"total_tokens":27,"completion_tokens":2,"prompt_tokens_details":null,"reasoning_tokens":0,"completion_tokens_details":{"reasoning_tokens":0}}}

      data: {"id":"8d55c6c732d545e59f90b2bd863c5b23","object":"chat.completion.chunk","created":1798381076,"model":"llm","choices":[{"index":0,"delta":{"reasoning_content":null},"logprobs":null,"finish_reason":"length","matched_stop":null}]}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  path: /v1/chat/completions
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":2,"stream":true,"stream_options":{"continuous_usage_stats":true}}'
  work:
    input: 25
    output: 2
    sequences: 1
- answer:
    body: |+
      data: {"id":"78e2a0af095f40fd90f654f913e733eb","object":"chat.completion.chunk","created":1798381077,"model":"llm","choices":[{"index":0,"delta":{"reasoning_content":null,"role":"assistant","content":""},"logprobs":null,"finish_reason":null,"matched_stop":null}]}

      data: {"id":"78e2a0af095f40fd90f654f913e733eb","object":"chat.completion.chunk","created":1798381077,"model":"llm","choices":[{"index":0,"delta":{"reasoning_content":null,"content":" id"},"logprobs":null,"finish_reason":null,"matched_stop":null}],"usage":{"prompt_tokens":25,"total_tokens":26,"completion_tokens":1,"prompt_tokens_details":null,"reasoning_tokens":0,"completion_tokens_details":{"reasoning_tokens":0}}}

      data: {"id":"78e2a0af095f40fd90f654f913e733eb","object":"chat.completion.chunk","created":1798381077,"model":"llm","choices":[{"index":0,"delta":{"reasoning_content":null,"content":" hq"},"logprobs":null,"finish_reason":null,"matched_stop":null}],"usage":{"prompt_tokens":25,"total_tokens":27,"completion_tokens":2,"prompt_tokens_details":null,"reasoning_tokens":0,"completion_tokens_details":{"reasoning_tokens":0}}}

      data: {"id":"78e2a0af095f40fd90f654f913e733eb","object":"chat.completion.chunk","created":1798381077,"model":"llm","choices":[{"index":0,"delta":{"reasoning_content":null},"logprobs":null,"finish_reason":"length","matched_stop":null}]}

      data: {"id":"78e2a0af095f40fd90f654f913e733eb","object":"chat.completion.chunk","created":1798381077,"model":"llm","choices":[],"usage":{"prompt_tokens":25,"total_tokens":27,"completion_tokens":2,"prompt_tokens_details":null,"reasoning_tokens":0,"completion_tokens_details":{"reasoning_tokens":0}}}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  path: /v1/chat/completions
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":2,"stream":true,"stream_options":{"continuous_usage_stats":true,"include_usage":true}}'
  work:
    input: 25
    output: 2
    sequences: 1
- answer:
    body: |+
      data: {"id":"bcd0f9df2ebe4bb9b1825151267d3b62","object":"text_completion","created":1798381077,"model":"llm","choices":[{"index":0,"text":" ki","logprobs":null,"finish_reason":null,"matched_stop":null}],"usage":{"prompt_tokens":9,"total_tokens":10,"completion_tokens":1,"prompt_tokens_details":null,"reasoning_tokens":0,"completion_tokens_details":{"reasoning_tokens":0}}}

      data: {"id":"bcd0f9df2ebe4bb9b1825151267d3b62","object":"text_completion","created":1798381077,"model":"llm","choices":[{"index":0,"text":" ya","logprobs":null,"finish_reason":"length","matched_stop":null}],"usage":{"prompt_tokens":9,"total_tokens":11,"completion_tokens":2,"prompt_tokens_details":null,"reasoning_tokens":0,"completion_tokens_details":{"reasoning_tokens":0}}}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  path: /v1/completions
  request: '{"model":"llm","prompt":"we go up to it as he is","max_tokens":2,"stream":true,"stream_options":{"continuous_usage_stats":true}}'
  work:
    input: 9
    output: 2
    sequences: 1
- answer:
    body: |+
      data: {"id":"7c7abe26ea60475fa18f3741a8ec1b1e","object":"text_completion","created":1798381077,"model":"llm","choices":[{"index":0,"text":" ki","logprobs":null,"finish_reason":null,"matched_stop":null}],"usage":{"prompt_tokens":9,"total_tokens":10,"completion_tokens":1,"prompt_tokens_details":null,"reasoning_tokens":0,"completion_tokens_details":{"reasoning_tokens":0}}}

      data: {"id":"7c7abe26ea60475fa18f3741a8ec1b1e","object":"text_completion","created":1798381077,"model":"llm","choices":[{"index":0,"text":" ya","logprobs":null,"finish_reason":"length","matched_stop":null}],"usage":{"prompt_tokens":9,"total_tokens":11,"completion_tokens":2,"prompt_tokens_details":null,"reasoning_tokens":0,"completion_tokens_details":{"reasoning_tokens":0}}}

      data: {"id":"7c7abe26ea60475fa18f3741a8ec1b1e","object":"text_completion","created":1798381077,"model":"llm","choices":[],"usage":{"prompt_tokens":9,"total_tokens":11,"completion_tokens":2,"reasoning_tokens":0,"completion_tokens_details":{"reasoning_tokens":0}}}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  path: /v1/completions
  request: '{"model":"llm","prompt":"we go up to it as he is","max_tokens":2,"stream":true,"stream_options":{"continuous_usage_stats":true,"include_usage":true}}'
  work:
    input: 9
    output: 2
    sequences: 1
- answer:
    body: '{"id":"c9be90d3ff634e4292d3102fd973641a","object":"chat.completion","created":1798381078,"model":"llm","choices":[{"index":0,"message":{"role":"assistant","content":"
      id hq pr dj","reasoning_content":null},"logprobs":null,"finish_reason":"length","matched_stop":null}],"usage":{"prompt_tokens":25,"total_tokens":29,"completion_tokens":4,"prompt_tokens_details":null,"reasoning_tokens":0,"completion_tokens_details":{"reasoning_tokens":0}},"metadata":{"weight_version":"default","weight_versions":[{"version":"default","start":0,"end":4}]}}'
    contentType: application/json
    status: 200
  path: /invocations
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"max_tokens":4}'
  work:
    input: 25
    output: 4
    sequences: 1
- answer:
    body: |+
      data: {"id":"181df50692724f2a8e9eb5fc96a0491d","object":"text_completion","created":1798381078,"model":"llm","choices":[{"index":0,"text":" ki","logprobs":null,"finish_reason":null,"matched_stop":null}],"usage":null}

      data: {"id":"42a38ae559064d4b9a8ce88f1050ac94","object":"text_completion","created":1798381078,"model":"llm","choices":[{"index":1,"text":" xv","logprobs":null,"finish_reason":null,"matched_stop":null}],"usage":null}

      data: {"id":"84d748a3682a4d629cfaa0b2f9319bbf","object":"text_completion","created":1798381078,"model":"llm","choices":[{"index":2,"text":" oe","logprobs":null,"finish_reason":null,"matched_stop":null}],"usage":null}

      data: {"id":"84d748a3682a4d629cfaa0b2f9319bbf","object":"text_completion","created":1798381078,"model":"llm","choices":[{"index":2,"text":" sf","logprobs":null,"finish_reason":null,"matched_stop":null}],"usage":null}

      data: {"id":"42a38ae559064d4b9a8ce88f1050ac94","object":"text_completion","created":1798381078,"model":"llm","choices":[{"index":1,"text":" ts","logprobs":null,"finish_reason":null,"matched_stop":null}],"usage":null}

      data: {"id":"181df50692724f2a8e9eb5fc96a0491d","object":"text_completion","created":1798381078,"model":"llm","choices":[{"index":0,"text":" ya","logprobs":null,"finish_reason":null,"matched_stop":null}],"usage":null}

      data: {"id":"42a38ae559064d4b9a8ce88f1050ac94","object":"text_completion","created":1798381078,"model":"llm","choices":[{"index":1,"text":" wi","logprobs":null,"finish_reason":"length","matched_stop":null}],"usage":null}

      data: {"id":"181df50692724f2a8e9eb5fc96a0491d","object":"text_completion","created":1798381078,"model":"llm","choices":[{"index":0,"text":" au","logprobs":null,"finish_reason":"length","matched_stop":null}],"usage":null}

      data: {"id":"84d748a3682a4d629cfaa0b2f9319bbf","object":"text_completion","created":1798381078,"model":"llm","choices":[{"index":2,"text":" vs","logprobs":null,"finish_reason":"length","matched_stop":null}],"usage":null}

      data: {"id":"84d748a3682a4d629cfaa0b2f9319bbf","object":"text_completion","created":1798381078,"model":"llm","choices":[],"usage":{"prompt_tokens":25,"total_tokens":34,"completion_tokens":9,"reasoning_tokens":0,"completion_tokens_details":{"reasoning_tokens":0}}}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  path: /invocations
  request: '{"model":"llm","prompt":["we go up to it as he is","so do we","it is up
    to us to go on as we do"],"max_tokens":3,"stream":true,"stream_options":{"include_usage":true}}'
  work:
    input: 25
    output: 9
    sequences: 3
- answer:
    body: '{"tokens":[86,68,452,817,790,509,300,468,508],"count":9,"max_model_len":32768}'
    contentType: application/json
    status: 200
  path: /tokenize
  request: '{"model":"llm","prompt":"we go up to it as he is"}'
  work:
    input: 0
    output: 0
    sequences: 0
- answer:
    body: '{"text":"gh"}'
    contentType: application/json
    status: 200
  path: /detokenize
  request: '{"model":"llm","tokens":[70,71]}'
  work:
    input: 0
    output: 0
    sequences: 0
- answer:
    body: '{"text":" ki mi mo gn","output_ids":[550,602,608,451],"meta_info":{"id":"aca0f88b01bc4afc81af85ea946f1339","finish_reason":{"type":"length","length":4,"ignored_stop":null},"prompt_tokens":9,"weight_version":"default","num_retractions":0,"storage_prefetch_wait":0.0,"storage_staging_wait":0.0,"forward_entry_time":1798381079.0370584,"prefill_finished_time":1798381079.06121,"queue_time":0.0010454360008225194,"reasoning_tokens":0,"completion_tokens":4,"cached_tokens":8,"weight_versions":[{"version":"default","start":0,"end":4}],"cached_tokens_details":{"device":8,"host":0},"dp_rank":null,"e2e_latency":0.08336073200007377,"request_received_ts":1798381079.0312355,"first_token_latency":0.0299743523428333,"api_server_dispatch_finish_ts":1798381079.0344772,"request_finished_ts":1798381079.1145964,"decode_throughput":56.1941082961809,"other_queue":0.0010454360008225194,"prefill_latency":0.02415156364440918,"response_sent_to_client_ts":1798381079.115172}}'
    contentType: application/json
    status: 200
  path: /generate
  request: '{"text":"we go up to it as he is","sampling_params":{"max_new_tokens":4}}'
  work:
    input: 9
    output: 4
    sequences: 1
- answer:
    body: |+
      data: {"text":" ki","output_ids":[550],"meta_info":{"id":"b2165d8218b24115b9388889a8cc271c","finish_reason":null,"prompt_tokens":9,"weight_version":"default","num_retractions":0,"storage_prefetch_wait":0.0,"storage_staging_wait":0.0,"forward_entry_time":1798381079.2651277,"prefill_finished_time":1798381079.2859657,"queue_time":0.0007691540004088893,"reasoning_tokens":0,"completion_tokens":1,"cached_tokens":8,"cached_tokens_details":{"device":8,"host":0},"dp_rank":null,"response_sent_to_client_ts":1798381079.2936325},"index":0}

      data: {"text":" oe","output_ids":[650],"meta_info":{"id":"966dab5b049948039b36c6db0adae04e","finish_reason":null,"prompt_tokens":12,"weight_version":"default","num_retractions":0,"storage_prefetch_wait":0.0,"storage_staging_wait":0.0,"forward_entry_time":1798381079.2964413,"prefill_finished_time":1798381079.3169484,"queue_time":0.0010066439999718568,"reasoning_tokens":0,"completion_tokens":1,"cached_tokens":11,"cached_tokens_details":{"device":11,"host":0},"dp_rank":null,"response_sent_to_client_ts":1798381079.3249059},"index":2}

      data: {"text":" xv","output_ids":[901],"meta_info":{"id":"30c966524dd04c18a6aba6318e8ee610","finish_reason":null,"prompt_tokens":4,"weight_version":"default","num_retractions":0,"storage_prefetch_wait":0.0,"storage_staging_wait":0.0,"forward_entry_time":1798381079.2964413,"prefill_finished_time":1798381079.316842,"queue_time":0.0013113289996908861,"reasoning_tokens":0,"completion_tokens":1,"cached_tokens":3,"cached_tokens_details":{"device":3,"host":0},"dp_rank":null,"response_sent_to_client_ts":1798381079.3248816},"index":1}

      data: {"text":" oe jk","output_ids":[650,526],"meta_info":{"id":"966dab5b049948039b36c6db0adae04e","finish_reason":{"type":"length","length":2,"ignored_stop":null},"prompt_tokens":12,"weight_version":"default","num_retractions":0,"storage_prefetch_wait":0.0,"storage_staging_wait":0.0,"forward_entry_time":1798381079.2964413,"prefill_finished_time":1798381079.3169484,"queue_time":0.0010066439999718568,"reasoning_tokens":0,"completion_tokens":2,"cached_tokens":11,"weight_versions":[{"version":"default","start":0,"end":2}],"cached_tokens_details":{"device":11,"host":0},"dp_rank":null,"e2e_latency":0.08914522800023406,"request_received_ts":1798381079.2617643,"first_token_latency":0.06250959499993769,"api_server_dispatch_finish_ts":1798381079.2649596,"response_sent_to_client_ts":1798381079.3249059,"request_finished_ts":1798381079.3509095,"decode_throughput":37.54369194037451,"other_queue":0.0010066439999718568,"prefill_latency":0.020507097244262695,"before_queue":0.033670384656034,"after_prefill":0.007325469099669135},"index":2}

      data: {"text":" ki ya","output_ids":[550,906],"meta_info":{"id":"b2165d8218b24115b9388889a8cc271c","finish_reason":{"type":"length","length":2,"ignored_stop":null},"prompt_tokens":9,"weight_version":"default","num_retractions":0,"storage_prefetch_wait":0.0,"storage_staging_wait":0.0,"forward_entry_time":1798381079.2651277,"prefill_finished_time":1798381079.2859657,"queue_time":0.0007691540004088893,"reasoning_tokens":0,"completion_tokens":2,"cached_tokens":8,"weight_versions":[{"version":"default","start":0,"end":2}],"cached_tokens_details":{"device":8,"host":0},"dp_rank":null,"e2e_latency":0.08851115000015852,"request_received_ts":1798381079.2617145,"first_token_latency":0.03120967599988944,"api_server_dispatch_finish_ts":1798381079.2632148,"response_sent_to_client_ts":1798381079.2936325,"request_finished_ts":1798381079.3502257,"decode_throughput":17.451558052333944,"other_queue":0.0007691540004088893,"prefill_latency":0.020838022232055664,"before_queue":0.0026440463780090795,"after_prefill":0.0069584533894158085},"index":0}

      data: {"text":" xv ts","output_ids":[901,794],"meta_info":{"id":"30c966524dd04c18a6aba6318e8ee610","finish_reason":{"type":"length","length":2,"ignored_stop":null},"prompt_tokens":4,"weight_version":"default","num_retractions":0,"storage_prefetch_wait":0.0,"storage_staging_wait":0.0,"forward_entry_time":1798381079.2964413,"prefill_finished_time":1798381079.316842,"queue_time":0.0013113289996908861,"reasoning_tokens":0,"completion_tokens":2,"cached_tokens":3,"weight_versions":[{"version":"default","start":0,"end":2}],"cached_tokens_details":{"device":3,"host":0},"dp_rank":null,"e2e_latency":0.08887293200041313,"request_received_ts":1798381079.2617452,"first_token_latency":0.062400732999776665,"api_server_dispatch_finish_ts":1798381079.2641172,"response_sent_to_client_ts":1798381079.3248816,"request_finished_ts":1798381079.3506184,"decode_throughput":37.77547909699369,"other_queue":0.0013113289996908861,"prefill_latency":0.0204007625579834,"before_queue":0.0333847731426431,"after_prefill":0.007303868299459282},"index":1}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  path: /generate
  request: '{"text":["we go up to it as he is","so do we","it is up to us to go on
    as we do"],"sampling_params":{"max_new_tokens":2},"stream":true}'
  work:
    input: 25
    output: 6
    sequences: 3
- answer:
    body: '[{"text":" yk al me gb","output_ids":[916,293,598,439],"meta_info":{"id":"98978a6a1c6243249b45c6eef28e3821","finish_reason":{"type":"length","length":4,"ignored_stop":null},"prompt_tokens":3,"weight_version":"default","num_retractions":0,"storage_prefetch_wait":0.0,"storage_staging_wait":0.0,"forward_entry_time":1798381079.5977829,"prefill_finished_time":1798381079.6231434,"queue_time":0.0010038059999715188,"reasoning_tokens":0,"completion_tokens":4,"cached_tokens":2,"weight_versions":[{"version":"default","start":0,"end":4}],"cached_tokens_details":{"device":2,"host":0},"dp_rank":null,"e2e_latency":0.12019990399949165,"request_received_ts":1798381079.592914,"first_token_latency":0.030229445798795496,"api_server_dispatch_finish_ts":1798381079.5955856,"request_finished_ts":1798381079.7131138,"decode_throughput":33.34427833309387,"other_queue":0.0010038059999715188,"prefill_latency":0.025360584259033203,"before_queue":0.003864939803861489,"after_prefill":1.1573592928471044e-7,"response_sent_to_client_ts":1798381079.7152815}},{"text":"
      yk al me gb","output_ids":[916,293,598,439],"meta_info":{"id":"65eaad8ea0b74ad48c6b9e8f713f2a83","finish_reason":{"type":"length","length":4,"ignored_stop":null},"prompt_tokens":3,"weight_version":"default","num_retractions":0,"storage_prefetch_wait":0.0,"storage_staging_wait":0.0,"forward_entry_time":1798381079.6298027,"prefill_finished_time":1798381079.6525307,"queue_time":0.002596923999590217,"reasoning_tokens":0,"completion_tokens":4,"cached_tokens":2,"weight_versions":[{"version":"default","start":0,"end":4}],"cached_tokens_details":{"device":2,"host":0},"dp_rank":null,"e2e_latency":0.12048933100049908,"request_received_ts":1798381079.5929534,"first_token_latency":0.05957734144067217,"api_server_dispatch_finish_ts":1798381079.5961466,"request_finished_ts":1798381079.7134426,"decode_throughput":49.2513874801847,"other_queue":0.002596923999590217,"prefill_latency":0.02272796630859375,"before_queue":0.03425233633060998,"after_prefill":1.1480187822598964e-7,"response_sent_to_client_ts":1798381079.7153075}},{"text":"
      it vb ob uc","output_ids":[509,829,647,804],"meta_info":{"id":"da91695671dc4398a4d5bf257bd113c1","finish_reason":{"type":"length","length":4,"ignored_stop":null},"prompt_tokens":2,"weight_version":"default","num_retractions":0,"storage_prefetch_wait":0.0,"storage_staging_wait":0.0,"forward_entry_time":1798381079.6298027,"prefill_finished_time":1798381079.6526568,"queue_time":0.0020749609993799822,"reasoning_tokens":0,"completion_tokens":4,"cached_tokens":1,"weight_versions":[{"version":"default","start":0,"end":4}],"cached_tokens_details":{"device":1,"host":0},"dp_rank":null,"e2e_latency":0.12165007000021433,"request_received_ts":1798381079.5929964,"first_token_latency":0.05966050786901178,"api_server_dispatch_finish_ts":1798381079.5964303,"request_finished_ts":1798381079.7146463,"decode_throughput":48.395244245320214,"other_queue":0.0020749609993799822,"prefill_latency":0.022854089736938477,"before_queue":0.03473138398658193,"after_prefill":7.314611139008775e-8,"response_sent_to_client_ts":1798381079.715319}},{"text":"
      it vb ob uc","output_ids":[509,829,647,804],"meta_info":{"id":"3c02434e4b2c44119672d09eaad320f8","finish_reason":{"type":"length","length":4,"ignored_stop":null},"prompt_tokens":2,"weight_version":"default","num_retractions":0,"storage_prefetch_wait":0.0,"storage_staging_wait":0.0,"forward_entry_time":1798381079.6298027,"prefill_finished_time":1798381079.6527221,"queue_time":0.0016969009993772488,"reasoning_tokens":0,"completion_tokens":4,"cached_tokens":1,"weight_versions":[{"version":"default","start":0,"end":4}],"cached_tokens_details":{"device":1,"host":0},"dp_rank":null,"e2e_latency":0.12184076799985633,"request_received_ts":1798381079.5930297,"first_token_latency":0.05969250155976624,"api_server_dispatch_finish_ts":1798381079.59664,"request_finished_ts":1798381079.7148705,"decode_throughput":48.27166020619338,"other_queue":0.0016969009993772488,"prefill_latency":0.022919416427612305,"before_queue":0.035076065385510447,"after_prefill":1.187472662422806e-7,"response_sent_to_client_ts":1798381079.7153277}}]'
    contentType: application/json
    status: 200
  path: /generate
  request: '{"input_ids":[[70,71,72],[73,74]],"sampling_params":{"max_new_tokens":4,"n":2}}'
  work:
    input: 15
    output: 16
    sequences: 6
- answer:
    body: '{"predictions":[{"text":" ki mi mo gn","output_ids":[550,602,608,451],"meta_info":{"id":"3894a68f3d314f7dbc47a008686b4662","finish_reason":{"type":"length","length":4,"ignored_stop":null},"prompt_tokens":9,"weight_version":"default","num_retractions":0,"storage_prefetch_wait":0.0,"storage_staging_wait":0.0,"forward_entry_time":1798381079.9256778,"prefill_finished_time":1798381079.948775,"queue_time":0.0033783280005081906,"reasoning_tokens":0,"completion_tokens":4,"cached_tokens":8,"weight_versions":[{"version":"default","start":0,"end":4}],"cached_tokens_details":{"device":8,"host":0},"dp_rank":null,"e2e_latency":0.10864907399991353,"request_received_ts":1798381079.9185429,"first_token_latency":0.030232197298573737,"api_server_dispatch_finish_ts":1798381079.9190679,"request_finished_ts":1798381080.0271919,"decode_throughput":38.25707075054602,"other_queue":0.0033783280005081906,"prefill_latency":0.02309727668762207,"before_queue":0.0037565863976851688,"after_prefill":6.212758307810873e-9,"response_sent_to_client_ts":1798381080.028351}},{"text":"
      ki ya ts ci","output_ids":[550,906,794,342],"meta_info":{"id":"fe9fe58f230a416b9f199aec8d78f592","finish_reason":{"type":"length","length":4,"ignored_stop":null},"prompt_tokens":9,"weight_version":"default","num_retractions":0,"storage_prefetch_wait":0.0,"storage_staging_wait":0.0,"forward_entry_time":1798381079.9256778,"prefill_finished_time":1798381079.9489076,"queue_time":0.0015040190000945586,"reasoning_tokens":0,"completion_tokens":4,"cached_tokens":8,"weight_versions":[{"version":"default","start":0,"end":4}],"cached_tokens_details":{"device":8,"host":0},"dp_rank":null,"e2e_latency":0.10895227400033036,"request_received_ts":1798381079.918605,"first_token_latency":0.03030256102920248,"api_server_dispatch_finish_ts":1798381079.9192839,"request_finished_ts":1798381080.0275574,"decode_throughput":38.14381371107219,"other_queue":0.0015040190000945586,"prefill_latency":0.02322983741760254,"before_queue":0.005568668148953293,"after_prefill":3.6462552088778466e-8,"response_sent_to_client_ts":1798381080.0283773}},{"text":"
      ss om om om","output_ids":[768,658,658,658],"meta_info":{"id":"a204fb1cd9de44ecae070bf3462edbc0","finish_reason":{"type":"length","length":4,"ignored_stop":null},"prompt_tokens":4,"weight_version":"default","num_retractions":0,"storage_prefetch_wait":0.0,"storage_staging_wait":0.0,"forward_entry_time":1798381079.9559715,"prefill_finished_time":1798381079.9754918,"queue_time":0.00214687999960006,"reasoning_tokens":0,"completion_tokens":4,"cached_tokens":3,"weight_versions":[{"version":"default","start":0,"end":4}],"cached_tokens_details":{"device":3,"host":0},"dp_rank":null,"e2e_latency":0.10910578299990448,"request_received_ts":1798381079.918677,"first_token_latency":0.05681460643609171,"api_server_dispatch_finish_ts":1798381079.9232903,"request_finished_ts":1798381080.027783,"decode_throughput":57.37105563763696,"other_queue":0.00214687999960006,"prefill_latency":0.019520282745361328,"response_sent_to_client_ts":1798381080.0283914}},{"text":"
      ss om om om","output_ids":[768,658,658,658],"meta_info":{"id":"ef58f639ecec40879f8335b363de5e4b","finish_reason":{"type":"length","length":4,"ignored_stop":null},"prompt_tokens":4,"weight_version":"default","num_retractions":0,"storage_prefetch_wait":0.0,"storage_staging_wait":0.0,"forward_entry_time":1798381079.9559715,"prefill_finished_time":1798381079.9756086,"queue_time":0.0017168819995276863,"reasoning_tokens":0,"completion_tokens":4,"cached_tokens":3,"weight_versions":[{"version":"default","start":0,"end":4}],"cached_tokens_details":{"device":3,"host":0},"dp_rank":null,"e2e_latency":0.1092514880001545,"request_received_ts":1798381079.918726,"first_token_latency":0.05688266153993027,"api_server_dispatch_finish_ts":1798381079.923637,"request_finished_ts":1798381080.0279775,"decode_throughput":57.28598868409997,"other_queue":0.0017168819995276863,"prefill_latency":0.019637107849121094,"before_queue":0.035528630009139306,"after_prefill":4.16821421822533e-8,"response_sent_to_client_ts":1798381080.0284038}}]}'
    contentType: application/json
    status: 200
  path: /vertex_generate
  request: '{"instances":[{"text":"we go up to it as he is"},{"text":"is it so"}],"parameters":{"sampling_params":{"max_new_tokens":4,"n":2}}}'
  work:
    input: 39
    output: 16
    sequences: 6
- answer:
    body: |+
      data: {"text":" ss","output_ids":[768],"meta_info":{"id":"d908af4e607b42e4be2e6de0d312d5df","finish_reason":null,"prompt_tokens":4,"weight_version":"default","num_retractions":0,"storage_prefetch_wait":0.0,"storage_staging_wait":0.0,"forward_entry_time":1798381080.1710987,"prefill_finished_time":1798381080.1815088,"queue_time":0.0009831339993979782,"reasoning_tokens":0,"completion_tokens":1,"cached_tokens":3,"cached_tokens_details":{"device":3,"host":0},"dp_rank":null,"response_sent_to_client_ts":1798381080.1883485},"index":1}

      data: {"text":" ki","output_ids":[550],"meta_info":{"id":"db0c7ca5e8d84964ac1279ba869c622e","finish_reason":null,"prompt_tokens":9,"weight_version":"default","num_retractions":0,"storage_prefetch_wait":0.0,"storage_staging_wait":0.0,"forward_entry_time":1798381080.1710987,"prefill_finished_time":1798381080.1814072,"queue_time":0.0014756589998796699,"reasoning_tokens":0,"completion_tokens":1,"cached_tokens":8,"cached_tokens_details":{"device":8,"host":0},"dp_rank":null,"response_sent_to_client_ts":1798381080.1883292},"index":0}

      data: {"text":" ss ha","output_ids":[768,464],"meta_info":{"id":"d908af4e607b42e4be2e6de0d312d5df","finish_reason":{"type":"length","length":2,"ignored_stop":null},"prompt_tokens":4,"weight_version":"default","num_retractions":0,"storage_prefetch_wait":0.0,"storage_staging_wait":0.0,"forward_entry_time":1798381080.1710987,"prefill_finished_time":1798381080.1815088,"queue_time":0.0009831339993979782,"reasoning_tokens":0,"completion_tokens":2,"cached_tokens":3,"weight_versions":[{"version":"default","start":0,"end":2}],"cached_tokens_details":{"device":3,"host":0},"dp_rank":null,"e2e_latency":0.033957573999941815,"request_received_ts":1798381080.166194,"first_token_latency":0.021666084000571573,"api_server_dispatch_finish_ts":1798381080.167913,"response_sent_to_client_ts":1798381080.1883485,"request_finished_ts":1798381080.2001517,"decode_throughput":81.35710154352607,"other_queue":0.0009831339993979782,"prefill_latency":0.010410070419311523,"before_queue":0.0039216130098793656,"after_prefill":0.0063512665719827055},"index":1}

      data: {"text":" ki ya","output_ids":[550,906],"meta_info":{"id":"db0c7ca5e8d84964ac1279ba869c622e","finish_reason":{"type":"length","length":2,"ignored_stop":null},"prompt_tokens":9,"weight_version":"default","num_retractions":0,"storage_prefetch_wait":0.0,"storage_staging_wait":0.0,"forward_entry_time":1798381080.1710987,"prefill_finished_time":1798381080.1814072,"queue_time":0.0014756589998796699,"reasoning_tokens":0,"completion_tokens":2,"cached_tokens":8,"weight_versions":[{"version":"default","start":0,"end":2}],"cached_tokens_details":{"device":8,"host":0},"dp_rank":null,"e2e_latency":0.033739624000190815,"request_received_ts":1798381080.1661758,"first_token_latency":0.021564166000644036,"api_server_dispatch_finish_ts":1798381080.1671205,"response_sent_to_client_ts":1798381080.1883292,"request_finished_ts":1798381080.1999154,"decode_throughput":82.13243395338591,"other_queue":0.0014756589998796699,"prefill_latency":0.010308504104614258,"before_queue":0.0034472078214093926,"after_prefill":0.006332795074740716},"index":0}

      data: [DONE]

    contentType: text/event-stream; charset=utf-8
    status: 200
  path: /vertex_generate
  request: '{"instances":[{"text":"we go up to it as he is"},{"text":"is it so"}],"parameters":{"sampling_params":{"max_new_tokens":2},"stream":true}}'
  work:
    input: 13
    output: 4
    sequences: 2
- answer:
    body: '{"model":"llm","created_at":"2026-12-27T14:18:00.324Z","message":{"role":"assistant","content":"
      id op qp oe","images":null},"done":true,"done_reason":"stop","total_duration":38187820,"load_duration":null,"prompt_eval_count":25,"prompt_eval_duration":null,"eval_count":4,"eval_duration":null}'
    contentType: application/json
    status: 200
  path: /api/chat
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"options":{"num_predict":4},"stream":false}'
  work:
    input: 25
    output: 4
    sequences: 1
- answer:
    body: '{"model":"llm","created_at":"2026-12-27T14:18:00.430Z","response":" ki
      ya cg od","done":true,"done_reason":"stop","context":null,"total_duration":38713210,"load_duration":null,"prompt_eval_count":9,"prompt_eval_duration":null,"eval_count":4,"eval_duration":null}'
    contentType: application/json
    status: 200
  path: /api/generate
  request: '{"model":"llm","prompt":"we go up to it as he is","options":{"num_predict":4},"stream":false}'
  work:
    input: 9
    output: 4
    sequences: 1
- answer:
    body: |
      {"model":"llm","created_at":"2026-12-27T14:18:00.524Z","message":{"role":"assistant","content":" id","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.532Z","message":{"role":"assistant","content":" hq","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.539Z","message":{"role":"assistant","content":" pr","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.549Z","message":{"role":"assistant","content":" dj","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.559Z","message":{"role":"assistant","content":" ki","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.570Z","message":{"role":"assistant","content":" si","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.585Z","message":{"role":"assistant","content":" ht","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.594Z","message":{"role":"assistant","content":" op","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.613Z","message":{"role":"assistant","content":" xc","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.622Z","message":{"role":"assistant","content":" ss","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.636Z","message":{"role":"assistant","content":" yx","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.646Z","message":{"role":"assistant","content":" qc","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.657Z","message":{"role":"assistant","content":" li","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.667Z","message":{"role":"assistant","content":" tk","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.674Z","message":{"role":"assistant","content":" wa","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.686Z","message":{"role":"assistant","content":" de","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.698Z","message":{"role":"assistant","content":" ww","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.703Z","message":{"role":"assistant","content":" ao","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.714Z","message":{"role":"assistant","content":" wo","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.728Z","message":{"role":"assistant","content":" ly","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.737Z","message":{"role":"assistant","content":" aq","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.749Z","message":{"role":"assistant","content":" gq","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.764Z","message":{"role":"assistant","content":" gn","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.776Z","message":{"role":"assistant","content":" oz","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.788Z","message":{"role":"assistant","content":" jd","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.796Z","message":{"role":"assistant","content":" ui","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.812Z","message":{"role":"assistant","content":" zz","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.818Z","message":{"role":"assistant","content":" ue","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.833Z","message":{"role":"assistant","content":" pt","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.851Z","message":{"role":"assistant","content":" eq","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.861Z","message":{"role":"assistant","content":" ft","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.873Z","message":{"role":"assistant","content":" tm","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.885Z","message":{"role":"assistant","content":" us","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.898Z","message":{"role":"assistant","content":" cm","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.909Z","message":{"role":"assistant","content":" qh","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.920Z","message":{"role":"assistant","content":" jx","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.945Z","message":{"role":"assistant","content":" tu","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.968Z","message":{"role":"assistant","content":" zj","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:00.991Z","message":{"role":"assistant","content":" vq","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.025Z","message":{"role":"assistant","content":" pe","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.049Z","message":{"role":"assistant","content":" ya","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.082Z","message":{"role":"assistant","content":" mq","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.114Z","message":{"role":"assistant","content":" qb","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.144Z","message":{"role":"assistant","content":" yv","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.167Z","message":{"role":"assistant","content":" dq","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.198Z","message":{"role":"assistant","content":" iy","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.220Z","message":{"role":"assistant","content":" cp","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.236Z","message":{"role":"assistant","content":" az","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.256Z","message":{"role":"assistant","content":" co","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.281Z","message":{"role":"assistant","content":" hu","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.307Z","message":{"role":"assistant","content":" rq","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.312Z","message":{"role":"assistant","content":" cj","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.339Z","message":{"role":"assistant","content":" ze","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.348Z","message":{"role":"assistant","content":" uk","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.357Z","message":{"role":"assistant","content":" jk","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.381Z","message":{"role":"assistant","content":" ut","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.381Z","message":{"role":"assistant","content":" uc","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.400Z","message":{"role":"assistant","content":" kg","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.406Z","message":{"role":"assistant","content":" ec","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.420Z","message":{"role":"assistant","content":" cs","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.434Z","message":{"role":"assistant","content":" jl","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.446Z","message":{"role":"assistant","content":" ul","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.458Z","message":{"role":"assistant","content":" yz","images":null},"done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.466Z","message":{"role":"assistant","content":"","images":null},"done":true,"done_reason":"stop"}
    contentType: application/x-ndjson
    status: 200
  path: /api/chat
  request: '{"model":"llm","messages":[{"role":"user","content":"we go up to it"}],"options":{"num_predict":64}}'
  work:
    input: 25
    output: 64
    sequences: 1
- answer:
    body: |
      {"model":"llm","created_at":"2026-12-27T14:18:01.560Z","response":" ki","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.573Z","response":" ya","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.604Z","response":" au","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.609Z","response":" so","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.638Z","response":" eq","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.664Z","response":" lq","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.698Z","response":" nd","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.723Z","response":" yt","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.757Z","response":" ix","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.783Z","response":" az","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.803Z","response":" me","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.826Z","response":" oj","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.854Z","response":" lm","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.881Z","response":" de","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.915Z","response":" xt","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.941Z","response":" ev","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:01.974Z","response":" ef","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.006Z","response":" qs","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.020Z","response":" za","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.040Z","response":" oy","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.065Z","response":" lb","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.077Z","response":" ly","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.108Z","response":" hk","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.134Z","response":" sf","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.150Z","response":" fc","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.188Z","response":" sg","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.218Z","response":" yx","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.242Z","response":" dz","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.269Z","response":" xg","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.294Z","response":" nw","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.307Z","response":" co","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.334Z","response":" qs","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.353Z","response":" gd","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.374Z","response":" mt","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.391Z","response":" yh","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.430Z","response":" hl","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.448Z","response":" pd","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.473Z","response":" cs","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.498Z","response":" ku","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.522Z","response":" tj","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.539Z","response":" rs","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.584Z","response":" ib","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.615Z","response":" sf","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.636Z","response":" nw","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.677Z","response":" uf","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.703Z","response":" zz","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.738Z","response":" jx","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.758Z","response":" au","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.783Z","response":" hd","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.793Z","response":" so","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.822Z","response":" ha","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.849Z","response":" pq","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.876Z","response":" ad","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.893Z","response":" kt","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.921Z","response":" fx","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.942Z","response":" we","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.963Z","response":" sk","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.982Z","response":" si","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:02.998Z","response":" nk","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:03.031Z","response":" pq","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:03.064Z","response":" cq","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:03.081Z","response":" so","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:03.109Z","response":" ad","done":false,"done_reason":null}
      {"model":"llm","created_at":"2026-12-27T14:18:03.131Z","response":"","done":true,"done_reason":"stop"}
    contentType: application/x-ndjson
    status: 200
  path: /api/generate
  request: '{"model":"llm","prompt":"we go up to it as he is","options":{"num_predict":64}}'
  work:
    input: 9
    output: 64
    sequences: 1
- answer:
    body: '{"scores":[[7.944478904646151e-19,7.944478904646151e-19],[1.7649080174278942e-14,1.7649080174278942e-14],[2.3722417542217903e-13,2.3722417542217903e-13]],"pooled_hidden_states":null,"token_logprobs":null,"model":"llm","usage":{"prompt_tokens":37,"total_tokens":37,"completion_tokens":0,"prompt_tokens_details":null,"reasoning_tokens":0,"completion_tokens_details":null},"object":"scoring"}'
    contentType: application/json
    status: 200
  path: /v1/score
  request: '{"model":"llm","query":"is it so","items":["we go up to it as he is","so
    do we","it is up to us to go on as we do"],"label_token_ids":[70,71]}'
  work:
    input: 37
    output: 0
    sequences: 3
- answer:
    body: '{"object":"decisions","model":"llm","prompt_format_version":1,"answers":{"a":{"type":"score","probabilities":{"0":0.5,"1":0.5},"label_mass":2.5018236733543125e-12,"score":0.5},"b":{"type":"score","probabilities":{"0":0.5,"1":0.5},"label_mass":2.5018236733543125e-12,"score":0.5}},"usage":{"prompt_tokens":156,"total_tokens":156,"completion_tokens":0,"reasoning_tokens":0}}'
    contentType: application/json
    status: 200
  path: /v1/decisions
  request: '{"model":"llm","input":"we go up to it as he is","questions":[{"id":"a","type":"score","question":"is
    it so","levels":["no","so"]},{"id":"b","type":"score","question":"is it so","levels":["no","so"]}]}'
  work:
    input: 156
    output: 0
    sequences: 2
- answer:
    body: '{"model":"llm","answers":{"a":{"type":"choice","choice":"no","confidence":0.0,"probabilities":{"no":0.5,"so":0.5},"x_label_mass":3.745752515043399e-12},"b":{"type":"choice","choice":"no","confidence":0.0,"probabilities":{"no":0.5,"so":0.5},"x_label_mass":3.745752515043399e-12}},"usage":{"input_tokens":158,"output_tokens":0}}'
    contentType: application/json
    status: 200
  path: /v1/systemone
  request: '{"model":"llm","state":"we go up to it as he is","questions":{"a":{"type":"choice","instructions":"is
    it so","criteria":{"no":null,"so":null}},"b":{"type":"choice","instructions":"is
    it so","criteria":{"no":null,"so":null}}}}'
  work:
    input: 158
    output: 0
    sequences: 2
- answer:
    body: '{"license":"","modelfile":"FROM llm\nPARAMETER num_ctx 32768\n","parameters":"num_ctx
      32768","template":"","modified_at":"2026-12-27T14:18:04.268Z","details":{"parent_model":"","format":"sglang","family":"llm","families":["llm"],"parameter_size":"unknown","quantization_level":""},"model_info":{"general.architecture":"llm","general.name":"llm","general.parameter_count":0,"llm.context_length":32768,"llm.block_count":0,"llm.embedding_length":0,"llm.attention.head_count":0},"capabilities":["completion"]}'
    contentType: application/json
    status: 200
  path: /api/show
  request: '{"model":"llm"}'
  work:
    input: 0
    output: 0
    sequences: 0
- answer:
    body: '{"normal_text":"we go up to it as he is","calls":[]}'
    contentType: application/json
    status: 200
  path: /parse_function_call
  request: '{"text":"we go up to it as he is","tool_call_parser":"qwen","tools":[]}'
  work:
    input: 0
    output: 0
    sequences: 0
- answer:
    body: '{"reasoning_text":"","text":"we go up to it as he is"}'
    contentType: application/json
    status: 200
  path: /separate_reasoning
  request: '{"text":"we go up to it as he is","reasoning_parser":"qwen3"}'
  work:
    input: 0
    output: 0
    sequences: 0
- answer:
    body: '"a"'
    contentType: application/json
    status: 200
  path: /open_session
  request: '{"capacity_of_str_len":100,"session_id":"a"}'
  work:
    input: 0
    output: 0
    sequences: 0
- answer:
    status: 200
  path: /close_session
  request: '{"session_id":"a"}'
  work:
    input: 0
    output: 0
    sequences: 0
