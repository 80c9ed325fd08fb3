import { gate } from 'lockstep/vitest';

gate('no-number-is-given-twice holds', '../regressions/no-number-is-given-twice-bab61c.yaml', { runs: 1, requireComplete: true });
