import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { LocalClock } from '../process/local-clock.ts';
import { compareGenerations, generationText } from '../recovery/generation.ts';
import type { Generation } from '../recovery/generation.ts';
import { StartError } from '../start-error.ts';
import { syncFolder, writeNewFile } from './durable-folder.ts';
import { lockFolder } from './folder-lock.ts';
import { StateFile } from './state-file.ts';
import type { ImageChanges } from './state-format.ts';

/** The exclusive upper bound of incarnation numbers (see `core/controller/joining/incarnation.ts`). */
export const INCARNATIONS = 2 ** 40;

/**
 * The name of the marker file that is written into a data directory once its node has learned that a recovery
 * has replaced its cluster. The file identifies that recovery.
 */
const SUCCESSOR_FILE = 'replaced';

/** Describes how one kind of node, a controller or a member, stores its persistent state. */
export interface StateKind<Image> {
  /** The name of the state file. */
  readonly file: string;
  readonly changes: ImageChanges<Image>;
  /** Returns whether a persistent state belongs to a node that is not part of any cluster. */
  isBlank(image: Image): boolean;
}

/**
 * The data directory of a running controller or member, with its state file and its clock. It is locked
 * against other processes while it is open.
 */
export class StateFolder<Image> {
  readonly state: StateFile<Image>;
  readonly clock: LocalClock;
  private readonly path: string;
  private readonly kind: StateKind<Image>;
  private readonly unlock: () => Promise<void>;
  private marking: Promise<void> = Promise.resolve();

  private constructor(
    path: string,
    kind: StateKind<Image>,
    opened: { state: StateFile<Image>; clock: LocalClock; unlock: () => Promise<void> },
  ) {
    this.path = path;
    this.kind = kind;
    this.state = opened.state;
    this.clock = opened.clock;
    this.unlock = opened.unlock;
  }

  /**
   * Locks and opens a data directory. `path` must be absolute, and `owner` is the node's URI.
   *
   * @throws {StartError | StateFileError} with instructions for the operator
   */
  static async open<Image>(path: string, owner: string, kind: StateKind<Image>): Promise<StateFolder<Image>> {
    const unlock = await lockFolder(path);
    let state: StateFile<Image> | undefined;
    try {
      state = await StateFile.open({ path: join(path, kind.file), owner, changes: kind.changes });
      // Without a state file, any marker refers to a state that has been moved away.
      if (state.image === null) await rm(join(path, SUCCESSOR_FILE), { force: true });
      const successor = await successorIn(path);
      if (successor !== null && compareGenerations(successor, state.generation) > 0)
        throw new StartError(replacedText(path, successor));
      return new StateFolder(path, kind, {
        state,
        clock: await LocalClock.open(join(path, 'clock')),
        unlock,
      });
    } catch (error) {
      await state?.close();
      await unlock();
      throw error;
    }
  }

  /** The generation of the node's cluster, or of the cluster that it is going to join. */
  get generation(): Generation | null {
    return this.state.generation;
  }

  /** Whether the node belongs to no cluster, as of its last save. */
  get isBlank(): boolean {
    const { image } = this.state;
    return image === null || this.kind.isBlank(image);
  }

  /**
   * Handles contact with a peer whose cluster was created by a later recovery, `successor`. A node that
   * belongs to no cluster switches to that generation, unless its process is still handling earlier messages.
   * Any other node halts, and cannot start from this folder again.
   */
  onLaterGeneration(
    successor: Generation,
    process: { readonly isIdle: boolean; halt(reason: string): void },
  ): void {
    if (this.isBlank) {
      if (process.isIdle) this.state.adopt(successor);
      return;
    }
    // A failure to write the marker is ignored, because the node then halts again when it next meets that
    // peer.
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

/** Returns the latest generation that has replaced this folder's cluster, or null if there is none. */
export async function successorIn(folder: string): Promise<Generation | null> {
  const content = await StateFile.contentOf(join(folder, SUCCESSOR_FILE));
  return content === null ? null : (JSON.parse(content.toString()) as Generation);
}

function replacedText(folder: string, successor: Generation): string {
  return `${folder} belongs to a cluster that ${generationText(successor)} has replaced. Keep the folder: it may hold writes that the new cluster lacks. To join the new cluster, give it another name and start again (docs/live.md)`;
}
