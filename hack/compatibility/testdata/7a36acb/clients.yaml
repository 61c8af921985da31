credentials:
- answer: '^200 '
  text: sk-8ce4ea0cd845ffa7573eadf9518c13d6e5b519a28fab8458
  what: a key without an end
- answer: '^200 '
  text: sk-a62be5175460a09f3ee7acc0e91cb16e6ddd62fd2bd0808d
  what: a key that expires later
- answer: ^401 .*"expired_api_key"
  text: sk-66c8e9b638ec3656884e67180755d319658d4ea3ccbe044c
  what: a key that has expired
- answer: '^200 '
  text: sk-c9a4f5bd8e4bb1997da16ece56b5b46540f841cd3852244f
  what: a key during its overlap
- answer: '^200 '
  text: sk-2e73f0d1938b6b524e9688c0c62854098a1154f09f8cdafe
  what: the successor of that key
- answer: ^401 .*"invalid_api_key"
  text: sk-292abe5bbc56ab804c562793c92748d86cc928401a0e6d81
  what: a revoked key
- answer: ^429 .*"insufficient_quota"
  text: sk-de6b1aaaa02810348de060fe11dd97b5e15c92a11195d940
  what: a key that has spent the budget of a day
- answer: ^429 .*"insufficient_quota"
  text: sk-0825998c6e9cae2d759aee0e7a3c60a3c6057fb54678e42d
  what: a key that has spent the budget of a month
- answer: '^200 '
  text: eyJhbGciOiJFUzI1NiIsImtpZCI6Il9zZmp5X2l1X0lOaVVzc3NnX3k1TllXZ2NHVkV5YXI2a2xJWklRUUpxQkkifQ.eyJhdWQiOlsibGxtIl0sImV4cCI6NDk1MjIzMjA2MywiaWF0IjoxNzk4NjMyMDYzLCJpc3MiOiJodHRwczovLzEyNy4wLjk5LjE6MjgwMDEiLCJqdGkiOiI3MTViNzJjNC0yNWEwLTQwNGUtOThhMy1kNTZhODA5ZjQwMmEiLCJrdWJlcm5ldGVzLmlvIjp7Im5hbWVzcGFjZSI6ImRlZmF1bHQiLCJzZXJ2aWNlYWNjb3VudCI6eyJuYW1lIjoiYmF0Y2giLCJ1aWQiOiI5YmZiMTJlMy03ZTM1LTRmNzctYTQ5My1jNjU3ZGE2YWUxNzQifX0sIm5iZiI6MTc5ODYzMjA2Mywic3ViIjoic3lzdGVtOnNlcnZpY2VhY2NvdW50OmRlZmF1bHQ6YmF0Y2gifQ.ch6VVJDNC_F0nDZyyhoz5bI14D5Aq7CkaVdlP7A8J46TUeEs47JCHTAwjA3tCIjyroaHY7i1vNfwk4j5Awmqwg
  what: the token of a client
- answer: ^401 .*"invalid_token"
  text: eyJhbGciOiJFUzI1NiIsImtpZCI6Il9zZmp5X2l1X0lOaVVzc3NnX3k1TllXZ2NHVkV5YXI2a2xJWklRUUpxQkkifQ.eyJhdWQiOlsibGxtIl0sImV4cCI6NDk1MjIzMjA2MywiaWF0IjoxNzk4NjMyMDYzLCJpc3MiOiJodHRwczovLzEyNy4wLjk5LjE6MjgwMDEiLCJqdGkiOiI4ZDgwNzFiNi0yOGQ0LTQyYmQtOThkMC1lMmY1Y2M5ZmM2NjkiLCJrdWJlcm5ldGVzLmlvIjp7Im5hbWVzcGFjZSI6ImRlZmF1bHQiLCJzZXJ2aWNlYWNjb3VudCI6eyJuYW1lIjoib3RoZXIiLCJ1aWQiOiI3MzRlYjBlYS01ZTNhLTQyOGUtOTdhOS0xMWVjNDNiODgzODMifX0sIm5iZiI6MTc5ODYzMjA2Mywic3ViIjoic3lzdGVtOnNlcnZpY2VhY2NvdW50OmRlZmF1bHQ6b3RoZXIifQ.CZid_-zIjYQ0OvdCR00I8IlrQ8jp-4VPJ3eV8qaIn76cqYA_DjMm3zXSSgxLwK96WrCkXEvQh2sZ9aqBcxaPBg
  what: a token of no client
