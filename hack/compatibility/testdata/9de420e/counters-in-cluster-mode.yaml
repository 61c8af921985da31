- gangway:quota:probe:{3560}: l8tB2s7s28UctAAAAAAAAA==
  gangway:quota:writer:{3560}DVZLPLIN7GBQV5KZWSKFA4W67D: MQ==
- 'gangway:quota:default/clients:default/clients:alice:': l8tB2s7s28lqfwAAAADLQS6Ef///6zzLQS6Ef///6zw=
  gangway:quota:writer:{21577}YTE4PGNFZQPWPTD4MOYAOZ5JT2: Mw==
- {}
