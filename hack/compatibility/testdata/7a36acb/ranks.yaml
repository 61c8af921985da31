conversations:
- responseID: resp_gw7w1Tn5fLPuVwsvB5ntF41kzTYucBVKWVyX7JSwKXGbMhT
  server: 127.0.99.1
  session: KBcP68GylrzW76NeICeSQ0ftrmVM5cYALWAwr81yOP8JLa8nrDBHqS0lkaA
- responseID: resp_gw6M1tsCaV7EK9u55113ArTcvelTECDRRRXd872PjScq61C
  server: 127.0.99.2
  session: wlMzKMKE8zrlb21J5sNPmTEcdNfldgPqRPDqhXEXwwXyChNIcN0lFE1d40g
used:
- 127.0.99.1/0
- 127.0.99.1/1
- 127.0.99.2/0
- 127.0.99.2/1
