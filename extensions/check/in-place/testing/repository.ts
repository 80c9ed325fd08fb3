import { execFileSync } from 'node:child_process';

/** Commits all files of a folder, which becomes a Git repository if it is none. */
export function commitAll(cwd: string): void {
  const settings = [
    '-c',
    'user.name=test',
    '-c',
    'user.email=test@example.com',
    '-c',
    'commit.gpgsign=false',
  ];
  for (const args of [
    ['init', '-b', 'main'],
    ['add', '--all'],
    ['commit', '--allow-empty', '-m', 'All'],
  ])
    execFileSync('git', [...settings, ...args], { cwd, stdio: 'pipe' });
}
