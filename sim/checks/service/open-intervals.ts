import { SECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import { defineExcuse } from '../property/excuse.ts';

/** An interval that is open at the end of a run can miss a limit, but never meet it. */
export const STILL_OPEN = defineExcuse({
  effect: 'undecided',
  cause: 'at the end of the run',
  remedy: 'To decide it, give the system or the scenario a longer `recovery`.',
});

/** Every run ends with requests in flight. A wait counts as open from this length, if no served request took as long. */
export const MIN_OPEN_WAIT: Micros = SECOND;
