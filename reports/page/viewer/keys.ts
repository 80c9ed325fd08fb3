import type { DecodedRun } from '../decoded-run.ts';
import { changeAt, valueAt } from '../decoded-state.ts';
import type { ValueHistory } from '../decoded-state.ts';
import { effectsOfEvent } from '../event-effects.ts';
import type { Story } from '../story.ts';

/** The page state that keyboard navigation reads and changes. */
interface NavigationState {
  readonly run: DecodedRun;
  readonly event: number;
  readonly story: Story | null;
  /** The node whose states are shown. */
  readonly node: number;
  /** The path of the field that is selected in the node's state, if any. */
  readonly field: readonly string[] | null;
  select(event: number): void;
}

/** The elements to which a key moves the focus. */
const PANES: Readonly<Partial<Record<string, string>>> = {
  '/': 'input[type=search]',
  l: '.rows',
  d: '.details',
};

/** Returns whether a key goes to a field of the filter. */
export function isTyping({ target }: KeyboardEvent): boolean {
  return target instanceof HTMLInputElement || target instanceof HTMLSelectElement;
}

/** Adds the keyboard shortcuts, and returns a function that removes them. */
export function listenToKeys(moment: NavigationState): () => void {
  const onKey = (pressed: KeyboardEvent): void => {
    const { key } = pressed;
    if (pressed.ctrlKey || pressed.metaKey || pressed.altKey) return;
    if (isTyping(pressed)) return;
    const pane = PANES[key];
    if (pane !== undefined) {
      const element = document.querySelector<HTMLElement>(pane);
      // The timeline comes into view with the list.
      element?.closest('.run')?.scrollIntoView();
      element?.focus();
      pressed.preventDefault();
      return;
    }
    const next = eventFor(key, moment);
    if (next === null) return;
    pressed.preventDefault();
    if (next > 0) moment.select(next);
  };
  addEventListener('keydown', onKey);
  return () => removeEventListener('keydown', onKey);
}

/**
 * Returns the event that a key navigates to: 0 if there is none in that direction, or null if the key is not
 * a shortcut.
 */
function eventFor(key: string, { run, event, story, node, field }: NavigationState): number | null {
  switch (key) {
    case 'ArrowLeft':
      return event - 1;
    case 'ArrowRight':
      return event + 1;
    case 'Home':
      return 1;
    case 'End':
      return run.eventCount;
    case 'ArrowUp':
      return story?.steps.findLast((step) => step.event.n < event)?.event.n ?? (story === null ? null : 0);
    case 'ArrowDown':
      return story?.steps.find((step) => step.event.n > event)?.event.n ?? (story === null ? null : 0);
    case '[':
      return sameNode(run, event, -1);
    case ']':
      return sameNode(run, event, 1);
    case 'p':
    case 'n':
      return adjacentChange(run.states[node], field ?? ['facts'], event, key === 'n');
    case 'c':
      return run.causes[event] ?? 0;
    case 'e':
      return effectsOfEvent(run, event)[0] ?? 0;
    default:
      return null;
  }
}

function sameNode(run: DecodedRun, event: number, step: 1 | -1): number {
  const node = run.nodeOf[event];
  for (let n = event + step; n > 0 && n <= run.eventCount; n += step) if (run.nodeOf[n] === node) return n;
  return 0;
}

/**
 * Returns the number of the next or previous event that changed the value at a path or anything nested in it,
 * or 0 if there is none.
 */
export function adjacentChange(
  state: ValueHistory | undefined,
  path: readonly string[],
  event: number,
  forward: boolean,
): number {
  const value = state === undefined ? null : valueAt(state, path);
  return value === null ? 0 : changeWithin(value, event, forward);
}

function changeWithin(value: ValueHistory, event: number, forward: boolean): number {
  const at = changeAt(value, forward ? event : event - 1);
  const own = value.events[forward ? at + 1 : at] ?? 0;
  const found = [own, ...value.parts.map((part) => changeWithin(part, event, forward))].filter((n) => n > 0);
  if (found.length === 0) return 0;
  return forward ? Math.min(...found) : Math.max(...found);
}
