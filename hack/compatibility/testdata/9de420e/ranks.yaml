conversations:
- responseID: resp_gw84BahOZkV6m71sEYqlefPGiX3ldHEypU73r9qvBe1dlaE
  server: 127.0.99.1
  session: njYajJe4rJ3-EPAdcCvqqiqnzZ7k-YzYwu6xNP8xrkQjAK3N-fJzMTi5-7U
- responseID: resp_gw4w4UO0BJRNqCE3y4P7SjcZa7aWgtAlOyUCFqOCdLNCKc7
  server: 127.0.99.2
  session: xwu9c5X7inz6zACK-_sYbPaXBphLhoIBjV72uosVEiaVDA2Q72OHSllvhO8
used:
- 127.0.99.1/0
- 127.0.99.1/1
- 127.0.99.2/0
- 127.0.99.2/1
