import { formatCount, durationOfMicros, minuteAndSecond } from '../../../sim/format/text/number-format.ts';
import { SECOND, lengthOf } from '../../../sim/index.ts';
import type { Finding, Micros, NodeIndex, Reporter, Span } from '../../../sim/index.ts';
import { CHECK_TARGET, SHUTDOWN_SESSIONS } from '../../nodes/balancer/balancer-settings.ts';
import { findShortLimit } from '../../nodes/balancer/check-times.ts';
import type { FindingContext, FindingWatcher } from '../facts/facts.ts';
import { balancerOf, strandedClients } from '../../properties/tracking/balancer-of.ts';
import type { BalancerState } from '../../nodes/balancer/balancer-state.ts';
import { isUp } from '../../nodes/balancer/server-health.ts';
import { asMember } from '../../nodes/raft-cluster/types.ts';

/** The interval at which the load balancer's state is sampled. */
const SAMPLE_INTERVAL = SECOND;

/**
 * The total time for which a client stayed connected to a server that was marked down. Each wake-up adds one
 * {@link SAMPLE_INTERVAL}, so the watcher must get no wake-ups but its own.
 */
interface StaleConnection {
  readonly client: NodeIndex;
  readonly server: NodeIndex;
  length: Micros;
}

/**
 * Returns a watcher that reports load balancer settings that cannot work: health checks that time out before
 * a response can arrive, checks that do not detect the leader, and connections that stay at a server after it
 * is marked down. It also reports how long the balancer kept a dead server marked up, and a new leader marked
 * down.
 */
export function watchBalancer(facts: FindingContext, report: Pick<Reporter, 'wakeAt'>): FindingWatcher {
  const { balancer } = facts.context;
  if (balancer === undefined) return { findings: () => [] };
  const stays = new Map<string, StaleConnection>();
  const lags = new RotationLags(facts);
  const scheduleSample = (): void => {
    report.wakeAt(facts.view.now + SAMPLE_INTERVAL);
  };
  scheduleSample();
  return {
    onStop: (node) => lags.onStop(node),
    onWake() {
      const state = balancerOf(facts.view);
      if (state !== undefined && facts.generated.through === 'balancer') lags.sample(state);
      // Closing a connection helps only if a new one would reach a leader.
      const stranded =
        state !== undefined && routesToLeader(state, facts) ? strandedClients(facts.view, state) : [];
      for (const { client, server } of stranded) {
        const stay = stays.get(`${client} ${server}`) ?? { client, server, length: 0 };
        stay.length += SAMPLE_INTERVAL;
        stays.set(`${client} ${server}`, stay);
      }
      scheduleSample();
    },
    findings() {
      const byLength = [...stays.values()].sort((a, b) => b.length - a.length);
      const keptBy = (server: NodeIndex): readonly StaleConnection[] =>
        byLength.filter((stay) => stay.server === server);
      const sumOf = (stays: readonly StaleConnection[]): Micros =>
        stays.reduce((sum, { length }) => sum + length, 0);
      const [worst] = byLength.map(({ server }) => keptBy(server)).sort((a, b) => sumOf(b) - sumOf(a));
      return [
        ...healthChecks(facts),
        ...(worst === undefined ? [] : [connectedToDown(worst, facts)]),
        ...lags.findings(),
      ];
    },
  };
}

function routesToLeader({ fixed, backends }: BalancerState, { view }: FindingContext): boolean {
  return fixed.servers.some(
    (server, position) =>
      isUp(backends[position]?.health ?? 0, fixed.settings) &&
      asMember(view.state(server))?.role.kind === 'leader',
  );
}

/**
 * Builds the finding for clients that stayed connected to a server that was marked down. `stays` are those of
 * the server with the highest total, the longest first.
 */
function connectedToDown(stays: readonly StaleConnection[], facts: FindingContext): Finding {
  const [client = '', server = ''] = stays
    .slice(0, 1)
    .flatMap((each) => [each.client, each.server].map(facts.name));
  const [more, upTo] =
    stays.length === 1 ? ['', ''] : [` and ${formatCount(stays.length - 1, 'other')}`, 'up to '];
  const length = durationOfMicros(stays[0]?.length ?? 0);
  const text = `${client}${more} stayed connected to ${server} for ${upTo}${length} after it was marked down, for lack of \`${SHUTDOWN_SESSIONS}\``;
  const hint = `Add \`default-server ${SHUTDOWN_SESSIONS}\` to HAProxy's backend, above its servers; in a scenario, \`shutdownSessions: true\`.`;
  return { kind: 'connected-to-down', text, remedy: hint };
}

