conversations:
- responseID: resp_gw46YngV82MqOB7KwJLef89kTP2CNuOAOGgd38TQYmYQr3V
  server: 127.0.99.1
  session: aIH5MswzTGDaxoSh3_EWDJlpmVkNNTKE67t-u8d_-pn1_l57_SspMGNpiOQ
- responseID: resp_gw4U6ut9CryKOBSriowvGHMoGYQfMiCS2eik1wOgGENaFwS
  server: 127.0.99.2
  session: vqwMY4gvnqP7LkOcRZD0LKQqHGW2oH71lZpq_yXPRlFMX5bfurlp3Y9zO1w
used:
- 127.0.99.1/0
- 127.0.99.1/1
- 127.0.99.2/0
- 127.0.99.2/1
