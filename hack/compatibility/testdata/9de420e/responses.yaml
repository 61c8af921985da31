- id: resp_gw7BFFE6vefINtbl8s31suAGBnfY0H6YF2Nq5EsEXqqnaU3
  key: key-of-bob
  server: 127.0.99.1
  url: http://queued.example.com
- id: resp_gw5ADQkFMZjET3urtpFFILPiEsBTRASmNX8wk64F3YU6K2J
  key: key-of-bob
  server: 127.0.99.2
  url: http://queued.example.com
- id: resp_gw6ZJC8unhqsqUUWTZixETq7JsCvmMfYe6z7ibEUpgKt2YG
  server: 127.0.99.2
  url: http://pair.example.com
