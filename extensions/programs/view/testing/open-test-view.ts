import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import type { ProjectTree } from '../../../../platform/testing/temporary-project.ts';
import { openView } from '../open-view.ts';
import type { ViewOptions } from '../plan.ts';
import type { View } from '../view.ts';

/** Opens a view on a new project for one test. `shell` returns the output of a line that runs in it. */
export async function openTestView(
  tree: ProjectTree = {},
  options: Partial<ViewOptions> = {},
): Promise<{ view: View; directory: string; folder: string; shell: (line: string) => Promise<string> }> {
  const [directory, folder] = [temporaryProject(tree), temporaryProject({})];
  const view = await openView({ folder, directory, ...options });
  onTestFinished(() => view.close());
  const shell = async (line: string): Promise<string> => {
    const child = view.spawn(['/bin/sh', '-c', `exec 2>&1; ${line}`], { cwd: directory });
    const [output] = await Promise.all([text(child.stdout), once(child, 'exit')]);
    return output;
  };
  return { view, directory, folder, shell };
}
