counters:
  'gangway:quota:default/clients:default/clients:alice:': l8tB2sxFIbeFqQAAAADLQS6Ef//7iwXLQS6Ef//7iwU=
  'gangway:quota:probe:': l8tB2sxFIa+sNgAAAAAAAA==
  gangway:quota:writer:JJEHBAISJDNIEGQULZG5UOBM6B: MTU=
  gangway:quota:writer:REWW2BGZZPGVV5IZTSA6VXAUUR: MQ==
sessions:
- header:
    X-Gangway-Session:
    - rKxSv70hk9R2M9kI59fN64EHh0PZsGkQay0FTPVI_ZE_UtudSR7yhDtcY7s
  path: /header
  server: 127.0.99.1
- header:
    X-Gangway-Session:
    - oYuB0fNZPhpCBnt3DfCwvZ-1fbjblQnv6P-qIlSEtj5zF29uu5Cpiefc-I0
  path: /header
  server: 127.0.99.2
- header:
    X-Gangway-Session:
    - 3JJ1aSeGbPQqxTzTKdylaS3I-nbAPJM4kwquNRixASmzcygIYxQvTilKSKc
  path: /header
  server: 127.0.99.3
- header:
    Cookie:
    - gangway-session-613b6310=zQp2PJPz03oO5jRQ1b6CB-YhUtbhHMZMQpSH5lDfEan18w4Rr61T4mHnOng
  path: /cookie
  server: 127.0.99.1
- header:
    Cookie:
    - gangway-session-613b6310=KPViV0JqAp0Q4_G8prR-6MgEDGtIy6wkp6Oza_6MAj9KkGy553vI2HACgxc
  path: /cookie
  server: 127.0.99.2
- header:
    Cookie:
    - gangway-session-613b6310=Wsg2KzChdVX04FdYokg7JpYkCBe6LOLVFw8tD5PfkNu1rLXlC8WRWxOOi3Q
  path: /cookie
  server: 127.0.99.3
