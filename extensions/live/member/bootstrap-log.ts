/** How long a member belongs to no cluster before it logs why, and how often it checks that reason, in milliseconds. */
const WAIT_MS = 5_000;

/** The member about which a {@link BootstrapLog} reports. */
export interface BootstrappingMember {
  readonly name: string;
  /** The voters in its settings. */
  readonly voters: readonly string[];
  /** Returns what it waits for: a new cluster, to be added to an existing one, or null once it belongs to one. */
  waitsFor(): 'bootstrap' | 'join' | null;
  /** Returns the names of the members to which it is connected. */
  connected(): readonly string[];
  log(line: string): void;
}

/** Tells the operator why a member belongs to no cluster yet. It repeats no line, although the member keeps trying. */
export class BootstrapLog {
  private readonly member: BootstrappingMember;
  private readonly logged = new Set<string>();
  private timer: NodeJS.Timeout | undefined;

  constructor(member: BootstrappingMember) {
    this.member = member;
  }

  /** Begins to watch a member that has started. */
  start(): void {
    const { member } = this;
    if (member.waitsFor() === 'join')
      this.write(`${member.name} waits to join a cluster: with the option join, it starts no new one`);
    this.timer = setInterval(() => {
      const goal = member.waitsFor();
      if (goal === null) this.stop();
      else this.write(`${member.name} belongs to no cluster yet. ${this.obstacle(goal)}`);
    }, WAIT_MS).unref();
  }

  /** Logs that another member expects a different number of initial members. */
  onMismatch(other: string, expected: number): void {
    const { name, voters } = this.member;
    this.write(
      `${other} has ${expected} members in its settings, and ${name} has ${voters.length}: they bootstrap a cluster only if both have the same`,
    );
  }

  stop(): void {
    clearInterval(this.timer);
  }

  private obstacle(goal: 'bootstrap' | 'join'): string {
    const connected = this.member.connected().toSorted().join(', ') || 'no other member';
    const need =
      goal === 'join'
        ? 'It joins an existing one once that has a leader (docs/real-machines/repair.md)'
        : `A new one forms once ${this.member.voters.join(', ')} all run with empty folders, the same members, and without the option join`;
    return `${need}. It is connected to ${connected}`;
  }

  private write(line: string): void {
    if (this.logged.has(line)) return;
    this.logged.add(line);
    this.member.log(line);
  }
}
