import type { JSX } from 'preact';
import { formatCount } from '../../../sim/format/text/number-format.ts';
import type { DecodedRun } from '../decoded-run.ts';
import { changesAt, existsAt, valueAt } from '../decoded-state.ts';
import { ValueTree } from './state-tree.tsx';

/** The maximum number of changes that are listed. The node's state shows all. */
const CHANGES_SHOWN = 40;

interface Values {
  readonly run: DecodedRun;
  readonly event: number;
}

/** Every field of the message or request that an event receives. */
export function MessageFields({ run, event }: Values): JSX.Element | null {
  const fields = run.fieldsOf(event);
  if (fields === null || event > run.statesUntil || !existsAt(fields, event)) return null;
  return (
    <details class="tree fields" open>
      <summary>Message</summary>
      <ValueTree value={fields} event={event} />
    </details>
  );
}

/** The fields of its node's raw state that an event changes. */
export function StateChanges({ run, event }: Values): JSX.Element | null {
  const history = run.states[run.nodeOf[event] ?? -1];
  const state = history === undefined ? null : valueAt(history, ['state']);
  const changes = state === null ? [] : changesAt(state, event);
  if (changes.length === 0) return null;
  return (
    <details class="tree changes" open>
      <summary>{formatCount(changes.length, 'change')} of the state</summary>
      <ul>
        {changes.slice(0, CHANGES_SHOWN).map(({ path, was, is }) => (
          <li key={path.join('\n')}>
            <span class="key">{path.length === 0 ? 'state' : path.join('.')}</span> {was ?? '–'} → {is ?? '–'}
          </li>
        ))}
        {changes.length > CHANGES_SHOWN && <li class="none">and {changes.length - CHANGES_SHOWN} more</li>}
      </ul>
    </details>
  );
}
