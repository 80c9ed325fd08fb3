import type { Suspicion } from '../../sim/checks/property/obligations.ts';
import { withoutFaults } from '../../sim/index.ts';
import type { DefinedSystem, ObligationResult, SystemInput } from '../../sim/index.ts';
import type { Outcome } from '../backend/simulation-backend.ts';

type Observed = Pick<Outcome, 'result' | 'obligations' | 'lastSeen'>;

/**
 * Tests each suspicion of a run in a *control run*, which has the same seed, and either no faults or more time. A shop that
 * sells out does so without faults too, and a service that waits for a lease recovers with more time.
 */
export async function withTestedSuspicions<O extends Observed>(
  outcome: O,
  runControl: (kind: Suspicion['kind']) => Promise<Observed> | undefined,
): Promise<O> {
  const { obligations = [] } = outcome;
  const controls = new Map<Suspicion['kind'] | undefined, Observed | undefined>();
  for (const { suspicion } of obligations)
    if (suspicion !== undefined && !controls.has(suspicion.kind))
      controls.set(suspicion.kind, await runControl(suspicion.kind));
  if (controls.size === 0) return outcome;
  return {
    ...outcome,
    obligations: obligations.flatMap((each) => tested(each, controls.get(each.suspicion?.kind))),
  };
}

/** Returns the input of a control run. A prolonged one may wait as long as the runs that the system generates. */
export function controlInput(
  system: DefinedSystem,
  input: SystemInput,
  kind: Suspicion['kind'],
): SystemInput {
  if (kind === 'without-faults') return withoutFaults(input, { kind: 'all' });
  const { chaos, recovery } = input.span;
  return { ...input, span: { ...system.generate(0, undefined, {}, true).span, chaos, recovery } };
}

function tested(obligation: ObligationResult, control: Observed | undefined): readonly ObligationResult[] {
  const { suspicion, ...plain } = obligation;
  const { id, property } = plain;
  if (suspicion === undefined || control === undefined) return [obligation];
  const { result, obligations = [], lastSeen } = control;
  if (suspicion.kind === 'prolonged') {
    const { violation, properties } = result;
    // What one run shows when it is prolonged says nothing about any other.
    if (violation !== null && violation.property === property && violation.cause === suspicion.cause)
      return [confirmed(plain, 'and which lasted when that run was prolonged')];
    const hasHeld = properties.some((each) => each.id === property && each.status === 'held');
    return violation === null && hasHeld ? [] : [obligation];
  }
  if (lastSeen?.has(id) === false && (lastSeen.get(suspicion.contrary) ?? -1) >= suspicion.since)
    return [confirmed(obligation, 'but never came when that run was repeated without faults')];
  return [{ ...obligation, isMet: obligations.some((each) => each.id === id && each.isMet) }];
}

function confirmed(obligation: ObligationResult, how: string): ObligationResult {
  return { ...obligation, reason: `${obligation.reason}, ${how}`, isFailure: true };
}
