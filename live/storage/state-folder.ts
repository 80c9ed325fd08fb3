import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { OwnClock } from '../process/own-clock.ts';
import { compareGenerations, generationText } from '../recovery/generation.ts';
import type { Generation } from '../recovery/generation.ts';
import { StartError } from '../start-error.ts';
import { syncFolder, writeNewFile } from './durable-folder.ts';
import { lockFolder } from './folder-lock.ts';
import { StateFile } from './state-file.ts';
import type { ImageChanges } from './state-format.ts';

/** Incarnations are below this (see `core/controller/joining/target.ts`). */
export const INCARNATIONS = 2 ** 40;

/** Names the generation that has replaced the cluster of this folder. */
const SUCCESSOR_FILE = 'replaced';

/** How a controller, or a member, keeps its state. */
export interface StateKind<Image> {
  /** The name of the state file. */
  readonly file: string;
  readonly changes: ImageChanges<Image>;
  /** Whether the image ties its node to no cluster. */
  isBlank(image: Image): boolean;
}

/** The folder of a running controller or member: its state and its clock, which no other process uses meanwhile. */
export class StateFolder<Image> {
  readonly state: StateFile<Image>;
  readonly clock: OwnClock;
  private readonly path: string;
  private readonly kind: StateKind<Image>;
  private readonly unlock: () => Promise<void>;
  private marking: Promise<void> = Promise.resolve();

  private constructor(
    path: string,
    kind: StateKind<Image>,
    opened: { state: StateFile<Image>; clock: OwnClock; unlock: () => Promise<void> },
  ) {
    this.path = path;
    this.kind = kind;
    this.state = opened.state;
    this.clock = opened.clock;
    this.unlock = opened.unlock;
  }

  /**
   * `path` is absolute, and `owner` is the URI of the node.
   *
   * @throws {StartError | StateFileError} with what its operator has to do
   */
  static async open<Image>(path: string, owner: string, kind: StateKind<Image>): Promise<StateFolder<Image>> {
    const unlock = await lockFolder(path);
    let state: StateFile<Image> | undefined;
    try {
      state = await StateFile.open({ path: join(path, kind.file), owner, changes: kind.changes });
      // The mark is about a state that has been moved away.
      if (state.image === null) await rm(join(path, SUCCESSOR_FILE), { force: true });
      const successor = await successorIn(path);
      if (successor !== null && compareGenerations(successor, state.generation) > 0)
        throw new StartError(replacedText(path, successor));
      return new StateFolder(path, kind, { state, clock: await OwnClock.open(join(path, 'clock')), unlock });
    } catch (error) {
      await state?.close();
      await unlock();
      throw error;
    }
  }

  /** The generation of its cluster, or of the one that it is going to join. */
  get generation(): Generation | null {
    return this.state.generation;
  }

  /** Whether its node belongs to no cluster, as of the last save. */
  get isBlank(): boolean {
    const { image } = this.state;
    return image === null || this.kind.isBlank(image);
  }

  /**
   * A peer is of a later generation. A blank node adopts that, unless its process still works on earlier messages. Any other
   * node halts, and does not start from this folder again.
   */
  overtaken(successor: Generation, process: { readonly isIdle: boolean; halt(reason: string): void }): void {
    if (this.isBlank) {
      if (process.isIdle) this.state.adopt(successor);
      return;
    }
    // Without the mark, it halts again when it meets that peer.
    this.marking = this.marking.then(() => this.mark(successor)).catch(() => undefined);
    process.halt(replacedText(this.path, successor));
  }

  async close(): Promise<void> {
    await Promise.all([this.state.close(), this.clock.close(), this.marking]);
    await this.unlock();
  }

  private async mark(successor: Generation): Promise<void> {
    const path = join(this.path, SUCCESSOR_FILE);
    await rm(`${path}.new`, { force: true });
    await writeNewFile(`${path}.new`, Buffer.from(JSON.stringify(successor)));
    await rename(`${path}.new`, path);
    await syncFolder(this.path);
  }
}

/** The latest generation that has replaced a cluster of this folder; null if none has. */
export async function successorIn(folder: string): Promise<Generation | null> {
  const content = await StateFile.contentOf(join(folder, SUCCESSOR_FILE));
  return content === null ? null : (JSON.parse(content.toString()) as Generation);
}

function replacedText(folder: string, successor: Generation): string {
  return `${folder} belongs to a cluster that ${generationText(successor)} has replaced. Keep the folder: it may hold writes that the new cluster lacks. To join the new cluster, give it another name and start again (docs/recovery.md)`;
}
