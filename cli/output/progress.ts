import { SingleBar } from 'cli-progress';
import type { Options } from 'cli-progress';
import { counted, duration, rough, formatStates } from '../../reports/index.ts';
import type { CampaignRequest } from '../options/command-request.ts';
import { fitted } from './fitted-line.ts';
import type { Host } from '../host.ts';
import type { WorkDone, Progress } from './work-progress.ts';

/** Without a terminal. */
const silent: Progress = { update: () => undefined, end: () => undefined };

/** After this long without an update, the display counts the time left down on its own. */
const TICK_MS = 1000;

/** How often a line tells of the progress where there is no terminal. */
const LINE_MS = 30_000;

/** Now and then a line, for logs. */
function inLines(host: Host, { what, ...plan }: Words & { readonly forMs: number | null }): Progress {
  let toldAt = host.clock();
  return {
    update(work) {
      if (host.clock() - toldAt < LINE_MS) return;
      toldAt = host.clock();
      const share = shareDone({ ...work, total: plan.total, forMs: plan.forMs });
      host.stderr.write(`${statusOf(work, share, { what, ...plan })}\n`);
    },
    end: () => undefined,
  };
}

/** A progress bar if stderr is a terminal, otherwise a line now and then; nothing with --quiet, or beside a document. */
export function progressOf(
  request: Pick<CampaignRequest, 'from' | 'to' | 'forMs' | 'quiet'> &
    Partial<Pick<CampaignRequest, 'untilCovered' | 'untilFailure' | 'json'>>,
  host: Host,
  what = 'runs',
): Progress {
  if (host.progress !== undefined) return host.progress;
  const { stderr, environment } = host;
  const { stream } = stderr;
  const { from, to, forMs, untilCovered = false, untilFailure = false } = request;
  const total = to === null ? null : to - from + 1;
  const words = { total, what, atMost: untilCovered || untilFailure };
  if (request.quiet) return silent;
  if (!stderr.isTerminal || stream === null || environment['TERM'] === 'dumb')
    return request.json === false ? inLines(host, { ...words, forMs }) : silent;
  const bar = new SingleBar(barOptions(stream));
  const asked = total === null ? what : `${total} ${what}`;
  bar.start(100, 0, {
    status: `${asked}, ${forMs === null ? 'time left not known yet' : formatLeft(forMs)}`,
  });
  let latest: { readonly work: WorkDone; readonly at: number; readonly endMs: number } | null = null;
  const show = (work: WorkDone, share: number): void => {
    bar.update(Math.min(100, share * 100), { status: statusOf(work, share, words, statusWidth(stream)) });
  };
  const ticking = setInterval(() => {
    if (latest === null) return;
    const elapsedMs = latest.work.elapsedMs + host.clock() - latest.at;
    show({ ...latest.work, elapsedMs }, Math.min(1, elapsedMs / latest.endMs));
  }, TICK_MS);
  ticking.unref();
  let ended = false;
  return {
    update(work) {
      const share = shareDone({ ...work, total, forMs });
      latest = share > 0 ? { work, at: host.clock(), endMs: work.elapsedMs / share } : null;
      show(work, share);
    },
    end() {
      if (ended) return;
      ended = true;
      clearInterval(ticking);
      bar.stop();
    },
  };
}

/** How much of the work is done, from 0 to 1, by whichever bound comes first. */
export function shareDone(work: {
  readonly done: number;
  readonly elapsedMs: number;
  readonly total: number | null;
  readonly forMs: number | null;
}): number {
  const { done, elapsedMs, total, forMs } = work;
  return Math.min(1, Math.max(total === null ? 0 : done / total, forMs === null ? 0 : elapsedMs / forMs));
}

/** Failed properties named in the bar; the terminal is not wide. */
const PROPERTIES_NAMED = 2;

/** What is done, how much of it there is at most, and whether it may be over sooner. */
interface Words {
  readonly total: number | null;
  readonly what: string;
  readonly atMost: boolean;
}

/**
 * Done, rate, failures and time left, in words; and of campaigns the virtual time, what has failed, and what was seen. Where
 * that is wider than `width`, what matters least is left out.
 */
export function statusOf(work: WorkDone, share: number, words: Words, width = Infinity): string {
  const { done, failures, elapsedMs, workers, virtualMs = 0, failuresBy = [], statesSeen } = work;
  const { total, what, atMost } = words;
  const failed = failures === 0 ? 'no failures' : failures === 1 ? '1 failure' : `${failures} failures`;
  const left = share > 0 ? formatLeft((elapsedMs * (1 - share)) / share) : '';
  const seen = statesSeen === undefined || statesSeen.states === 0 ? '' : formatStates(statesSeen);
  return fitted(
    [
      { text: total === null ? `${done} ${what}` : `${done} of ${total} ${what}`, rank: 1 },
      { text: `${rough(done / Math.max(elapsedMs / 1000, 0.001))}/s`, rank: 4 },
      { text: workers === undefined ? '' : counted(workers, 'worker'), rank: 3 },
      { text: virtualMs > 0 ? `${duration(virtualMs)} of virtual time` : '', rank: 5 },
      { text: `${failed}${named(failuresBy)}`, short: failed, rank: 2 },
      { text: seen, rank: 3 },
      { text: left === '' || !atMost ? left : `at most ${left}`, short: left, rank: 0 },
    ],
    width,
  );
}

/** How long work takes from now on. */
export function formatLeft(milliseconds: number): string {
  return `${duration(Math.max(1, Math.round(milliseconds / 1000)) * 1000)} left`;
}

function named(failuresBy: readonly (readonly [property: string, failures: number])[]): string {
  if (failuresBy.length === 0) return '';
  const shown = failuresBy.slice(0, PROPERTIES_NAMED).map(([property, times]) => `${property} ${times}`);
  const more = failuresBy.length - shown.length;
  return ` (${[...shown, ...(more === 0 ? [] : [`${more} more`])].join(', ')})`;
}

/** Widest bar, and its share of a narrow terminal. */
const BAR_WIDTH = 24;
const BAR_SHARE = 1 / 5;

/** How every bar looks. */
export function barOptions(stream: NodeJS.WritableStream): Options {
  return {
    stream,
    format: '  {bar} {status}',
    barCompleteChar: '█',
    barIncompleteChar: '░',
    barsize: barWidth(stream),
    hideCursor: true,
    clearOnComplete: true,
    gracefulExit: false,
    fps: 5,
  };
}

/** How wide the words beside a bar can be, so that the line is not cut off. */
export function statusWidth(stream: NodeJS.WritableStream): number {
  return widthOf(stream) - barWidth(stream) - 4;
}

function barWidth(stream: NodeJS.WritableStream): number {
  return Math.min(BAR_WIDTH, Math.floor(widthOf(stream) * BAR_SHARE));
}

function widthOf(stream: NodeJS.WritableStream): number {
  const { columns } = stream as { readonly columns?: number };
  return columns === undefined || columns <= 0 ? 80 : columns;
}
