credentials:
- answer: '^200 '
  text: sk-8ebe1e0f1001ba1624e3fc55703e289ca902ed83641d95bf
  what: a key without an end
- answer: '^200 '
  text: sk-ceaed2eb50e6b7fcc6577610fb2e1287b827df71d36b839a
  what: a key that expires later
- answer: ^401 .*"expired_api_key"
  text: sk-74ea3e68375d14359b4064c373d72dac1c90ec8cbab78db1
  what: a key that has expired
- answer: '^200 '
  text: sk-17425732fcc4a183607141f3cc442bcf7d581598b43911bc
  what: a key during its overlap
- answer: '^200 '
  text: sk-650439e8e8767c677baf149f0ff51e2b308db03a75445b7f
  what: the successor of that key
- answer: ^401 .*"invalid_api_key"
  text: sk-a115624addd7d8b37a1766f5a0f5238ea834f604170fb877
  what: a revoked key
- answer: ^429 .*"insufficient_quota"
  text: sk-096a0759e85e191a3274ee3b808a3c96ec279af5239ebf29
  what: a key that has spent the budget of a day
- answer: ^429 .*"insufficient_quota"
  text: sk-0c39eec1edf9187cf7b9b6ef69c09b380f5c9457ebe84a0c
  what: a key that has spent the budget of a month
- answer: '^200 '
  text: eyJhbGciOiJFUzI1NiIsImtpZCI6IjN3RVhLZWhadHFpNm1HMjJ5eFJTdl8ySXBqYXJhMTZEYXdmeTVwSFkwTmMifQ.eyJhdWQiOlsibGxtIl0sImV4cCI6NDk1MjQyNTUyMSwiaWF0IjoxNzk4ODI1NTIxLCJpc3MiOiJodHRwczovLzEyNy4wLjk5LjE6MjgwMDEiLCJqdGkiOiIyYTgxMjA5Ny1hMmRlLTQ5OTYtYTI1NS1iMDBjZmQxNjhkNmMiLCJrdWJlcm5ldGVzLmlvIjp7Im5hbWVzcGFjZSI6ImRlZmF1bHQiLCJzZXJ2aWNlYWNjb3VudCI6eyJuYW1lIjoiYmF0Y2giLCJ1aWQiOiJmNWUwZmQ0My0wZWYyLTRkYjktYjUzNS0zMGM5OWNlNjNmYTMifX0sIm5iZiI6MTc5ODgyNTUyMSwic3ViIjoic3lzdGVtOnNlcnZpY2VhY2NvdW50OmRlZmF1bHQ6YmF0Y2gifQ.erZt-G4Ps5O8LK8pVSzp7qzTwxqGaxJ_qCMee99Nt6TbhJfJW24-k2ANHXlYT-IK0NVDjvhDCZnScHbwS_qPew
  what: the token of a client
- answer: ^401 .*"invalid_token"
  text: eyJhbGciOiJFUzI1NiIsImtpZCI6IjN3RVhLZWhadHFpNm1HMjJ5eFJTdl8ySXBqYXJhMTZEYXdmeTVwSFkwTmMifQ.eyJhdWQiOlsibGxtIl0sImV4cCI6NDk1MjQyNTUyMSwiaWF0IjoxNzk4ODI1NTIxLCJpc3MiOiJodHRwczovLzEyNy4wLjk5LjE6MjgwMDEiLCJqdGkiOiJjNWExMzk3ZS0xN2I4LTRhMjQtYjM2NS1kNzUxNTljZTcwOTYiLCJrdWJlcm5ldGVzLmlvIjp7Im5hbWVzcGFjZSI6ImRlZmF1bHQiLCJzZXJ2aWNlYWNjb3VudCI6eyJuYW1lIjoib3RoZXIiLCJ1aWQiOiI2YmY3YTBiYy04M2RkLTQ0YWEtOTQwMC1hYmUwNTNmOGUwOTMifX0sIm5iZiI6MTc5ODgyNTUyMSwic3ViIjoic3lzdGVtOnNlcnZpY2VhY2NvdW50OmRlZmF1bHQ6b3RoZXIifQ.CA9cKi5wdyEcS9ZREc0Oy6PwZxRGY2o7sg_VDHPlZZmX37zaeWCgUq2rlKozoXsDDxEH4xCKJnT8xoUR9ZeF9A
  what: a token of no client
usage:
  day: "2027-01-01"
  hashes:
    gangway:usage:{default/llm:2027-01-01}:
      '#VYQ4ZFML5Y5P4HGQ': "2"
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
    gangway:usage:{default/llm:2027-01-01}:VYQ4ZFML5Y5P4HGQ:
      default/priced default/clients batch: 1 0 0 1000000 1 1000000
      default/priced default/clients daily: 1 0 0 1000000 1 1000000
      default/priced default/clients expiring: 1 0 0 1000000 1 1000000
      default/priced default/clients lasting: 2 0 0 2000000 2 2000000
      default/priced default/clients monthly: 1 0 0 1000000 1 1000000
      default/priced default/clients rotated: 2 0 0 2000000 2 2000000
    gangway:usage:spent:{default/clients:2027-01-01}:
      '#U66F7U2B5TA6S4KR': "2"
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
    gangway:usage:spent:{default/clients:2027-01-01}:U66F7U2B5TA6S4KR:
      ' default/clients batch': 1 0 0 1000000 1 1000000
      ' default/clients daily': 1 0 0 1000000 1 1000000
      ' default/clients expiring': 1 0 0 1000000 1 1000000
      ' default/clients lasting': 2 0 0 2000000 2 2000000
      ' default/clients monthly': 1 0 0 1000000 1 1000000
      ' default/clients rotated': 2 0 0 2000000 2 2000000
    gangway:usage:spent:{default/clients:2027-01}:
      '#4UNHF3PRAH2Z3PUH': "2"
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
    gangway:usage:spent:{default/clients:2027-01}:4UNHF3PRAH2Z3PUH:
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
