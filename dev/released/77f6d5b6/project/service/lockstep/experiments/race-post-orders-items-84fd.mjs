// Written by `lockstep check`. It holds the requests, their credentials, and the data before them.
import { experiment } from 'lockstep';
import system from "../system.ts";

export default experiment(system, {
  "version": 1,
  "finds": "race",
  "startsAt": 1798594718250,
  "probe": {
    "kind": "race",
    "subjects": [
      {
        "route": "POST /orders",
        "request": {
          "method": "POST",
          "path": "/orders",
          "headers": {
            "accept": "*/*",
            "accept-language": "*",
            "sec-fetch-mode": "cors",
            "user-agent": "node",
            "accept-encoding": "gzip, deflate"
          },
          "body": ""
        }
      }
    ],
    "instances": 1,
    "timing": {
      "silence": 31955,
      "aftermath": 30000
    },
    "ignore": [],
    "first": {
      "schedule": {
        "first": "A",
        "pauseAfter": {
          "shape": "select stock from items where id = ?",
          "occurrence": 0
        }
      }
    },
    "state": {
      "db": {
        "items": "[{\"id\":\"lamp\",\"stock\":1}]"
      }
    }
  }
});
