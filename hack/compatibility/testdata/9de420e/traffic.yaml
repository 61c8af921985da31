counters:
  'gangway:quota:default/clients:default/clients:alice:': l8tB2s7s0FkQUgAAAADLQS6Ef///4FvLQS6Ef///4Fs=
  gangway:quota:probe:{3560}: l8tB2s7s0FgLEwAAAAAAAA==
  gangway:quota:writer:{3560}XGK4SVVCP2NIQCFBBVJ6AHOM77: NQ==
  gangway:quota:writer:{21577}DIGOQPNSDT2L3F6HMARMHFUJ23: Mg==
sessions:
- header:
    X-Gangway-Session:
    - 4rqkM64QUbfpr1LXeaZDWgwzlVPtEbSuaevviLKRupYn4BpOXMoDVqjCWX0
  path: /header
  server: 127.0.99.1
- header:
    X-Gangway-Session:
    - Q7r8UB6q213Vecs_QYiEGr8FXAuqoKcZYGD5HXzKrVnQQ_5KKBiyxOskmUA
  path: /header
  server: 127.0.99.2
- header:
    X-Gangway-Session:
    - GRvxi0uQXp8IOOGGNac7XwIRJ8SgRsKv4jyr3qajJfMshq-tKAGgipDFmew
  path: /header
  server: 127.0.99.3
- header:
    Cookie:
    - gangway-session-613b6310=7EsxSQRwLTkgOhRo9SN6RobPHAsQkiLl3oO38WIMbgzjiPjZUHEVD8XDjxM
  path: /cookie
  server: 127.0.99.1
- header:
    Cookie:
    - gangway-session-613b6310=htWD_MWcYtwDGQ-u-Kg7H1e86DuEde1q571XjO4SyoeK3WMhFzExlsAaqP0
  path: /cookie
  server: 127.0.99.2
- header:
    Cookie:
    - gangway-session-613b6310=i1hbV1QaRwkSeALvwBG09O_PwtRsmL3Yw3e6LcwQID8_h4cbBPr7onYp-a4
  path: /cookie
  server: 127.0.99.3
