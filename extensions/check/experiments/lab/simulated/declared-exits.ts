import type { NodeIndex, ProcessTypes, Reporter, WorldView } from '../../../../../sim/index.ts';
import { Contacts } from '../../../../programs/properties/contacts.ts';
import { DECLARED_EXIT, ExitJudge } from '../../../../programs/properties/exit-judge.ts';
import type { RunningProgram } from '../../../../programs/runtime/running-program.ts';
import type { EndNote } from '../../../../programs/runtime/termination.ts';

const ignore = (): void => {};

/** Tells which exits the options `tolerate` and `restart` of a program allow, by the rules of a run with a seed. */
export class DeclaredExits {
  /** The programs whose uncaught error would have failed such a run. */
  readonly failed = new WeakSet<RunningProgram>();
  private judge: ExitJudge | null = null;
  private isExcused = false;

  /** Starts to observe a world. */
  watch(view: WorldView<ProcessTypes>): void {
    const report: Reporter = {
      exercise: ignore,
      violate: ignore,
      measure: ignore,
      share: ignore,
      wakeAt: ignore,
      excuse: (_property, excuse) => void (this.isExcused = excuse === DECLARED_EXIT),
    };
    this.judge = new ExitJudge(view, report, new Contacts());
  }

  onNote(node: NodeIndex, note: unknown): void {
    this.judge?.onNote(node, note);
  }

  allows(node: NodeIndex, program: RunningProgram, exit: EndNote): boolean {
    this.isExcused = false;
    if (!this.failed.has(program)) this.judge?.judge(node, program, exit, true);
    return this.isExcused;
  }
}
