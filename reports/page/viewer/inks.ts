/** Returns a function that resolves the style sheet's colour names to values for drawing on a canvas. */
export function inksOf(element: HTMLElement): (name: string) => string {
  const known = new Map<string, string>();
  // A custom property is only a theme-dependent string. The browser resolves it once it is used as an
  // element's colour.
  const styles = getComputedStyle(element);
  const before = element.style.color;
  return (name) => {
    const value = known.get(name);
    if (value !== undefined) return value;
    element.style.color = `var(--${name})`;
    const found = styles.color;
    element.style.color = before;
    known.set(name, found);
    return found;
  };
}
