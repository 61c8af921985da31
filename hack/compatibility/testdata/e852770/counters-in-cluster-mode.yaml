- gangway:quota:probe:{3560}: l8tB2s5l/eaHcgAAAAAAAA==
  gangway:quota:writer:{3560}JEWBNHMXORFHNVPP77UPD5VB45: MQ==
- 'gangway:quota:default/clients:default/clients:alice:': l8tB2s5l/e/+lwAAAADLQS6Ef///6VzLQS6Ef///6Vw=
  gangway:quota:writer:{21577}X7D3UV66HNPQP6PELLOWUMYCV2: Mw==
- {}
