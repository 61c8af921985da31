counters:
  'gangway:quota:default/clients:default/clients:alice:': l8tB2s5l7d3mkgAAAADLQS6Ef///sF3LQS6Ef///sF0=
  gangway:quota:probe:{3560}: l8tB2s5l7dmObQAAAAAAAA==
  gangway:quota:writer:{3560}3YQWMVWQN5GDVLIFPWXLETYPDX: Mw==
  gangway:quota:writer:{21577}HY4JTSPWNNHC2L7XYCTHOHGLYK: Mg==
sessions:
- header:
    X-Gangway-Session:
    - f_3EiucWiHnltnxHD1R74Jl4sIkcQ4NN3voFvtwdURCV1pHC28DxBl6Ym_s
  path: /header
  server: 127.0.99.1
- header:
    X-Gangway-Session:
    - AEYqQnpN9jSyLqHDkgzn_xQWEfV4rH_MqTU6oAgpmb1QoqvNL-ROgdVDSmY
  path: /header
  server: 127.0.99.2
- header:
    X-Gangway-Session:
    - J3djGl83rq-hXOIMXYNXQJ8-Y89Cr9pSR5hdnhaVXVybZc_RwAj6IkKY_Lc
  path: /header
  server: 127.0.99.3
- header:
    Cookie:
    - gangway-session-613b6310=68Nukehl-MxOW6gkouyLUUXc-Ep_6ANW7NjcPNSkXM54oFpuAtzbf2xAtTA
  path: /cookie
  server: 127.0.99.1
- header:
    Cookie:
    - gangway-session-613b6310=eEd_Y8HyA9F0w5Wf5zshAseMWBmoC6Bn9aXNnFWFCvgqwz4CiZ2kxq_GfI0
  path: /cookie
  server: 127.0.99.2
- header:
    Cookie:
    - gangway-session-613b6310=Ix92jxRzWLQvYjaIgl_xSOkR_u78m1gYIQXJmbP6lo3P39iIdqUrb8b2sBM
  path: /cookie
  server: 127.0.99.3
