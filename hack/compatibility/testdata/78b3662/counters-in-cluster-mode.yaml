- gangway:quota:probe:{3560}: l8tB2szpYwSq6wAAAAAAAA==
  gangway:quota:writer:{3560}YF5VVIRZO3NVUNUDU5NTQEM2DA: MQ==
- 'gangway:quota:default/clients:default/clients:alice:': l8tB2szpYwtVOwAAAADLQS6Ef///8IDLQS6Ef///8IA=
  gangway:quota:writer:{21577}QLIF5QPFBK7BM3GNDPIMWDW6PF: Mw==
- {}