function healthChecks({ context: { balancer, profile }, generated }: FindingContext): readonly Finding[] {
  if (balancer === undefined) return [];
  const { latency, clientLatency = latency } = profile.network;
  const roundTrip = 2 * clientLatency[1];
  const found: Finding[] = [];
  const short = findShortLimit(balancer, roundTrip);
  if (short !== null) {
    const { purpose, setting, limit, roundTrips } = short;
    const trips =
      roundTrips === 1
        ? 'a round trip takes'
        : `the ${roundTrips === 2 ? 'two' : 'three'} round trips of one take`;
    const subject = purpose === 'check' ? 'health checks' : 'connections to servers';
    const text = `${subject} time out after ${durationOfMicros(limit)}, and ${trips} up to ${durationOfMicros(roundTrips * roundTrip)}`;
    const hint = `Raise the \`${setting}\` of the balancer.`;
    found.push({ kind: 'short-checks', text, remedy: hint });
  }
  if (generated.through === 'balancer' && balancer.check === 'tcp') {
    const text =
      'the balancer sends clients to followers, too: its plain `check` does not look for the leader';
    const hint = `Add \`option httpchk GET ${CHECK_TARGET}\` and \`http-check expect status 200\` to HAProxy's backend; in a scenario, \`check: http\`.`;
    found.push({ kind: 'plain-checks', text, remedy: hint });
  }
  return found;
}

/**
 * The ways in which a load balancer can lag behind its servers. `down`: a server that is down is still marked
 * up. `leads`: the leader is not marked up yet.
 */
type Lag = 'down' | 'leads';

interface LagPeriod extends Span {
  until: Micros;
  readonly lag: Lag;
  readonly server: NodeIndex;
}

/**
 * Finds the server that the load balancer kept marked up longest while it was down, and how long the new
 * leader then stayed marked down.
 */
class RotationLags {
  private readonly facts: FindingContext;
  private readonly stoppedAt = new Map<NodeIndex, Micros>();
  /** By server: its lag at the last sample. The same object is in `all`, and is extended in place. */
  private readonly ongoing = new Map<NodeIndex, LagPeriod>();
  private readonly all: LagPeriod[] = [];
  private sampledAt: Micros = 0;

  constructor(facts: FindingContext) {
    this.facts = facts;
  }

  /** Records the time at which a node goes down. */
  onStop(node: NodeIndex): void {
    this.stoppedAt.set(node, this.facts.view.now);
  }

  /**
   * Records which servers the load balancer has marked up. It is called once a second, which is the precision
   * of the reported times.
   */
  sample({ fixed, backends }: BalancerState): void {
    const { now } = this.facts.view;
    for (const [position, server] of fixed.servers.entries()) {
      const lag = this.lagOf(server, isUp(backends[position]?.health ?? 0, fixed.settings));
      const before = this.ongoing.get(server);
      if (before?.lag === lag) {
        before.until = now;
        continue;
      }
      this.ongoing.delete(server);
      if (lag === null) continue;
      const from = lag === 'down' ? (this.stoppedAt.get(server) ?? 0) : this.sampledAt;
      const period = { lag, server, from, until: now };
      this.ongoing.set(server, period);
      this.all.push(period);
    }
    this.sampledAt = now;
  }

  /**
   * Returns at most one finding, which says how long a dead server stayed marked up and how long the new
   * leader stayed marked down.
   */
  findings(): readonly Finding[] {
    const { facts } = this;
    const { balancer } = facts.context;
    const [down] = this.all.filter(({ lag }) => lag === 'down').sort((a, b) => lengthOf(b) - lengthOf(a));
    if (balancer === undefined || down === undefined) return [];
    const next = this.all.find(({ lag, from }) => lag === 'leads' && from >= down.from && from <= down.until);
    const periods = next === undefined ? [down] : [down, next];
    const texts = periods.map(({ lag, server, ...span }) => {
      const [name, from, until] = [
        facts.name(server),
        minuteAndSecond(span.from),
        minuteAndSecond(span.until),
      ];
      return lag === 'down'
        ? `${name}, down from ${from}, was in rotation until ${until} (\`fall\`: ${balancer.fall})`
        : `${name}, leader from ${from}, was out of it until ${until} (\`rise\`: ${balancer.rise})`;
    });
    return [{ kind: 'rotation-lag', text: texts.join('; ') }];
  }

  private lagOf(server: NodeIndex, isInRotation: boolean): Lag | null {
    const { view } = this.facts;
    if (!view.isUp(server)) return isInRotation && this.stoppedAt.has(server) ? 'down' : null;
    return !isInRotation && asMember(view.state(server))?.role.kind === 'leader' ? 'leads' : null;
  }
}
