/**
 * The Content Security Policy of the HTML reports: inline scripts and styles only, and no network requests.
 */
export const CONTENT_SECURITY_POLICY =
  "default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline'; img-src data:";

/** Escapes a text for HTML content and attributes. */
export function escapeHtml(text: string): string {
  return text.replace(/[^\p{L}\p{N} .,:·_-]/gu, (sign) => `&#${sign.codePointAt(0) ?? 0};`);
}

/** Returns the first lines of every HTML report. `title` is plain text, and is escaped here. */
export function pageOpening(title: string): string[] {
  return [
    '<!doctype html>',
    '<html lang="en">',
    '<meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="${CONTENT_SECURITY_POLICY}">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    '<link rel="icon" href="data:,">',
    `<title>${escapeHtml(title)}</title>`,
  ];
}

/** Appends a footer to an HTML report that names the build which has written it. */
export function withBuild(page: string, build: string): string {
  return `${page}<footer style="padding: 0 24px 16px; font-size: 12px; opacity: 0.7">${escapeHtml(build)}</footer>\n`;
}
