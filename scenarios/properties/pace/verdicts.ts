import { counterOf } from '../../../sim/checks/property/property.ts';
import type { Counter } from '../../../sim/checks/property/property.ts';
import { PACE_PROPERTIES } from './properties.ts';
import type { PaceProperty } from './properties.ts';
import type { Step } from '../tracking/steps/step.ts';
import { Checker } from '../checker.ts';

const EXPECTED: Readonly<Record<PaceProperty, string>> = {
  'writes-are-prompt': 'a write that waits only for the network and the disks',
  'reads-are-prompt': 'a read that waits only for the network',
  'catch-up-is-prompt': 'a catch-up that waits only for the network and the disks',
  'transfers-are-prompt': 'a transfer that waits only for the network and the disks',
  'elections-are-prompt': 'no time without a leader beyond what the timeouts require',
  'controllers-are-prompt': 'work that starts in the step that makes it possible',
  'no-needless-messages': 'no message without a reason',
  'no-needless-saves': 'no save without a change',
  'no-needless-timers': 'no timer without a reason',
  'work-gets-done': 'progress',
};

/** Reports the checks of single steps. A step is checked at its member's next input, so a violation names its time. */
export class Verdicts extends Checker {
  /** The number of checks of each property. */
  readonly checks = Object.fromEntries(
    PACE_PROPERTIES.map(({ id }) => [id, counterOf(this.report, id)]),
  ) as Readonly<Record<PaceProperty, Counter>>;

  /** Reports a violation. `what` follows the member's name, and `peer` is the other member involved, if any. */
  fail(property: PaceProperty, { node, cause, from, event }: Step, what: string, peer = from): void {
    const sender = from < 0 ? '' : ` from ${this.name(from)}`;
    this.violate(property, node, {
      message: `${this.name(node)} ${what}.`,
      expected: EXPECTED[property],
      seen: `its step for the input '${cause}'${sender}`,
      others: peer < 0 ? [] : [peer],
      evidence: [event],
    });
  }
}
