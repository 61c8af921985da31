- id: resp_gw54pZZLHCxr8mVBV6NLYW5Z0JrAXHA7Il9rzTI8h8JJxF6
  key: key-of-bob
  server: 127.0.99.1
  url: http://queued.example.com
- id: resp_gw44aaR7SRyffZ6XQbM2935gQDuC2s4gZ4ib2BD6OB3OSBF
  key: key-of-bob
  server: 127.0.99.2
  url: http://queued.example.com
- id: resp_gw5Lb7Anj5MLy36eXWrwEaEbKOTqParFsmkwQOJvWw022GW
  server: 127.0.99.2
  url: http://pair.example.com
