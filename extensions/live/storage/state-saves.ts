import { isDeepStrictEqual } from 'node:util';
import { commitIn } from './knowledge.ts';
import type { Knowledge } from './knowledge.ts';
import type { MemberImage } from './lost-entries.ts';
import type { StateFile } from './state-file.ts';

/** Returns what a node knows now. `acknowledged` costs more, and is needed only if `isComplete`. */
export type KnowledgeSource = (isComplete: boolean) => Knowledge;

/** Saves a node's states, each with its {@link Knowledge}. What it learns after its last save gets one of its own. */
export class StateSaves<Image extends MemberImage> {
  source: KnowledgeSource = () => ({});
  private readonly file: StateFile<Image>;
  /** The latest write. After a failure, it stays rejected, and no further one begins. */
  private writing: Promise<void> = Promise.resolve();
  private unfinished = 0;
  private hasSavedSinceTick = false;

  constructor(file: StateFile<Image>) {
    this.file = file;
  }

  save(image: Image): Promise<void> {
    const learned = this.learned(image, !this.hasSavedSinceTick);
    this.hasSavedSinceTick = true;
    return this.write(image, learned);
  }

  /** Call it about once a second. */
  async tick(): Promise<void> {
    const isIdle = !this.hasSavedSinceTick && this.unfinished === 0;
    this.hasSavedSinceTick = false;
    if (isIdle) await this.saveKnowledge();
  }

  /** Waits for the last save, and adds what the node has learned since, unless the file has failed or is gone. */
  async close(): Promise<void> {
    await this.writing.then(() => this.saveKnowledge()).catch(() => undefined);
  }

  private async saveKnowledge(): Promise<void> {
    const { image } = this.file;
    const learned = image === null ? {} : this.learned(image, true);
    if (image === null || Object.keys(learned).length === 0) return;
    this.file.checkInPlace();
    await this.write(image, learned);
  }

  /** A restarted node's commit index begins at its snapshot, and that of a stopped one can be about an unsaved entry. */
  private learned({ raft: { log } }: Image, isComplete: boolean): Knowledge {
    const { committed, acknowledged, landmarks = [] } = this.source(isComplete);
    const stored = this.file.knowledge;
    const isLater = committed !== undefined && commitIn(log, committed) > commitIn(log, stored.committed);
    const hasChanged =
      acknowledged !== undefined && !isDeepStrictEqual(acknowledged, stored.acknowledged ?? []);
    const hasMore = landmarks.length > 0 && landmarks !== stored.landmarks;
    return {
      ...(isLater && { committed }),
      ...(hasChanged && { acknowledged }),
      ...(hasMore && { landmarks }),
    };
  }

  private write(image: Image, learned: Knowledge): Promise<void> {
    this.unfinished += 1;
    this.writing = this.writing.then(async () => {
      await this.file.save(image, learned);
      this.unfinished -= 1;
    });
    return this.writing;
  }
}
