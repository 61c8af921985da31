counters:
  'gangway:quota:default/clients:default/clients:alice:': l8tB2tC9QK6GlAAAAADLQS6Ef//+QBbLQS6Ef//+QBY=
  gangway:quota:probe:{3560}: l8tB2tC9QI2kugAAAAAAAA==
  gangway:quota:writer:{3560}55HHSVTRKCFFWH72ZJPOWXIHYW: Nw==
  gangway:quota:writer:{21577}D22WLHDPKWLOKJSQWTB4UGQJ6I: Mg==
sessions:
- header:
    X-Gangway-Session:
    - VpeXt1K7rmDlggF792zXiXYhvkg6Bq_ks6r_ZQjUGhwZjUoxxudnW6QGLUI
  path: /header
  server: 127.0.99.1
- header:
    X-Gangway-Session:
    - pCAUAKpDbCYbI_Xu0DFIvXV936Xcfg0HoD-fvWCRmSaFIGJYt-f-GNLCpMI
  path: /header
  server: 127.0.99.2
- header:
    X-Gangway-Session:
    - pfskmXfj1farjvdQpWMqgk2jddoNIq8mzsR8wmISavSOQ9uzeb3DI27Zcj0
  path: /header
  server: 127.0.99.3
- header:
    Cookie:
    - gangway-session-613b6310=qFJZ2qWV787NMONH4PAadBuQjpMuvMCfsZw8H00mpE0AckSQpvoegd2kHfc
  path: /cookie
  server: 127.0.99.1
- header:
    Cookie:
    - gangway-session-613b6310=krxFbSjq5LLBcATvzvss2GQiidaHEcZT_kFmIrNpa4TZ4EgLX6W80P-0rwo
  path: /cookie
  server: 127.0.99.2
- header:
    Cookie:
    - gangway-session-613b6310=W20WFwiENQFOPybPu4lrCWRb8QhyUn55bS0hACYit9tkRsCiMsbF1F4CNXg
  path: /cookie
  server: 127.0.99.3
