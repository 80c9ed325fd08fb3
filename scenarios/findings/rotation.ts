import { minuteAndSecond } from '../../format/words/number-format.ts';
import type { Finding, Micros, NodeIndex, Span } from '../../sim/index.ts';
import { lengthOf } from '../../sim/index.ts';
import type { BalancerState } from '../balancer/balancer-state.ts';
import { isUp } from '../balancer/server-health.ts';
import type { Facts } from '../facts/facts.ts';
import { asMember } from '../raft-cluster/types.ts';

/** `down`: a server that is down is still in rotation. `leads`: the leader is not yet. */
type Lag = 'down' | 'leads';

interface Stretch extends Span {
  until: Micros;
  readonly lag: Lag;
  readonly server: NodeIndex;
}

/** Finds the server that stayed in rotation longest while it was down, and how long a new leader stayed out of it then. */
export class RotationLags {
  private readonly facts: Facts;
  private readonly stoppedAt = new Map<NodeIndex, Micros>();
  private readonly going = new Map<NodeIndex, Stretch>();
  private readonly all: Stretch[] = [];
  private lookedAt: Micros = 0;

  constructor(facts: Facts) {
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
