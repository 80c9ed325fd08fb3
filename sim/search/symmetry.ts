import { missing } from '../primitives/values/missing.ts';
import { WrongAssumptionError } from './assumptions.ts';
import type { Assumptions } from './assumptions.ts';
import type { Digest } from './digest.ts';
import type { SearchedNode } from './search-subject.ts';

/** A component of a state, with its images under the permutations of interchangeable nodes. */
export interface Mirrored<P> extends Digest {
  /**
   * The image under each permutation; the first is the component itself. Empty until {@link Symmetry.relate}
   * has recorded them.
   */
  images: readonly P[];
  /** The digests of the images, as alternating low and high words: two for each permutation. */
  digests: readonly number[];
}

/** The maximum number of permutations. Every step is executed, and every state is checked, once for each. */
const MAX_PERMUTATIONS = 48;

/**
 * The permutations of nodes under which a system is symmetric.
 *
 * The search does not know where a state refers to nodes, so it never computes an image by renaming. Instead,
 * the image is the state that the other node reaches by the permuted steps. If one state gets two different
 * images in this way, or permuted steps have different effects, the nodes are not interchangeable.
 */
export class Symmetry {
  /** The sets of nodes that are assumed to be interchangeable. Each has at least two nodes. */
  readonly classes: readonly (readonly number[])[];
  /**
   * The permutations, each mapping a node's index to its new index. Those that move fewer nodes come first,
   * starting with the identity.
   */
  readonly permutations: readonly (readonly number[])[];
  /** `products[g][h]` is the index of the permutation that applies first `g` and then `h`. It exists, because they form a group. */
  private readonly products: readonly (readonly number[])[];
  private readonly assumptions: Assumptions;

  constructor(nodes: readonly SearchedNode[], assumptions: Assumptions) {
    this.assumptions = assumptions;
    this.classes = classesOf(nodes, assumptions);
    let all: readonly (readonly number[])[] = [[...nodes.keys()]];
    for (const members of this.classes)
      all = all.flatMap((each) =>
        permutationsOf(members).map((order) => each.map((to, node) => order[members.indexOf(node)] ?? to)),
      );
    const moved = (each: readonly number[]): number => each.filter((to, node) => to !== node).length;
    const permutations = all.toSorted((a, b) => moved(a) - moved(b));
    const positions = new Map(permutations.map((each, position) => [each.join(), position]));
    this.permutations = permutations;
    this.products = permutations.map((first) =>
      permutations.map(
        (second) => positions.get(first.map((to) => second[to]).join()) ?? missing('permutation'),
      ),
    );
  }

  /** Returns the image of a node under a permutation. */
  imageOf(permutation: number, node: number): number {
    return this.permutations[permutation]?.[node] ?? missing('image');
  }

  /** Registers a new component. Without symmetry, the component is its own only image. */
  introduce<P extends Mirrored<P>>(part: P): P {
    if (this.classes.length > 0) return part;
    part.images = [part];
    part.digests = [part.low, part.high];
    return part;
  }

  /**
   * Records that the given components are the images of the first one.
   *
   * @throws {WrongAssumptionError} if it already has different images
   */
  relate<P extends Mirrored<P>>(images: readonly P[]): void {
    const isKnown = (images[0]?.images.length ?? missing('image')) > 0;
    for (const [first, part] of images.entries()) {
      if (isKnown && first > 0) return;
      const own = (this.products[first] ?? missing('image')).map(
        (product) => images[product] ?? missing('image'),
      );
      if (part.images.length > 0) this.expectSame(own, (image, at) => image === part.images[at]);
      else {
        part.images = own;
        part.digests = own.flatMap(({ low, high }) => [low, high]);
      }
    }
  }

  /**
   * Asserts that the result for every permutation fits.
   *
   * @throws {WrongAssumptionError} for the first permutation whose result does not
   */
  expectSame<R>(results: readonly R[], fits: (result: R, permutation: number) => boolean): void {
    const wrong = this.permutations[results.findIndex((result, at) => !fits(result, at))];
    if (wrong === undefined) return;
    const pairs = wrong.flatMap((to, node) =>
      to === node ? [] : [[Math.min(node, to), Math.max(node, to)] as const],
    );
    const { unlike } = this.assumptions;
    throw new WrongAssumptionError({
      ...this.assumptions,
      unlike: pairs.length === 0 ? null : [...(unlike ?? []), ...pairs],
    });
  }
}

function classesOf(
  nodes: readonly SearchedNode[],
  { unlike, needs }: Assumptions,
): readonly (readonly number[])[] {
  // The history of requests is not permuted, so it rules out symmetry reduction.
  if (unlike === null || needs.includes('responses')) return [];
  const signatures = nodes.map(({ group, autostart, mayCrash, requests, process }) =>
    JSON.stringify([group, autostart, mayCrash, requests.length, process.timers]),
  );
  const classes: number[][] = [];
  let permutations = 1;
  for (const node of nodes.keys()) {
    const isLike = (other: number): boolean =>
      signatures[other] === signatures[node] && !unlike.some(([a, b]) => a === other && b === node);
    const own = classes.find(
      (each) => each.every(isLike) && permutations * (each.length + 1) <= MAX_PERMUTATIONS,
    );
    if (own === undefined) classes.push([node]);
    else permutations *= own.push(node);
  }
  return classes.filter((each) => each.length > 1);
}

function permutationsOf(items: readonly number[]): readonly (readonly number[])[] {
  if (items.length <= 1) return [items];
  return items.flatMap((first, at) => permutationsOf(items.toSpliced(at, 1)).map((rest) => [first, ...rest]));
}
