import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { withActualCommand } from '../../../../reports/index.ts';
import type { SimulationBackend } from '../../../../runner/backend/simulation-backend.ts';
import { writeFileWhole } from '../../../../runner/files/output-file.ts';
import { CommandError, messageOf } from '../../../../runner/host/command-error.ts';
import { propertyIdOf } from '../../../../sim/index.ts';
import { executeCampaign } from '../../../../cli/commands/campaign/campaign-command.ts';
import type { CommandHost } from '../../../../cli/command-host.ts';
import type { ExitCode } from '../../../../cli/exit-code.ts';
import type { CampaignCommand } from '../../../../cli/options/command-request.ts';
import type { RawOptions } from '../../../../cli/options/raw-options.ts';
import { runOrCampaign } from '../../../../cli/options/run-or-campaign.ts';
import { oneOf } from '../../../../cli/options/values.ts';
import type { Printer } from '../../../../cli/output/printer.ts';
import { OUTPUT_OPTIONS } from '../../../../cli/subcommand.ts';
import type { Request, Subcommand } from '../../../../cli/subcommand.ts';
import { findUsage } from './find-usage.ts';
import type { FoundUsage } from './find-usage.ts';
import { packageFacts } from './package-facts.ts';
import type { PackageFacts } from './package-facts.ts';
import { PACKAGE_KINDS } from './package-kinds.ts';
import type { Persistence } from './package-kinds.ts';
import { PackageProbe, probeText } from './probe.ts';
import type { PackageExport } from './probe.ts';
import { asModule } from './usage.ts';

/** The options of the `try` command, which writes a system around a package. */
interface TryRequest extends Request {
  readonly specifier: string;
  /** The property to check. If it or `calls` is null, it follows from the package's methods. */
  readonly property: string | null;
  readonly calls: readonly string[] | null;
  /** The options for the campaign. */
  readonly options: RawOptions;
}

const PROPERTIES = PACKAGE_KINDS.flatMap(({ properties }) => Object.keys(properties));

const DEFAULT_SEEDS = '1..300';

const KEEPING: Readonly<Record<Persistence, string>> = {
  files: 'on files, so its processes are killed',
  later:
    'that writes its files after it has responded: a kill would always lose the last writes, so there is none',
  memory: 'in memory, so its process is not killed',
};

async function tryPackage(
  request: TryRequest,
  show: Printer,
  host: CommandHost,
  backend: SimulationBackend,
): Promise<ExitCode> {
  const facts = packageFacts(request.specifier, host.directory);
  const found = await usageOf(facts, request, host);
  const property = request.property ?? Object.keys(found.kind.properties)[0] ?? '';
  const name = propertyIdOf(`${facts.specifier} ${property.replace(/[A-Z]/g, ' $&')}`);
  // Reports are named after the system's file.
  const [app, system] = [`lockstep/${name}.app.mjs`, `./lockstep/${name}.ts`];
  writeNew(
    { [app]: asModule(found.usage, facts.specifier), [system]: systemText(found, property, name) },
    host,
  );
  const { kind, outcome } = found;
  if ('error' in outcome) {
    const again = withActualCommand(`npm run sim -- --system ${system} --seeds ${DEFAULT_SEEDS}`);
    const [reason] = messageOf(outcome.error).split('\n', 1);
    throw new CommandError(
      'system',
      `${facts.specifier} does not work as a ${kind.name} with any of the usages that were tried`,
      {
        notes: [
          `${app} has the first of them, which fails: ${reason ?? ''}`,
          `Correct it according to the package's documentation, and run: ${again}`,
        ],
      },
    );
  }
  show.notes([
    `${facts.specifier} ${facts.version} works as a ${kind.name} ${KEEPING[outcome.result]}.`,
    `Compare ${app} with the package's documentation: a failure counts only if the package is used as intended.`,
    '',
  ]);
  const campaign = campaignOf(request.options, system);
  return executeCampaign(campaign, show, host, await backend.backendFor(campaign.scenario, null));
}

function campaignOf(options: RawOptions, system: string): CampaignCommand {
  const campaign = runOrCampaign({ seeds: DEFAULT_SEEDS, ...options, system, untilFailure: true });
  if (campaign.command !== 'campaign') throw new Error('the options describe a single run');
  return campaign;
}

