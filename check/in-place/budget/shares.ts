/** A route that changes data, as an earlier pass has seen it. */
export interface ExpectedRoute {
  readonly name: string;
  readonly requests: number;
  /** The number of different sets of tables that its requests change. */
  readonly kinds: number;
  /** The cost of its first race. */
  readonly firstCost: number;
}

/**
 * Some experiments that ask for their part of the budget. The `first` race of a route is with itself. Interruptions,
 * and the same race for its other kinds of request, are `essential`. All other races are `optional`.
 */
export interface Work {
  readonly route: string;
  readonly tier: 'first' | 'essential' | 'optional';
  readonly cost: number;
}

interface Account extends ExpectedRoute {
  /** The number of the route's requests that the tests have sent in this pass. */
  seen: number;
  spent: number;
  /** The cost of the work that was not optional. */
  spentOnEssentials: number;
}

/** The first race and the interruptions of a request cost about this many times as much as that race. */
const ESSENTIAL_FACTOR = 2.5;
/** Each route is sure of this part of its share. Whichever route needs the rest first gets it. */
const GUARANTEED_PART = 0.7;

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);
const essentialCostOf = ({ firstCost, kinds }: ExpectedRoute): number => ESSENTIAL_FACTOR * firstCost * kinds;

/**
 * Divides a budget between routes, in proportion to the cost of their essential work. A route can be tried only while
 * the tests are at one of its requests, so the shares of later routes are kept from the start.
 */
export class Shares {
  private readonly accounts: ReadonlyMap<string, Account>;
  private readonly essentialCost: number;

  constructor(routes: readonly ExpectedRoute[]) {
    this.accounts = new Map(
      routes.map((route) => [route.name, { ...route, seen: 0, spent: 0, spentOnEssentials: 0 }]),
    );
    this.essentialCost = sum(routes.map(essentialCostOf));
  }

  has(route: string): boolean {
    return this.accounts.has(route);
  }

  /** Counts a request of the tests. After the last one of a route, nothing is kept for it. */
  countRequest(route: string): void {
    const account = this.accounts.get(route);
    if (account !== undefined) account.seen += 1;
  }

  charge({ route, tier, cost }: Work): void {
    const account = this.accounts.get(route);
    if (account === undefined) return;
    account.spent += cost;
    if (tier !== 'optional') account.spentOnEssentials += cost;
  }

  /** Whether work fits into a `total` cost, of which some is `spent`, and leaves the other routes their shares. */
  fits(work: Work, spent: number, total: number): boolean {
    return !Number.isFinite(total) || spent + work.cost + this.reserveFor(work, total) <= total;
  }

  /** The part of a `total` cost that some work must leave for the requests that the tests have yet to send. */
  private reserveFor({ route, tier }: Work, total: number): number {
    const claimOf = (account: Account): number => {
      const { name, spent } = account;
      const essentials = Math.max(0, essentialCostOf(account) - account.spentOnEssentials);
      if (name === route) return tier === 'optional' ? essentials : 0;
      const share = this.shareOf(account, total);
      return tier === 'optional'
        ? Math.max(essentials, GUARANTEED_PART * share - spent)
        : Math.max(0, Math.min(essentials, share - spent));
    };
    return sum([...this.accounts.values()].filter(hasRequestsLeft).map(claimOf));
  }

  private shareOf(route: ExpectedRoute, total: number): number {
    return (total * essentialCostOf(route)) / this.essentialCost;
  }
}

const hasRequestsLeft = ({ seen, requests }: Account): boolean => seen < requests;
