import { duration, shellQuote } from '../../../../../reports/index.ts';
import type { Host } from '../../../../../runner/host/host.ts';
import type { Progress, WorkDone, WorkPlan } from '../../../../../runner/host/progress.ts';

/** The time after which a run counts as slow, and between two lines about one. */
const SLOW_MS = 20_000;

/** A run that has started. `test` is null if it lists the tests, or runs them all. */
interface StartedRun {
  readonly test: string | null;
  readonly activity: string;
}

/** Shows how far the runs of a package have come, and names a run that takes long. */
export class TestProgress {
  private readonly host: Pick<Host, 'clock' | 'progress'>;
  /** The time at which each unfinished run has started, the oldest first. */
  private readonly running = new Map<StartedRun, number>();
  private readonly timer = setInterval(() => this.reportSlowRun(), SLOW_MS).unref();
  private shown: { readonly plan: WorkPlan; meter: Progress; work?: WorkDone } | null = null;

  constructor(host: Pick<Host, 'clock' | 'progress'>) {
    this.host = host;
  }

  /** Shows a meter while `work` lasts. */
  async measure(plan: WorkPlan, work: (update: Progress['update']) => Promise<unknown>): Promise<void> {
    const shown: NonNullable<typeof this.shown> = { plan, meter: this.host.progress.work(plan) };
    this.shown = shown;
    await work((done) => shown.meter.update((shown.work = done))).finally(() => {
      shown.meter.end();
      this.shown = null;
    });
  }

  /** Watches the duration of a run. */
  watch<T>(run: StartedRun, start: () => Promise<T>): Promise<T> {
    this.running.set(run, this.host.clock());
    return start().finally(() => this.running.delete(run));
  }

  /** Called when the package has no more runs. */
  end(): void {
    clearInterval(this.timer);
  }

  private reportSlowRun(): void {
    const { host, shown } = this;
    const [[run, start] = []] = this.running;
    if (run === undefined || start === undefined || host.clock() - start < SLOW_MS) return;
    const remedy =
      run.test === null
        ? ''
        : ` Computing is slower here than natively. A short -timeout ends an endless loop sooner. To leave the test out, use -short or -skip ${shellQuote(`^${run.test}$`)}.`;
    // A bar would share its line with the text.
    shown?.meter.end();
    host.progress.status(`${run.activity} has been running for ${duration(host.clock() - start)}.${remedy}`);
    if (shown === null) return;
    shown.meter = host.progress.work(shown.plan);
    if (shown.work !== undefined) shown.meter.update(shown.work);
  }
}
