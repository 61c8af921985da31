- gangway:quota:probe:{3560}: l8tB2tC96WniEQAAAAAAAA==
  gangway:quota:writer:{3560}3ESG4GHKPMPNN6T4GM6Z2DVXZE: MQ==
- 'gangway:quota:default/clients:default/clients:alice:': l8tB2tC96XmE9QAAAADLQS6Ef///qjvLQS6Ef///qjs=
  gangway:quota:writer:{21577}JOWET2PBRYWLLQDSXZ2D4EIGA7: Mw==
- {}
