import type { PropertyWithWorkload, ViolationDetail, Workload } from '../../../../sim/index.ts';
import { expectKnown } from '../../runtime/program.ts';
import { assertionNote } from '../../node/assert/assertion-notes.ts';
import { LossWindow } from './loss-window.ts';
import type { Moment } from './loss-window.ts';
import {
  Interruptions,
  formatOperationRequest,
  eventsOf,
  isAcknowledged,
  trackOperations,
} from './operations.ts';
import type { Operation } from './operations.ts';
import { RequestTemplate } from './request-template.ts';
import type { Ask } from './request-template.ts';
import { QuietPeriod, QuietTimer, bursts } from './timing.ts';
import type { QuietOptions } from './timing.ts';
import { RecoveryWait } from '../recovery/recovery-wait.ts';
import { unexplainedFirst } from '../silent-connections.ts';

/** Options of {@link doneAtLeastOnce} and {@link doneAtMostOnce}. */
export interface JobOptions extends QuietOptions {
  /** The request that submits the job `{job}`. A string names an exported function `(job)`. */
  readonly submit: Ask;
}

/** The id of the property of {@link doneAtLeastOnce}. */
export const DONE_AT_LEAST_ONCE = 'done-at-least-once';

/** The id of the property of {@link doneAtMostOnce}. */
export const DONE_AT_MOST_ONCE = 'done-at-most-once';

function jobWorkload(submit: RequestTemplate, at: readonly string[] | undefined): Workload {
  return {
    key: JSON.stringify([submit.text, at]),
    requests(random, run) {
      const nodes = submit.targetNodes(run, at);
      return bursts(random, run)
        .flat()
        .toSorted((a, b) => a - b)
        .map((time, before) => ({
          at: time,
          node: random.pick(nodes),
          // The offset keeps job names distinct from those of other workloads.
          body: submit.with({ job: `job${run.planned.length + before + 1}` }),
        }));
    },
  };
}

/**
 * At-least-once execution: every accepted job is done by the end. Assumes that programs call `done(job)` from
 * `lockstep/assert`, and that the queue never abandons a job.
 *
 * ```ts
 * properties: [doneAtLeastOnce({ submit: 'enqueue' })],
 * ```
 *
 * @throws {TypeError} if the options are invalid
 */
export function doneAtLeastOnce(options: JobOptions): PropertyWithWorkload {
  const id = DONE_AT_LEAST_ONCE;
  expectKnown('doneAtLeastOnce', options, ['submit', 'at', 'recoversWithin']);
  const submit = new RequestTemplate('doneAtLeastOnce: submit', options.submit, ['job']).expect('job');
  const quiet = new QuietPeriod('doneAtLeastOnce', options);
  return {
    name: id,
    properties: [
      {
        id,
        sentence: 'A job that was accepted is done in the end.',
        precondition: 'an accepted job, and a run that lasts until its quiet period is over',
        requirements: [],
        kind: 'eventually',
      },
    ],
    workload: jobWorkload(submit, options.at),
    recovery: quiet.recovery,
    monitor(view, report) {
      const time = new QuietTimer(view, report, quiet);
      const interruptions = new Interruptions(view);
      const requested = new Set<string>();
      const window = new LossWindow(view, null);
      const submitted = new Map<string, { readonly operation: Operation; readonly acknowledged: Moment }>();
      const done = new Set<string>();
      /** For each job, how often another property has submitted it again before it was done. */
      const repeats = new Map<string, number>();
      const wait = new RecoveryWait(view, report, {
        id,
        quiet,
        outstanding() {
          const open = [...submitted].filter(([each]) => !done.has(each));
          const [job, accepted] =
            unexplainedFirst(view, open, ([, { operation }]) => operation.node)[0] ?? [];
          if (job === undefined || accepted === undefined) return null;
          const { operation, acknowledged } = accepted;
          const remedy =
            done.size === 0 && repeats.size === 0
              ? `No program has called done('${job}') of lockstep/assert, for this job or another.`
              : window.hintForJob({ ...operation, acknowledged });
          const violation = (waited: string): ViolationDetail => ({
            node: operation.node,
            message: 'A job that was accepted is not done.',
            expected: `${job} is done, since ${formatOperationRequest(operation)} was acknowledged`,
            seen: `not done after ${waited} without faults and new jobs`,
            subject: [job],
            evidence: [...eventsOf(operation), ...interruptions.since(operation)],
            ...(remedy !== undefined && { remedy }),
          });
          return { subject: operation, isOverdue: true, violation };
        },
      });
      return {
        parts: [interruptions, window],
        ...trackOperations(view, (operation) => {
          const job = submit.fieldsOf(operation.request)?.job;
          if (job === undefined) return null;
          if (requested.has(job)) {
            if (time.isOver && !done.has(job)) repeats.set(job, (repeats.get(job) ?? 0) + 1);
            return null;
          }
          requested.add(job);
          time.restart();
          return () =>
            void (
              isAcknowledged(operation) && submitted.set(job, { operation, acknowledged: window.mark() })
            );
        }),
        onNote(_node, observed) {
          const note = assertionNote(observed);
          if (note?.kind !== 'done') return;
          const repeated = repeats.get(note.job) ?? 0;
          // A repeated submission must not hide the loss of the first.
          if (repeated > 0 && wait.isWaiting) repeats.set(note.job, repeated - 1);
          else done.add(note.job);
        },
        onWake() {
          if (wait.isWaiting) wait.onWake();
          else if (time.isOver && submitted.size > 0) {
            report.exercise(id, submitted.size);
            wait.begin();
          }
        },
        overtime: (end) => wait.overtime(end),
      };
    },
  };
}

