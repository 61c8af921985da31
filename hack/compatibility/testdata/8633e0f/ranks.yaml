conversations:
- responseID: resp_gw46kP9ZUp6Ju2Q4vTp2ozx9ymmDA6rWlgXjio5gyXdASDR
  server: 127.0.99.1
  session: Rny238EOQRMXxA_TL1o3QN_rfNvCdy4uw6bNEU41r5ycBBYVBmcWQpoBrMw
- responseID: resp_gw6TdKf6jNFs6cjqX48AvKdWBNUtjkB5Wg0djlEiAkv93nR
  server: 127.0.99.2
  session: -dztQvC74ai6S-q2yoio86YLp3KEh9RG9XVOktgjmbaBTe6R_8osh4UlAwc
used:
- 127.0.99.1/0
- 127.0.99.1/1
- 127.0.99.2/0
- 127.0.99.2/1
