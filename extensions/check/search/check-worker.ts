import { FlowRecorder, flowOfRequests } from '../experiments/flow/run-flow.ts';
import { LabError } from '../experiments/lab/lab-error.ts';
import type { SimulatedLab } from '../experiments/lab/simulated/simulated-lab.ts';
import { isService, serverNodes } from '../experiments/lab/simulated/lab-system.ts';
import { WarmWorld } from '../experiments/lab/simulated/warm-world.ts';
import { runProbe } from '../experiments/probes/run-probe.ts';
import { survey, watchIdle } from '../experiments/probes/survey.ts';
import type { CheckFinding } from '../experiments/verdict/finding.ts';
import { MINUTE, isSettling } from '../../../sim/index.ts';
import type { Host } from '../../../runner/host/host.ts';
import { attributeError } from '../../../runner/system/user-errors.ts';
import type { LoadedSystem } from '../../../runner/backend/loaded-system.ts';
import { prove } from './proof.ts';
import type { CheckTask, SeriesKind, TaskResponse, Tasks, WarmTask } from './tasks.ts';
import type { Flow } from '../experiments/flow/flow.ts';

/**
 * The virtual age at which a simulation is replaced by a new one, because recorded tokens would expire in it.
 */
const MAX_AGE = 10 * MINUTE;
/** The same limit for requests that are webhooks, whose signatures are usually valid for five minutes. */
const MAX_AGE_FOR_WEBHOOKS = 3 * MINUTE;

/** Runs the tasks of a check in sequence, in a simulation that it keeps alive between them. */
export class CheckWorker {
  private readonly loaded: LoadedSystem;
  private readonly host: Host;
  private readonly isStopped: () => boolean;
  /**
   * The live simulation, with its options as JSON in `key`. It is closed before a series or a proof, after a
   * flow or a task without a result, and when it is too old or a task needs other options.
   */
  private current: { readonly world: WarmWorld; readonly key: string } | null = null;
  /**
   * The real duration of the last successful start of the service, or 0 if there was none. It is never reset.
   */
  private startMs = 0;
  /** This count and the lists below cover the current task, and are also returned if it is abandoned. */
  private experiments = 0;
  private findings: CheckFinding[] = [];
  private observed: Pick<TaskResponse, 'missingHosts' | 'gaps' | 'failures' | 'coverage'> = {};

  constructor(loaded: LoadedSystem, host: Host, isStopped: () => boolean) {
    this.loaded = loaded;
    this.host = host;
    this.isStopped = isStopped;
  }

  /**
   * Runs one task.
   *
   * @throws {CommandError} if the system cannot be simulated
   */
  async run(task: CheckTask): Promise<TaskResponse> {
    const end = this.host.clock() + task.forMs;
    if (task.kind === 'series') return this.runSeries(task, end);
    const isWanted = (): boolean => !this.isStopped() && this.host.clock() < end;
    this.experiments = 0;
    this.findings = [];
    this.observed = {};
    const response = (done: TaskResponse['done'], failure: TaskResponse['failure'] = null): TaskResponse => {
      if (done === null || task.kind === 'flow') this.close();
      const { findings, observed, experiments, startMs } = this;
      return { done, failure, findings, ...observed, experiments, startMs };
    };
    try {
      if (task.kind !== 'proof') return response(await this.inWorld(task, isWanted));
      this.close();
      return response({ result: await prove(task, this.host, isWanted) });
    } catch (error) {
      if (error instanceof LabError) return response(null, { message: error.message, notes: error.notes });
      this.close();
      throw task.kind === 'proof' ? error : attributeError(this.loaded, error);
    }
  }

  close(): void {
    this.current?.world.close();
    this.current = null;
  }

