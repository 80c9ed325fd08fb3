import { formatList } from '../../../sim/format/text/enumeration.ts';
import type { ClusterContext, ClusterFamily, Reporter } from '../cluster.ts';
import { ClusterRouter } from './cluster-router.ts';
import type { Scope } from './scope.ts';

/**
 * Returns a family that judges each cluster of a run separately, although its monitor is written for one. Each
 * cluster gets a monitor of its own, which sees only that cluster's {@link Scope}. Without an `init` in the plan,
 * a run has a single scope, so the family is returned as it is, and costs nothing more.
 */
export function perCluster(
  context: ClusterContext,
  create: (context: ClusterContext) => ClusterFamily,
): ClusterFamily {
  const family = create(context);
  if (context.hasInit !== true) return family;
  return {
    ...family,
    monitor(view, report, selected) {
      const router = ClusterRouter.of(view);
      router.register((scope) => {
        const reporter: Reporter = {
          ...report,
          violate(property, violation) {
            report.violate(property, { ...violation, message: `${introduction(scope)}${violation.message}` });
          },
          wakeAt: (at, check = () => monitor.onWake?.()) => report.wakeAt(at, check),
        };
        const own = scope.isFirst ? family : create({ ...context, isLaterCluster: true });
        const monitor = own.monitor(scope.view, reporter, selected);
        scope.hooks.attach(monitor);
      });
      return { parts: [router] };
    },
  };
}

/** Returns the words with which a violation's message names its cluster, unless that is the first. */
function introduction({ isFirst, initialMembers, view }: Scope): string {
  if (isFirst) return '';
  return `In the cluster that ${formatList(initialMembers.map((node) => view.name(node)))} bootstrapped: `;
}
