/** Joins two formatted quantities to a range, writing a unit that both share only once: `50–200 ms`. */
export function joinRange(low: string, high: string): string {
  if (low === high) return low;
  const unit = / \S+$/.exec(high)?.[0] ?? '';
  return low.endsWith(unit) && `${low} ${high}`.split(' ').length === 4
    ? `${low.slice(0, -unit.length)}–${high}`
    : `${low} to ${high}`;
}
