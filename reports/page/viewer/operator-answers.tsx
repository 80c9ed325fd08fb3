import type { JSX } from 'preact';
import type { DecodedRun } from '../decoded-run.ts';
import { existsAt, plainAt, valueAt } from '../decoded-state.ts';

/** What an operator would see of a node after the selected event: what it lists, its health, its warnings. */
export function OperatorAnswers({
  run,
  event,
  node,
}: {
  readonly run: DecodedRun;
  readonly event: number;
  readonly node: number;
}): JSX.Element | null {
  const state = run.states[node];
  const answers = state === undefined ? null : valueAt(state, ['operator']);
  if (answers === null || answers.events.length === 0) return null;
  const told = existsAt(answers, event) ? answers.parts.filter((answer) => existsAt(answer, event)) : [];
  return (
    <>
      <h2>Operator view of {run.nodes[node]?.name}</h2>
      {told.length === 0 && <p class="none">The node does not respond.</p>}
      <dl class="operator">
        {told.map((answer) => (
          <div key={answer.key}>
            <dt>{answer.key}</dt>
            <dd>
              {plainAt(answer, event) ??
                answer.parts
                  .filter((part) => existsAt(part, event))
                  .map((part) => (
                    <p key={part.key}>
                      <b>{part.key}</b> {plainAt(part, event)}
                    </p>
                  ))}
            </dd>
          </div>
        ))}
      </dl>
    </>
  );
}
