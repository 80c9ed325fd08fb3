import { MILLISECOND, SECOND, streams } from '../../../../sim/index.ts';
import type { ServiceChoices, SystemInput, TimedFault } from '../../../../sim/index.ts';
import { hasTurn } from './turns.ts';

/**
 * In some runs, cuts the power of a majority of the machines that write to their disks, or of all, at the same instant.
 * Replication hides the loss of unsynced data as long as machines crash one at a time.
 */
export function withPowerOutage(
  input: SystemInput,
  { servers, outageTargets = [], kinds, general, calibration }: ServiceChoices,
): SystemInput {
  const { seed, plan, span } = input;
  const start = calibration?.start ?? 0;
  const machines = servers.filter((node) => outageTargets.includes(node));
  const isPossible = machines.length > 1 && calibration?.starts !== false && span.chaos - start >= SECOND;
  if (!isPossible) return input;
  const stream = streams(seed).stream('generate/power-outage');
  const isOnlyKind = general.length === 0 && kinds.length === 0;
  if (!hasTurn('powerOutage', seed, stream) && !isOnlyKind) return input;

  // It comes late enough for data to have been written, and ends before the recovery.
  const percent = stream.int(30, 90);
  const at = start + Math.floor(((span.chaos - start) * percent) / 100 / MILLISECOND) * MILLISECOND;
  const count = stream.int(Math.floor(machines.length / 2) + 1, machines.length);
  const outage = stream
    .shuffle(machines)
    .slice(0, count)
    .map((node): TimedFault => {
      const downtime = Math.min(stream.int(1, 30) * 100 * MILLISECOND, span.chaos - at);
      return { at, fault: { kind: 'crash', node, for: downtime } };
    });
  return { ...input, plan: { ...plan, faults: [...plan.faults, ...outage].sort((a, b) => a.at - b.at) } };
}
