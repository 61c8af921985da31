- id: resp_gw7rnplSZ3T6cjMVmb2hRidW5awRxUS2iZXbOk1WKjWXdtw
  key: key-of-bob
  server: 127.0.99.1
  url: http://queued.example.com
- id: resp_gw5GSFfAcuZVOLEbq2Bx2HxXObXg9cjmqBmpq2LKBNO1t4m
  key: key-of-bob
  server: 127.0.99.2
  url: http://queued.example.com
- id: resp_gw7MUQ3QF7wXTxN9iWJIHkk274zwuZyFWUex3E91YzbclFx
  server: 127.0.99.2
  url: http://pair.example.com
