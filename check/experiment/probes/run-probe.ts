import type { Lab } from '../lab/lab.ts';
import { probeInterruption } from './interruption.ts';
import { ProbeRun } from './probe.ts';
import type { Probe, ProbeEnd, ProbeListener } from './probe.ts';
import { probeRace } from './race.ts';

/** Runs a probe in a world whose service has started. */
export function runProbe(lab: Lab, probe: Probe, listener: ProbeListener): Promise<ProbeEnd> {
  const run = new ProbeRun(lab, probe, listener);
  return probe.kind === 'race' ? probeRace(run) : probeInterruption(run);
}