  private async runSeries(
    { tasks, maxExperiments }: CheckTask<'series'>,
    end: number,
  ): Promise<TaskResponse> {
    const responses: TaskResponse<SeriesKind>[] = [];
    let experiments = 0;
    this.close();
    for (const task of tasks) {
      const forMs = end - this.host.clock();
      if (experiments >= maxExperiments || forMs <= 0 || this.isStopped()) break;
      const crashes = responses.flatMap(({ findings }) =>
        findings.flatMap(({ id, kind }) => (kind === 'crash' ? id : [])),
      );
      const response = await this.run(
        task.kind === 'probe' ? { ...task, forMs, known: [...task.known, ...crashes] } : { ...task, forMs },
      );
      responses.push(response as TaskResponse<SeriesKind>);
      experiments += response.experiments;
    }
    return { done: { result: responses }, failure: null, findings: [], experiments, startMs: this.startMs };
  }

  private async inWorld(task: WarmTask, isWanted: () => boolean): Promise<TaskResponse['done']> {
    const options = {
      startsAt: task.startsAt,
      variables: task.variables,
      instances: task.kind === 'probe' ? (task.probe.instances ?? 1) : 1,
    };
    const key = JSON.stringify(options);
    const requests = task.kind === 'probe' ? task.probe.subjects : task.kind === 'survey' ? [task.step] : [];
    const maxAge = requests.some((each) => each?.request.isWebhook === true) ? MAX_AGE_FOR_WEBHOOKS : MAX_AGE;
    if (this.current?.key !== key || this.current.world.age > maxAge) {
      this.close();
      const start = this.host.clock();
      this.current = { world: await WarmWorld.create(this.loaded.system, options), key };
      const started = await this.current.world.run((lab) => lab.start(), isWanted);
      if (started === null) return null;
      this.startMs = this.host.clock() - start;
    }
    const used: { lab?: SimulatedLab } = {};
    try {
      return await this.current.world.run((lab) => {
        used.lab = lab;
        lab.experiments = 0;
        return this.perform(task, lab);
      }, isWanted);
    } finally {
      if (used.lab !== undefined) this.collect(used.lab, task);
    }
  }

  private collect(lab: SimulatedLab, { kind }: WarmTask): void {
    const failures = lab.failures.splice(0);
    this.experiments += lab.experiments;
    this.observed = {
      missingHosts: [...lab.tap.missingHosts.values()],
      gaps: lab.gaps,
      failures: kind === 'flow' ? [] : failures,
      coverage: lab.declared.coverage,
    };
  }

  private async perform(task: WarmTask, lab: SimulatedLab): Promise<Tasks[WarmTask['kind']]['result']> {
    switch (task.kind) {
      case 'flow': {
        const recorder = new FlowRecorder(lab);
        const { flow, system } = this.loaded;
        for (const request of task.requests ?? []) await recorder.send(request);
        if (task.requests === null)
          await recorder.run((flow as Flow | undefined) ?? flowOfRequests(system.requests ?? {}));
        const endsAt = Math.ceil(lab.wallTime);
        await recorder.watchAftermath();
        return { steps: recorder.steps, dialogue: recorder.dialogue, endsAt };
      }
      case 'background': {
        const opaque = serverNodes(this.loaded.system).filter(
          (node) => !isService(node) && lab.stores.get(node.name) === undefined,
        );
        return {
          ...(await watchIdle(lab, task.state)),
          uncompared: [...lab.stores.uncompared, ...opaque.map(({ name }) => `node ${name}`)],
          // Proxies and Sentinels hold no data.
          unreadDatabases: opaque
            .filter(
              ({ process }) =>
                'testServer' in process || (isSettling(process) && process.invariants !== undefined),
            )
            .map(({ name }) => name),
        };
      }
      case 'survey':
        return survey(lab, task.step, task.ignore);
      case 'probe':
        return runProbe(lab, task.probe, {
          found: (finding) => this.findings.push(finding) > 0,
          wantsSources: true,
          known: task.known,
          accepted: task.accepted ?? [],
        });
    }
  }
}
