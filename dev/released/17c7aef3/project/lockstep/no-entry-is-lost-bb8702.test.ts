import { gate } from 'lockstep/vitest';

gate('no-entry-is-lost holds', '../regressions/no-entry-is-lost-bb8702.yaml', { runs: 1 });
