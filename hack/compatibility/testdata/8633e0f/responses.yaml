- id: resp_gw71hyGcBx62h75UkoJSCbDfwCZAvrhwWEq83Qyj95agO2F
  key: key-of-bob
  server: 127.0.99.1
  url: http://queued.example.com
- id: resp_gw7VtfZGjxJYjEE1nVRrN8wD1LIElKx0KmVPqqKYlFCQQCJ
  key: key-of-bob
  server: 127.0.99.2
  url: http://queued.example.com
- id: resp_gw6QhKTI5F6nib3yIcjgpYfWlVmnitRMTywPb1d4r5jsbT3
  server: 127.0.99.2
  url: http://pair.example.com
