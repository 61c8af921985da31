counters:
  'gangway:quota:default/clients:default/clients:alice:': l8tB2s35eis7XAAAAADLQS6Ef///wBfLQS6Ef///wBc=
  gangway:quota:probe:{3560}: l8tB2s35eipm0wAAAAAAAA==
  gangway:quota:writer:{3560}DBRRY7HZFJ4HIOZTOGWSTQ3VY2: Nw==
  gangway:quota:writer:{21577}NPOEM45DKYLUXSLWP4ZJFVYVP5: Mg==
sessions:
- header:
    X-Gangway-Session:
    - ioyw9E4WA2HzaPzSoGIax47JXTkqsqoN6TXbMmqwdyQsrCFLSvpoyZAqYKg
  path: /header
  server: 127.0.99.1
- header:
    X-Gangway-Session:
    - wRi6_JQY2pvjHWiVTMTift7tiUcoN0EWGwtagHoaYL3ocor5u3xobvxm5oM
  path: /header
  server: 127.0.99.2
- header:
    X-Gangway-Session:
    - rjNZV5Cc5a4fo8T3NT8dAHyJuYQRsBY7juCWjijn9x0wgxEbC5DAQA3vbnU
  path: /header
  server: 127.0.99.3
- header:
    Cookie:
    - gangway-session-613b6310=NA2SFN6hKkF--Em6DIpeM3Vz6FPENc_pTwpmzVS0EYGKun3FI7DkGMpt-6E
  path: /cookie
  server: 127.0.99.1
- header:
    Cookie:
    - gangway-session-613b6310=SFGNwEJUO9BI7vy9GV_zO9d7QVeNAei1S3okYa4955iTrOcwU0UFgrxe7AY
  path: /cookie
  server: 127.0.99.2
- header:
    Cookie:
    - gangway-session-613b6310=hk6OckVAP-qsG2Jaj6wm42ZB5AjmfbOMpmQUbZ2vrJNX4355aZBla2hR0Zg
  path: /cookie
  server: 127.0.99.3
