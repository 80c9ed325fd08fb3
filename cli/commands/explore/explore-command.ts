import { withActualCommand, searchDocument, searchSummary, searchVerdict } from '../../../reports/index.ts';
import { explore } from '../../../runner/explore/explore.ts';
import type { ExploreRequest } from '../../../runner/explore/explore.ts';
import { defaultMemory, memoryValue } from '../../../runner/explore/search-memory.ts';
import { inputsOfRun, isScenarioPath } from '../../../runner/files/inputs.ts';
import { SHIPPED } from '../../../runner/files/system-path.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import { durationValue } from '../../../runner/host/option-values.ts';
import { DEFAULT_SYSTEM } from '../../../runner/built-in/default-system.ts';
import type { Bound, SearchBounds } from '../../../sim/index.ts';
import { exitCodeOfVerdict } from '../../exit-code.ts';
import { jobsOf, outOf } from '../../options/raw-options.ts';
import type { RawOptions } from '../../options/raw-options.ts';
import {
  integerValue,
  pathValue,
  scenarioWithSystemError,
  seedValue,
  systemValue,
  nameListValue,
} from '../../options/values.ts';
import { OUTPUT_OPTIONS } from '../../subcommand.ts';
import type { SubcommandArguments, Request, Subcommand } from '../../subcommand.ts';

const DEFAULT_MS = 60_000;
const MAX_TIMES = 1_000_000;

const NAMES = [...DEFAULT_SYSTEM.searched.keys()];

/**
 * The subcommand `explore`, which model-checks a system of pure processes by searching every order of events.
 */
export const EXPLORE: Subcommand<Request & ExploreRequest> = {
  name: 'explore',
  about: 'model-check a system of pure processes: search every order of events',
  options: [
    ['--requests <N>', 'max requests per path, or any (default: 2)'],
    ['--crashes <N>', 'max crashes, or any (default: 1)'],
    ['--timers <N>', 'max timer firings, or any, or by name: election=2,heartbeat=1 (default: 2)'],
    ['--duplicates <N>', 'max duplicate deliveries (default: any)'],
    ['--depth <N>', 'stop when all paths of this length are checked'],
    ['--memory <SIZE>', "memory limit, such as 500MB (default: 4GB, or half of the machine's)"],
    ['--strategy <NAME>', 'breadth, walks, or both (default)'],
    ['--no-reduction', 'disable symmetry and partial-order reduction'],
  ],
  accepts: [
    'system',
    'scenario',
    'seed',
    'properties',
    'mutant',
    'for',
    'jobs',
    'out',
    'requireComplete',
    ...OUTPUT_OPTIONS,
  ],
  describes: {
    scenario: 'a scenario file of your own system, or a search of the Raft core (see below)',
    seed: 'the seed of the random walks (default: 1)',
    for: 'time limit (default: 60s)',
    jobs: 'threads of the search (default: number of processors)',
  },
  help: withActualCommand(`A system can have other defaults: see docs/your-code/explore.md.

--scenario takes a scenario file of your own system, or one of these, for the Raft core:
  ${NAMES.join(', ')}

Examples:
  npm run sim -- explore --system ./mine.ts --crashes 1 --timers 2 --for 60s
  npm run sim -- explore --scenario raft --requests 1

Exit codes: 0 nothing was found, 1 a property is violated, 4 a property had nothing to check.
`),
  read({ own, raw }) {
    const { depth, memory, strategy } = own;
    return {
      scenario: searchTargetOf(raw),
      bounds: boundsOf(own),
      depth: typeof depth === 'string' ? integerValue('--depth', depth, 0, MAX_TIMES) : Infinity,
      memoryBytes: typeof memory === 'string' ? memoryValue('--memory', memory) : defaultMemory(),
      strategy: strategyOf(strategy),
      reduces: own['reduction'] === true,
      forMs: raw.for === undefined ? DEFAULT_MS : durationValue('--for', raw.for) / 1000,
      jobs: jobsOf(raw),
      seed: typeof raw.seed === 'string' ? seedValue(raw.seed) : 1,
      properties: raw.properties === undefined ? null : nameListValue('--properties', raw.properties),
      mutant: raw.mutant ?? null,
      out: outOf(raw),
    };
  },
  inputs: ({ scenario }) => (scenario.startsWith(SHIPPED) ? [] : inputsOfRun({ scenario, config: null })),
  async execute(request, show, host, loadBackend) {
    const backend = await loadBackend();
    const { scenario, mutant } = request;
    const opened = await backend.backendFor(scenario, mutant);
    // `backendFor` returns the built-in backend itself if the scenario names no system to load.
    if (opened === backend) throw notSearchableError(scenario);
    const report = await explore(request, { ...host, mutant }, opened);
    if (show.json) show.document(searchDocument(report));
    else show.lines(searchSummary(report, show.paint).slice(0, show.quiet ? 1 : undefined));
    return exitCodeOfVerdict(searchVerdict(report), show.requiresComplete);
  },
};

function searchTargetOf({ system, scenario }: RawOptions): string {
  if (system !== undefined && scenario !== undefined) throw scenarioWithSystemError();
  if (system !== undefined) return systemValue(system);
  if (scenario === undefined)
    throw new CommandError(
      'usage',
      `explore needs --system FILE, or --scenario with one of ${NAMES.join(', ')}`,
    );
  if (NAMES.includes(scenario)) return `${SHIPPED}${scenario}`;
  if (!isScenarioPath(scenario)) throw notSearchableError(scenario);
  return pathValue('--scenario', scenario);
}

function notSearchableError(scenario: string): CommandError {
  return new CommandError(
    'usage',
    `explore cannot search ${scenario}; those that ship for it are ${NAMES.join(', ')}`,
  );
}

function boundsOf(own: SubcommandArguments['own']): SearchBounds {
  const bounds = (['requests', 'crashes', 'timers', 'duplicates'] as const).flatMap(
    (name): (readonly [string, SearchBounds['timers']])[] => {
      const text = own[name];
      if (typeof text !== 'string') return [];
      if (name !== 'timers' || !text.includes('=')) return [[name, boundValue(`--${name}`, text)] as const];
      const named = nameListValue('--timers', text).map((pair) => {
        const [timer = '', times = ''] = pair.split(/=(?=[^=]*$)/);
        return [timer.trim(), boundValue(`--timers ${timer}`, times)] as const;
      });
      return [[name, Object.fromEntries(named)] as const];
    },
  );
  return Object.fromEntries(bounds);
}

function boundValue(option: string, text: string): Bound {
  const normalized = text.trim().toLowerCase();
  if (normalized === 'any') return normalized;
  if (/^\d{1,6}$/.test(normalized)) return Number(normalized);
  throw new CommandError('usage', `${option} takes a whole number from 0, or any, not '${text}'`);
}

function strategyOf(text: string | true = 'both'): ExploreRequest['strategy'] {
  if (text === 'both' || text === 'breadth' || text === 'walks') return text;
  throw new CommandError('usage', `--strategy takes both, breadth or walks, not '${String(text)}'`);
}
