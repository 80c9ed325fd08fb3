import { isOutsider } from '../../nodes/raft-cluster/outsiders.ts';
import type { Scenario } from './scenario.ts';

/** Reports a problem at the keys and list indexes that lead to a value. */
export type ReportProblem = (path: readonly (string | number)[], found: string, expected: string) => void;

/**
 * Reports the actions and episodes of a scenario that only controllers support, such as `init`, if its
 * members may be plain Raft members.
 */
export function checkOperator(
  { system, faults, chaos }: Scenario,
  hasPreset: boolean,
  report: ReportProblem,
): void {
  if (system === 'controllers') return;
  if (hasPreset)
    return report(
      ['chaos', 'preset'],
      'a preset',
      'system: controllers, because its faults are those of controllers',
    );
  if (chaos?.episodes !== undefined)
    report(
      ['chaos', 'episodes'],
      'episodes',
      'system: controllers, because plain Raft members neither validate joins nor warn',
    );
  if (chaos?.trialsFor !== undefined)
    report(
      ['chaos', 'trialsFor'],
      'trials',
      'system: controllers, because most of their protocols are those of controllers',
    );
  if (chaos?.features !== undefined)
    report(
      ['chaos', 'features'],
      'features',
      'system: controllers, because most features are those of controllers',
    );
  const expected = 'system: controllers, because plain Raft members accept only membership changes';
  faults?.forEach((action, index) => {
    if (!('operator' in action)) return;
    const { operator } = action;
    if (operator.kind === 'init') report(['faults', index, 'init'], 'init', expected);
    if (operator.kind === 'apiDown')
      report(
        ['faults', index, 'apiDown'],
        'apiDown',
        'system: controllers, because plain Raft members have no API',
      );
    if (operator.kind !== 'join') {
      if ('via' in operator && operator.via !== undefined)
        report(
          ['faults', index, ...(operator.kind === 'transfer' ? ['transfer'] : []), 'via'],
          operator.via,
          expected,
        );
      return;
    }
    if (isOutsider(operator.node)) report(['faults', index, 'join', 'node'], operator.node, expected);
    if (operator.via !== undefined) report(['faults', index, 'join', 'via'], operator.via, expected);
    if (operator.address !== undefined) {
      report(['faults', index, 'join', 'address'], operator.address, expected);
    }
  });
}
