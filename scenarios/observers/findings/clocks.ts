import { formatList } from '../../../sim/format/text/enumeration.ts';
import { capitalize, count, durationOfMicros } from '../../../sim/format/text/number-format.ts';
import type { Micros, NodeIndex } from '../../../sim/index.ts';
import type { FindingContext, FindingWatcher } from '../facts/facts.ts';

/** Reports clock errors that exceed what leases tolerate, and so void the guarantees that rest on leases. */
export function watchClocks(facts: FindingContext): FindingWatcher {
  const { view } = facts;
  const { options, controller } = facts.context;
  /** The largest drift beyond the bound of each member, in parts per million. */
  const drifts = new Map<NodeIndex, number>();
  /** The longest clock stop of each member, keyed by its name. */
  const stops = new Map<string, Micros>();
  return {
    onFault(fault, ended) {
      if (ended || fault.kind !== 'pause' || fault.clock === undefined) return;
      stops.set(fault.node, Math.max(fault.for, stops.get(fault.node) ?? 0));
    },
    onConditions() {
      for (let node = 0; node < view.nodeCount; node += 1) {
        const ppm = view.driftPpm(node);
        if (!view.isMember(node) || Math.abs(ppm) <= options.clockDriftPpm) continue;
        if (Math.abs(ppm) > Math.abs(drifts.get(node) ?? 0)) drifts.set(node, ppm);
      }
    },
    findings() {
      const lost = [
        ...(options.reads === 'lease' ? ['reads may be out of date'] : []),
        ...(controller === undefined ? [] : ['two leader endpoints may return 200']),
      ];
      if (drifts.size + stops.size === 0 || lost.length === 0) return [];
      const drifted = [...drifts].map(([node, ppm]) => {
        return `the clock of ${view.name(node)} ran ${count(Math.abs(ppm))} ppm too ${ppm > 0 ? 'fast' : 'slow'}`;
      });
      const bound = ` (\`clockDriftBound\`: ${count(options.clockDriftPpm)} ppm)`;
      const errors = [
        ...drifted.map((text, i) => (i === drifted.length - 1 ? `${text}${bound}` : text)),
        ...[...stops].map(([name, length]) => `the clock of ${name} stopped for ${durationOfMicros(length)}`),
      ];
      const text = `${formatList(errors)}: a lease does not hold then, and ${formatList(lost)}`;
      // A stopped clock means a suspended machine, which no clock setting can fix.
      const running = controller === undefined ? 'member' : 'controller';
      const steps = [
        ...(stops.size === 0 ? [] : [`do not suspend a running ${running}`]),
        ...(drifts.size === 0 ? [] : ['synchronise the clocks, or raise `clockDriftBound`']),
        ...(options.reads === 'lease' ? ['set `reads: read-index` for reads that rely on no clock'] : []),
      ];
      return [{ kind: 'clock-error', text, remedy: `${capitalize(steps.join('; '))}.` }];
    },
  };
}
