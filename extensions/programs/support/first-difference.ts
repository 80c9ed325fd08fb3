import { inspect, isDeepStrictEqual } from 'node:util';
import { isSegment } from '../os/tcp/segment.ts';
import { programLabels } from '../runtime/labels/labels.ts';
import type { ProcessTypes, RunSpec } from '../../../sim/index.ts';

/** A message, a note, or a response to the plan. */
interface Output {
  readonly from: string;
  /** The receiver, or null for a note or a response to the plan. */
  readonly to: string | null;
  readonly payload: unknown;
  /** The id of the plan's request that this is the response to. */
  readonly request?: number;
}

type RunToEnd = (spec: RunSpec<ProcessTypes>) => Promise<void>;

const ONE_LINE = { breakLength: Infinity, maxStringLength: 200, maxArrayLength: 10 };

const PROPERTY_KEEPS_DATA =
  'The programs did the same in two more runs. Usually a property keeps data in a module-level variable between runs: keep the history of a monitor in local variables of its monitor function.';

const FIRST_RUN_DISTURBED =
  'If the seed now gives one result each time, only the first run differed. Check whether a database server was killed, as when memory runs out; otherwise report it as a bug of Lockstep.';

const SERVER_READS_MACHINE =
  'A database server can report real measurements, such as durations and memory, and an extension can have a random source of its own. Keep such statements out of the test.';

const PROGRAM_READS_MACHINE =
  'Both runs were the same until then. Look for a native addon that does more than compute, or a mock that keeps data in a module-level variable.';

/** Executes a run of programs twice more, and describes where the two executions first differ. */
export async function causesOfDifference(
  spec: () => RunSpec<ProcessTypes>,
  runToEnd: RunToEnd,
): Promise<readonly string[]> {
  const [first, second] = [await outputsOf(spec(), runToEnd), await outputsOf(spec(), runToEnd)];
  // A violation ends one of the runs early.
  const at = first.findIndex((output, n) => n < second.length && !isDeepStrictEqual(output, second[n]));
  const [one, other] = [first[at], second[at]];
  if (one === undefined || other === undefined) return [PROPERTY_KEEPS_DATA, FIRST_RUN_DISTURBED];
  const request = requestBefore(one, first.slice(0, at));
  if (request === undefined)
    return [
      `The first difference: ${formatOutput(one)} in one run, and ${formatOutput(other)} in another.`,
      PROGRAM_READS_MACHINE,
    ];
  const responses = [...new Set([one, other].map(({ payload }) => formatMessage(payload)))];
  return [
    `The first difference is the response of ${one.from} to ${request.from}'s ${formatMessage(request.payload)}: ${responses.join(', then ')}`,
    programLabels.isAnswer?.(one.payload) === true ? PROGRAM_READS_MACHINE : SERVER_READS_MACHINE,
  ];
}

async function outputsOf(spec: RunSpec<ProcessTypes>, runToEnd: RunToEnd): Promise<readonly Output[]> {
  const outputs: Output[] = [];
  await runToEnd({
    ...spec,
    watch: [
      (view) => ({
        onSend: (from, to, payload) =>
          void outputs.push({ from: view.name(from), to: view.name(to), payload }),
        onNote: (node, payload) => void outputs.push({ from: view.name(node), to: null, payload }),
        onRespond(node, request, payload, origin) {
          if (origin < 0) outputs.push({ from: view.name(node), to: null, payload, request });
        },
      }),
    ],
  });
  return outputs;
}

/**
 * Returns the request that a server's response belongs to: the last data that the client sent on that
 * connection.
 */
function requestBefore({ payload: response }: Output, earlier: readonly Output[]): Output | undefined {
  if (!isSegment(response) || response.kind !== 'data' || response.to !== 'client') return undefined;
  return earlier.findLast(
    ({ payload }) =>
      isSegment(payload) &&
      payload.kind === 'data' &&
      payload.connection === response.connection &&
      payload.to === 'server',
  );
}

function formatMessage(payload: unknown): string {
  return programLabels.message?.(payload) ?? 'a message';
}

function formatOutput({ from, to, payload, request }: Output): string {
  if (request !== undefined)
    return `${from} responds to request ${request} with ${inspect(payload, ONE_LINE)}`;
  if (to !== null) return `${from} sends ${formatMessage(payload)} to ${to}`;
  return `${from} ${programLabels.note?.(payload) ?? 'takes a note'}`;
}
