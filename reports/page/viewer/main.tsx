import { render } from 'preact';
import { App } from './app.tsx';
import { loadRuns, loadWaits } from './load-runs.ts';
import styles from './page.css';

/** Renders the report. It must be called after the whole document has been parsed. */
async function start(): Promise<void> {
  const style = document.createElement('style');
  style.textContent = styles;
  document.head.append(style);
  const place = document.getElementById('page');
  if (place === null) return;
  try {
    const [runs, waits] = await Promise.all([loadRuns(), loadWaits()]);
    render(<App runs={runs} waits={waits} />, place);
  } catch (error) {
    place.textContent = `This report cannot be shown: ${String(error)}`;
  }
}

if (document.readyState === 'loading') document.addEventListener('DOMContentLoaded', () => void start());
else void start();
