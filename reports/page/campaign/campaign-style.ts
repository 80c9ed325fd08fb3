/** The style sheet of a campaign's report, in the colours of the reports of runs. */
export const CAMPAIGN_STYLE = `
:root { color-scheme: light dark;
  --ground: light-dark(#ffffff, #11141a); --panel: light-dark(#f5f7fa, #191e27); --ink: light-dark(#1b2330, #e4e8ef);
  --soft: light-dark(#586476, #98a4b6); --line: light-dark(#dfe4eb, #2b3340); --accent: light-dark(#2558c9, #7ea8ff);
  --violation: light-dark(#bf0f3c, #ff6b88); --violation-area: light-dark(#fdecef, #3a1822);
  --passed: light-dark(#00795c, #1fb98f); --warning: light-dark(#8a5200, #f2b84b); --calm: light-dark(#7fa9d6, #5b86b6);
  --exempt: light-dark(#e69f00, #f2b84b);
  font: 14px/1.45 system-ui, -apple-system, 'Segoe UI', 'DejaVu Sans', sans-serif; }
* { box-sizing: border-box; }
body { margin: 0; background: var(--ground); color: var(--ink); }
main { max-width: 1120px; margin: 0 auto; padding: 20px 24px 32px; overflow-wrap: anywhere; }
h1 { font-size: 22px; line-height: 1.25; margin: 4px 0 8px; }
h2 { font-size: 16px; margin: 28px 0 8px; }
h3 { font-size: 14px; margin: 0; }
p { margin: 4px 0; }
small, .soft, .about, .legend, th { color: var(--soft); font-weight: 400; }
a { color: var(--accent); }
:target { background: var(--panel); outline: 2px solid var(--accent); }
code { font: 12px ui-monospace, 'DejaVu Sans Mono', Menlo, Consolas, monospace; color: var(--soft); }
summary { cursor: pointer; }
.about strong { margin-right: 6px; }
.violated { color: var(--violation); }
.held { color: var(--passed); }
.not-exercised, .undecided { color: var(--warning); }

.checklist { display: grid; grid-template-columns: auto fit-content(45%) minmax(0, 1fr); column-gap: 12px;
  margin: 14px 0 0; padding: 0; border: 1px solid var(--line); border-radius: 10px; }
.checklist li { display: grid; grid-column: 1 / -1; grid-template-columns: subgrid; padding: 6px 16px; }
.checklist li + li { border-top: 1px solid var(--line); }
.checklist b { padding-right: 16px; }
.checklist li > :first-child { font-weight: 700; }

article { background: var(--panel); border-left: 3px solid var(--violation); border-radius: 4px 10px 10px 4px;
  padding: 12px 16px; margin-bottom: 10px; }
.links, .legend { display: flex; flex-wrap: wrap; gap: 0 14px; }

.charts { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 440px), 1fr)); gap: 16px; margin-top: 16px; }
figure { margin: 0; padding: 12px 16px; border: 1px solid var(--line); border-radius: 10px; }
figure h2 { margin: 0; font-size: 14px; }
figure .legend b { color: var(--ink); }
figure .legend i { display: inline-block; height: 13px; margin-right: 2px; vertical-align: -2px; border-left: 2px solid var(--ink); }
figure .legend .p50 { border-left-style: dotted; }
figure .legend .p99 { border-left-style: dashed; }
.plot { padding: 4px 12px 0 58px; }
.axis-title { padding-left: 46px; text-align: center; font-size: 12px; color: var(--soft); }
svg { display: block; width: 100%; overflow: visible; }
text { font-size: 12px; fill: var(--soft); }
text.limit { fill: var(--violation); font-weight: 700; }
line { stroke: var(--ink); stroke-width: 1.5; }
line.grid { stroke: var(--line); stroke-width: 1; }
line.tick { stroke: var(--soft); stroke-width: 1; }
line.p50 { stroke-dasharray: 1.5 3; }
line.p99 { stroke-dasharray: 6 4; }
line.limit { stroke: var(--violation); stroke-width: 2; }
.bar { fill: var(--calm); }
.exempt { fill: var(--exempt); }
figure .legend .exempt { border-left: 10px solid var(--exempt); }
.over { fill: var(--violation); }
.beyond { fill: var(--violation-area); }

.seeds { display: flex; flex-wrap: wrap; gap: 2px; }
.seeds > * { width: 12px; height: 12px; border-radius: 2px; background: var(--passed); opacity: 0.45; }
.seeds > .violated { background: var(--violation); opacity: 1; }

.scrolls { overflow-x: auto; }
.scrolls + * { margin-top: 16px; }
table { border-collapse: collapse; font-variant-numeric: tabular-nums; width: 100%; }
th, td { text-align: start; vertical-align: top; padding: 4px 0 4px 20px; border-top: 1px solid var(--line); white-space: nowrap; }
tr > :first-child { padding-left: 0; }
tbody tr:hover { background: var(--panel); }
thead th { border-top: 0; }
td small { display: block; min-width: 190px; font-size: 12px; white-space: normal; }
.numbers tr > :first-child { width: 100%; }
.numbers tr > :not(:first-child) { text-align: end; }
.coverage tr > :last-child { width: 50%; min-width: 150px; vertical-align: middle; }
.scale { display: flex; justify-content: space-between; }
.share { height: 10px; background: var(--panel); }
.share i { display: block; height: 100%; background: var(--calm); }

@media (max-width: 560px) {
  main { padding: 14px; }
  h1 { font-size: 18px; }
  .checklist { grid-template-columns: auto minmax(0, 1fr); }
  .checklist li > :last-child { grid-column: 2; }
  text.x { font-size: 10px; }
}
`;
