import type { Monitor, NodeIndex, ProcessTypes } from '../../sim/index.ts';

/** What a request to a node comes to. */
export interface Outcome {
  readonly result?: unknown;
  readonly error?: string;
}

interface Call {
  readonly node: NodeIndex;
  readonly body: unknown;
  readonly done: (outcome: Outcome) => void;
  /** The number of the request, once the node has it. */
  id: number | null;
}

/** Requests of a script to other nodes, until they are answered. */
export class Calls implements Monitor<ProcessTypes> {
  private open: Call[] = [];

  add(node: NodeIndex, body: unknown, done: Call['done']): void {
    this.open.push({ node, body, done, id: null });
  }

  onRequest(_node: NodeIndex, id: number, body: unknown): void {
    const call = this.open.find((each) => each.body === body);
    if (call !== undefined) call.id = id;
  }

  onRespond(_node: NodeIndex, id: number, body: unknown): void {
    this.end((call) => call.id === id, body as Outcome);
  }

  onStop(node: NodeIndex): void {
    this.end((call) => call.node === node, { error: 'the node went down before it had answered' });
  }

  private end(matches: (call: Call) => boolean, outcome: Outcome): void {
    const ended = this.open.filter(matches);
    if (ended.length === 0) return;
    this.open = this.open.filter((call) => !ended.includes(call));
    for (const { done } of ended) done(outcome);
  }
}
