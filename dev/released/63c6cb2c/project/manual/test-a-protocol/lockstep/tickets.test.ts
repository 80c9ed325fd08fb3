import * as fc from 'fast-check';
import { faultPlans, gate } from 'lockstep/vitest';
import tickets from './tickets.js';

// fast-check draws and shrinks the faults. Without the option "of", the system generates them itself.
const plan = faultPlans({ nodes: ['office'], span: '60s', kinds: ['crash'] });

gate('no ticket is given out twice', tickets, { of: fc.record({ plan }), runs: 200 });
