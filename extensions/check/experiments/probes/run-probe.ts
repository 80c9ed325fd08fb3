import type { Lab } from '../lab/lab.ts';
import { probeAftermath } from './aftermath.ts';
import { probeAlone } from './alone.ts';
import { probeInterruption } from './interruption.ts';
import { ProbeRun, RateLimited } from './probe-run.ts';
import type { Probe, ProbeEnd, ProbeListener } from './probe.ts';
import { probeRace } from './race.ts';

/** Runs a probe in a lab whose service has started. */
export async function runProbe(lab: Lab, probe: Probe, listener: ProbeListener): Promise<ProbeEnd> {
  const run = new ProbeRun(lab, probe, listener);
  try {
    if (probe.after !== undefined) return await probeAftermath(run, probe.after);
    if (probe.kind === 'alone') return await probeAlone(run);
    const end = await (probe.kind === 'race' ? probeRace(run) : probeInterruption(run));
    await run.reportFailures();
    const suspected = [
      ...run.failedVariants,
      ...(run.suspects.hasVanished ? [run.subject('A'), run.subject('B')] : []),
    ];
    return {
      ...end,
      ...(suspected.length > 0 && { suspected }),
      ...(run.aftermaths.size > 0 && { aftermaths: [...run.aftermaths.values()] }),
      ...(run.suspects.coveredProperties.size > 0 && { covered: [...run.suspects.coveredProperties] }),
      ...(run.wasLimited && { gap: 'a rate limit refuses some experiments (429)' }),
      ...(run.unexplainedChange !== null && {
        skipped: `it changes ${run.unexplainedChange}, but none of its calls was seen to write`,
      }),
      roles: { ...run.tableRoles.summary, noise: run.noise },
      neededTables: lab.stores.neededTables(probe.state, [...run.used]),
    };
  } catch (error) {
    if (!(error instanceof RateLimited)) throw error;
    return { skipped: 'a rate limit refuses the experiments (429)' };
  }
}
