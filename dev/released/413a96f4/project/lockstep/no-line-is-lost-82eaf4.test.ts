import { gate } from 'lockstep/vitest';

gate('no-line-is-lost holds', '../regressions/no-line-is-lost-82eaf4.yaml', { runs: 1 });
