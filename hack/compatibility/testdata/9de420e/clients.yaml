credentials:
- answer: '^200 '
  text: sk-01d21200c159ccd5fa54fdcad0ce6a9d0d5488a948969d32
  what: a key without an end
- answer: '^200 '
  text: sk-2d773c5cc46045fbcd5595bfcd59254b217064848dc7d198
  what: a key that expires later
- answer: ^401 .*"expired_api_key"
  text: sk-10a53c1d4322390401ed0c932bda01940bae30518a2439f1
  what: a key that has expired
- answer: '^200 '
  text: sk-81b758abf9b618602d9d13a1a48226213aa8c563176ebc2f
  what: a key during its overlap
- answer: '^200 '
  text: sk-757f4e65ede011119260fa88f73db6f76e5c62a63c4708d6
  what: the successor of that key
- answer: ^401 .*"invalid_api_key"
  text: sk-1c8b439f7ce0db1fc8fd21fffec8d7fcd4cccc8bcc7d55e2
  what: a revoked key
- answer: ^429 .*"insufficient_quota"
  text: sk-a104069f964ad7479dc6f2031d12c3a5a8fd8df043da32d5
  what: a key that has spent the budget of a day
- answer: ^429 .*"insufficient_quota"
  text: sk-c56ade511cf7305a08eca44757f4b1083a43be53f55108db
  what: a key that has spent the budget of a month
- answer: '^200 '
  text: sk-0357a4efe66ed409c960035ace4892ace512f6982896fdd9
  what: the key of a user
- answer: ^429 .*"insufficient_quota"
  text: sk-e6f2a99ef7d1a0522d01f221b4f0898602c0c4885af5800a
  what: the key of a user who has spent the budget of a day
- answer: '^200 '
  text: sk-b228e87e1dc8f402f12704d05dcc50dd464efd0ec6e207f7
  user: carol@example.com
  what: a user of a chat application
- answer: ^429 .*"insufficient_quota"
  text: sk-b228e87e1dc8f402f12704d05dcc50dd464efd0ec6e207f7
  user: dave@example.com
  what: a user who has spent the budget of a month
- answer: '^200 '
  text: eyJhbGciOiJFUzI1NiIsImtpZCI6IjVGUzVKaEI2QXJHVFBMcDBHenFDWWRiWUFsdUZtdXpwWVlKckVzRmdaQmcifQ.eyJhdWQiOlsibGxtIl0sImV4cCI6NDk1MjY3NDY4NywiaWF0IjoxNzk5MDc0Njg3LCJpc3MiOiJodHRwczovLzEyNy4wLjk5LjE6MjgwMDEiLCJqdGkiOiI0MGMwZWRlMi1jNjFiLTQwMzUtODNjZi1kZjQ4ZDUwNzdkNzMiLCJrdWJlcm5ldGVzLmlvIjp7Im5hbWVzcGFjZSI6ImRlZmF1bHQiLCJzZXJ2aWNlYWNjb3VudCI6eyJuYW1lIjoiYmF0Y2giLCJ1aWQiOiJhYWJiYzJhMC03MzM4LTQwOWYtYjU2Yi01ZWY3NWQzZjFhNDcifX0sIm5iZiI6MTc5OTA3NDY4Nywic3ViIjoic3lzdGVtOnNlcnZpY2VhY2NvdW50OmRlZmF1bHQ6YmF0Y2gifQ.bjIjs86vMGIcs9Rwr0GO9-oa7_Jzdor2FrMrBkiRTmPo9uLFeuT7ZUZtHCgHmBKxBj-ibx6IyidzdBvSKLRgUg
  what: the token of a client
- answer: ^401 .*"invalid_token"
  text: eyJhbGciOiJFUzI1NiIsImtpZCI6IjVGUzVKaEI2QXJHVFBMcDBHenFDWWRiWUFsdUZtdXpwWVlKckVzRmdaQmcifQ.eyJhdWQiOlsibGxtIl0sImV4cCI6NDk1MjY3NDY4NywiaWF0IjoxNzk5MDc0Njg3LCJpc3MiOiJodHRwczovLzEyNy4wLjk5LjE6MjgwMDEiLCJqdGkiOiIzYTVjMWFlZC01OTdlLTQ0YTUtYWRlMi05OGFkNTg3NTAxOGMiLCJrdWJlcm5ldGVzLmlvIjp7Im5hbWVzcGFjZSI6ImRlZmF1bHQiLCJzZXJ2aWNlYWNjb3VudCI6eyJuYW1lIjoib3RoZXIiLCJ1aWQiOiIwYzI0NjFkZS1lNjJlLTRlNGItYWIyMi1hYzUxMzdiNjcyZDQifX0sIm5iZiI6MTc5OTA3NDY4Nywic3ViIjoic3lzdGVtOnNlcnZpY2VhY2NvdW50OmRlZmF1bHQ6b3RoZXIifQ.ebOliNTdgwtDIRSdTAzVkjyb1E3CmTqCMIgCgxvfDdUYW6SZPN8AXdMt1mgI_MgnbeTcCGC4u_hDetkmpwidzA
  what: a token of no client