/**
 * At-most-once execution: no job is done more often than it was submitted. Assumes that programs call `done(job)`
 * from `lockstep/assert` where a job takes effect. Without `submit`, the system's own workload creates the jobs.
 *
 * ```ts
 * properties: [doneAtMostOnce({ submit: 'enqueue' })],
 * ```
 *
 * @throws {TypeError} if the options are invalid
 */
export function doneAtMostOnce(options: Partial<JobOptions> = {}): PropertyWithWorkload {
  const id = DONE_AT_MOST_ONCE;
  expectKnown('doneAtMostOnce', options, ['submit', 'at', 'recoversWithin']);
  const submit =
    options.submit === undefined
      ? undefined
      : new RequestTemplate('doneAtMostOnce: submit', options.submit, ['job']).expect('job');
  return {
    name: id,
    properties: [
      {
        id,
        sentence: 'No job is done twice, as programs report with done() of lockstep/assert.',
        precondition: 'a call of done() in a program',
        requirements: [],
        kind: 'always',
      },
    ],
    ...(submit !== undefined && { workload: jobWorkload(submit, options.at) }),
    // Allow time for a redelivery after the first attempt appears to have timed out.
    recovery: new QuietPeriod('doneAtMostOnce', options).length,
    monitor(view, report) {
      const done = new Map<
        string,
        { readonly node: number; readonly event: number; readonly times: number }
      >();
      const submissions = new Map<string, number>();
      return {
        ...(submit !== undefined &&
          trackOperations(view, ({ request }) => {
            const job = submit.fieldsOf(request)?.job;
            if (job !== undefined) submissions.set(job, (submissions.get(job) ?? 0) + 1);
            return null;
          })),
        onNote(node, observed) {
          const note = assertionNote(observed);
          if (note?.kind !== 'done') return;
          report.exercise(id);
          const first = done.get(note.job);
          done.set(note.job, { node, event: view.events, times: (first?.times ?? 0) + 1 });
          const allowed = submissions.get(note.job) ?? 1;
          if (first === undefined || first.times < allowed) return;
          report.violate(id, {
            node,
            others: first.node === node ? [] : [first.node],
            message: 'A job is done twice.',
            expected: `${note.job} is done once${allowed > 1 ? ` for each of its ${allowed} submissions` : ''}`,
            seen: `by ${view.name(first.node)}, and again by ${view.name(node)}`,
            subject: [note.job],
            evidence: [first.event],
          });
        },
      };
    },
  };
}
