/** What the dashboard adds to the style sheet of the playground, playground/style.css. */
export const style = `
:root { color-scheme: light dark; }
header { flex-wrap: wrap; gap: 0 20px; justify-content: flex-start; height: auto; margin: 18px 0; }
header p, section p { color: var(--dim); }
main { display: block; }
#picture:not(:empty) { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 340px), 1fr)); gap: 10px 40px; align-items: center; }
#picture, section { padding: 18px 20px; background: var(--card); border: 1px solid var(--line); border-radius: 14px; }
#picture:empty { display: none; }
#picture figure { margin: 0; }
.ring { height: min(38vh, 340px); }
.rows svg { min-height: 0; }
.time-line li { height: 22px; line-height: 22px; max-width: 14em; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
section { margin-top: 20px; }
.hand-over, #sign-in { display: flex; flex-wrap: wrap; gap: 10px 16px; align-items: center; }
.hand-over { margin-top: 20px; }
.hand-over p { flex-basis: 100%; min-height: 1.5em; }
input { min-height: 40px; padding: 0 10px; color: inherit; font: inherit; background: var(--card); border: 1px solid var(--line); border-radius: 10px; }
table { width: 100%; border-collapse: collapse; }
th { color: var(--dim); font-size: 0.85rem; font-weight: 400; text-align: left; }
th, td { padding: 6px 16px 6px 0; vertical-align: top; overflow-wrap: anywhere; }
td { border-top: 1px solid var(--line); }
.health { display: flex; flex-wrap: wrap; gap: 4px 20px; margin: 0; padding: 0; list-style: none; }
.good { color: var(--good); }
.bad { color: var(--bad); }
#problem { min-height: 1lh; margin-block: 0; }
@media (max-width: 640px) {
  thead { display: none; }
  tr { display: block; padding: 8px 0; border-top: 1px solid var(--line); }
  td { display: flex; gap: 12px; padding: 2px 0; border: 0; }
  td:empty { display: none; }
  td::before { flex: 0 0 5em; color: var(--dim); content: attr(data-column); }
}
`
