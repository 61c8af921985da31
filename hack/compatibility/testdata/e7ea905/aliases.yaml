chats:
- answeredBy: standby
  key: key-of-outsider
  model: down
  server: 127.0.99.3
  status: 200
- key: key-of-member
  model: private
  server: 127.0.99.4
  status: 200
- key: key-of-outsider
  model: private
  status: 404
- answeredBy: private
  key: key-of-member
  model: down-to-private
  server: 127.0.99.4
  status: 200
- answeredBy: down-to-private
  key: key-of-outsider
  model: down-to-private
  status: 503
- answeredBy: stable
  key: key-of-outsider
  message: Question 0
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: stable
  key: key-of-outsider
  message: Question 1
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: stable
  key: key-of-outsider
  message: Question 2
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: stable
  key: key-of-outsider
  message: Question 3
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: stable
  key: key-of-outsider
  message: Question 4
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: stable
  key: key-of-outsider
  message: Question 5
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: stable
  key: key-of-outsider
  message: Question 6
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: stable
  key: key-of-outsider
  message: Question 7
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: stable
  key: key-of-outsider
  message: Question 8
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: stable
  key: key-of-outsider
  message: Question 9
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: stable
  key: key-of-outsider
  message: Question 10
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: canary
  key: key-of-outsider
  message: Question 11
  model: chat
  server: 127.0.99.2
  status: 200
- answeredBy: canary
  key: key-of-outsider
  message: Question 12
  model: chat
  server: 127.0.99.2
  status: 200
- answeredBy: stable
  key: key-of-outsider
  message: Question 13
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: stable
  key: key-of-outsider
  message: Question 14
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: stable
  key: key-of-outsider
  message: Question 15
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: canary
  key: key-of-outsider
  message: Question 16
  model: chat
  server: 127.0.99.2
  status: 200
- answeredBy: stable
  key: key-of-outsider
  message: Question 17
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: stable
  key: key-of-outsider
  message: Question 18
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: stable
  key: key-of-outsider
  message: Question 19
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: stable
  key: key-of-outsider
  message: Question 20
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: stable
  key: key-of-outsider
  message: Question 21
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: stable
  key: key-of-outsider
  message: Question 22
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: stable
  key: key-of-outsider
  message: Question 23
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: stable
  key: key-of-outsider
  message: Question 24
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: stable
  key: key-of-outsider
  message: Question 25
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: stable
  key: key-of-outsider
  message: Question 26
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: stable
  key: key-of-outsider
  message: Question 27
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: stable
  key: key-of-outsider
  message: Question 28
  model: chat
  server: 127.0.99.1
  status: 200
- answeredBy: canary
  key: key-of-outsider
  message: Question 29
  model: chat
  server: 127.0.99.2
  status: 200
lists:
  key-of-member:
  - canary
  - chat
  - down
  - down-to-private
  - private
  - stable
  - standby
  key-of-outsider:
  - canary
  - chat
  - down
  - down-to-private
  - stable
  - standby
