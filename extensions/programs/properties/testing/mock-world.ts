import { SECOND } from '../../../../sim/index.ts';
import type {
  Claim,
  Monitor,
  ProcessTypes,
  PropertyFamily,
  Reporter,
  RunFindings,
  RunObserver,
  RunResult,
  ViolationDetail,
  WorldView,
} from '../../../../sim/index.ts';
import { programsByState } from '../../runtime/program-states.ts';
import { MockProgram, NODES } from './mock-program.ts';

type AnyMonitor = Monitor<ProcessTypes>;

/**
 * Feeds a monitor with a history that a test writes by hand, and records its reports. Times are in seconds, each
 * call of a hook is one event, and the faults end at second 10.
 */
export class MockWorld {
  readonly states: unknown[] = [];
  readonly view = {
    now: 0,
    events: 0,
    nodeCount: NODES.length,
    recoveryFrom: 10 * SECOND,
    plannedEnd: 100 * SECOND,
    latestEnd: undefined as number | undefined,
    name: (node: number): string | undefined => NODES[node],
    state: (node: number): unknown => this.states[node],
    isPaused: (): boolean => false,
    savingSince: (): number => -1,
    link: (): object => ({ cut: false }),
    isMember: (): boolean => true,
    starts: (): number => 1,
    localClock: (): number => this.view.now,
    trueTimeOf: (_node: number, time: number): number => time,
  };
  /** The first violation, which ends the run. */
  violation: (ViolationDetail & { readonly id: string; readonly at: number }) | null = null;
  /** Says which violations are accepted failures, after which the run continues. */
  accepts: (violation: ViolationDetail) => boolean = () => false;
  exercised = 0;
  readonly undecided: string[] = [];
  /** The causes of all excused checks. */
  readonly causes: string[] = [];
  readonly claims: Claim[] = [];
  readonly neverStarted = new Set<number>();
  /** The times of the requests that the monitor has sent. */
  readonly probes: number[] = [];
  /** Returns the response to such a request; undefined leaves it without one. */
  onProbe: (request: unknown, node: number) => unknown = () => undefined;
  readonly monitors: AnyMonitor[];
  private readonly subject: PropertyFamily<ProcessTypes> | RunObserver<ProcessTypes>;
  private readonly nodes = [...NODES];
  private readonly queue: { readonly at: number; readonly run: () => void }[] = [];

  /** Without `latestEnd`, the run cannot be extended. */
  constructor(subject: MockWorld['subject'], latestEnd?: number) {
    this.subject = subject;
    if (latestEnd !== undefined) this.view.latestEnd = latestEnd * SECOND;
    const withParts = (monitor: AnyMonitor): AnyMonitor[] => [
      ...(monitor.parts ?? []).flatMap(withParts),
      monitor,
    ];
    const monitors =
      'watches' in subject
        ? subject.watches.map((watch) => watch(this.worldView))
        : [subject.monitor(this.worldView, this.reporter(), new Set(subject.properties.map(({ id }) => id)))];
    this.monitors = monitors.flatMap(withParts);
  }

  get worldView(): WorldView<ProcessTypes> {
    return this.view as object as WorldView<ProcessTypes>;
  }

  emit(hook: keyof AnyMonitor & `on${string}`, ...values: unknown[]): this {
    if (hook !== 'onWake') this.view.events += 1;
    for (const monitor of this.monitors)
      (monitor as Record<string, (...args: unknown[]) => void>)[hook]?.(...values);
    return this;
  }

  note(node: number, ...notes: readonly unknown[]): this {
    for (const note of notes) this.emit('onNote', node, note);
    return this;
  }

  /** Ends a node's program. */
  exit(node: number, exitCode: number, details: object = {}): this {
    return this.note(node, { kind: 'end', signal: null, error: null, exitCode, ...details });
  }

  /** Sends a request, by default one of the workload. Returns the function that responds to it. */
  request(node: number, body: unknown, origin = -1): (response: unknown) => this {
    const id = this.view.events;
    this.emit('onRequest', node, id, body, origin, this.view.now);
    return (response) => this.emit('onRespond', node, id, response, origin);
  }

  /** Sends a request that gets its response at once. */
  exchange(node: number, body: unknown, response: unknown = { result: true }): this {
    return this.request(node, body)(response);
  }

  start(node: number): MockProgram {
    const program = new MockProgram(node, this.nodes, this.view);
    this.states[node] = program;
    programsByState.set(program, program.running);
    this.note(node, { kind: 'start' });
    return program;
  }

  /** Lets the time pass, and wakes the monitor as it has requested. */
  at(seconds: number): this {
    const end = Math.round(seconds * SECOND);
    while (this.violation === null) {
      const [next] = this.queue.sort((a, b) => a.at - b.at);
      if (next === undefined || next.at > end) break;
      this.queue.shift();
      this.view.now = Math.max(this.view.now, next.at);
      next.run();
    }
    this.view.now = end;
    return this;
  }

  /** Runs to the planned end, and for as long beyond it as the monitor requests. */
  end(): this {
    for (
      let end = Math.max(this.view.plannedEnd, this.view.now + 1);
      end > this.view.now && this.violation === null;
    ) {
      this.at(end / SECOND);
      end = Math.max(...this.monitors.map((monitor) => monitor.overtime?.(this.view.now) ?? 0));
    }
    return this.emit('onEnd');
  }

  findings(result: object = {}): RunFindings {
    const whole = { violation: null, properties: [], ...result } as object as RunResult;
    return 'findings' in this.subject ? this.subject.findings(whole) : {};
  }

  /** The texts of an observer's findings. */
  warnings(result: object = {}): readonly string[] | undefined {
    return this.findings(result).findings?.map(({ text }) => text);
  }

  private reporter(): Reporter {
    const report: Partial<Reporter> = {
      exercise: (_id, times = 1) => void (this.exercised += times),
      violate: (id, detail) => {
        if (this.accepts(detail)) detail.onAccepted?.();
        else this.violation ??= { id, at: this.view.now / SECOND, ...detail };
      },
      excuse: (_id, { effect, cause }, seen) => {
        this.causes.push(cause);
        if (effect === 'undecided') this.undecided.push(seen ?? cause);
      },
      claim: (claim) => void this.claims.push(claim),
      share: () => {},
      neverStarts: (node) => void this.neverStarted.add(node),
      wakeAt: (at) => void this.queue.push({ at, run: () => this.emit('onWake') }),
      probe: (node, request) => {
        this.probes.push(this.view.now / SECOND);
        const run = (): void => {
          const [respond, response] = [this.request(node, request), this.onProbe(request, node)];
          if (response !== undefined) respond(response);
        };
        this.queue.push({ at: this.view.now, run });
      },
    };
    return report as Reporter;
  }
}
