import { COMMAND, withActualCommand } from '../../../reports/command-name.ts';
import { formatCount, duration } from '../../../sim/format/text/number-format.ts';
import { shellQuote } from '../../../reports/shell.ts';
import { MAX_LINES_BYTES } from '../../../runner/files/input-file.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import { interruptible } from '../../../runner/host/interrupt.ts';
import { runSliced } from '../../../runner/host/slices.ts';
import { closestMatch } from '../../../sim/primitives/values/closest-match.ts';
import { ANYTHING } from '../../../sim/checks/linearizability/models/scalar.ts';
import { checkInSlices } from '../../../sim/checks/linearizability/check-linearizability.ts';
import type {
  LinearizabilityOptions,
  LinearizabilityVerdict,
  Scalar,
  ScalarState,
} from '../../../sim/index.ts';
import type { CommandHost } from '../../command-host.ts';
import { EXIT } from '../../exit-code.ts';
import type { ExitCode } from '../../exit-code.ts';
import { integerValue, pathValue } from '../../options/values.ts';
import type { Printer } from '../../output/printer.ts';
import { OUTPUT_OPTIONS } from '../../subcommand.ts';
import type { Request, Subcommand, SubcommandArguments } from '../../subcommand.ts';
import { findFailedWrite } from './failed-write.ts';
import { historyInSlices } from './history-file.ts';
import { HISTORY_MODELS, rulesOf } from './history-models.ts';
import type { HistoryModel } from './history-models.ts';
import { initialOption, initialValue } from './initial-value.ts';
import { hasInitialValues } from './unknown-initial.ts';
import { failedWriteReport, operationDocument, windowDocument, windowReport } from './window-report.ts';

/** The options of the `check-history` command. */
export interface CheckHistoryRequest extends Request {
  readonly file: string;
  readonly model: HistoryModel;
  /** The initial value of each register or key. Default: none. */
  readonly initial?: Scalar;
  /** Whether each register or key may start with any value. */
  readonly isInitialUnknown?: true;
  /** The maximum number of search steps, or null for the default. */
  readonly steps: number | null;
}

/** The verdict on a history. `vacuous` means that it has no completed operation, so any system would pass. */
type HistoryVerdict = LinearizabilityVerdict | 'vacuous';

const EXIT_CODES: Readonly<Record<HistoryVerdict, ExitCode>> = {
  linearizable: EXIT.passed,
  'not-linearizable': EXIT.violated,
  unknown: EXIT.vacuous,
  vacuous: EXIT.vacuous,
};

const OUT_OF_STEPS = 'Give it more steps with --steps, or check a shorter part of the history.';
const NO_INITIAL_FOUND =
  'No initial value was found that fits the appends or failed comparisons of a key. Begin the history with a read of each key.';

/**
 * Checks whether a history is linearizable, and if it is not, shows the smallest window of operations that no
 * order explains.
 */
