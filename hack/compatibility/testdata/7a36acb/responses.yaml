- id: resp_gw63dQngRoAUGb66Iiu0ZdsdnkP8q08TrXoRTXF6B3tE3UI
  key: key-of-bob
  server: 127.0.99.1
  url: http://queued.example.com
- id: resp_gw5smsuuoZ3Sn8ZE7OatGOWrnhnsw8IGeZTWd9ZlHGgrcmx
  key: key-of-bob
  server: 127.0.99.2
  url: http://queued.example.com
- id: resp_gw6LnP9L970It64EUKkZTj9gyQX9oNFJ9eXcAlqrIfNaFe6
  server: 127.0.99.2
  url: http://pair.example.com
