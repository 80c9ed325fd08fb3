import { Command, CommanderError } from 'commander';
import { CommandError } from '../../runner/host/command-error.ts';
import { DEFAULT_SYSTEM, DETECTION_VARIANTS, compareInSlices } from '../../runner/built-in/default-system.ts';
import { EXIT, exitCodeOf } from '../exit-code.ts';
import { interruptible } from '../../runner/host/interrupt.ts';
import { processHost } from '../process-host.ts';
import { seedRangeValue } from '../options/values.ts';
import { loadScenario } from '../../runner/files/scenario-loader.ts';
import { runSliced } from '../../runner/host/slices.ts';
import { comparisonTable } from './comparison-table.ts';

/**
 * Runs `npm run -s compare`, which compares the old and the new detection of controllers' online status in
 * the same runs.
 */
async function main(args: readonly string[]): Promise<number> {
  const command = new Command('npm run -s compare --')
    .description(
      'Compares the old online status (fixed 15 s) with the new one, in the same runs; prints a table.',
    )
    .option('--scenario <name>', 'a scenario of controllers with the documented delays', 'status-convergence')
    .option('--seeds <a..b>', 'the seed range, inclusive', seedRangeValue, { from: 1, to: 20 })
    .helpOption('-h, --help', 'print this help')
    .allowExcessArguments(false)
    .exitOverride();
  try {
    const given = command.parse(args, { from: 'user' }).opts<{
      scenario: string;
      seeds: { readonly from: number; readonly to: number };
    }>();
    const { from, to } = given.seeds;
    const seeds = Array.from({ length: to - from + 1 }, (_, i) => from + i);
    const { catalogue, form } = DEFAULT_SYSTEM;
    const named = loadScenario(given.scenario, form, catalogue, process.cwd());
    const scenario = named as Parameters<typeof compareInSlices>[0];
    if (scenario.system !== 'controllers') {
      throw new CommandError(
        'usage',
        `${scenario.name} simulates no controllers, so there is nothing to compare`,
      );
    }
    const progress = process.stderr.isTTY
      ? (): void => void process.stderr.write('.')
      : (): void => undefined;
    const machine = processHost(import.meta.url);
    const compared = await interruptible(machine, (interrupt) =>
      runSliced(compareInSlices(scenario, seeds, DETECTION_VARIANTS, progress), async () => {
        await machine.yieldNow();
        if (interrupt.pressed())
          throw new CommandError('interrupted', 'interrupted before all runs were compared');
      }),
    );
    if (process.stderr.isTTY) process.stderr.write('\n');
    process.stdout.write(`${comparisonTable(compared).join('\n')}\n`);
    return 0;
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : EXIT.badInput;
    if (!(error instanceof CommandError)) throw error;
    process.stderr.write(`${error.kind === 'interrupted' ? '' : 'error: '}${error.line()}\n`);
    return exitCodeOf(error.kind);
  }
}

process.exitCode = await main(process.argv.slice(2));
