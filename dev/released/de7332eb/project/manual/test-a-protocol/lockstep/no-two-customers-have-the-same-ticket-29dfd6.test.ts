import { gate } from 'lockstep/vitest';

gate('no-two-customers-have-the-same-ticket holds', './regressions/no-two-customers-have-the-same-ticket-29dfd6.yaml', { runs: 1, requireComplete: true });
