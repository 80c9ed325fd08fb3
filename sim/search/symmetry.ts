import { WrongAssumptionError } from './assumptions.ts';
import type { Assumptions } from './assumptions.ts';
import type { Digest } from './digest.ts';
import type { SearchedNode } from './search-subject.ts';

/** A part of a state, with what it becomes when nodes change places. */
export interface Mirrored<P> extends Digest {
  /** By permutation; the first is the part itself. Empty until {@link Symmetry.relate} has seen it. */
  images: readonly P[];
  /** The digests of the images, low and high in turn. */
  digests: readonly number[];
}

/** Every step is taken, and every state is judged, once for each permutation. */
const MAX_PERMUTATIONS = 48;

/**
 * The permutations of nodes that leave a system as it is. Nothing tells where a state names nodes, so the image of a state is
 * never computed from it: it is what the other node comes to by the mirrored steps. If one state gets two images in this way, or
 * mirrored steps do different things, the nodes are not alike.
 */
export class Symmetry {
  /** The sets of nodes that are taken to be alike, each of at least two. */
  readonly classes: readonly (readonly number[])[];
  /** Where each node goes. Those that move fewer nodes come first, and so the identity does. */
  readonly permutations: readonly (readonly number[])[];
  /** `products[g][h]`: the permutation that does first `g`, then `h`. */
  private readonly products: readonly (readonly number[])[];
  private readonly assumptions: Assumptions;

  constructor(nodes: readonly SearchedNode[], assumptions: Assumptions) {
    this.assumptions = assumptions;
    this.classes = classesOf(nodes, assumptions);
    let all: readonly (readonly number[])[] = [[...nodes.keys()]];
    for (const members of this.classes)
      all = all.flatMap((each) =>
        ordersOf(members).map((order) => each.map((to, node) => order[members.indexOf(node)] ?? to)),
      );
    const moved = (each: readonly number[]): number => each.filter((to, node) => to !== node).length;
    const permutations = all.toSorted((a, b) => moved(a) - moved(b));
    const positions = new Map(permutations.map((each, position) => [each.join(), position]));
    this.permutations = permutations;
    this.products = permutations.map((first) =>
      permutations.map((second) => positions.get(first.map((to) => second[to]).join()) ?? 0),
    );
  }

  /** Where a permutation takes a node. */
  place(permutation: number, node: number): number {
    return this.permutations[permutation]?.[node] ?? node;
  }

  /** Takes note of a new part. Without symmetry, it is its only image. */
  introduce<P extends Mirrored<P>>(part: P): P {
    if (this.classes.length > 0) return part;
    part.images = [part];
    part.digests = [part.low, part.high];
    return part;
  }

  /**
   * Records that these are the images of the first one.
   *
   * @throws {WrongAssumptionError} if it is known to have others
   */
  relate<P extends Mirrored<P>>(images: readonly P[]): void {
    const isKnown = (images[0]?.images.length ?? 0) > 0;
    for (const [first, part] of images.entries()) {
      if (isKnown && first > 0) return;
      const own = (this.products[first] ?? []).map((product) => images[product] ?? part);
      if (part.images.length > 0) this.expectSame(own, (image, at) => image === part.images[at]);
      else {
        part.images = own;
        part.digests = own.flatMap(({ low, high }) => [low, high]);
      }
    }
  }

  /** @throws {WrongAssumptionError} for the first permutation whose result does not fit */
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
  // The history of requests is not mirrored.
  if (unlike === null || needs.includes('responses')) return [];
  const forms = nodes.map(({ group, autostart, mayCrash, requests, process }) =>
    JSON.stringify([group, autostart, mayCrash, requests.length, process.timers]),
  );
  const classes: number[][] = [];
  let permutations = 1;
  for (const node of nodes.keys()) {
    const isLike = (other: number): boolean =>
      forms[other] === forms[node] && !unlike.some(([a, b]) => a === other && b === node);
    const own = classes.find(
      (each) => each.every(isLike) && permutations * (each.length + 1) <= MAX_PERMUTATIONS,
    );
    if (own === undefined) classes.push([node]);
    else permutations *= own.push(node);
  }
  return classes.filter((each) => each.length > 1);
}

function ordersOf(items: readonly number[]): readonly (readonly number[])[] {
  if (items.length <= 1) return [items];
  return items.flatMap((first, at) => ordersOf(items.toSpliced(at, 1)).map((rest) => [first, ...rest]));
}
