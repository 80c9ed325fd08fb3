import { formatCount, durationOfMicros, minuteAndSecond } from '../../sim/format/text/number-format.ts';
import { SECOND, lengthOf } from '../../sim/index.ts';
import type { Finding, Micros, NodeIndex, Reporter, Span } from '../../sim/index.ts';
import { CHECK_TARGET, SHUTDOWN_SESSIONS } from '../balancer/balancer-settings.ts';
import { findShortLimit } from '../balancer/check-times.ts';
import { heldClients } from '../balancer/connections.ts';
import type { FindingContext, FindingWatcher } from '../facts/facts.ts';
import { balancerOf } from '../properties/balancer-of.ts';
import type { BalancerState } from '../balancer/balancer-state.ts';
import { isUp } from '../balancer/server-health.ts';
import { asMember } from '../raft-cluster/types.ts';

/** How often a load balancer is looked at. */
const LOOKS_EVERY = SECOND;

/** How long a client stayed connected to a server that was marked down. */
interface Stay {
  readonly client: NodeIndex;
  readonly server: NodeIndex;
  length: Micros;
}

/**
 * Tells of settings of a load balancer that cannot work: health checks that time out before an answer can arrive, those that say
 * nothing of the leader, and connections that stay at a server after it was marked down; and how long its rotation
 * lagged behind the servers.
 */
export function watchBalancer(facts: FindingContext, report: Pick<Reporter, 'wakeAt'>): FindingWatcher {
  const { balancer } = facts.context;
  if (balancer === undefined) return { findings: () => [] };
  const stays = new Map<string, Stay>();
  const lags = new RotationLags(facts);
  const lookLater = (): void => {
    report.wakeAt(facts.view.now + LOOKS_EVERY);
  };
  lookLater();
  return {
    onStop: (node) => lags.stopped(node),
    onWake() {
      const state = balancerOf(facts.view);
      if (state !== undefined && facts.generated.through === 'balancer') lags.look(state);
      for (const { client, server } of state === undefined ? [] : heldClients(state)) {
        const stay = stays.get(`${client} ${server}`) ?? { client, server, length: 0 };
        stay.length += LOOKS_EVERY;
        stays.set(`${client} ${server}`, stay);
      }
      lookLater();
    },
    findings() {
      const byLength = [...stays.values()].sort((a, b) => b.length - a.length);
      const keptBy = (server: NodeIndex): readonly Stay[] =>
        byLength.filter((stay) => stay.server === server);
      const sumOf = (stays: readonly Stay[]): Micros => stays.reduce((sum, { length }) => sum + length, 0);
      const [worst] = byLength.map(({ server }) => keptBy(server)).sort((a, b) => sumOf(b) - sumOf(a));
      return [
        ...healthChecks(facts),
        ...(worst === undefined ? [] : [connectedToDown(worst, facts)]),
        ...lags.findings(),
      ];
    },
  };
}

/** `stays`: those at the server that kept its clients longest in all, the longest first. */
function connectedToDown(stays: readonly Stay[], facts: FindingContext): Finding {
  const nodes = stays.slice(0, 1).flatMap(({ client, server }) => [client, server]);
  const [client = '', server = ''] = nodes.map(facts.name);
  const [more, upTo] =
    stays.length === 1 ? ['', ''] : [` and ${formatCount(stays.length - 1, 'other')}`, 'up to '];
  const length = durationOfMicros(stays[0]?.length ?? 0);
  const text = `${client}${more} stayed connected to ${server} for ${upTo}${length} after it was marked down, for lack of \`${SHUTDOWN_SESSIONS}\``;
  const remedy = `Add \`default-server ${SHUTDOWN_SESSIONS}\` to HAProxy's backend, above its servers; in a scenario, \`shutdownSessions: true\`.`;
  return facts.finding('connected-to-down', nodes, text, remedy);
}

