credentials:
- answer: '^200 '
  text: sk-d0f8fc8d166353451a6692caf397ed4549f03b35cbc16702
  what: a key without an end
- answer: '^200 '
  text: sk-5511df02f366b5ee8daddbc71eda8e8989b9e83431aac475
  what: a key that expires later
- answer: ^401 .*"expired_api_key"
  text: sk-2322ce6f33f77692becfb78135608b64d6517b7e41037349
  what: a key that has expired
- answer: '^200 '
  text: sk-94d213c7990dc9a4bf91d5242e5d833c78d08f501b7ba716
  what: a key during its overlap
- answer: '^200 '
  text: sk-db23072b03c88c679fca48ca5fb004ec22839739e3271fce
  what: the successor of that key
- answer: ^401 .*"invalid_api_key"
  text: sk-bc3b56d0d1ba10b6de3f62b580b6b2322acc69c681065374
  what: a revoked key
- answer: ^401 .*"disabled_api_key"
  text: sk-bc090e0d3b3c46bfc3babf03b92f0a41ba69d168296eabb3
  what: a disabled key
- answer: '^200 '
  text: sk-45e02f2b9e944d5ad2004ee8dc3aa0f4d7d36f219ee9aaed
  what: a key that was enabled again
- answer: ^429 .*"insufficient_quota"
  text: sk-aa53003baea02e79666a820907b1828b5c1edf9e04004769
  what: a key that has spent the budget of a day
- answer: ^429 .*"insufficient_quota"
  text: sk-b7806ae4c4392dce6acf8325d681fc8d938bad3bdeef72ca
  what: a key that has spent the budget of a month
- answer: '^200 '
  text: sk-37f6e7f47eff09e9f63f320c6b7482261c1519b0cbfda3f4
  what: the key of a user
- answer: ^429 .*"insufficient_quota"
  text: sk-ab8cdeed863e6b22f8f4087c08e3851ca4b1081435a1c06d
  what: the key of a user who has spent the budget of a day
- answer: ^429 .*"insufficient_quota"
  text: sk-5639aa0f9908695791e22fe9aaf3a3d6dda1fa21dd2e1aff
  what: the key of a user who has spent their own budget
- answer: '^200 '
  text: sk-468c83a968dbb017c557fa17b5a05c7708e4338bcaea97eb
  user: carol@example.com
  what: a user of a chat application
- answer: ^429 .*"insufficient_quota"
  text: sk-468c83a968dbb017c557fa17b5a05c7708e4338bcaea97eb
  user: dave@example.com
  what: a user who has spent the budget of a month
- answer: '^200 '
  text: eyJhbGciOiJFUzI1NiIsImtpZCI6ImZ4S3lyeG5aRUtiREZaZlAtS3pYSzlnOFVjVEdjMUgzN3ZMdFJWQmZYVVEifQ.eyJhdWQiOlsibGxtIl0sImV4cCI6NDk1MzE1MDYyNSwiaWF0IjoxNzk5NTUwNjI1LCJpc3MiOiJodHRwczovLzEyNy4wLjk5LjE6MjgwMDEiLCJqdGkiOiI5NDRkN2M5MS1mZDk2LTQ5ZmEtYmI0Mi1lYTZkNjdjODM2MzQiLCJrdWJlcm5ldGVzLmlvIjp7Im5hbWVzcGFjZSI6ImRlZmF1bHQiLCJzZXJ2aWNlYWNjb3VudCI6eyJuYW1lIjoiYmF0Y2giLCJ1aWQiOiJjMzQ4MTMyNi1hZTE2LTQ2MDAtOTBhMC1mMTI3MTU5OWZkOWQifX0sIm5iZiI6MTc5OTU1MDYyNSwic3ViIjoic3lzdGVtOnNlcnZpY2VhY2NvdW50OmRlZmF1bHQ6YmF0Y2gifQ.oohqbXTEByNlmD6DJL5KGoZAV9sE6lMX6kkfpC3P9kRNMCaRIaLKWJTWlMv2h7yeD2efHk1YufH4ZMCUq_lkpA
  what: the token of a client
