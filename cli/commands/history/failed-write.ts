import { checkInSlices } from '../../../sim/checks/linearizability/check-linearizability.ts';
import type {
  HistoryEvent,
  LinearizabilityOptions,
  LinearizabilityVerdict,
  Operation,
  ProcessName,
  Scalar,
  ScalarState,
} from '../../../sim/index.ts';
import type { Sliced } from '../../../sim/primitives/values/sliced.ts';
import type { HistoryInput, HistoryRules } from './history-models.ts';

/** The maximum number of failed operations that are tried, since each needs a search. */
const MAX_TRIED = 3;

type Failed = Required<Omit<Operation<HistoryInput, Scalar>, 'output'>>;

/** Returns an operation that is recorded as failed, but would explain the culprit's response if it had taken effect. */
export function* findFailedWrite(
  { model }: HistoryRules,
  history: readonly HistoryEvent<HistoryInput, Scalar>[],
  culprit: Operation<HistoryInput, Scalar>,
  options: LinearizabilityOptions<ScalarState>,
): Sliced<Failed | undefined, LinearizabilityVerdict> {
  const open = new Map<ProcessName, Omit<Failed, 'answeredAt'>>();
  const suspects: Failed[] = [];
  const positions: number[] = [];
  for (const [at, event] of history.entries()) {
    const { process } = event;
    if (event.kind === 'invoke') open.set(process, { process, input: event.input, invokedAt: at });
    const operation = open.get(process);
    if (operation === undefined || operation.input.key !== culprit.input.key) continue;
    const end = culprit.answeredAt ?? Infinity;
    if (at <= end) positions.push(at);
    if (event.kind === 'fail' && operation.invokedAt < end && mayExplain(operation.input, culprit))
      suspects.push({ ...operation, answeredAt: at });
  }
  for (const suspect of suspects.slice(-MAX_TRIED).reverse()) {
    const unknown = { kind: 'info', process: suspect.process } as const;
    const events = positions.flatMap((at) => (at === suspect.answeredAt ? unknown : (history[at] ?? [])));
    if ((yield* checkInSlices(model, events, options)).verdict === 'linearizable') return suspect;
  }
  return undefined;
}

/** Whether an operation writes what the culprit has seen. */
function mayExplain(input: HistoryInput, { input: asked, output }: Operation<HistoryInput, Scalar>): boolean {
  if (input.kind === 'read' || input.kind === 'get') return false;
  if (input.kind === 'append') return String(output).includes(input.value);
  const written = input.kind === 'compare-and-set' ? input.to : input.value;
  return asked.kind === 'compare-and-set' ? (written === asked.from) === output : written === output;
}
