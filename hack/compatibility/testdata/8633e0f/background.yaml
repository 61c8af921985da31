responses:
  key-of-early: resp_gw5TsD8D8GGDzYwiDoLVpaLhw2gItNysiVTK5kdWykfQcVz
  key-of-late: resp_gw77htbXjWeVjXdVO1fDrVWsNKQaUOga8xRkW8q16nM57gr
usage:
  day: "2027-01-01"
  hashes:
    gangway:usage:{default/llm:2027-01-01}:
      '#3KV4RYCNNQ77TXBW': "2"
      default/clients early: |2

        default/priced 1 23 0 1000000 1 1600000
      default/clients late: |2

        default/priced 1 23 0 500 0 504600500
    gangway:usage:{default/llm:2027-01-01}:3KV4RYCNNQ77TXBW:
      default/priced default/clients early: 1 23 0 1000000 1 1600000
      default/priced default/clients late: 1 23 0 500 0 504600500
    gangway:usage:background:{17e02e19b55c7d791f99cfa838364239}:
      bill: '{"arrived":"2027-01-01T17:41:05.447448151Z","model":"default/priced","usage":{"owner":"default/llm","client":{"foundBy":"default/clients","name":"late"},"price":{"input":"0.2","cachedInput":"0.2","output":"1.000001"}},"budgets":[{"owner":"default/clients","client":{"foundBy":"default/clients","name":"late"},"price":{"input":"0.2","cachedInput":"0.2","output":"1.000001"}}],"tokens":{"input":23,"output":500,"cached":0,"cacheWrite":0},"estimated":true}'
    gangway:usage:background:{be67d450f6ceabffb4b054f6de33373e}:
      bill: '{"arrived":"2027-01-01T17:41:05.353678862Z","model":"default/priced","usage":{"owner":"default/llm","client":{"foundBy":"default/clients","name":"early"},"price":{"input":"0.2","cachedInput":"0.2","output":"1.000001"}},"budgets":[{"owner":"default/clients","client":{"foundBy":"default/clients","name":"early"},"price":{"input":"0.2","cachedInput":"0.2","output":"1.000001"}}],"tokens":{"input":23,"output":500,"cached":0,"cacheWrite":0},"estimated":true}'
      claim: 5HGJEKZMPK3575CR6XPS37EVFN
    gangway:usage:corrected:{default/llm:2027-01-01}:
      '#ZUIXQX7RUXBRETYF': "1"
      default/clients early: |2

        default/priced 1 23 0 500 0 504600500
    gangway:usage:corrected:{default/llm:2027-01-01}:ZUIXQX7RUXBRETYF:
      default/priced default/clients early: 1 23 0 500 0 504600500
    gangway:usage:estimated:{default/llm:2027-01-01}:
      '#2QQDDUB4MDPZDJZK': "2"
      default/clients early: |2

        default/priced 1 23 0 500 0 504600500
      default/clients late: |2

        default/priced 1 23 0 500 0 504600500
    gangway:usage:estimated:{default/llm:2027-01-01}:2QQDDUB4MDPZDJZK:
      default/priced default/clients early: 1 23 0 500 0 504600500
      default/priced default/clients late: 1 23 0 500 0 504600500
    gangway:usage:refunded:{default/llm:2027-01-01}:
      '#IWHYWT3DSF3GPTZB': "1"
      default/clients early: |2

        default/priced 0 20 0 0 0 0
    gangway:usage:refunded:{default/llm:2027-01-01}:IWHYWT3DSF3GPTZB:
      default/priced default/clients early: 0 20 0 0 0 0
    gangway:usage:refunded:spent:{default/clients:2027-01-01}:
      '#TTLAHNJGYCUGK6O4': "1"
      default/clients early: |2

         0 20 0 0 0 0
    gangway:usage:refunded:spent:{default/clients:2027-01-01}:TTLAHNJGYCUGK6O4:
      ' default/clients early': 0 20 0 0 0 0
    gangway:usage:refunded:spent:{default/clients:2027-01}:
      '#ZR2AT643EGDV3QXO': "1"
      default/clients early: |2

         0 20 0 0 0 0
    gangway:usage:refunded:spent:{default/clients:2027-01}:ZR2AT643EGDV3QXO:
      ' default/clients early': 0 20 0 0 0 0
    gangway:usage:spent:{default/clients:2027-01-01}:
      '#HYXFLBC7FDLO7OUX': "2"
      default/clients early: |2

         1 23 0 1000000 1 1600000
      default/clients late: |2

         1 23 0 500 0 504600500
    gangway:usage:spent:{default/clients:2027-01-01}:HYXFLBC7FDLO7OUX:
      ' default/clients early': 1 23 0 1000000 1 1600000
      ' default/clients late': 1 23 0 500 0 504600500
    gangway:usage:spent:{default/clients:2027-01}:
      '#G2V43UCJEQOPACCY': "2"
      default/clients early: |2

         1 23 0 1000000 1 1600000
      default/clients late: |2

         1 23 0 500 0 504600500
    gangway:usage:spent:{default/clients:2027-01}:G2V43UCJEQOPACCY:
      ' default/clients early': 1 23 0 1000000 1 1600000
      ' default/clients late': 1 23 0 500 0 504600500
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