- answer: ^401 .*"invalid_token"
  text: eyJhbGciOiJFUzI1NiIsImtpZCI6ImZ4S3lyeG5aRUtiREZaZlAtS3pYSzlnOFVjVEdjMUgzN3ZMdFJWQmZYVVEifQ.eyJhdWQiOlsibGxtIl0sImV4cCI6NDk1MzE1MDYyNSwiaWF0IjoxNzk5NTUwNjI1LCJpc3MiOiJodHRwczovLzEyNy4wLjk5LjE6MjgwMDEiLCJqdGkiOiI2M2I0OTMzNC0wYzYwLTQ3YzktYjA4MS1kMTUyZDMwNjQ3ZTciLCJrdWJlcm5ldGVzLmlvIjp7Im5hbWVzcGFjZSI6ImRlZmF1bHQiLCJzZXJ2aWNlYWNjb3VudCI6eyJuYW1lIjoib3RoZXIiLCJ1aWQiOiIzYjM2YzljMC02ZDcwLTQ2MWQtYTc1YS1lODcwYmE4MjAyZTQifX0sIm5iZiI6MTc5OTU1MDYyNSwic3ViIjoic3lzdGVtOnNlcnZpY2VhY2NvdW50OmRlZmF1bHQ6b3RoZXIifQ.iH6wFKtwnOThdCd_FGTa4rL8KQM_v7kWFOv448PnLm3UzBiTtESqY-Pl_YJ_mPht_x-mryZHtpnK_R8P93usEA
  what: a token of no client
