responses:
  key-of-early: resp_gw6a8EnfeDAJS5YlbXBFTAhiFXKPoepOcZ6rCWH5ouDiPTG
  key-of-late: resp_gw5uacSjLbTfsuROOERObmwSodEutS0YfyqJzC82IxFBfTY
  sk-f800616a09b1b580f97825fdad34267b3d8c36c435c4e4d0: resp_gw7BM9zfzxdLIzvd2n2esbl8VYM5872mf19ZycpI8BzgKYe
usage:
  day: "2027-01-03"
  hashes:
    gangway:usage:{default/llm:2027-01-03}:
      '#FYQDGRA5QFTJ6DVH': "1"
      default/clients early: |2

        default/priced 1 23 0 1000000 1 1600000
      default/clients late: |2

        default/priced 1 23 0 500 0 504600500
      default/clients team: |2

        default/priced 1 23 0 500 0 504600500
    gangway:usage:{default/llm:2027-01-03}:FYQDGRA5QFTJ6DVH:
      default/priced default/clients early: 1 23 0 1000000 1 1600000
      default/priced default/clients late: 1 23 0 500 0 504600500
      default/priced default/clients team: 1 23 0 500 0 504600500
    gangway:usage:background:{17e02e19b55c7d791f99cfa838364239}:
      bill: '{"arrived":"2027-01-03T00:41:56.311426971Z","model":"default/priced","usage":{"owner":"default/llm","client":{"foundBy":"default/clients","name":"late"},"price":{"input":"0.2","cachedInput":"0.2","output":"1.000001"}},"budgets":[{"owner":"default/clients","client":{"foundBy":"default/clients","name":"late"},"price":{"input":"0.2","cachedInput":"0.2","output":"1.000001"}}],"tokens":{"input":23,"output":500,"cached":0,"cacheWrite":0},"estimated":true}'
    gangway:usage:background:{be67d450f6ceabffb4b054f6de33373e}:
      bill: '{"arrived":"2027-01-03T00:41:56.282143372Z","model":"default/priced","usage":{"owner":"default/llm","client":{"foundBy":"default/clients","name":"early"},"price":{"input":"0.2","cachedInput":"0.2","output":"1.000001"}},"budgets":[{"owner":"default/clients","client":{"foundBy":"default/clients","name":"early"},"price":{"input":"0.2","cachedInput":"0.2","output":"1.000001"}}],"tokens":{"input":23,"output":500,"cached":0,"cacheWrite":0},"estimated":true}'
      claim: CC4WDF7BGWXNKBGWG5KVCNHC4U
    gangway:usage:background:{cc56e1b8735bc215ab3be33a00da805a}:
      userBill: '{"arrived":"2027-01-03T00:41:56.302042548Z","model":"default/priced","usage":{"owner":"default/llm","client":{"foundBy":"default/clients","name":"team","user":"alice"},"price":{"input":"0.2","cachedInput":"0.2","output":"1.000001"}},"budgets":[{"owner":"default/clients","client":{"foundBy":"default/clients","name":"team","user":"alice"},"price":{"input":"0.2","cachedInput":"0.2","output":"1.000001"}}],"tokens":{"input":23,"output":500,"cached":0,"cacheWrite":0},"estimated":true}'
    gangway:usage:corrected:{default/llm:2027-01-03}:
      '#ZQZ73TRACRJ7ML5J': "1"
      default/clients early: |2

        default/priced 1 23 0 500 0 504600500
    gangway:usage:corrected:{default/llm:2027-01-03}:ZQZ73TRACRJ7ML5J:
      default/priced default/clients early: 1 23 0 500 0 504600500
    gangway:usage:estimated:{default/llm:2027-01-03}:
      '#HSJQNO27N6XK5BHU': "1"
      default/clients early: |2

        default/priced 1 23 0 500 0 504600500
      default/clients late: |2

        default/priced 1 23 0 500 0 504600500
      default/clients team: |2

        default/priced 1 23 0 500 0 504600500
    gangway:usage:estimated:{default/llm:2027-01-03}:HSJQNO27N6XK5BHU:
      default/priced default/clients early: 1 23 0 500 0 504600500
      default/priced default/clients late: 1 23 0 500 0 504600500
      default/priced default/clients team: 1 23 0 500 0 504600500
    gangway:usage:refunded:{default/llm:2027-01-03}:
      '#KQYVQNU6GLDEWRKE': "1"
      default/clients early: |2

        default/priced 0 20 0 0 0 0
    gangway:usage:refunded:{default/llm:2027-01-03}:KQYVQNU6GLDEWRKE:
      default/priced default/clients early: 0 20 0 0 0 0
    gangway:usage:refunded:spent:{default/clients:2027-01-03}:
      '#4SYGBE4FPF5XQ4LH': "1"
      default/clients early: |2

         0 20 0 0 0 0
    gangway:usage:refunded:spent:{default/clients:2027-01-03}:4SYGBE4FPF5XQ4LH:
      ' default/clients early': 0 20 0 0 0 0
    gangway:usage:refunded:spent:{default/clients:2027-01}:
      '#AHICTXLZDVOC5Y3A': "1"
      default/clients early: |2

         0 20 0 0 0 0
    gangway:usage:refunded:spent:{default/clients:2027-01}:AHICTXLZDVOC5Y3A:
      ' default/clients early': 0 20 0 0 0 0
    gangway:usage:spent:{default/clients:2027-01-03}:
      '#RQNGG4NI6HVKK2RP': "1"
      default/clients early: |2

         1 23 0 1000000 1 1600000
      default/clients late: |2

         1 23 0 500 0 504600500
      default/clients team: |2

         1 23 0 500 0 504600500
    gangway:usage:spent:{default/clients:2027-01-03}:RQNGG4NI6HVKK2RP:
      ' default/clients early': 1 23 0 1000000 1 1600000
      ' default/clients late': 1 23 0 500 0 504600500
      ' default/clients team': 1 23 0 500 0 504600500
    gangway:usage:spent:{default/clients:2027-01}:
      '#R2HTGXQ4BH3MTWVN': "1"
      default/clients early: |2

         1 23 0 1000000 1 1600000
      default/clients late: |2

         1 23 0 500 0 504600500
      default/clients team: |2

         1 23 0 500 0 504600500
    gangway:usage:spent:{default/clients:2027-01}:R2HTGXQ4BH3MTWVN:
      ' default/clients early': 1 23 0 1000000 1 1600000
      ' default/clients late': 1 23 0 500 0 504600500
      ' default/clients team': 1 23 0 500 0 504600500
    gangway:usage:users:{default/llm:2027-01-03}:
      '#RL6WCH3ZQYESF3E4': "1"
      default/clients alice team: |2

        default/priced 1 23 0 500 0 504600500
    gangway:usage:users:{default/llm:2027-01-03}:RL6WCH3ZQYESF3E4:
      default/priced default/clients alice team: 1 23 0 500 0 504600500
    gangway:usage:users:estimated:{default/llm:2027-01-03}:
      '#ZLCXHYWEVKKR3AAA': "1"
      default/clients alice team: |2

        default/priced 1 23 0 500 0 504600500
    gangway:usage:users:estimated:{default/llm:2027-01-03}:ZLCXHYWEVKKR3AAA:
      default/priced default/clients alice team: 1 23 0 500 0 504600500
    gangway:usage:users:roster:{2027-01}:
      '#default/clients team': "1"
      default/clients alice team: ""
    gangway:usage:users:spent:{default/clients:2027-01-03}:
      '#G57UBE26ZLVKV2BZ': "1"
      default/clients alice team: |2

         1 23 0 500 0 504600500
    gangway:usage:users:spent:{default/clients:2027-01-03}:G57UBE26ZLVKV2BZ:
      ' default/clients alice team': 1 23 0 500 0 504600500
    gangway:usage:users:spent:{default/clients:2027-01}:
      '#WNKELHCBBLJAXK3N': "1"
      default/clients alice team: |2

         1 23 0 500 0 504600500
    gangway:usage:users:spent:{default/clients:2027-01}:WNKELHCBBLJAXK3N:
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
