counters:
  'gangway:quota:default/clients:default/clients:alice:': l8tB2s087Wh4QgAAAADLQS6Ef//+08jLQS6Ef//+08g=
  gangway:quota:probe:{3560}: l8tB2s087V4tDgAAAAAAAA==
  gangway:quota:writer:{3560}NWFIHXM3YLTGKRHZJR6GBL54Z2: NA==
  gangway:quota:writer:{21577}ABAHRVINF3OQ6HWSWWMFYHIHRM: Mg==
sessions:
- header:
    X-Gangway-Session:
    - 5X1QtuedQ35pR612XvsTOVBnrgivxIyNcpUtQnE8U46H2VCK0ge_Yx5SQYQ
  path: /header
  server: 127.0.99.1
- header:
    X-Gangway-Session:
    - vn3IiWI5xHlBXT--MPUC6XE804B0zpp6CXTdQuvfHw5iK4juOZsXCE-M2go
  path: /header
  server: 127.0.99.2
- header:
    X-Gangway-Session:
    - byKfVzBzU6GMMqLU5XX1XfdCcHDma5DIaYOJaajdVPc9UHIanwDbp7Ej3ic
  path: /header
  server: 127.0.99.3
- header:
    Cookie:
    - gangway-session-613b6310=yNkmDGUAQuDZo0GMF87DIm9RTEi7dB8Cxojosechj35MzuDuuUXWDJ1_1Zg
  path: /cookie
  server: 127.0.99.1
- header:
    Cookie:
    - gangway-session-613b6310=0C0H7IBFCh9828L6VYhGEm8apqZEgTr44Mw34ZemX5XrO26TnOQIJUMs-8M
  path: /cookie
  server: 127.0.99.2
- header:
    Cookie:
    - gangway-session-613b6310=45aNOmtGIHPWw6LTu21KgOjKu-1D7qtV-7ghFwXbDSWvo8tBFHhOW9VAl0o
  path: /cookie
  server: 127.0.99.3
