import { gate } from 'lockstep/vitest';

gate('no-two-customers-have-the-same-ticket holds', '../regressions/no-two-customers-have-the-same-ticket-9a5bf5.yaml', { runs: 1 });
