import type { JSX } from 'preact';
import type { DecodedRun } from '../decoded-run.ts';
import { existsAt, plainAt, valueAt } from '../decoded-state.ts';

/**
 * Shows what an operator would see of a node after the selected event: its listings, its health and its
 * warnings.
 */
export function OperatorView({
  run,
  event,
  node,
}: {
  readonly run: DecodedRun;
  readonly event: number;
  readonly node: number;
}): JSX.Element | null {
  const state = run.states[node];
  const view = state === undefined ? null : valueAt(state, ['operator']);
  if (view === null || view.events.length === 0) return null;
  const sections = existsAt(view, event) ? view.parts.filter((section) => existsAt(section, event)) : [];
  return (
    <>
      <h2>Operator view of {run.nodes[node]?.name}</h2>
      {sections.length === 0 && <p class="none">The node does not respond.</p>}
      <dl class="operator">
        {sections.map((section) => (
          <div key={section.key}>
            <dt>{section.key}</dt>
            <dd>
              {plainAt(section, event) ??
                section.parts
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
