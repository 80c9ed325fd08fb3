import type { Micros } from '../clock/micros.ts';
import type { ProcessTypes } from '../process/process.ts';
import type { Watch } from '../property/property.ts';
import { ClientWaits } from '../service/client-waits.ts';
import type { ClientTerms } from '../service/client-waits.ts';
import type { SystemInput } from '../input/system-input.ts';
import type { System } from '../world/spec/system.ts';
import type { WorldView } from '../property/world-view.ts';
import type { Strike, TrialOutcome } from './trial.ts';

/** Notes of a run what an explanation needs: how long clients waited, and how things stood when its faults struck. */
export class TrialWatch {
  private waits: ClientWaits | null = null;
  private readonly strikes = new Map<Micros, Strike>();
  private readonly input: SystemInput;
  private readonly terms: ClientTerms;
  private readonly system: System<ProcessTypes>;
  private readonly isWhole: boolean;

  /** `isWhole`: the run is as it was, so that others can go their own way from the moments of its plan. */
  constructor(input: SystemInput, terms: ClientTerms, system: System<ProcessTypes>, isWhole: boolean) {
    this.input = input;
    this.terms = terms;
    this.system = system;
    this.isWhole = isWhole;
  }

  /** To be given to the world. */
  get watches(): readonly Watch<ProcessTypes>[] {
    return [
      (view) => (this.waits = new ClientWaits(view, this.terms, this.input.plan.requests.length > 0)),
      ...(this.isWhole ? [this.strikesOf] : []),
    ];
  }

  /** `end`: when the run was over, or left. */
  outcome(end: Micros): TrialOutcome {
    return { waits: this.waits?.all ?? [], end, strikes: this.strikes };
  }

  private readonly strikesOf: Watch<ProcessTypes> = (view, report) => {
    const { faults, requests } = this.input.plan;
    const asked = requests.filter(({ body }) => this.terms.asks(body) === null);
    // Just before, so that nothing of it has happened.
    for (const at of new Set([...faults, ...asked].map((planned) => planned.at))) report.wakeAt(at - 1);
    return {
      onWake: () => this.strikes.set(view.now + 1, { after: view.events, roles: this.rolesIn(view) }),
    };
  };

  private rolesIn(view: WorldView<ProcessTypes>): Strike['roles'] {
    const { system } = this;
    const found = new Map<string, string>();
    for (const symbol of system.roles ?? [])
      for (const node of system.resolve(symbol, view)) found.set(system.nodes[node]?.name ?? '', symbol);
    return found;
  }
}
