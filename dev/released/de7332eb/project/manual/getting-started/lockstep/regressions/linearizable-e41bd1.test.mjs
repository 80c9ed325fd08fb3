import { gate } from 'lockstep/node-test';

gate('linearizable holds', './linearizable-e41bd1.yaml', { runs: 1, requireComplete: true });