export async function checkHistory(
  request: CheckHistoryRequest,
  show: Printer,
  host: CommandHost,
): Promise<ExitCode> {
  const { file, model, steps, isInitialUnknown = false } = request;
  const rules = rulesOf(model, request.initial);
  const { reader, result, ms, failed, lacksInitial } = await interruptible(host, async (interrupt) => {
    const yieldNow = async (known: LinearizabilityVerdict | undefined): Promise<void> => {
      await host.yieldNow();
      if (interrupt.pressed()) throw interruptedCheck(file, known);
    };
    const reader = await runSliced(historyInSlices(file, host.directory, rules), yieldNow);
    const start = host.clock();
    const initial: ScalarState = isInitialUnknown ? ANYTHING : reader.initial;
    const options: LinearizabilityOptions<ScalarState> = { initial, ...(steps === null ? {} : { steps }) };
    const checking = checkInSlices(rules.model, reader.events, options);
    const result = await runSliced(checking, yieldNow);
    const lacksInitial =
      isInitialUnknown &&
      result.verdict === 'linearizable' &&
      !(await runSliced(hasInitialValues(rules, reader.events, options.steps), yieldNow));
    const ms = Math.round((host.clock() - start) * 1000) / 1000;
    const culprit = result.window?.culprit;
    const failed =
      culprit &&
      (await runSliced(findFailedWrite(rules, reader.events, culprit, options), () =>
        yieldNow(result.verdict),
      ));
    return { reader, result, ms, failed, lacksInitial };
  });
  const { events, lines } = reader;
  const { operations } = result;
  // Without any response, every system passes, including one that does nothing.
  const found = lacksInitial ? 'unknown' : result.verdict;
  const verdict = events.some(({ kind }) => kind === 'ok') ? found : 'vacuous';
  const { window } = result;
  const other = scalarIn(result.otherInitial);
  const ofWindow = scalarIn(result.windowInitial);
  const shownOperations = window === undefined ? [] : windowDocument(window, lines);
  const failedWrite = failed && operationDocument(failed, lines);
  if (show.json) {
    const shown = window === undefined ? {} : { window: shownOperations };
    const bound = window?.mayBeSmaller === true ? { windowMayBeSmaller: true } : {};
    const begun = other === undefined ? {} : { linearizableFrom: other };
    const explained = ofWindow === undefined ? {} : { windowLinearizableFrom: ofWindow };
    const blamed = failedWrite && { failedWrite: { ...failedWrite, type: 'fail' } };
    show.document({
      schema: 1,
      verdict,
      operations,
      ms,
      ...shown,
      ...bound,
      ...begun,
      ...explained,
      ...blamed,
    });
    return EXIT_CODES[verdict];
  }
  const about = `${file}: ${formatCount(operations, 'operation')} on a ${model}, checked in ${duration(ms)}`;
  const { paint } = show;
  switch (verdict) {
    case 'linearizable':
      show.lines([`${paint.green('LINEARIZABLE')}  ${about}`]);
      break;
    case 'vacuous':
      show.lines([
        `${paint.yellow('VACUOUS')}  ${about}`,
        ...(show.quiet
          ? []
          : ['', 'No operation was completed (type ok), so there is no response to check.']),
      ]);
      break;
    case 'unknown':
      show.lines([
        `${paint.yellow('UNDECIDED')}  ${about}`,
        ...(show.quiet ? [] : ['', lacksInitial ? NO_INITIAL_FOUND : OUT_OF_STEPS]),
      ]);
      break;
    case 'not-linearizable':
      show.lines([
        ...(show.quiet || window === undefined
          ? []
          : [
              ...windowReport(
                shownOperations,
                { ...window, fromStart: window.fromStart && !isInitialUnknown, initial: reader.initial },
                file,
                paint,
              ),
              '',
            ]),
        ...(show.quiet || failedWrite === undefined ? [] : failedWriteReport(failedWrite)),
        ...(show.quiet ? [] : initialValueHint(request, other, ofWindow)),
        `${paint.red('NOT LINEARIZABLE')}  ${about}`,
      ]);
  }
  return EXIT_CODES[verdict];
}

/**
 * Suggests the initial value that makes the whole history linearizable. If one explains only the window, the keys may have
 * started with different values, so it suggests a check that assumes none. No further advice follows either command.
 */
function initialValueHint(
  { file, model }: CheckHistoryRequest,
  ofAll: Scalar | undefined,
  ofWindow: Scalar | undefined,
): string[] {
  const command = `  ${COMMAND} check-history ${shellQuote(file)} --model ${model}`;
  if (ofAll !== undefined) {
    const objects = model === 'kv' ? 'each key' : 'the register';
    return [
      `The history is linearizable if ${objects} starts with ${JSON.stringify(ofAll)}. If it does, pass the initial value:`,
      `${command} ${initialOption(ofAll)}`,
      '',
    ];
  }
  if (ofWindow === undefined) return [];
  return [
    `This response is correct if its ${model === 'kv' ? 'key' : 'register'} starts with ${JSON.stringify(ofWindow)}. To check the history for any initial values:`,
    `${command} --initial-unknown`,
    '',
  ];
}

/** Converts a model's state to a value that a history file can contain, or to undefined if there is none. */
function scalarIn(state: ScalarState | undefined): Scalar | undefined {
  return typeof state === 'symbol' ? undefined : state;
}

