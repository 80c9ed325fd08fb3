import type { RandomSource } from 'lockstep';

/* An operator's plain actions. The generator knows only which machines have a service, and which ones it has started. */

export const MACHINES: readonly string[] = ['m1', 'm2', 'm3', 'm4', 'm5'];

/** The number of names for which there are certificates. A step refers to a name by its index. */
const NAME_COUNT = 4;

/** One action of an operator. The actions on a folder first stop the service that uses it, and then start it. */
export type Action =
  /** Stops all machines, and bootstraps a cluster from empty folders, with the name `names[i]` on `on[i]`. */
  | { readonly kind: 'found'; readonly on: readonly string[]; readonly names: readonly number[] }
  | { readonly kind: 'stop' | 'restart'; readonly on: readonly string[]; readonly kills: boolean }
  | { readonly kind: 'start'; readonly on: readonly string[] }
  /** Moves a member with its folder. The old machine keeps its own. */
  | { readonly kind: 'copy'; readonly from: string; readonly on: string }
  /** Starts the name of `from` with an empty folder. If `isAlone`, its settings name no other member. */
  | {
      readonly kind: 'wipe';
      readonly from: string;
      readonly on: string;
      readonly isAlone: boolean;
      readonly joins: boolean;
    }
  /** Starts a name with an empty folder, and with the addresses that `from` has. */
  | { readonly kind: 'add'; readonly from: string; readonly on: string; readonly name: number }
  | { readonly kind: 'backup'; readonly on: string }
  /**
   * If `namesLast`, the operator names the cluster that was meant to serve until now as one to replace. Otherwise, it
   * names what a refusal says. If `isDamaged`, the end of the state file is.
   */
  | {
      readonly kind: 'recover' | 'restore';
      readonly on: string;
      readonly namesLast: boolean;
      readonly isDamaged: boolean;
    }
  /** Has a command of the next version fail, and then deploys that version. In between, the folder can have an accident. */
  | {
      readonly kind: 'upgrade';
      readonly on: string;
      readonly accident: 'undone-restore' | 'flipped-bits' | null;
    }
  /** Kills one of three serving members, and restarts some others, each time with a failing command if `fails`. The first one stays down. */
  | {
      readonly kind: 'lose-member';
      readonly first: number;
      readonly restarts: number;
      readonly fails: boolean;
    }
  /** Restores a new backup of the serving cluster on a further machine, and then switches that off. If `losesLinks`, the cluster is down for a while in between. */
  | { readonly kind: 'try-backup'; readonly losesLinks: boolean }
  /** Recovers all members of the serving cluster, and starts them together. */
  | { readonly kind: 'recover-all' }
  /** Reverts some disks of the serving cluster while it is off. Those members start `lead` seconds before the others, and meanwhile write and compact their logs if `compacts`. */
  | {
      readonly kind: 'revert';
      readonly compacts: boolean;
      readonly count: number;
      readonly lead: number;
      readonly kills: boolean;
    }
  | { readonly kind: 'clock'; readonly on: string; readonly minutes: number };

/** An action, and the seconds until the next one. */
export type Step = Action & { readonly pause: number };

const RARE = [
  'copy',
  'wipe',
  'add',
  'found',
  'backup',
  'recover',
  'clock',
  'upgrade',
  'lose-member',
  'mistake',
] as const;
type Kind = 'stop' | 'start' | 'restart' | (typeof RARE)[number];

const LENGTH = 10;

/** Begins with wrong clocks and a new cluster, and ends with all machines on. Each seed uses about half of the rarer actions. */
export function drawSteps(random: RandomSource): readonly Step[] {
  const rare = RARE.filter(() => random.chance(0.5));
  const kinds: readonly Kind[] = [
    'stop',
    'start',
    'restart',
    ...rare,
    ...rare.filter((kind) => !['add', 'upgrade', 'lose-member', 'mistake'].includes(kind)),
  ];
  const drawing = new Drawing(random);
  const steps: Step[] = [
    ...MACHINES.map((on): Step => ({ kind: 'clock', on, minutes: random.int(-10, 10), pause: 0 })),
    { ...drawing.found(MACHINES.slice(0, 3)), pause: 2 },
  ];
  for (let left = LENGTH; left > 0;) {
    const kind = random.pick(kinds);
    // A recovery mostly follows an outage.
    if (kind === 'recover' && random.chance(0.7)) steps.push({ ...drawing.stopAll(), pause: 0 });
    const action = drawing.draw(kind);
    if (action === null) continue;
    steps.push({ ...action, pause: random.pick([0.3, 2, 6]) });
    left -= 1;
  }
  return [...steps, { kind: 'start', on: random.shuffle(drawing.used(false)), pause: 4 }];
}

