import { SingleBar } from 'cli-progress';
import { formatLeft } from '../../reports/text/time-left.ts';
import { NO_METER } from '../../runner/host/progress.ts';
import type { Progress, WorkDone, WorkPlan } from '../../runner/host/progress.ts';
import { shareDone, workStatus } from '../../runner/host/work-status.ts';
import type { CommandHost, Output } from '../command-host.ts';
import type { ShowOptions } from '../options/command-request.ts';

/** After this long without an update, the display counts the time left down on its own. */
const TICK_MS = 1000;

/** The interval between progress lines when there is no terminal. */
const LINE_MS = 30_000;

/** Reports progress as an occasional line, for logs. */
function lineProgress(host: CommandHost, { what, ...plan }: WorkPlan): Progress {
  let printedAt = host.clock();
  return {
    update(work) {
      if (host.clock() - printedAt < LINE_MS) return;
      printedAt = host.clock();
      const share = shareDone({ ...work, total: plan.total, forMs: plan.forMs });
      host.stderr.write(`${workStatus(work, share, { what, ...plan })}\n`);
    },
    end: () => undefined,
  };
}

/**
 * Returns the progress display for a campaign or similar work: a bar if stderr is a terminal, and otherwise
 * an occasional line. It shows nothing with `--quiet`, or with `--json` in a pipe.
 */
export function workProgress(
  { forMs, ...labels }: WorkPlan,
  request: Pick<ShowOptions, 'quiet'> & Partial<Pick<ShowOptions, 'json'>>,
  host: CommandHost,
): Progress {
  const stream = barStream(request, host);
  const { total, what } = labels;
  if (request.quiet) return NO_METER;
  if (stream === null) return request.json === false ? lineProgress(host, { ...labels, forMs }) : NO_METER;
  const bar = progressBar(stream);
  const label = total === null ? what : `${total} ${what}`;
  bar.show(0, `${label}, ${forMs === null ? 'time left not known yet' : formatLeft(forMs)}`);
  let latest: { readonly work: WorkDone; readonly at: number; readonly endMs: number } | null = null;
  const show = (work: WorkDone, share: number): void =>
    bar.show(share, workStatus(work, share, labels, statusWidth(stream)));
  const ticking = setInterval(() => {
    if (latest === null) return;
    const elapsedMs = latest.work.elapsedMs + host.clock() - latest.at;
    show({ ...latest.work, elapsedMs }, Math.min(1, elapsedMs / latest.endMs));
  }, TICK_MS);
  ticking.unref();
  let ended = false;
  return {
    update(work) {
      if (ended) return;
      const share = shareDone({ ...work, total, forMs });
      latest = share > 0 ? { work, at: host.clock(), endMs: work.elapsedMs / share } : null;
      show(work, share);
    },
    end() {
      ended = true;
      clearInterval(ticking);
      bar.end();
    },
  };
}

/** The maximum width of a bar. `BAR_SHARE` is its fraction of a narrow terminal. */
const BAR_WIDTH = 24;
const BAR_SHARE = 1 / 5;

type Bar = Readonly<{ show: (share: number, status: string) => void; end: () => void }>;

/** A progress bar. It appears with the first call of `show`, and again with the first after `end`. */
export function progressBar(stream: NodeJS.WritableStream): Bar {
  const bar = new SingleBar({
    stream,
    format: '  {bar} {status}',
    barCompleteChar: '█',
    barIncompleteChar: '░',
    barsize: barWidth(stream),
    hideCursor: true,
    clearOnComplete: true,
    gracefulExit: false,
    fps: 5,
  });
  return {
    show(share, status) {
      if (bar.isActive) bar.update(Math.min(100, share * 100), { status });
      else bar.start(100, Math.min(100, share * 100), { status });
    },
    end: () => bar.stop(),
  };
}

/** Returns the width that is left for the text beside a bar. */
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

/** The stream on which a progress bar can be drawn; null if stderr is no terminal, or `--quiet` was given. */
export function barStream(
  { quiet }: Pick<ShowOptions, 'quiet'>,
  { stderr, environment }: CommandHost,
): Output['stream'] {
  return stderr.isTerminal && !quiet && environment['TERM'] !== 'dumb' ? stderr.stream : null;
}
