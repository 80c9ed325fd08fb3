import { printable } from '../../reports/terminal/printable.ts';
import { NO_PROGRESS } from '../../runner/host/progress.ts';
import type { ProgressListener } from '../../runner/host/progress.ts';
import type { Output } from '../command-host.ts';

/** Shows only warnings, which no option hides. The backend has this listener, because it exists before the options are parsed. */
export function warningsTo(stderr: Output): ProgressListener {
  return { ...NO_PROGRESS, warning: (line) => stderr.write(`${printable(line)}\n`) };
}
