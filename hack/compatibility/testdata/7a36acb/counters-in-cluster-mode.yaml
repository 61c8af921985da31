- gangway:quota:probe:{3560}: l8tB2s08/QL6IgAAAAAAAA==
  gangway:quota:writer:{3560}PW6QU657SDMKUTD4ZLVU6BDFYM: MQ==
- 'gangway:quota:default/clients:default/clients:alice:': l8tB2s08/RylXQAAAADLQS6Ef///UMjLQS6Ef///UMg=
  gangway:quota:writer:{21577}TLDPZ2LTFMOPKVQ6PKKDDDVPLZ: Mw==
- {}