usage:
  day: "2027-01-10"
  hashes:
    gangway:usage:{default/llm:2027-01-10}:
      '#FLPWRVPWLLRM35IL': "3"
      default/clients batch: |2

        default/priced 1 0 0 1000000 1 1000000
      default/clients chat-page: |2

        default/priced 4 0 0 4000000 4 4000000
      default/clients daily: |2

        default/priced 1 0 0 1000000 1 1000000
      default/clients enabled: |2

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

        default/priced 5 0 0 5000000 5 5000000
    gangway:usage:{default/llm:2027-01-10}:FLPWRVPWLLRM35IL:
      default/priced default/clients batch: 1 0 0 1000000 1 1000000
      default/priced default/clients chat-page: 4 0 0 4000000 4 4000000
      default/priced default/clients daily: 1 0 0 1000000 1 1000000
      default/priced default/clients enabled: 1 0 0 1000000 1 1000000
      default/priced default/clients expiring: 1 0 0 1000000 1 1000000
      default/priced default/clients lasting: 2 0 0 2000000 2 2000000
      default/priced default/clients monthly: 1 0 0 1000000 1 1000000
      default/priced default/clients rotated: 2 0 0 2000000 2 2000000
      default/priced default/clients team: 5 0 0 5000000 5 5000000
    gangway:usage:keys:{default/llm}:
      since: "1799550637"
      writers: |
        WFGJ5LV5NCD5W4NH 2 1799550642
        MG7HXKB4AROSH6JH 29 1799550642
      written: "1799550642"
    gangway:usage:keys:{default/llm}:0bea23d5db6bc1f9:
      since: "1799550637"
      used: "1799539200"
      written: "1799550642"
    gangway:usage:keys:{default/llm}:1e3ad3ff75aafffe:
      since: "1799550637"
      used: "1799539200"
      written: "1799550642"
    gangway:usage:keys:{default/llm}:4a1fef4e539e017f:
      since: "1799550637"
      used: "1799539200"
      written: "1799550642"
    gangway:usage:keys:{default/llm}:4f6654c7378fb0eb:
      since: "1799550637"
      used: "1799539200"
      written: "1799550642"
    gangway:usage:keys:{default/llm}:6a797578e63168d8:
      since: "1799550637"
      used: "1799539200"
      written: "1799550642"
    gangway:usage:keys:{default/llm}:9f9f513eb832f971:
      since: "1799550637"
      used: "1799539200"
      written: "1799550642"
    gangway:usage:keys:{default/llm}:54f545b0cef7887c:
      since: "1799550637"
      used: "0"
      written: "1799550642"
    gangway:usage:keys:{default/llm}:61d99686325049ba:
      since: "1799550637"
      used: "1799539200"
      written: "1799550642"
    gangway:usage:keys:{default/llm}:7045dc8b08aafb76:
      since: "1799550637"
      used: "1799539200"
      written: "1799550642"
    gangway:usage:keys:{default/llm}:a2e44165cca19802:
      since: "1799550637"
      used: "1799539200"
      written: "1799550642"
    gangway:usage:keys:{default/llm}:c8dcad641e2b2881:
      since: "1799550637"
      used: "1799539200"
      written: "1799550642"
    gangway:usage:keys:{default/llm}:e61347756ba9630c:
      since: "1799550637"
      used: "0"
      written: "1799550642"
    gangway:usage:keys:{default/llm}:efbe39aef4e1fe74:
      since: "1799550637"
      used: "1799539200"
      written: "1799550642"
    gangway:usage:spent:{default/clients:2027-01-10}:
      '#4VQCVMZCJGMIBHD5': "3"
      default/clients batch: |2

         1 0 0 1000000 1 1000000
      default/clients chat-page: |2

         4 0 0 4000000 4 4000000
      default/clients daily: |2

         1 0 0 1000000 1 1000000
      default/clients enabled: |2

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

         5 0 0 5000000 5 5000000
    gangway:usage:spent:{default/clients:2027-01-10}:4VQCVMZCJGMIBHD5:
      ' default/clients batch': 1 0 0 1000000 1 1000000
      ' default/clients chat-page': 4 0 0 4000000 4 4000000
      ' default/clients daily': 1 0 0 1000000 1 1000000
      ' default/clients enabled': 1 0 0 1000000 1 1000000
      ' default/clients expiring': 1 0 0 1000000 1 1000000
      ' default/clients lasting': 2 0 0 2000000 2 2000000
      ' default/clients monthly': 1 0 0 1000000 1 1000000
      ' default/clients rotated': 2 0 0 2000000 2 2000000
      ' default/clients team': 5 0 0 5000000 5 5000000
    gangway:usage:spent:{default/clients:2027-01}:
      '#37N4UJPOOBYJSCTJ': "3"
      default/clients batch: |2

         1 0 0 1000000 1 1000000
      default/clients chat-page: |2

         4 0 0 4000000 4 4000000
      default/clients daily: |2

         1 0 0 1000000 1 1000000
      default/clients enabled: |2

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

         5 0 0 5000000 5 5000000
    gangway:usage:spent:{default/clients:2027-01}:37N4UJPOOBYJSCTJ:
      ' default/clients batch': 1 0 0 1000000 1 1000000
      ' default/clients chat-page': 4 0 0 4000000 4 4000000
      ' default/clients daily': 1 0 0 1000000 1 1000000
      ' default/clients enabled': 1 0 0 1000000 1 1000000
      ' default/clients expiring': 1 0 0 1000000 1 1000000
      ' default/clients lasting': 2 0 0 2000000 2 2000000
      ' default/clients monthly': 1 0 0 1000000 1 1000000
      ' default/clients rotated': 2 0 0 2000000 2 2000000
      ' default/clients team': 5 0 0 5000000 5 5000000
    gangway:usage:users:{default/llm:2027-01-10}:
      '#OUIGBGF3QCB77GQ3': "1"
      default/clients Alice%20Smith team: |2

        default/priced 1 0 0 1000000 1 1000000
      default/clients bob team: |2

        default/priced 3 0 0 3000000 3 3000000
      default/clients carol@example.com chat-page: |2

        default/priced 1 0 0 1000000 1 1000000
      default/clients dave@example.com chat-page: |2

        default/priced 3 0 0 3000000 3 3000000
      default/clients erin team: |2

        default/priced 1 0 0 1000000 1 1000000
      default/clients https:%2F%2F127.0.99.1:28001%23system:serviceaccount:default:batch batch: |2

        default/priced 1 0 0 1000000 1 1000000
    gangway:usage:users:{default/llm:2027-01-10}:OUIGBGF3QCB77GQ3:
      default/priced default/clients Alice%20Smith team: 1 0 0 1000000 1 1000000
      default/priced default/clients bob team: 3 0 0 3000000 3 3000000
      default/priced default/clients carol@example.com chat-page: 1 0 0 1000000 1
        1000000
      default/priced default/clients dave@example.com chat-page: 3 0 0 3000000 3 3000000
      default/priced default/clients erin team: 1 0 0 1000000 1 1000000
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
    gangway:usage:users:spent:{default/clients:2027-01-10}:
      '#MOEQ5256XLHZ5OQB': "1"
      default/clients Alice%20Smith team: |2

         1 0 0 1000000 1 1000000
      default/clients bob team: |2

         3 0 0 3000000 3 3000000
      default/clients carol@example.com chat-page: |2

         1 0 0 1000000 1 1000000
      default/clients dave@example.com chat-page: |2

         3 0 0 3000000 3 3000000
      default/clients erin team: |2

         1 0 0 1000000 1 1000000
      default/clients https:%2F%2F127.0.99.1:28001%23system:serviceaccount:default:batch batch: |2

         1 0 0 1000000 1 1000000
    gangway:usage:users:spent:{default/clients:2027-01-10}:MOEQ5256XLHZ5OQB:
      ' default/clients Alice%20Smith team': 1 0 0 1000000 1 1000000
      ' default/clients bob team': 3 0 0 3000000 3 3000000
      ' default/clients carol@example.com chat-page': 1 0 0 1000000 1 1000000
      ' default/clients dave@example.com chat-page': 3 0 0 3000000 3 3000000
      ' default/clients erin team': 1 0 0 1000000 1 1000000
      ' default/clients https:%2F%2F127.0.99.1:28001%23system:serviceaccount:default:batch batch': 1
        0 0 1000000 1 1000000
    gangway:usage:users:spent:{default/clients:2027-01}:
      '#IO3WWI7EIXVFL543': "1"
      default/clients Alice%20Smith team: |2

         1 0 0 1000000 1 1000000
      default/clients bob team: |2

         3 0 0 3000000 3 3000000
      default/clients carol@example.com chat-page: |2

         1 0 0 1000000 1 1000000
      default/clients dave@example.com chat-page: |2

         3 0 0 3000000 3 3000000
      default/clients erin team: |2

         1 0 0 1000000 1 1000000
      default/clients https:%2F%2F127.0.99.1:28001%23system:serviceaccount:default:batch batch: |2

         1 0 0 1000000 1 1000000
    gangway:usage:users:spent:{default/clients:2027-01}:IO3WWI7EIXVFL543:
      ' default/clients Alice%20Smith team': 1 0 0 1000000 1 1000000
      ' default/clients bob team': 3 0 0 3000000 3 3000000
      ' default/clients carol@example.com chat-page': 1 0 0 1000000 1 1000000
      ' default/clients dave@example.com chat-page': 3 0 0 3000000 3 3000000
      ' default/clients erin team': 1 0 0 1000000 1 1000000
      ' default/clients https:%2F%2F127.0.99.1:28001%23system:serviceaccount:default:batch batch': 1
        0 0 1000000 1 1000000
  keyUse:
    0bea23d5db6bc1f9:
      lastUsed: "2027-01-10T00:00:00Z"
      recordedSince: "2027-01-10T03:10:37Z"
    1e3ad3ff75aafffe:
      lastUsed: "2027-01-10T00:00:00Z"
      recordedSince: "2027-01-10T03:10:37Z"
    4a1fef4e539e017f:
      lastUsed: "2027-01-10T00:00:00Z"
      recordedSince: "2027-01-10T03:10:37Z"
    4f6654c7378fb0eb:
      lastUsed: "2027-01-10T00:00:00Z"
      recordedSince: "2027-01-10T03:10:37Z"
    9f9f513eb832f971:
      lastUsed: "2027-01-10T00:00:00Z"
      recordedSince: "2027-01-10T03:10:37Z"
    54f545b0cef7887c:
      recordedSince: "2027-01-10T03:10:37Z"
    61d99686325049ba:
      lastUsed: "2027-01-10T00:00:00Z"
      recordedSince: "2027-01-10T03:10:37Z"
    6a797578e63168d8:
      lastUsed: "2027-01-10T00:00:00Z"
      recordedSince: "2027-01-10T03:10:37Z"
    7045dc8b08aafb76:
      lastUsed: "2027-01-10T00:00:00Z"
      recordedSince: "2027-01-10T03:10:37Z"
    a2e44165cca19802:
      lastUsed: "2027-01-10T00:00:00Z"
      recordedSince: "2027-01-10T03:10:37Z"
    c8dcad641e2b2881:
      lastUsed: "2027-01-10T00:00:00Z"
      recordedSince: "2027-01-10T03:10:37Z"
    e61347756ba9630c:
      recordedSince: "2027-01-10T03:10:37Z"
    efbe39aef4e1fe74:
      lastUsed: "2027-01-10T00:00:00Z"
      recordedSince: "2027-01-10T03:10:37Z"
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
    client: enabled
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
  - cached: 0
    client: team
    cost: "1.000001"
    input: 0
    model: default/priced
    output: 1000000
    policy: default/clients
    requests: 1
    user: erin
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
    client: enabled
    cost: "2.000002"
    input: 0
    model: default/priced
    output: 2000000
    policy: default/clients
    requests: 2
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
  - cached: 0
    client: team
    cost: "1.000001"
    input: 0
    model: default/priced
    output: 1000000
    policy: default/clients
    requests: 1
    user: erin