function healthChecks({ context: { balancer, profile }, generated }: FindingContext): readonly Finding[] {
  if (balancer === undefined) return [];
  const { latency, clientLatency = latency } = profile.network;
  const roundTrip = 2 * clientLatency[1];
  const found: Finding[] = [];
  const short = findShortLimit(balancer, roundTrip);
  if (short !== null) {
    const { setting, limit, roundTrips } = short;
    const trips = roundTrips === 1 ? 'a round trip takes' : 'the two round trips of one take';
    const text = `health checks time out after ${durationOfMicros(limit)}, and ${trips} up to ${durationOfMicros(roundTrips * roundTrip)}`;
    const remedy = `Raise the \`${setting}\` of the balancer.`;
    found.push({ kind: 'short-checks', subjects: [], text, remedy });
  }
  if (generated.through === 'balancer' && balancer.check === 'tcp') {
    const text =
      'the balancer sends clients to followers, too: its plain `check` does not look for the leader';
    const remedy = `Add \`option httpchk GET ${CHECK_TARGET}\` and \`http-check expect status 200\` to HAProxy's backend; in a scenario, \`check: http\`.`;
    found.push({ kind: 'plain-checks', subjects: [], text, remedy });
  }
  return found;
}

/** `down`: a server that is down is still in rotation. `leads`: the leader is not yet. */
type Lag = 'down' | 'leads';

interface Stretch extends Span {
  until: Micros;
  readonly lag: Lag;
  readonly server: NodeIndex;
}

/** Finds the server that stayed in rotation longest while it was down, and how long a new leader stayed out of it then. */
class RotationLags {
  private readonly facts: FindingContext;
  private readonly stoppedAt = new Map<NodeIndex, Micros>();
  private readonly going = new Map<NodeIndex, Stretch>();
  private readonly all: Stretch[] = [];
  private lookedAt: Micros = 0;

  constructor(facts: FindingContext) {
    this.facts = facts;
  }

  /** A node goes down. */
  stopped(node: NodeIndex): void {
    this.stoppedAt.set(node, this.facts.view.now);
  }

  /** To be called at every whole second, which is as exact as the times are told. */
  look({ fixed, backends }: BalancerState): void {
    const { now } = this.facts.view;
    for (const [position, server] of fixed.servers.entries()) {
      const lag = this.lagOf(server, isUp(backends[position]?.health ?? 0, fixed.settings));
      const before = this.going.get(server);
      if (before?.lag === lag) {
        before.until = now;
        continue;
      }
      this.going.delete(server);
      if (lag === null) continue;
      const from = lag === 'down' ? (this.stoppedAt.get(server) ?? 0) : this.lookedAt;
      const stretch = { lag, server, from, until: now };
      this.going.set(server, stretch);
      this.all.push(stretch);
    }
    this.lookedAt = now;
  }

  /** One for the run, with both lags. */
  findings(): readonly Finding[] {
    const { facts } = this;
    const { balancer } = facts.context;
    const [down] = this.all.filter(({ lag }) => lag === 'down').sort((a, b) => lengthOf(b) - lengthOf(a));
    if (balancer === undefined || down === undefined) return [];
    const next = this.all.find(({ lag, from }) => lag === 'leads' && from >= down.from && from <= down.until);
    const stretches = next === undefined ? [down] : [down, next];
    const texts = stretches.map(({ lag, server, ...span }) => {
      const [name, from, until] = [
        facts.name(server),
        minuteAndSecond(span.from),
        minuteAndSecond(span.until),
      ];
      return lag === 'down'
        ? `${name}, down from ${from}, was in rotation until ${until} (\`fall\`: ${balancer.fall})`
        : `${name}, leader from ${from}, was out of it until ${until} (\`rise\`: ${balancer.rise})`;
    });
    const servers = new Set(stretches.map(({ server }) => server));
    return [facts.finding('rotation-lag', [...servers], texts.join('; '))];
  }

  private lagOf(server: NodeIndex, isInRotation: boolean): Lag | null {
    const { view } = this.facts;
    if (!view.isUp(server)) return isInRotation && this.stoppedAt.has(server) ? 'down' : null;
    return !isInRotation && asMember(view.state(server))?.role.kind === 'leader' ? 'leads' : null;
  }
}
