import { ANY_CLIENT, FaultPeriods } from '../../../sim/index.ts';
import type { Micros, ProcessTypes, WorldView } from '../../../sim/index.ts';
import { runsAfter } from '../runtime/termination.ts';
import { serviceFaultIn } from '../services/service-faults.ts';

/** Records when the faults of a system of programs were active, including those that its mocks inject. */
export class ProgramFaultPeriods extends FaultPeriods {
  constructor(view: WorldView<ProcessTypes>) {
    super(view, { ...ANY_CLIENT, runsAfter, faultIn: serviceFaultIn });
  }

  /** The time by which all faults that had begun at `time` were over. It is in the future while one lasts. */
  endOfFaultsBefore(time: Micros): Micros {
    return this.all.reduce((end, { from, until }) => (from <= time ? Math.max(end, until) : end), -Infinity);
  }
}
