- id: resp_gw5MAhnbhtfbWZJ3PCqcMcbdNMhix2rAN09hteqX9k0WsEr
  key: key-of-bob
  server: 127.0.99.1
  url: http://queued.example.com
- id: resp_gw6Y6w9lKkFcXhOtVo2SMYxiFP4xGGlfi904EC4CI5kYFjE
  key: key-of-bob
  server: 127.0.99.2
  url: http://queued.example.com
- id: resp_gw4csqadhqbW8Bn69wKXHiJfc1ypJ4v71Bu24ayxTyCLeKu
  server: 127.0.99.2
  url: http://pair.example.com