usage:
  day: "2027-01-04"
  hashes:
    gangway:usage:{default/llm:2027-01-04}:
      '#VBPN4TRHZUURHPML': "2"
      default/clients batch: |2

        default/priced 1 0 0 1000000 1 1000000
      default/clients chat-page: |2

        default/priced 4 0 0 4000000 4 4000000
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
      default/clients team: |2

        default/priced 4 0 0 4000000 4 4000000
    gangway:usage:{default/llm:2027-01-04}:VBPN4TRHZUURHPML:
      default/priced default/clients batch: 1 0 0 1000000 1 1000000
      default/priced default/clients chat-page: 4 0 0 4000000 4 4000000
      default/priced default/clients daily: 1 0 0 1000000 1 1000000
      default/priced default/clients expiring: 1 0 0 1000000 1 1000000
      default/priced default/clients lasting: 2 0 0 2000000 2 2000000
      default/priced default/clients monthly: 1 0 0 1000000 1 1000000
      default/priced default/clients rotated: 2 0 0 2000000 2 2000000
      default/priced default/clients team: 4 0 0 4000000 4 4000000
    gangway:usage:spent:{default/clients:2027-01-04}:
      '#A2RTUEB6SB6ROQE7': "2"
      default/clients batch: |2

         1 0 0 1000000 1 1000000
      default/clients chat-page: |2

         4 0 0 4000000 4 4000000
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
      default/clients team: |2

         4 0 0 4000000 4 4000000
    gangway:usage:spent:{default/clients:2027-01-04}:A2RTUEB6SB6ROQE7:
      ' default/clients batch': 1 0 0 1000000 1 1000000
      ' default/clients chat-page': 4 0 0 4000000 4 4000000
      ' default/clients daily': 1 0 0 1000000 1 1000000
      ' default/clients expiring': 1 0 0 1000000 1 1000000
      ' default/clients lasting': 2 0 0 2000000 2 2000000
      ' default/clients monthly': 1 0 0 1000000 1 1000000
      ' default/clients rotated': 2 0 0 2000000 2 2000000
      ' default/clients team': 4 0 0 4000000 4 4000000
    gangway:usage:spent:{default/clients:2027-01}:
      '#5R4PBUJMYCNM3Q7R': "2"
      default/clients batch: |2

         1 0 0 1000000 1 1000000
      default/clients chat-page: |2

         4 0 0 4000000 4 4000000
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
      default/clients team: |2

         4 0 0 4000000 4 4000000
    gangway:usage:spent:{default/clients:2027-01}:5R4PBUJMYCNM3Q7R:
      ' default/clients batch': 1 0 0 1000000 1 1000000
      ' default/clients chat-page': 4 0 0 4000000 4 4000000
      ' default/clients daily': 1 0 0 1000000 1 1000000
      ' default/clients expiring': 1 0 0 1000000 1 1000000
      ' default/clients lasting': 2 0 0 2000000 2 2000000
      ' default/clients monthly': 1 0 0 1000000 1 1000000
      ' default/clients rotated': 2 0 0 2000000 2 2000000
      ' default/clients team': 4 0 0 4000000 4 4000000
    gangway:usage:users:{default/llm:2027-01-04}:
      '#MKVSEJ7MCMPSFQOQ': "1"
      default/clients Alice%20Smith team: |2

        default/priced 1 0 0 1000000 1 1000000
      default/clients bob team: |2

        default/priced 3 0 0 3000000 3 3000000
      default/clients carol@example.com chat-page: |2

        default/priced 1 0 0 1000000 1 1000000
      default/clients dave@example.com chat-page: |2

        default/priced 3 0 0 3000000 3 3000000
      default/clients https:%2F%2F127.0.99.1:28001%23system:serviceaccount:default:batch batch: |2

        default/priced 1 0 0 1000000 1 1000000
    gangway:usage:users:{default/llm:2027-01-04}:MKVSEJ7MCMPSFQOQ:
      default/priced default/clients Alice%20Smith team: 1 0 0 1000000 1 1000000
      default/priced default/clients bob team: 3 0 0 3000000 3 3000000
      default/priced default/clients carol@example.com chat-page: 1 0 0 1000000 1
        1000000
      default/priced default/clients dave@example.com chat-page: 3 0 0 3000000 3 3000000
      default/priced default/clients https:%2F%2F127.0.99.1:28001%23system:serviceaccount:default:batch batch: 1
        0 0 1000000 1 1000000
    gangway:usage:users:roster:{2027-01}:
      '#default/clients batch': "1"
      '#default/clients chat-page': "2"
      '#default/clients team': "2"
      default/clients Alice%20Smith team: ""
      default/clients bob team: ""
      default/clients carol@example.com chat-page: ""
      default/clients dave@example.com chat-page: ""
      default/clients https:%2F%2F127.0.99.1:28001%23system:serviceaccount:default:batch batch: ""
    gangway:usage:users:spent:{default/clients:2027-01-04}:
      '#B7YBZWMFJTRQKBXE': "1"
      default/clients Alice%20Smith team: |2

         1 0 0 1000000 1 1000000
      default/clients bob team: |2

         3 0 0 3000000 3 3000000
      default/clients carol@example.com chat-page: |2

         1 0 0 1000000 1 1000000
      default/clients dave@example.com chat-page: |2

         3 0 0 3000000 3 3000000
      default/clients https:%2F%2F127.0.99.1:28001%23system:serviceaccount:default:batch batch: |2

         1 0 0 1000000 1 1000000
    gangway:usage:users:spent:{default/clients:2027-01-04}:B7YBZWMFJTRQKBXE:
      ' default/clients Alice%20Smith team': 1 0 0 1000000 1 1000000
      ' default/clients bob team': 3 0 0 3000000 3 3000000
      ' default/clients carol@example.com chat-page': 1 0 0 1000000 1 1000000
      ' default/clients dave@example.com chat-page': 3 0 0 3000000 3 3000000
      ' default/clients https:%2F%2F127.0.99.1:28001%23system:serviceaccount:default:batch batch': 1
        0 0 1000000 1 1000000
    gangway:usage:users:spent:{default/clients:2027-01}:
      '#CAHK55XUUNRKDVU7': "1"
      default/clients Alice%20Smith team: |2

         1 0 0 1000000 1 1000000
      default/clients bob team: |2

         3 0 0 3000000 3 3000000
      default/clients carol@example.com chat-page: |2

         1 0 0 1000000 1 1000000
      default/clients dave@example.com chat-page: |2

         3 0 0 3000000 3 3000000
      default/clients https:%2F%2F127.0.99.1:28001%23system:serviceaccount:default:batch batch: |2

         1 0 0 1000000 1 1000000
    gangway:usage:users:spent:{default/clients:2027-01}:CAHK55XUUNRKDVU7:
      ' default/clients Alice%20Smith team': 1 0 0 1000000 1 1000000
      ' default/clients bob team': 3 0 0 3000000 3 3000000
      ' default/clients carol@example.com chat-page': 1 0 0 1000000 1 1000000
      ' default/clients dave@example.com chat-page': 3 0 0 3000000 3 3000000
      ' default/clients https:%2F%2F127.0.99.1:28001%23system:serviceaccount:default:batch batch': 1
        0 0 1000000 1 1000000
  rows:
  - cached: 0
    client: batch
    cost: "1.000001"
    input: 0
    model: default/priced
    output: 1000000
    policy: default/clients
    requests: 1
    user: https://127.0.99.1:28001#system:serviceaccount:default:batch
  - cached: 0
    client: chat-page
    cost: "1.000001"
    input: 0
    model: default/priced
    output: 1000000
    policy: default/clients
    requests: 1
    user: carol@example.com
  - cached: 0
    client: chat-page
    cost: "3.000003"
    input: 0
    model: default/priced
    output: 3000000
    policy: default/clients
    requests: 3
    user: dave@example.com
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
  - cached: 0
    client: team
    cost: "1.000001"
    input: 0
    model: default/priced
    output: 1000000
    policy: default/clients
    requests: 1
    user: Alice Smith
  - cached: 0
    client: team
    cost: "3.000003"
    input: 0
    model: default/priced
    output: 3000000
    policy: default/clients
    requests: 3
    user: bob
  rowsAfterRepetition:
  - cached: 0
    client: batch
    cost: "2.000002"
    input: 0
    model: default/priced
    output: 2000000
    policy: default/clients
    requests: 2
    user: https://127.0.99.1:28001#system:serviceaccount:default:batch
  - cached: 0
    client: chat-page
    cost: "2.000002"
    input: 0
    model: default/priced
    output: 2000000
    policy: default/clients
    requests: 2
    user: carol@example.com
  - cached: 0
    client: chat-page
    cost: "3.000003"
    input: 0
    model: default/priced
    output: 3000000
    policy: default/clients
    requests: 3
    user: dave@example.com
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
  - cached: 0
    client: team
    cost: "2.000002"
    input: 0
    model: default/priced
    output: 2000000
    policy: default/clients
    requests: 2
    user: Alice Smith
  - cached: 0
    client: team
    cost: "3.000003"
    input: 0
    model: default/priced
    output: 3000000
    policy: default/clients
    requests: 3
    user: bob
