import { gate } from 'lockstep/node-test';

gate('no-number-is-given-twice holds', './no-number-is-given-twice-1a32ea.yaml', { runs: 1, requireComplete: true });
