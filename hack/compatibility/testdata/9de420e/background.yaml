responses:
  key-of-early: resp_gw7JFBqbWjOiPqYT985r5yA2zxo7a0QLSAgxmjr2YZQD1jd
  key-of-late: resp_gw5tGZLbt82mrNH6jmopqNtJRMHctTBWw6s9M5GKnwRYvUj
  sk-6ba21119556eae7ceb86c111f8f9013f592c9008980b4625: resp_gw5stWTkXdxSAM2IusZX123AgBhmH0IktW6heSSXZirTF0d
usage:
  day: "2027-01-04"
  hashes:
    gangway:usage:{default/llm:2027-01-04}:
      '#ZAHXBCUVCOI3FIAZ': "1"
      default/clients early: |2

        default/priced 1 23 0 1000000 1 1600000
      default/clients late: |2

        default/priced 1 23 0 500 0 504600500
      default/clients team: |2

        default/priced 1 23 0 500 0 504600500
    gangway:usage:{default/llm:2027-01-04}:ZAHXBCUVCOI3FIAZ:
      default/priced default/clients early: 1 23 0 1000000 1 1600000
      default/priced default/clients late: 1 23 0 500 0 504600500
      default/priced default/clients team: 1 23 0 500 0 504600500
    gangway:usage:background:{17e02e19b55c7d791f99cfa838364239}:
      bill: '{"arrived":"2027-01-04T15:03:05.249197784Z","model":"default/priced","usage":{"owner":"default/llm","client":{"foundBy":"default/clients","name":"late"},"price":{"input":"0.2","cachedInput":"0.2","output":"1.000001"}},"budgets":[{"owner":"default/clients","client":{"foundBy":"default/clients","name":"late"},"price":{"input":"0.2","cachedInput":"0.2","output":"1.000001"}}],"tokens":{"input":23,"output":500,"cached":0,"cacheWrite":0},"estimated":true}'
    gangway:usage:background:{be67d450f6ceabffb4b054f6de33373e}:
      bill: '{"arrived":"2027-01-04T15:03:05.233904925Z","model":"default/priced","usage":{"owner":"default/llm","client":{"foundBy":"default/clients","name":"early"},"price":{"input":"0.2","cachedInput":"0.2","output":"1.000001"}},"budgets":[{"owner":"default/clients","client":{"foundBy":"default/clients","name":"early"},"price":{"input":"0.2","cachedInput":"0.2","output":"1.000001"}}],"tokens":{"input":23,"output":500,"cached":0,"cacheWrite":0},"estimated":true}'
      claim: R7OQ3O56UWKE52VQ5HNM7GJ6RV
    gangway:usage:background:{cc56e1b8735bc215ab3be33a00da805a}:
      userBill: '{"arrived":"2027-01-04T15:03:05.244526336Z","model":"default/priced","usage":{"owner":"default/llm","client":{"foundBy":"default/clients","name":"team","user":"alice"},"price":{"input":"0.2","cachedInput":"0.2","output":"1.000001"}},"budgets":[{"owner":"default/clients","client":{"foundBy":"default/clients","name":"team","user":"alice"},"price":{"input":"0.2","cachedInput":"0.2","output":"1.000001"}}],"tokens":{"input":23,"output":500,"cached":0,"cacheWrite":0},"estimated":true}'
    gangway:usage:corrected:{default/llm:2027-01-04}:
      '#UB43PCCBZJXYGTEE': "1"
      default/clients early: |2

        default/priced 1 23 0 500 0 504600500
    gangway:usage:corrected:{default/llm:2027-01-04}:UB43PCCBZJXYGTEE:
      default/priced default/clients early: 1 23 0 500 0 504600500
    gangway:usage:estimated:{default/llm:2027-01-04}:
      '#A57M3TBBRKKSO7ZC': "1"
      default/clients early: |2

        default/priced 1 23 0 500 0 504600500
      default/clients late: |2

        default/priced 1 23 0 500 0 504600500
      default/clients team: |2

        default/priced 1 23 0 500 0 504600500
    gangway:usage:estimated:{default/llm:2027-01-04}:A57M3TBBRKKSO7ZC:
      default/priced default/clients early: 1 23 0 500 0 504600500
      default/priced default/clients late: 1 23 0 500 0 504600500
      default/priced default/clients team: 1 23 0 500 0 504600500
    gangway:usage:refunded:{default/llm:2027-01-04}:
      '#YYBJA37MMQAFT7X6': "1"
      default/clients early: |2

        default/priced 0 20 0 0 0 0
    gangway:usage:refunded:{default/llm:2027-01-04}:YYBJA37MMQAFT7X6:
      default/priced default/clients early: 0 20 0 0 0 0
    gangway:usage:refunded:spent:{default/clients:2027-01-04}:
      '#JIYBZQAYZ2QF7UEX': "1"
      default/clients early: |2

         0 20 0 0 0 0
    gangway:usage:refunded:spent:{default/clients:2027-01-04}:JIYBZQAYZ2QF7UEX:
      ' default/clients early': 0 20 0 0 0 0
    gangway:usage:refunded:spent:{default/clients:2027-01}:
      '#FAZFUZW3JRNKRWX6': "1"
      default/clients early: |2

         0 20 0 0 0 0
    gangway:usage:refunded:spent:{default/clients:2027-01}:FAZFUZW3JRNKRWX6:
      ' default/clients early': 0 20 0 0 0 0
    gangway:usage:spent:{default/clients:2027-01-04}:
      '#WBPHVINXY7PNFF6K': "1"
      default/clients early: |2

         1 23 0 1000000 1 1600000
      default/clients late: |2

         1 23 0 500 0 504600500
      default/clients team: |2

         1 23 0 500 0 504600500
    gangway:usage:spent:{default/clients:2027-01-04}:WBPHVINXY7PNFF6K:
      ' default/clients early': 1 23 0 1000000 1 1600000
      ' default/clients late': 1 23 0 500 0 504600500
      ' default/clients team': 1 23 0 500 0 504600500
    gangway:usage:spent:{default/clients:2027-01}:
      '#CQYYKNYIVCBMPR75': "1"
      default/clients early: |2

         1 23 0 1000000 1 1600000
      default/clients late: |2

         1 23 0 500 0 504600500
      default/clients team: |2

         1 23 0 500 0 504600500
    gangway:usage:spent:{default/clients:2027-01}:CQYYKNYIVCBMPR75:
      ' default/clients early': 1 23 0 1000000 1 1600000
      ' default/clients late': 1 23 0 500 0 504600500
      ' default/clients team': 1 23 0 500 0 504600500
    gangway:usage:users:{default/llm:2027-01-04}:
      '#ZC5HUH4PYEWO7W3H': "1"
      default/clients alice team: |2

        default/priced 1 23 0 500 0 504600500
    gangway:usage:users:{default/llm:2027-01-04}:ZC5HUH4PYEWO7W3H:
      default/priced default/clients alice team: 1 23 0 500 0 504600500
    gangway:usage:users:estimated:{default/llm:2027-01-04}:
      '#6JEBSD62GOW7BHUD': "1"
      default/clients alice team: |2

        default/priced 1 23 0 500 0 504600500
    gangway:usage:users:estimated:{default/llm:2027-01-04}:6JEBSD62GOW7BHUD:
      default/priced default/clients alice team: 1 23 0 500 0 504600500
    gangway:usage:users:roster:{2027-01}:
      '#default/clients team': "1"
      default/clients alice team: ""
    gangway:usage:users:spent:{default/clients:2027-01-04}:
      '#IMESZKGELHOZEGRD': "1"
      default/clients alice team: |2

         1 23 0 500 0 504600500
    gangway:usage:users:spent:{default/clients:2027-01-04}:IMESZKGELHOZEGRD:
      ' default/clients alice team': 1 23 0 500 0 504600500
    gangway:usage:users:spent:{default/clients:2027-01}:
      '#DMG3U7F2Y5FT7OY7': "1"
      default/clients alice team: |2

         1 23 0 500 0 504600500
    gangway:usage:users:spent:{default/clients:2027-01}:DMG3U7F2Y5FT7OY7:
      ' default/clients alice team': 1 23 0 500 0 504600500
  rows:
  - cached: 0
    client: early
    cost: "1.0000016"
    input: 3
    model: default/priced
    output: 1000000
    policy: default/clients
    requests: 1
  - cached: 0
    client: late
    cost: "0.0005046005"
    estimated:
      cached: 0
      cost: "0.0005046005"
      input: 23
      output: 500
      requests: 1
    input: 23
    model: default/priced
    output: 500
    policy: default/clients
    requests: 1
  - cached: 0
    client: team
    cost: "0.0005046005"
    estimated:
      cached: 0
      cost: "0.0005046005"
      input: 23
      output: 500
      requests: 1
    input: 23
    model: default/priced
    output: 500
    policy: default/clients
    requests: 1
    user: alice
  rowsAfterRepetition:
  - cached: 0
    client: early
    cost: "1.0000016"
    input: 3
    model: default/priced
    output: 1000000
    policy: default/clients
    requests: 1
  - cached: 0
    client: late
    cost: "2.0000026"
    input: 3
    model: default/priced
    output: 2000000
    policy: default/clients
    requests: 2
  - cached: 0
    client: team
    cost: "1.0000016"
    input: 3
    model: default/priced
    output: 1000000
    policy: default/clients
    requests: 1
    user: alice
