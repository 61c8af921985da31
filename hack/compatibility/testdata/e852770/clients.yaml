credentials:
- answer: '^200 '
  text: sk-3a0d2a51bc2e0deb7874ea6cb47dd22fc5e72391416efbbb
  what: a key without an end
- answer: '^200 '
  text: sk-6bee8c3aead570d9aca00aa932f559deeb76cda197e9c2ac
  what: a key that expires later
- answer: ^401 .*"expired_api_key"
  text: sk-c1066c06f2807cc6180fdd9917c1c4758b7e35764a3f21c5
  what: a key that has expired
- answer: '^200 '
  text: sk-bddc6cb87fa1a9c84c38509be52e23d4b86256fe52799cc1
  what: a key during its overlap
- answer: '^200 '
  text: sk-71648ed00b270e1c50e8743c7af891e1d44d797bf08f4599
  what: the successor of that key
- answer: ^401 .*"invalid_api_key"
  text: sk-98bea04a0a311b65f09ef0c39575d837c5de031e56cf2dc6
  what: a revoked key
- answer: ^429 .*"insufficient_quota"
  text: sk-c1652c9d7fde4a66b5bc96d8d5d2025d8e89a947af9a535d
  what: a key that has spent the budget of a day
- answer: ^429 .*"insufficient_quota"
  text: sk-67fafa7aa009e95b9428e3364ed55bc9243742eb2af62744
  what: a key that has spent the budget of a month
- answer: '^200 '
  text: sk-4ef299b12d4551e2dfbca80ef85d4c6dea6ab66fcc01bcbb
  what: the key of a user
- answer: ^429 .*"insufficient_quota"
  text: sk-c3a55edeb814c022a0b16db6c85c3e035455737f07054870
  what: the key of a user who has spent the budget of a day
- answer: '^200 '
  text: sk-1938bbea6001c4722a826ff72a98e9f4fcc425b9c23fb86e
  user: carol@example.com
  what: a user of a chat application
- answer: ^429 .*"insufficient_quota"
  text: sk-1938bbea6001c4722a826ff72a98e9f4fcc425b9c23fb86e
  user: dave@example.com
  what: a user who has spent the budget of a month
- answer: '^200 '
  text: eyJhbGciOiJFUzI1NiIsImtpZCI6ImdpTS1ZSkdMREJrQ2lQRi00WDR5YVdpcjFHOFVpOWZ5UGpKOHBjUGxQbjAifQ.eyJhdWQiOlsibGxtIl0sImV4cCI6NDk1MjUzNjYxNiwiaWF0IjoxNzk4OTM2NjE2LCJpc3MiOiJodHRwczovLzEyNy4wLjk5LjE6MjgwMDEiLCJqdGkiOiI4OTdjNThkZi1hYjYxLTRmMmEtYTE1OS04YmZjMDM3Mzg3OTUiLCJrdWJlcm5ldGVzLmlvIjp7Im5hbWVzcGFjZSI6ImRlZmF1bHQiLCJzZXJ2aWNlYWNjb3VudCI6eyJuYW1lIjoiYmF0Y2giLCJ1aWQiOiI2ZWNlYjZiNy1iNjRhLTRjNTktODE0Yi02OTNkNjZiMjZlYjEifX0sIm5iZiI6MTc5ODkzNjYxNiwic3ViIjoic3lzdGVtOnNlcnZpY2VhY2NvdW50OmRlZmF1bHQ6YmF0Y2gifQ.mrSr7MDo-F4q7yJSiLanhNPubIPGIDj_rG4J1_CVMoLUkDQI7B1i-uU3Swivd0Isj4IHl-FS9OqaLsGOfPGnDw
  what: the token of a client
