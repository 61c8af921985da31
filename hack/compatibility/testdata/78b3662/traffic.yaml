counters:
  'gangway:quota:default/clients:default/clients:alice:': l8tB2szpVpWJLwAAAADLQS6Ef///4ArLQS6Ef///4Ao=
  gangway:quota:probe:{3560}: l8tB2szpVnb+xQAAAAAAAA==
  gangway:quota:writer:{3560}AJRYB6EFX743AHGOVXLVLEH5WU: Mg==
  gangway:quota:writer:{21577}HL4L5EYEOIBDE55J56YVBSFEPJ: Mg==
sessions:
- header:
    X-Gangway-Session:
    - MyxkbRWtyzzpF6WYdt36z5JwdxI4yht6prczhq6GyudCgFrNqsS7cWQc7q8
  path: /header
  server: 127.0.99.1
- header:
    X-Gangway-Session:
    - 7RgL2VJjUfbZ7B_7NETJeMGAYlE_6VUHjJKpoVHzs9wYKOD9Z1bng4rcOyU
  path: /header
  server: 127.0.99.2
- header:
    X-Gangway-Session:
    - 4OGJwqhgM3D58uE3edgsszEHf4_GnLiZZunNWb-8gquxCs1Nh4tgK7mVtag
  path: /header
  server: 127.0.99.3
- header:
    Cookie:
    - gangway-session-613b6310=dKFG2oHQiV5G9SlxVbUGuxBFEj0MJb6OR96nVGHpoVYfVhepqUjMDq9FR00
  path: /cookie
  server: 127.0.99.1
- header:
    Cookie:
    - gangway-session-613b6310=ZmZpgG37brCep-hm6yOeD9XZJpfVREiUuXDQtiYrU8nrhgKjuXYzJfQ-xGQ
  path: /cookie
  server: 127.0.99.2
- header:
    Cookie:
    - gangway-session-613b6310=VlhdQzI1sHApS5_FzohOWN22O6Sx5Yw1H0MeeEDl4PoqAyZWD7zU9uqqNS0
  path: /cookie
  server: 127.0.99.3
