responses:
  key-of-early: resp_gw4PKp8Dq3gMVoTV7KCv18GsQjDXlqed8jPTYRgrKwJThpN
  key-of-late: resp_gw5KTEXOM4gJBX6w9XRa41SycGRxSouJA4CSEy26KmECL6B
  sk-11f124b0a7d8658c5e80f497c72fae30acf4d53666589d6e: resp_gw7ecdMdtUF3wpDfD7LxrTU6HcMFUuDbepf3kBH7aovacFZ
usage:
  day: "2027-01-10"
  hashes:
    gangway:usage:{default/llm:2027-01-10}:
      '#XALQ4PNHVIZXXYVE': "1"
      default/clients early: |2

        default/priced 1 23 0 1000000 1 1600000
      default/clients late: |2

        default/priced 1 23 0 500 0 504600500
      default/clients team: |2

        default/priced 1 23 0 500 0 504600500
    gangway:usage:{default/llm:2027-01-10}:XALQ4PNHVIZXXYVE:
      default/priced default/clients early: 1 23 0 1000000 1 1600000
      default/priced default/clients late: 1 23 0 500 0 504600500
      default/priced default/clients team: 1 23 0 500 0 504600500
    gangway:usage:background:{17e02e19b55c7d791f99cfa838364239}:
      bill: '{"arrived":"2027-01-10T03:11:34.088040002Z","model":"default/priced","usage":{"owner":"default/llm","client":{"foundBy":"default/clients","name":"late"},"price":{"input":"0.2","cachedInput":"0.2","output":"1.000001"}},"budgets":[{"owner":"default/clients","client":{"foundBy":"default/clients","name":"late"},"price":{"input":"0.2","cachedInput":"0.2","output":"1.000001"}}],"tokens":{"input":23,"output":500,"cached":0,"cacheWrite":0},"estimated":true}'
    gangway:usage:background:{be67d450f6ceabffb4b054f6de33373e}:
      bill: '{"arrived":"2027-01-10T03:11:34.008316176Z","model":"default/priced","usage":{"owner":"default/llm","client":{"foundBy":"default/clients","name":"early"},"price":{"input":"0.2","cachedInput":"0.2","output":"1.000001"}},"budgets":[{"owner":"default/clients","client":{"foundBy":"default/clients","name":"early"},"price":{"input":"0.2","cachedInput":"0.2","output":"1.000001"}}],"tokens":{"input":23,"output":500,"cached":0,"cacheWrite":0},"estimated":true}'
      claim: 3MVSFV34HKJ5VGM5N63XSKZHEU
    gangway:usage:background:{cc56e1b8735bc215ab3be33a00da805a}:
      userBill: '{"arrived":"2027-01-10T03:11:34.06381624Z","model":"default/priced","usage":{"owner":"default/llm","client":{"foundBy":"default/clients","name":"team","user":"alice"},"price":{"input":"0.2","cachedInput":"0.2","output":"1.000001"}},"budgets":[{"owner":"default/clients","client":{"foundBy":"default/clients","name":"team","user":"alice"},"price":{"input":"0.2","cachedInput":"0.2","output":"1.000001"}}],"tokens":{"input":23,"output":500,"cached":0,"cacheWrite":0},"estimated":true}'
    gangway:usage:corrected:{default/llm:2027-01-10}:
      '#XCOACGWYCTO4BVFV': "1"
      default/clients early: |2

        default/priced 1 23 0 500 0 504600500
    gangway:usage:corrected:{default/llm:2027-01-10}:XCOACGWYCTO4BVFV:
      default/priced default/clients early: 1 23 0 500 0 504600500
    gangway:usage:estimated:{default/llm:2027-01-10}:
      '#SEB4YLH6SYALK7MQ': "1"
      default/clients early: |2

        default/priced 1 23 0 500 0 504600500
      default/clients late: |2

        default/priced 1 23 0 500 0 504600500
      default/clients team: |2

        default/priced 1 23 0 500 0 504600500
    gangway:usage:estimated:{default/llm:2027-01-10}:SEB4YLH6SYALK7MQ:
      default/priced default/clients early: 1 23 0 500 0 504600500
      default/priced default/clients late: 1 23 0 500 0 504600500
      default/priced default/clients team: 1 23 0 500 0 504600500
    gangway:usage:keys:{default/llm}:
      since: "1799550688"
      writers: |
        2AOZRC7SX6DIHINY 2 1799550693
        CB6IAX26J343ZGNW 1 1799550693
      written: "1799550693"
    gangway:usage:keys:{default/llm}:5cbf638fee2c051c:
      since: "1799550688"
      used: "0"
      written: "1799550693"
    gangway:usage:keys:{default/llm}:9d8a4745a66ff437:
      since: "1799550693"
      used: "0"
      written: "1799550693"
    gangway:usage:keys:{default/llm}:f098e8c81b4f84e4:
      since: "1799550688"
      used: "0"
      written: "1799550693"
    gangway:usage:refunded:{default/llm:2027-01-10}:
      '#3JTX3L64DSHIK52L': "1"
      default/clients early: |2

        default/priced 0 20 0 0 0 0
    gangway:usage:refunded:{default/llm:2027-01-10}:3JTX3L64DSHIK52L:
      default/priced default/clients early: 0 20 0 0 0 0
    gangway:usage:refunded:spent:{default/clients:2027-01-10}:
      '#K4NTG3AATVXYHFLM': "1"
      default/clients early: |2

         0 20 0 0 0 0
    gangway:usage:refunded:spent:{default/clients:2027-01-10}:K4NTG3AATVXYHFLM:
      ' default/clients early': 0 20 0 0 0 0
    gangway:usage:refunded:spent:{default/clients:2027-01}:
      '#VEXJWKDP7FJUOM3Q': "1"
      default/clients early: |2

         0 20 0 0 0 0
    gangway:usage:refunded:spent:{default/clients:2027-01}:VEXJWKDP7FJUOM3Q:
      ' default/clients early': 0 20 0 0 0 0
    gangway:usage:spent:{default/clients:2027-01-10}:
      '#OPC5KTE4FWU7ZBGM': "1"
      default/clients early: |2

         1 23 0 1000000 1 1600000
      default/clients late: |2

         1 23 0 500 0 504600500
      default/clients team: |2

         1 23 0 500 0 504600500
    gangway:usage:spent:{default/clients:2027-01-10}:OPC5KTE4FWU7ZBGM:
      ' default/clients early': 1 23 0 1000000 1 1600000
      ' default/clients late': 1 23 0 500 0 504600500
      ' default/clients team': 1 23 0 500 0 504600500
    gangway:usage:spent:{default/clients:2027-01}:
      '#TIS3WL6O4M2OLGBO': "1"
      default/clients early: |2

         1 23 0 1000000 1 1600000
      default/clients late: |2

         1 23 0 500 0 504600500
      default/clients team: |2

         1 23 0 500 0 504600500
    gangway:usage:spent:{default/clients:2027-01}:TIS3WL6O4M2OLGBO:
      ' default/clients early': 1 23 0 1000000 1 1600000
      ' default/clients late': 1 23 0 500 0 504600500
      ' default/clients team': 1 23 0 500 0 504600500
    gangway:usage:users:{default/llm:2027-01-10}:
      '#O4GMFR46D56Q2FSE': "1"
      default/clients alice team: |2

        default/priced 1 23 0 500 0 504600500
    gangway:usage:users:{default/llm:2027-01-10}:O4GMFR46D56Q2FSE:
      default/priced default/clients alice team: 1 23 0 500 0 504600500
    gangway:usage:users:estimated:{default/llm:2027-01-10}:
      '#MZCDS7JKPTYWPGP6': "1"
      default/clients alice team: |2

        default/priced 1 23 0 500 0 504600500
    gangway:usage:users:estimated:{default/llm:2027-01-10}:MZCDS7JKPTYWPGP6:
      default/priced default/clients alice team: 1 23 0 500 0 504600500
    gangway:usage:users:roster:{2027-01}:
      '#default/clients team': "1"
      default/clients alice team: ""
    gangway:usage:users:spent:{default/clients:2027-01-10}:
      '#CXMG5PU2HXZ2CH56': "1"
      default/clients alice team: |2

         1 23 0 500 0 504600500
    gangway:usage:users:spent:{default/clients:2027-01-10}:CXMG5PU2HXZ2CH56:
      ' default/clients alice team': 1 23 0 500 0 504600500
    gangway:usage:users:spent:{default/clients:2027-01}:
      '#PZPY4CAX4G5E3DXX': "1"
      default/clients alice team: |2

         1 23 0 500 0 504600500
    gangway:usage:users:spent:{default/clients:2027-01}:PZPY4CAX4G5E3DXX:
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