- answer: ^401 .*"invalid_token"
  text: eyJhbGciOiJFUzI1NiIsImtpZCI6ImdpTS1ZSkdMREJrQ2lQRi00WDR5YVdpcjFHOFVpOWZ5UGpKOHBjUGxQbjAifQ.eyJhdWQiOlsibGxtIl0sImV4cCI6NDk1MjUzNjYxNiwiaWF0IjoxNzk4OTM2NjE2LCJpc3MiOiJodHRwczovLzEyNy4wLjk5LjE6MjgwMDEiLCJqdGkiOiJmYmMzZjhkMS0xZWRkLTRmOTQtYTFkZi00NWRiOTg3ZDU0NTgiLCJrdWJlcm5ldGVzLmlvIjp7Im5hbWVzcGFjZSI6ImRlZmF1bHQiLCJzZXJ2aWNlYWNjb3VudCI6eyJuYW1lIjoib3RoZXIiLCJ1aWQiOiIzZDUyMjk0My1jMGM4LTRlNjItOTg3YS03Njg2OTYwZmZkZWUifX0sIm5iZiI6MTc5ODkzNjYxNiwic3ViIjoic3lzdGVtOnNlcnZpY2VhY2NvdW50OmRlZmF1bHQ6b3RoZXIifQ.XqpxbKkkDWeV9hmQYHd72tLcBv9qpx6aRwigJrfHq1Vh80t_DbAP1m40rIU-UpJWKBz-Ze3JeIOT8wwIt0klZA
  what: a token of no client
usage:
  day: "2027-01-03"
  hashes:
    gangway:usage:{default/llm:2027-01-03}:
      '#ZYHLRZSSAPXOW4CS': "2"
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
    gangway:usage:{default/llm:2027-01-03}:ZYHLRZSSAPXOW4CS:
      default/priced default/clients batch: 1 0 0 1000000 1 1000000
      default/priced default/clients chat-page: 4 0 0 4000000 4 4000000
      default/priced default/clients daily: 1 0 0 1000000 1 1000000
      default/priced default/clients expiring: 1 0 0 1000000 1 1000000
      default/priced default/clients lasting: 2 0 0 2000000 2 2000000
      default/priced default/clients monthly: 1 0 0 1000000 1 1000000
      default/priced default/clients rotated: 2 0 0 2000000 2 2000000
      default/priced default/clients team: 4 0 0 4000000 4 4000000
    gangway:usage:spent:{default/clients:2027-01-03}:
      '#MW5DDWMI76FKUIIE': "2"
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
    gangway:usage:spent:{default/clients:2027-01-03}:MW5DDWMI76FKUIIE:
      ' default/clients batch': 1 0 0 1000000 1 1000000
      ' default/clients chat-page': 4 0 0 4000000 4 4000000
      ' default/clients daily': 1 0 0 1000000 1 1000000
      ' default/clients expiring': 1 0 0 1000000 1 1000000
      ' default/clients lasting': 2 0 0 2000000 2 2000000
      ' default/clients monthly': 1 0 0 1000000 1 1000000
      ' default/clients rotated': 2 0 0 2000000 2 2000000
      ' default/clients team': 4 0 0 4000000 4 4000000
    gangway:usage:spent:{default/clients:2027-01}:
      '#YZFDBZG6CUNLV7KV': "2"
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
    gangway:usage:spent:{default/clients:2027-01}:YZFDBZG6CUNLV7KV:
      ' default/clients batch': 1 0 0 1000000 1 1000000
      ' default/clients chat-page': 4 0 0 4000000 4 4000000
      ' default/clients daily': 1 0 0 1000000 1 1000000
      ' default/clients expiring': 1 0 0 1000000 1 1000000
      ' default/clients lasting': 2 0 0 2000000 2 2000000
      ' default/clients monthly': 1 0 0 1000000 1 1000000
      ' default/clients rotated': 2 0 0 2000000 2 2000000
      ' default/clients team': 4 0 0 4000000 4 4000000
    gangway:usage:users:{default/llm:2027-01-03}:
      '#ZGTFCLWQVEMM4DMV': "1"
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
    gangway:usage:users:{default/llm:2027-01-03}:ZGTFCLWQVEMM4DMV:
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
    gangway:usage:users:spent:{default/clients:2027-01-03}:
      '#4D2MJINM7TT6GHEP': "1"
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
    gangway:usage:users:spent:{default/clients:2027-01-03}:4D2MJINM7TT6GHEP:
      ' default/clients Alice%20Smith team': 1 0 0 1000000 1 1000000
      ' default/clients bob team': 3 0 0 3000000 3 3000000
      ' default/clients carol@example.com chat-page': 1 0 0 1000000 1 1000000
      ' default/clients dave@example.com chat-page': 3 0 0 3000000 3 3000000
      ' default/clients https:%2F%2F127.0.99.1:28001%23system:serviceaccount:default:batch batch': 1
        0 0 1000000 1 1000000
    gangway:usage:users:spent:{default/clients:2027-01}:
      '#HSETTE4DXJMCJ3EF': "1"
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
    gangway:usage:users:spent:{default/clients:2027-01}:HSETTE4DXJMCJ3EF:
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
