import fc from 'fast-check';
import { SECOND } from 'lockstep';
import { faultPlans, gate } from 'lockstep/vitest';
import tickets from '../tickets.ts';

const plan = faultPlans({ nodes: ['office'], span: 60 * SECOND, kinds: ['crash'] });

gate('no ticket is given out twice under drawn crashes', tickets, { of: fc.record({ plan }), runs: 200 });
