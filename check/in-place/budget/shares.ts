/** A route that changes data, as a pass without experiments has seen it. */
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
/** The time that is kept for a first race is multiplied by this, because its route may be slower than those so far. */
const TIME_MARGIN = 2;
/** Each route is sure of this part of its share of the time. Whichever route needs the rest first gets it. */
const GUARANTEED_PART = 0.7;

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);
const essentialCostOf = ({ firstCost, kinds }: ExpectedRoute): number => ESSENTIAL_FACTOR * firstCost * kinds;

/**
 * Divides a budget between routes, in proportion to the cost of their essential work. A route can be tried only while
 * the tests are at one of its requests, so the shares of later routes are kept from the start.
 */
export class Shares {
  /** The accounts by route, those with the cheapest first race first. */
  private readonly accounts: ReadonlyMap<string, Account>;
  private readonly essentialCost: number;

  constructor(routes: readonly ExpectedRoute[]) {
    const sorted = routes.toSorted((a, b) => a.firstCost - b.firstCost || (a.name < b.name ? -1 : 1));
    this.accounts = new Map(
      sorted.map((route) => [route.name, { ...route, seen: 0, spent: 0, spentOnEssentials: 0 }]),
    );
    this.essentialCost = sum(routes.map(essentialCostOf));
  }

  has(route: string): boolean {
    return this.accounts.has(route);
  }

  /** Counts a request of the tests. After the last one of a route, no time is kept for it. */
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

  /**
   * Whether work fits its route's quota of `total` experiments. A quota depends neither on the other routes' spending,
   * nor on the order in which the workers of a test runner reach them.
   */
  fitsQuota({ route, tier, cost }: Work, total: number): boolean {
    const all = [...this.accounts.values()];
    const own = this.accounts.get(route);
    if (own === undefined) throw new TypeError(`${route} has no quota`);
    const firstCosts = all.map(({ firstCost }) => firstCost);
    if (tier === 'first') return sum(firstCosts.slice(0, all.indexOf(own))) < total;
    const quota = own.firstCost + this.shareOf(own, total - sum(firstCosts));
    return own.spent + cost + (tier === 'optional' ? essentialsLeft(own) : 0) <= quota;
  }

  /** The part of a `total` cost that some work must leave for the requests that the tests have yet to send. */
  reserveFor({ route, tier }: Work, total: number): number {
    const claimOf = (account: Account): number => {
      const { name, spent, firstCost } = account;
      const essentials = essentialsLeft(account);
      if (name === route) return tier === 'optional' ? essentials : 0;
      const share = this.shareOf(account, total);
      const claim =
        tier === 'optional'
          ? Math.max(essentials, GUARANTEED_PART * share - spent)
          : Math.min(essentials, share - spent);
      return Math.max(claim, spent === 0 ? TIME_MARGIN * firstCost : 0);
    };
    return sum([...this.accounts.values()].filter(hasRequestsLeft).map(claimOf));
  }

  private shareOf(route: ExpectedRoute, total: number): number {
    return (total * essentialCostOf(route)) / this.essentialCost;
  }
}

/** A route that has had no experiment may get one in a further pass. */
const hasRequestsLeft = ({ seen, requests, spent }: Account): boolean => seen < requests || spent === 0;

function essentialsLeft(account: Account): number {
  return hasRequestsLeft(account) ? Math.max(0, essentialCostOf(account) - account.spentOnEssentials) : 0;
}
