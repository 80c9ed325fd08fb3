import type { Monitor, NodeIndex, ProcessTypes, WorldView } from '../../../sim/index.ts';
import { refusalIn } from './caught-refusals.ts';
import type { Operation } from './ready-made/operations.ts';

/**
 * Follows what programs lack in the simulation, such as a command, along their messages. A lack can be the cause of a response
 * only if messages have led from it to the client.
 */
export class Lacks implements Monitor<ProcessTypes> {
  private readonly view: WorldView<ProcessTypes>;
  /** For each node, the latest lack that can have affected it. */
  private readonly latest = new Map<NodeIndex, { readonly event: number; readonly text: string }>();

  constructor(view: WorldView<ProcessTypes>) {
    this.view = view;
  }

  onNote(node: NodeIndex, note: unknown): void {
    const { text } = refusalIn(this.view, node, note) ?? {};
    if (text !== undefined) this.latest.set(node, { event: this.view.events, text });
  }

  onSend(from: NodeIndex, to: NodeIndex): void {
    const lack = this.latest.get(from);
    if (lack !== undefined && lack.event > (this.latest.get(to)?.event ?? -1)) this.latest.set(to, lack);
  }

  /** Describes a lack during a request that can have caused its response, if there is one. */
  behind({ node, requestEvent }: Pick<Operation, 'node' | 'requestEvent'>): string | undefined {
    const lack = this.latest.get(node);
    return lack !== undefined && lack.event >= requestEvent ? lack.text : undefined;
  }
}
