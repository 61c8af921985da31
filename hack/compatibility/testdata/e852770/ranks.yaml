conversations:
- responseID: resp_gw7fLTXFsp6W46YAnoer7WKC1JgV67KkGZEVbUKXh37HXCZ
  server: 127.0.99.1
  session: 7PEoqKKup_RFqmp2aaLksd8xKqWEEOgyDqFBWm6nM9s2KN9od3Uf75emIos
- responseID: resp_gw5cTWpComrL4qOz5mgjmWdKvzdoGhlaQ8hGJ4QkSasYxra
  server: 127.0.99.2
  session: Ls24joAJxxsufhH0bgHC9Ba0-f7brWrb7xNu8MLSwWzHsKwEt55Y1Ayxbpg
used:
- 127.0.99.1/0
- 127.0.99.1/1
- 127.0.99.2/0
- 127.0.99.2/1
