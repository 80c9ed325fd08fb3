import type { Micros } from '../primitives/clock/micros.ts';
import { missing } from '../primitives/values/missing.ts';
import type { NodeIndex } from '../primitives/process/process.ts';
import { DigestMap, combineDigests } from './digest.ts';
import type { DigestCache } from './digest.ts';
import { NONE } from './parts.ts';
import type { ClockReading, LocalState, NodeCondition, StepOutcome, Stimulus } from './parts.ts';
import { SearchError } from './search-error.ts';
import type { SearchSubject } from './search-subject.ts';
import type { Symmetry } from './symmetry.ts';

/** Estimated heap sizes in bytes, without the user's values, which `DigestCache.commit` counts. */
const BYTES = { local: 400, imageOfLocal: 24, stimulus: 600 };

/**
 * Creates the parts of the model checker's states. Equal parts are the same object, so the search compares them
 * with `===`. That holds only as long as no other code creates a part.
 */
export class InternedParts {
  /** The approximate size of the parts, in bytes. */
  bytes = 0;
  private readonly subject: SearchSubject;
  private readonly digests: DigestCache;
  private readonly symmetry: Symmetry;
  private readonly locals = new DigestMap<LocalState>();
  private readonly stimuli = new DigestMap<Stimulus>();
  private readonly moments = new Map<Micros, ClockReading>();
  /** The number of interned conditions, which is also the id of the latest one. */
  private count = 0;

  constructor(subject: SearchSubject, digests: DigestCache, symmetry: Symmetry) {
    this.subject = subject;
    this.digests = digests;
    this.symmetry = symmetry;
  }

  /** Returns the interned object for a node's condition. The fault model and `explore.within` are evaluated once, when it is new. */
  localOf({ node, state, disk, timers, starts, requestCount }: NodeCondition): LocalState {
    const { digests } = this;
    const seen = combineDigests(node, digests.of(state));
    const { low, high } = combineDigests(seen, digests.of(disk), digests.of(timers), starts, requestCount);
    const known = this.locals.get(low, high);
    this.bytes += digests.commit(known === null);
    if (known !== null) return known;
    const { faultModel, defaults } = this.subject;
    const { name, group } = this.subject.nodes[node] ?? missing('node');
    const isUp = state !== undefined;
    const isFailed = isUp ? group === 'member' && faultModel.isRecovering?.(state) === true : starts > 0;
    const isWithin: unknown = !isUp || defaults.within === undefined || defaults.within(state as never, name);
    if (typeof isWithin !== 'boolean')
      throw new SearchError(
        `explore.within must return true or false, and returned ${typeof isWithin} for ${name}`,
      );
    this.bytes += BYTES.local + BYTES.imageOfLocal * this.symmetry.permutations.length;
    this.count += 1;
    const id = this.count;
    const local = {
      node,
      state,
      disk,
      timers,
      starts,
      requestCount,
      id,
      low,
      high,
      seen,
      isFailed,
      isWithin,
      images: NONE,
      digests: NONE,
      next: null,
    };
    return this.symmetry.introduce(this.locals.add(local));
  }

  /** Returns the interned stimulus. `from` is the sender of a message, or the index of a timer or request. */
  stimulusOf(kind: Stimulus['kind'], node: NodeIndex, from: number, payload: unknown): Stimulus {
    const { digests } = this;
    const { low, high } = combineDigests(digests.of(kind), node, from, digests.of(payload));
    const known = this.stimuli.get(low, high);
    this.bytes += digests.commit(known === null);
    if (known !== null) return known;
    this.bytes += BYTES.stimulus;
    const steps = new Map<number, readonly StepOutcome[]>();
    const stimulus = {
      kind,
      node,
      from,
      payload,
      low,
      high,
      steps,
      lastKey: -1,
      lastOutcomes: NONE,
      mark: 0,
      rank: NaN,
      images: NONE,
      digests: NONE,
      next: null,
    };
    return this.symmetry.introduce(this.stimuli.add(stimulus));
  }

  /** Returns the interned clock reading for a time. */
  momentAt(time: Micros): ClockReading {
    const { low, high } = combineDigests(-1, this.digests.of(time));
    const moment = this.moments.get(time) ?? { low, high, id: this.moments.size, time };
    this.moments.set(time, moment);
    return moment;
  }
}
