- gangway:quota:probe:{3560}: l8tB2s35hIWb0AAAAAAAAA==
  gangway:quota:writer:{3560}BBK2UAY7S7DX6KP44A7CHMU2F6: MQ==
- 'gangway:quota:default/clients:default/clients:alice:': l8tB2s35hIvE9AAAAADLQS6Ef///3IvLQS6Ef///3Is=
  gangway:quota:writer:{21577}DOPHG3QLGMDGVN2RUFRTVN4J3Z: Mw==
- {}
