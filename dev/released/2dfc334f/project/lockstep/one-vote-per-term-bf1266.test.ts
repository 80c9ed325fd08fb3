import { gate } from 'lockstep/vitest';

gate('one-vote-per-term holds', '../regressions/one-vote-per-term-bf1266.yaml', { runs: 1, nearbyRuns: 20 });
