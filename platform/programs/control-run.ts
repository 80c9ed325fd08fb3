import { SEEN, UNCHECKED } from '../../sim/checks/property/claim.ts';
import type { Suspicion } from '../../sim/checks/property/claim.ts';
import { withoutFaults } from '../../sim/index.ts';
import type { Claim, DefinedSystem, RunFindings, RunResult, SystemInput } from '../../sim/index.ts';

type Observed = Pick<RunFindings, 'claims'> & { readonly result: RunResult };

/**
 * Tests each suspicion of a run in a *control run*, which has the same seed, and either no faults or more time. A shop that
 * sells out does so without faults too, and a service that waits for a lease recovers with more time.
 */
export async function withTestedSuspicions<O extends Observed>(
  outcome: O,
  runControl: (kind: Suspicion['kind']) => Promise<Observed> | undefined,
): Promise<O> {
  const { claims = [] } = outcome;
  if (claims.every(({ suspicion }) => suspicion === undefined)) return outcome;
  const controls = new Map<Suspicion['kind'], Observed | undefined>();
  const test = async (claim: Claim): Promise<Claim | readonly []> => {
    const { suspicion } = claim;
    if (suspicion === undefined) return claim;
    if (!controls.has(suspicion.kind)) controls.set(suspicion.kind, await runControl(suspicion.kind));
    const control = controls.get(suspicion.kind);
    const successor =
      suspicion.kind === 'prolonged' &&
      control?.claims?.find(
        (each) => each.suspicion?.kind === 'without-faults' && each.suspicion.cause === suspicion.cause,
      );
    return successor ? test(successor) : tested(claim, control);
  };
  const results = [];
  for (const each of claims) results.push(await test(each));
  return { ...outcome, claims: results.flat() };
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

function tested(claim: Claim, control: Observed | undefined): Claim | readonly [] {
  const { key, text, property, suspicion } = claim;
  if (suspicion === undefined || control === undefined) return claim;
  const { result, claims = [] } = control;
  const confirmed = (how: string): Claim =>
    claim.id?.startsWith(UNCHECKED) === true
      ? claim
      : { ...claim, text: `${text}, ${how}`, severity: 'failure' };
  if (suspicion.kind === 'prolonged') {
    const { violation, properties } = result;
    // What one run shows when it is prolonged says nothing about any other, so it meets no claim.
    if (violation !== null && violation.property === property && violation.cause === suspicion.cause)
      return confirmed('and which lasted when that run was prolonged');
    const hasHeld = properties.some((each) => each.id === property && each.status === 'held');
    return violation === null && hasHeld ? [] : claim;
  }
  const lastSeen = (subject: string | undefined): number =>
    claims.find((each) => each.kind === SEEN && each.key === subject)?.atMicros ?? -1;
  if (lastSeen(key) < 0 && lastSeen(suspicion.contrary) >= suspicion.since)
    return confirmed('but never came when that run was repeated without faults');
  const refutation = claims.find(
    (each) => each.kind === claim.kind && each.key === key && each.isMet === true,
  );
  // What does not succeed without faults either was not broken by them.
  return refutation ?? (result.violation === null && lastSeen(suspicion.contrary) < 0 ? [] : claim);
}
