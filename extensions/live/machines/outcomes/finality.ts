/** Is called with true if a client may get a result, and with false if the client must ask again. */
export type Release = (isFinal: boolean) => void;

/**
 * Holds back the results that show a batch whose outcome a later leader could still change. Such a batch is *unconfirmed*
 * until an outcome entry or the leader's progress covers it.
 */
export class Finality {
  /** The unconfirmed batches are among those from `confirmed` up to, but excluding, `needed`. */
  private confirmed = 0;
  private needed = 0;
  /** In their order, each with the key after the last batch that it shows. */
  private readonly held: { readonly to: number; readonly release: Release }[] = [];

  /** Call it when the state has taken in batches that may be unconfirmed, from one key up to another. */
  onUnconfirmed(from: number, to: number): void {
    if (this.needed <= this.confirmed) this.confirmed = Math.max(this.confirmed, from);
    this.needed = Math.max(this.needed, to);
  }

  /** Confirms the batches before a key, as far as the state has them. */
  confirm(before: number): void {
    this.confirmed = Math.max(this.confirmed, Math.min(before, this.needed));
  }

  /** Returns the key before which all is final in a state that has the batches before `next`. */
  finalBefore(next: number): number {
    return this.needed > this.confirmed ? Math.min(this.confirmed, next) : next;
  }

  /** Returns whether that state has an unconfirmed batch from a key on. */
  isUnconfirmedFrom(key: number, next: number): boolean {
    return Math.min(this.needed, next) > Math.max(this.confirmed, key);
  }

  /** Releases a result that shows the batches before `to`, once those are complete and final, and after all earlier ones. */
  hold(to: number, next: number, release: Release): void {
    if (this.held.length === 0 && to <= this.finalBefore(next)) release(true);
    else this.held.push({ to, release });
  }

  /** Releases what is final in a state that has the batches before `next`. */
  releaseFinal(next: number): void {
    if (this.held.length === 0) return;
    const finalBefore = this.finalBefore(next);
    const count = this.held.findIndex(({ to }) => to > finalBefore);
    for (const { release } of this.held.splice(0, count < 0 ? Infinity : count)) release(true);
  }

  dropAll(): void {
    for (const { release } of this.held.splice(0)) release(false);
  }
}
