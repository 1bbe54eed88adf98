// Shows rows of a view as a table: one line for each, which opens to its tree.

import {el, table} from './dom.js';
import {brief, entriesOf, isLeaf, parse} from './json.js';
import {statusOf} from './summaries.js';
import {classOf, entityLink, entityOf, treeOf, userText, value} from './values.js';

const MAX_FIELDS = 12;
const CELL_CHARACTERS = 60;

/** Returns the fields of a row's value; null if it is no object with fields. */
function fieldsOf(root) {
  return root === null || isLeaf(root) || root.isList || entriesOf(root).length === 0 ? null : new Map(entriesOf(root));
}

/** The style sheet cuts a long text, and marks the cut. */
const cell = (className, text) => el('td', className, Object.assign(userText(text), {title: text}));

const valueCell = it => it === undefined ? el('td', '') : cell(isLeaf(it) && !it.startsWith('"') ? 'code literal' : 'code', brief(it, CELL_CHARACTERS));

/** A phone has no room for the table's head. */
function labeled(label, td) {
  td.dataset.label = label;
  return td;
}

function wholeCell({payload, root, fields}) {
  if (fields !== null) return el('td', '');
  if (root !== null) return valueCell(root);
  return payload.text === null ? el('td', 'warn', 'not shown')
    : cell('code', payload.text.length > CELL_CHARACTERS ? `${payload.text.slice(0, CELL_CHARACTERS)}…` : payload.text);
}

function lineOf(row, cells) {
  const toggle = Object.assign(el('button', 'toggle'), {type: 'button', ariaExpanded: 'false', ariaLabel: `Row ${row.key.join(', ')}`});
  const line = el('tr', 'line', el('td', '', toggle), ...cells);
  line.addEventListener('click', click => {
    if (click.target !== toggle && (click.target.closest('a') || !getSelection().isCollapsed)) return;
    const opens = toggle.ariaExpanded === 'false';
    toggle.ariaExpanded = String(opens);
    if (!opens) return line.nextSibling.remove();
    const whole = el('div', 'record', el('p', 'head', entityLink(row.persistenceId), ' ', classOf(row.payload)),
      el('p', 'note facts-of', 'key ', ...row.key.flatMap(part => [userText(part, 'tag'), ' '])), ...value(row.payload));
    line.after(el('tr', 'opened', Object.assign(el('td', '', whole), {colSpan: line.cells.length})));
  });
  return line;
}

/** Returns the elements of a table. Each row has the summary of its "entity". */
export function rowTable(name, given) {
  const rows = given.map(row => {
    const root = treeOf(row.payload) ? parse(treeOf(row.payload)) : null;
    return {...row, root, fields: fieldsOf(root)};
  });
  const parts = Math.max(...rows.map(row => row.key.length));
  const names = [...new Set(rows.flatMap(row => [...row.fields?.keys() ?? []]))];
  // Plain values come first, and a field that only repeats the key or the entity's id comes last, as only a few fit on the screen.
  const repeats = field => rows.every(row => [...row.key, entityOf(row.persistenceId).id].some(it => it !== undefined && JSON.stringify(it) === row.fields?.get(field)));
  const rank = field => repeats(field) ? 2 : Number(rows.some(row => !isLeaf(row.fields?.get(field))));
  names.sort((one, other) => rank(one) - rank(other));
  const columns = [
    ['Status', row => statusOf(row.entity)],
    ['Entity', row => el('td', 'owner', Object.assign(entityLink(row.persistenceId), {title: row.persistenceId}))],
    ...Array.from({length: parts}, (_, at) => [parts === 1 ? 'Key' : `Key ${at + 1}`, row => cell('part', row.key[at] ?? '')]),
    ...(new Set(rows.map(row => row.payload.type)).size > 1 ? [['Class', row => el('td', '', classOf(row.payload))]] : []),
    ...(rows.some(row => row.fields === null) ? [['Value', wholeCell]] : []),
    ...names.slice(0, MAX_FIELDS).map(field => [userText(field), row => labeled(field, valueCell(row.fields?.get(field)))])];
  return [
    table(name, ['', ...columns.map(([head]) => head)], rows.map(row => lineOf(row, columns.map(([, of]) => of(row))))),
    names.length > MAX_FIELDS ? el('p', 'note', `These are ${MAX_FIELDS} of ${names.length} fields. Open a line for all of them.`) : ''];
}
