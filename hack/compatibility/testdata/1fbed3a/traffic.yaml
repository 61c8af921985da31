counters:
  'gangway:quota:default/clients:default/clients:alice:': l8tB2sve6zCewwAAAADLQS6Ef///ofnLQS6Ef///ofk=
  'gangway:quota:probe:': l8tB2sve6vt8WwAAAAAAAA==
sessions:
- header:
    X-Gangway-Session:
    - NNZNySgPIFQwygnftc_b7NwiLuqhBXs8POVQwgr-VKu_qvxXB99R7xWSj44
  path: /header
  server: 127.0.99.1
- header:
    X-Gangway-Session:
    - ETjKfywI0v7sthbDRmYSQ9iy5qjh2kch-4Tft96JwqCfbkia5hRHEiJF2sw
  path: /header
  server: 127.0.99.2
- header:
    X-Gangway-Session:
    - dYvYh7EP7DChlFwAqh7tzgq-Ctr9imLEy7SeiXnmuqPP_43mrCy0EmUEt2s
  path: /header
  server: 127.0.99.3
- header:
    Cookie:
    - gangway-session-613b6310=fAnvw72KBCsdPY275HnuMMg_AwiCZT4fM5qMR1ktkoUnc8tL7s5h63tnX5c
  path: /cookie
  server: 127.0.99.1
- header:
    Cookie:
    - gangway-session-613b6310=VJjuP4tZEnUxDWXxYAkfTFcOHLT1tPavEv1MZjoQnSyeHZJYy-RAauzXeSs
  path: /cookie
  server: 127.0.99.2
- header:
    Cookie:
    - gangway-session-613b6310=rdeFveAa7hA7SJ_AIkDRir5kOZxRB8iyHtzzH290LYZL7egYkusIYFTRd3Q
  path: /cookie
  server: 127.0.99.3