class Drawing {
  private readonly random: RandomSource;
  /** For each machine that has a service, whether it was last started. */
  private readonly isOn = new Map<string, boolean>();
  private hasBackup = false;

  constructor(random: RandomSource) {
    this.random = random;
  }

  used(isOn?: boolean): readonly string[] {
    return [...this.isOn].filter(([, each]) => each === (isOn ?? each)).map(([machine]) => machine);
  }

  stopAll(): Action {
    return { kind: 'stop', on: this.turn(this.used(true), false), kills: this.random.chance(0.3) };
  }

  found(on: readonly string[]): Action {
    this.turn(this.used(), false);
    const names = this.random.shuffle(Array.from({ length: NAME_COUNT }, (_, at) => at));
    return { kind: 'found', on: this.turn(on, true), names: names.slice(0, on.length) };
  }

  draw(kind: Kind): Action | null {
    const { random } = this;
    const from = random.pick(this.used());
    const free = MACHINES.filter((each) => this.isOn.get(each) !== true);
    switch (kind) {
      case 'stop':
      case 'start':
      case 'restart': {
        const all = this.used(kind !== 'start');
        if (all.length === 0) return null;
        const on = this.turn(random.chance(0.25) ? random.shuffle(all) : [random.pick(all)], kind !== 'stop');
        return kind === 'start' ? { kind, on } : { kind, on, kills: random.chance(0.3) };
      }
      case 'copy': {
        const others = free.filter((each) => each !== from);
        if (others.length === 0) return null;
        this.turn([from], false);
        return { kind, from, on: this.started(random.pick(others)) };
      }
      case 'wipe': {
        const on = this.started(random.chance(0.6) ? from : random.pick([from, ...free]));
        return { kind, from, on, isAlone: random.chance(0.5), joins: random.chance(0.5) };
      }
      case 'add':
        if (free.length === 0) return null;
        return { kind, from, on: this.started(random.pick(free)), name: random.int(0, NAME_COUNT - 1) };
      case 'found':
        return this.found(random.shuffle(MACHINES).slice(0, random.pick([1, 3, 3])));
      case 'clock':
        return { kind, on: from, minutes: random.pick([-10, 10]) };
      case 'backup':
      case 'recover': {
        if (kind === 'backup' && !(this.hasBackup && random.chance(0.7))) {
          this.hasBackup = true;
          return { kind, on: from };
        }
        const on = this.started(from);
        return {
          kind: kind === 'backup' ? 'restore' : kind,
          on,
          namesLast: random.chance(0.5),
          isDamaged: random.chance(0.3),
        };
      }
      case 'upgrade':
        return { kind, on: from, accident: random.pick([null, 'undone-restore', 'flipped-bits'] as const) };
      case 'lose-member':
        return { kind, first: random.int(0, 2), restarts: random.int(0, 2), fails: random.chance(0.7) };
      case 'mistake':
        return random.pick<Action>([
          { kind: 'try-backup', losesLinks: random.chance(0.5) },
          { kind: 'recover-all' },
          {
            kind: 'revert',
            compacts: random.chance(0.4),
            count: random.pick([1, 2, 2]),
            lead: random.pick([0, 6]),
            kills: random.chance(0.5),
          },
        ]);
    }
  }

  private started(machine: string): string {
    this.isOn.set(machine, true);
    return machine;
  }

  private turn(machines: readonly string[], isOn: boolean): readonly string[] {
    for (const machine of machines) this.isOn.set(machine, isOn);
    return machines;
  }
}