async function usageOf(
  { specifier, pathOptions }: PackageFacts,
  { property, calls }: TryRequest,
  { directory }: CommandHost,
): Promise<FoundUsage> {
  // The probe must be inside the project to resolve the package.
  const folder = mkdtempSync(join(directory, '.lockstep-'));
  try {
    writeFileWhole(join(folder, 'probe.mjs'), probeText(specifier));
    const probe = new PackageProbe(join(folder, 'probe.mjs'));
    const exported = await probe.exported().catch((error: unknown) => {
      throw new CommandError('system', `${specifier} does not load in the simulation: ${messageOf(error)}`);
    });
    const kinds = PACKAGE_KINDS.filter(({ properties }) => property === null || property in properties);
    const found = await findUsage({ probe, exported, pathOptions, kinds, calls });
    if (found !== null) return found;
    const wanted =
      calls === null
        ? `the usual methods of a ${kinds.map(({ name }) => name).join(' or ')}`
        : calls.join(' and ');
    throw new CommandError('system', `nothing was found in ${specifier} that has ${wanted}`, {
      notes: [
        ...exported.flatMap(describeExport),
        `Name the methods with --property and --call (${kinds.map(({ name: kind, calls: names }) => `a ${kind}: ${names}`).join('; ')}). A package that takes functions, or has no methods, needs a hand-written system: see docs/your-code/writing-properties.md.`,
      ],
    });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** The maximum number of methods that are listed for each export. */
const LISTED = 20;

function describeExport({ path, methods, instanceMethods }: PackageExport): readonly string[] {
  const [what, names] = instanceMethods.length > 0 ? [`new ${path}`, instanceMethods] : [path, methods];
  return names.length === 0
    ? []
    : [`  ${what}: ${names.slice(0, LISTED).join(', ')}${names.length > LISTED ? ', …' : ''}`];
}

function systemText({ kind, outcome }: FoundUsage, property: string, name: string): string {
  const isKilled = 'error' in outcome || outcome.result === 'files';
  const isShared = isKilled && kind.processes > 1;
  const names = isShared ? ['ann', 'bob', 'eve'].slice(0, kind.processes) : ['app'];
  return `import { ${['defineSystem', 'program', property].toSorted().join(', ')} } from 'lockstep';

const app = () => program('./${name}.app.mjs', { ${isShared ? "machine: 'host', " : ''}restart: '1s' });

export default defineSystem({
  nodes: { ${names.map((node) => `${node}: app()`).join(', ')} },
  faults: [${isKilled ? "'kill'" : "'pause'"}],
  properties: [${property}(${kind.properties[property] ?? ''})],
});
`;
}

/** Writes the files, unless one of them already exists with different content. */
function writeNew(files: Readonly<Record<string, string>>, { directory }: CommandHost): void {
  const all = Object.entries(files).map(([path, text]) => ({ path, text, at: resolve(directory, path) }));
  const taken = all.find(({ at, text }) => existsSync(at) && readFileSync(at, 'utf8') !== text);
  if (taken !== undefined)
    throw new CommandError('output', `try does not overwrite files, and found ${taken.path}`, {
      notes: [
        withActualCommand(
          `Remove it, or run the existing system: npm run sim -- --system ${all.at(-1)?.path ?? ''} --seeds ${DEFAULT_SEEDS}`,
        ),
      ],
    });
  for (const { at, text } of all) writeFileWhole(at, text);
}

/**
 * The subcommand `try`, which generates a system for an installed package, runs it, and shows the first
 * failure.
 */
export const TRY: Subcommand<TryRequest> = {
  name: 'try',
  about: 'generate a system for an installed package, run it, and show the first failure',
  positionals: [['<package>', 'a store, a lock or a queue that the project has installed']],
  takes: 'the name of a package, such as try keyv-file',
  options: [
    ['--property <NAME>', `the property to check: ${PROPERTIES.join(', ')} (default: what fits its methods)`],
    [
      '--call <METHODS>',
      `its methods, for ${PACKAGE_KINDS.map(({ name: kind, calls }) => `a ${kind} ${calls}`).join(', ')} (default: the usual names)`,
    ],
  ],
  accepts: ['seeds', 'jobs', 'out', 'shrink', 'shrinkFor', ...OUTPUT_OPTIONS],
  describes: { seeds: `the seeds to try (default: ${DEFAULT_SEEDS})` },
  help: withActualCommand(`Examples:
  npm run sim -- try keyv-file
  npm run sim -- try node-persist --property confirmedIsKept --call setItem,getItem
  npm run sim -- try proper-lockfile --property oneOwner --call lock

The system is written to the folder lockstep/, where it can be changed and run again. The package runs only in the
simulation. Exit codes are those of a campaign.
`),
  read({ positionals: [specifier = ''], own, raw }) {
    const text = (name: string): string | undefined =>
      typeof own[name] === 'string' ? own[name] : undefined;
    const property = oneOf('--property', PROPERTIES, text('property')) ?? null;
    const calls =
      text('call')
        ?.split(',')
        .map((name) => name.trim()) ?? null;
    if (calls !== null) {
      const fitting = PACKAGE_KINDS.filter(({ properties }) => property === null || property in properties);
      const isUsual = fitting.some(({ usualCalls }) =>
        usualCalls.some(({ length }) => length === calls.length),
      );
      if (!isUsual || !calls.every((name) => /^[a-z$][\w$]*$/i.test(name)))
        throw new CommandError(
          'usage',
          `--call takes the names of methods: ${fitting.map((each) => each.calls).join(' or ')}`,
        );
    }
    // Validate the campaign's options before the package is examined.
    campaignOf(raw, './system.ts');
    return { specifier, property, calls, options: raw };
  },
  execute: async (request, show, host, loadBackend) => tryPackage(request, show, host, await loadBackend()),
};
