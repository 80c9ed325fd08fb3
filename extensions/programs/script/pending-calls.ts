import type { Monitor, NodeIndex, ProcessTypes } from '../../../sim/index.ts';

/** The outcome of a script's request to a node: a result or an error message. */
export interface CallOutcome {
  readonly result?: unknown;
  readonly error?: string;
}

interface Call {
  readonly node: NodeIndex;
  readonly body: unknown;
  readonly done: (outcome: CallOutcome) => void;
  /** The request's id, or null until the node has received it. */
  id: number | null;
}

/** Tracks a script's requests to other nodes until each gets a response or its node goes down. */
export class PendingCalls implements Monitor<ProcessTypes> {
  private open: Call[] = [];

  add(node: NodeIndex, body: unknown, done: Call['done']): void {
    this.open.push({ node, body, done, id: null });
  }

  onRequest(_node: NodeIndex, id: number, body: unknown): void {
    const call = this.open.find((each) => each.body === body);
    if (call !== undefined) call.id = id;
  }

  onRespond(_node: NodeIndex, id: number, body: unknown): void {
    this.end((call) => call.id === id, body as CallOutcome);
  }

  onStop(node: NodeIndex): void {
    this.end((call) => call.node === node, { error: 'the node went down before it responded' });
  }

  private end(matches: (call: Call) => boolean, outcome: CallOutcome): void {
    const ended = this.open.filter(matches);
    if (ended.length === 0) return;
    this.open = this.open.filter((call) => !ended.includes(call));
    for (const { done } of ended) done(outcome);
  }
}
