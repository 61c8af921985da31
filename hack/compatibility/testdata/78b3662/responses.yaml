- id: resp_gw6dLBgcR0lw9l20vqp7Ow8l69cAfUi6YATxnCUUxQ43Xbp
  key: key-of-bob
  server: 127.0.99.1
  url: http://queued.example.com
- id: resp_gw7zV2Z6e2hC73AgsgojLPrrRAKpuzvfzlHJBY5zqMKXMhH
  key: key-of-bob
  server: 127.0.99.2
  url: http://queued.example.com
- id: resp_gw73ml4cyDMVWKw7i8I7o1WVc15QBjQlYfRpzsj6lAv2zFT
  server: 127.0.99.2
  url: http://pair.example.com
