import { storyLines, withActualCommand, windowLines } from '../../../reports/index.ts';
import { openTrace } from '../../../runner/backend/expect-mutants.ts';
import type { SimulationBackend } from '../../../runner/backend/simulation-backend.ts';
import { MAX_LINES_BYTES } from '../../../runner/files/input-file.ts';
import { interruptible } from '../../../runner/host/interrupt.ts';
import { EXPORT_FORMATS, formatExport, writeExport } from '../../../runner/replay/export-trace.ts';
import { isRecordedConfiguration } from '../../../runner/replay/recorded-trace.ts';
import { errorIn } from '../../../runner/replay/trace-file.ts';
import {
  eventsOf,
  repeatedRun,
  writeTracePage,
  runFromTraceEvents,
} from '../../../runner/replay/trace-page.ts';
import type { CommandHost } from '../../command-host.ts';
import { EXIT } from '../../exit-code.ts';
import type { ExitCode } from '../../exit-code.ts';
import { goroutineLines } from './show-goroutines.ts';
import { windowOf } from './shown-window.ts';
import { pathValue } from '../../options/values.ts';
import type { Printer } from '../../output/printer.ts';
import { OUTPUT_OPTIONS } from '../../subcommand.ts';
import type { Subcommand } from '../../subcommand.ts';
import type { ShowTraceRequest } from './show-request.ts';

const CHANGED =
  'The code has changed since the trace was written: the HTML report has messages, but no states.';

const RECORDED = 'This run was recorded on real machines: the HTML report has messages, but no states.';

const SCRIPTED = 'Only a script can reproduce this run: the HTML report has messages, but no states.';

/** Shows a trace: as a page beside it, or a part of it in the terminal. */
export async function showTrace(
  request: ShowTraceRequest,
  show: Printer,
  host: CommandHost,
  backend: Pick<SimulationBackend, 'openTrace' | 'mutants'>,
): Promise<ExitCode> {
  return interruptible(host, async ({ yieldNow }) => {
    const opened = await openTrace(request, () => yieldNow({ now: 0, events: 0 }), host, backend);
    if (request.goroutinesAt !== undefined) {
      const lines = await goroutineLines(request, request.goroutinesAt, opened, yieldNow);
      if (show.json) show.document({ schema: 1, lines });
      else show.lines(lines);
      return EXIT.passed;
    }
    const { trace } = opened;
    if (trace.malformed !== undefined) throw errorIn(request.file, trace.malformed);
    const [count, stated] = [trace.events.count, trace.footer.events];
    if (count !== stated)
      host.progress.warning(
        `${request.file} was edited: it has ${count} events, but its footer states ${stated}`,
      );
    if (request.text && request.format === undefined) {
      const format = request.isStory === true ? storyLines : windowLines;
      const lines = format(eventsOf(trace), request, opened.prepared.vocabulary, show.paint);
      if (show.json) show.document({ schema: 1, lines });
      else show.lines(lines.length > 0 ? lines : ['No event in this part of the run.']);
      return EXIT.passed;
    }
    const isRecorded = isRecordedConfiguration(trace.header.configuration);
    const isRepeatable = opened.isRepeatable ?? true;
    const records = request.format === undefined || 'roles';
    const again = isRepeatable ? await repeatedRun(opened, yieldNow, records) : null;
    const shown = again ?? (await runFromTraceEvents(opened, yieldNow));
    if (request.format !== undefined) {
      const text = formatExport(request.format, opened, shown);
      if (request.text) show.text(text);
      else {
        const path = writeExport(request.format, request.file, text, host);
        if (show.json) show.document({ schema: 1, export: path, states: again !== null });
        else show.lines([show.quiet ? path : `  export     ${path}`]);
      }
      return EXIT.passed;
    }
    const { path, replay } = await writeTracePage(request, opened, shown, host);
    if (show.json) show.document({ schema: 1, page: path, states: again !== null });
    else {
      if (again === null) show.lines([isRepeatable ? CHANGED : isRecorded ? RECORDED : SCRIPTED, '']);
      show.lines(show.quiet ? [path] : [`  html       ${path}`, `  replay     ${replay}`]);
    }
    return EXIT.passed;
  });
}

/** The subcommand `show`, which shows a trace as an HTML report, or a part of it as text. */
export const SHOW: Subcommand<ShowTraceRequest> = {
  name: 'show',
  about: 'show a trace as an HTML report, or a part of it as text',
  positionals: [['<file>', 'the trace.jsonl of a run']],
  takes: 'the trace to show: show reports/out/…/trace.jsonl',
  options: [
    ['--text', 'print the events instead'],
    ['--story', 'print the run in a few dozen lines instead: its faults, and what followed'],
    ['--goroutines <TIME>', 'print the stacks of all goroutines at this virtual time instead'],
    ['--export <FORMAT>', `export it for another tool instead: ${EXPORT_FORMATS.join(', ')}`],
    ['--from <TIME>', 'print from this virtual time, such as 0:57 (with --text or --story)'],
    ['--to <TIME>', 'print up to this time, such as 0:57.5 (with --text or --story)'],
    ['--node <NAME,NAME>', 'print only these nodes (with --text, --story or --goroutines)'],
  ],
  accepts: ['mutant', ...OUTPUT_OPTIONS],
  describes: { mutant: 'the mutant that the trace was written with' },
  help: withActualCommand(`Examples:
  npm run sim -- show reports/out/chaos-17/trace.jsonl
  npm run sim -- show reports/out/chaos-17/trace.jsonl --text --from 0:57 --to 0:58 --node ctrl3
  npm run sim -- show reports/out/chaos-17/shrunk/trace.jsonl --export mermaid --text

The HTML report or export is written next to the trace; with --text, it is printed. The run is
replayed to recover the states of all nodes. If the code has changed and the run diverges, the
report has only the messages.
`),
  read: ({ positionals: [file = ''], own, raw }) => ({
    file: pathValue('show', file),
    mutant: raw.mutant ?? null,
    ...windowOf(own),
  }),
  inputs: ({ file }) => [file],
  maxInputBytes: MAX_LINES_BYTES,
  execute: async (request, show, host, loadBackend) => showTrace(request, show, host, await loadBackend()),
};