usage:
  day: "2026-12-30"
  hashes:
    gangway:usage:{default/llm:2026-12-30}:
      '#STLBJR3UWSCT7XIM': "2"
      default/clients batch: |2

        default/priced 1 0 0 1000000 1 1000000
      default/clients daily: |2

        default/priced 1 0 0 1000000 1 1000000
      default/clients expiring: |2

        default/priced 1 0 0 1000000 1 1000000
      default/clients lasting: |2

        default/priced 2 0 0 2000000 2 2000000
      default/clients monthly: |2

        default/priced 1 0 0 1000000 1 1000000
      default/clients rotated: |2

        default/priced 2 0 0 2000000 2 2000000
    gangway:usage:{default/llm:2026-12-30}:STLBJR3UWSCT7XIM:
      default/priced default/clients batch: 1 0 0 1000000 1 1000000
      default/priced default/clients daily: 1 0 0 1000000 1 1000000
      default/priced default/clients expiring: 1 0 0 1000000 1 1000000
      default/priced default/clients lasting: 2 0 0 2000000 2 2000000
      default/priced default/clients monthly: 1 0 0 1000000 1 1000000
      default/priced default/clients rotated: 2 0 0 2000000 2 2000000
    gangway:usage:spent:{default/clients:2026-12-30}:
      '#UQA6RXQZ2ZVBPJXF': "2"
      default/clients batch: |2

         1 0 0 1000000 1 1000000
      default/clients daily: |2

         1 0 0 1000000 1 1000000
      default/clients expiring: |2

         1 0 0 1000000 1 1000000
      default/clients lasting: |2

         2 0 0 2000000 2 2000000
      default/clients monthly: |2

         1 0 0 1000000 1 1000000
      default/clients rotated: |2

         2 0 0 2000000 2 2000000
    gangway:usage:spent:{default/clients:2026-12-30}:UQA6RXQZ2ZVBPJXF:
      ' default/clients batch': 1 0 0 1000000 1 1000000
      ' default/clients daily': 1 0 0 1000000 1 1000000
      ' default/clients expiring': 1 0 0 1000000 1 1000000
      ' default/clients lasting': 2 0 0 2000000 2 2000000
      ' default/clients monthly': 1 0 0 1000000 1 1000000
      ' default/clients rotated': 2 0 0 2000000 2 2000000
    gangway:usage:spent:{default/clients:2026-12}:
      '#G6PF7ULRQJFGAMM4': "2"
      default/clients batch: |2

         1 0 0 1000000 1 1000000
      default/clients daily: |2

         1 0 0 1000000 1 1000000
      default/clients expiring: |2

         1 0 0 1000000 1 1000000
      default/clients lasting: |2

         2 0 0 2000000 2 2000000
      default/clients monthly: |2

         1 0 0 1000000 1 1000000
      default/clients rotated: |2

         2 0 0 2000000 2 2000000
    gangway:usage:spent:{default/clients:2026-12}:G6PF7ULRQJFGAMM4:
      ' default/clients batch': 1 0 0 1000000 1 1000000
      ' default/clients daily': 1 0 0 1000000 1 1000000
      ' default/clients expiring': 1 0 0 1000000 1 1000000
      ' default/clients lasting': 2 0 0 2000000 2 2000000
      ' default/clients monthly': 1 0 0 1000000 1 1000000
      ' default/clients rotated': 2 0 0 2000000 2 2000000
  rows:
  - cached: 0
    client: batch
    cost: "1.000001"
    input: 0
    model: default/priced
    output: 1000000
    policy: default/clients
    requests: 1
  - cached: 0
    client: daily
    cost: "1.000001"
    input: 0
    model: default/priced
    output: 1000000
    policy: default/clients
    requests: 1
  - cached: 0
    client: expiring
    cost: "1.000001"
    input: 0
    model: default/priced
    output: 1000000
    policy: default/clients
    requests: 1
  - cached: 0
    client: lasting
    cost: "2.000002"
    input: 0
    model: default/priced
    output: 2000000
    policy: default/clients
    requests: 2
  - cached: 0
    client: monthly
    cost: "1.000001"
    input: 0
    model: default/priced
    output: 1000000
    policy: default/clients
    requests: 1
  - cached: 0
    client: rotated
    cost: "2.000002"
    input: 0
    model: default/priced
    output: 2000000
    policy: default/clients
    requests: 2
  rowsAfterRepetition:
  - cached: 0
    client: batch
    cost: "2.000002"
    input: 0
    model: default/priced
    output: 2000000
    policy: default/clients
    requests: 2
  - cached: 0
    client: daily
    cost: "1.000001"
    input: 0
    model: default/priced
    output: 1000000
    policy: default/clients
    requests: 1
  - cached: 0
    client: expiring
    cost: "2.000002"
    input: 0
    model: default/priced
    output: 2000000
    policy: default/clients
    requests: 2
  - cached: 0
    client: lasting
    cost: "3.000003"
    input: 0
    model: default/priced
    output: 3000000
    policy: default/clients
    requests: 3
  - cached: 0
    client: monthly
    cost: "1.000001"
    input: 0
    model: default/priced
    output: 1000000
    policy: default/clients
    requests: 1
  - cached: 0
    client: rotated
    cost: "4.000004"
    input: 0
    model: default/priced
    output: 4000000
    policy: default/clients
    requests: 4