function interruptedCheck(file: string, known: LinearizabilityVerdict | undefined): CommandError {
  const message =
    known === undefined
      ? `interrupted: it is unknown whether ${file} is linearizable`
      : `interrupted before the smallest window was found: ${file} is not linearizable`;
  return new CommandError('interrupted', message);
}

/** The maximum value of `--steps`. A longer search would take hours. */
const MAX_STEPS = 1_000_000_000_000;

/** The subcommand `check-history`, which checks whether a history of client operations is linearizable. */
export const CHECK_HISTORY: Subcommand<CheckHistoryRequest> = {
  name: 'check-history',
  about: 'check whether a client history is linearizable, and show where it is not',
  positionals: [['<file>', 'a history: JSON Lines, EDN of Jepsen or Maelstrom, or a log for Porcupine']],
  takes: 'the history to check: check-history history.jsonl --model kv',
  options: [
    ['--model <MODEL>', `the data model: ${HISTORY_MODELS.join(', ')}`],
    ['--initial <VALUE>', 'initial value of each register or key, such as 0 (default: none)'],
    ['--initial-unknown', 'each register or key may start with any value'],
    ['--steps <N>', 'max steps of the search (default: 50,000,000)'],
  ],
  accepts: OUTPUT_OPTIONS,
  help: withActualCommand(`Example:
  npm run sim -- check-history history.jsonl --model cas-register

The file lists the events in order. As JSON, one per line:

  { "process": 0, "type": "invoke", "f": "write", "value": 1 }
  { "process": 0, "type": "ok",     "f": "write", "value": 1 }
  { "process": 1, "type": "invoke", "f": "cas",   "value": [1, 2] }
  { "process": 1, "type": "ok",     "f": "cas",   "value": [1, 2], "result": true }
  { "process": 2, "type": "invoke", "f": "read",  "value": null }
  { "process": 2, "type": "ok",     "f": "read",  "value": 2 }

type    invoke; then ok: it took effect; fail: it did not; info, or no such line: the outcome is unknown
f       register: read, write; cas-register: these and cas; kv: get, put, append (of strings)
key     which register, or which key; optional for registers
value   the value written; for a cas [old, new]; in the ok of a read or get the value read, null for none;
        without key, a list [key, value] has both
result  in the ok of a cas: false if the comparison failed

Other fields are ignored, and so are the lines of the process nemesis. Values start empty, or
with the value of --initial, as the registers of many Jepsen tests do with 0.
The history.edn of Jepsen and Maelstrom has the same fields, and so have the logs that Porcupine reads.

Exit codes: 0 linearizable; 1 not linearizable: the smallest window that no order explains is shown;
2 invalid file: line and column are reported; 4 vacuous: no operation was completed (none has type
ok), or undecided: the search reached the limit of --steps, or found no initial value that fits.
`),
  read: ({ positionals: [file = ''], own: { model, steps, ...own } }) => ({
    file: pathValue('check-history', file),
    model: historyModelOf(model),
    ...initialOf(own),
    steps: typeof steps === 'string' ? integerValue('--steps', steps, 1, MAX_STEPS) : null,
  }),
  inputs: ({ file }) => [file],
  maxInputBytes: MAX_LINES_BYTES,
  execute: checkHistory,
};

function initialOf({
  initial,
  initialUnknown,
}: SubcommandArguments['own']): Pick<CheckHistoryRequest, 'initial' | 'isInitialUnknown'> {
  if (initialUnknown === undefined)
    return typeof initial === 'string' ? { initial: initialValue(initial) } : {};
  if (initial !== undefined) throw new CommandError('usage', 'give either --initial or --initial-unknown');
  return { isInitialUnknown: true };
}

function historyModelOf(model: string | true | undefined): HistoryModel {
  const known = HISTORY_MODELS.find((each) => each === model);
  if (known !== undefined) return known;
  if (model === undefined) {
    throw new CommandError('usage', `check-history needs --model, one of ${HISTORY_MODELS.join(', ')}`);
  }
  const nearest = closestMatch(String(model), HISTORY_MODELS);
  const hint = nearest === null ? '' : `; did you mean ${nearest}?`;
  throw new CommandError(
    'usage',
    `--model takes ${HISTORY_MODELS.join(', ')}, not '${String(model)}'${hint}`,
  );
}
