// Makes elements and formats numbers. A text becomes a text node, and never markup.

export const byId = id => document.getElementById(id);

export function el(tag, className, ...children) {
  const element = document.createElement(tag);
  if (className) element.className = className;
  element.append(...children);
  return element;
}

export function svg(tag, attributes, ...children) {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  Object.entries(attributes).forEach(([name, value]) => element.setAttribute(name, value));
  element.append(...children);
  return element;
}

/** Replaces an element's text only if it differs, so that a screen reader does not repeat it. */
export function setText(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

/** Replaces an element's children only if their text differs, so that a selection stays. */
export function setChildren(element, ...children) {
  if (element.textContent !== children.map(child => child.textContent).join('')) element.replaceChildren(...children);
}

/** Returns a table of users' data, which the keyboard can scroll sideways. */
export const table = (name, heads, lines) => Object.assign(el('div', 'wide data', el('table', '',
  el('thead', '', el('tr', '', ...heads.map(head => el(head === '' ? 'td' : 'th', '', head)))), el('tbody', '', ...lines))),
{tabIndex: 0, role: 'region', ariaLabel: name});

/** A message names commands between backticks. */
export const words = text => text.split('`').map((part, index) => index % 2 === 0 ? part : el('code', '', part));

const COLORS = 8;
const colors = new Map();

/** Returns the class with a node's color, which it keeps for as long as the page is open. */
export function colorOf(node) {
  if (!colors.has(node)) colors.set(node, `color-${colors.size % COLORS}`);
  return colors.get(node);
}

export const plural = (n, word) => `${count(n)} ${word}${n === 1 ? '' : 's'}`;

export const count = n => Math.round(n).toLocaleString('en');

export const short = n => n.toLocaleString('en', {notation: 'compact', maximumFractionDigits: 1});

export function millis(ms) {
  const digits = {maximumSignificantDigits: ms < 100 ? 2 : 3};
  return ms < 1000 ? `${ms.toLocaleString('en', digits)} ms` : `${(ms / 1000).toLocaleString('en', digits)} s`;
}

export function age(ms) {
  const [size, unit] = [[86_400_000, 'd'], [3_600_000, 'h'], [60_000, 'min']].find(([size]) => ms >= 2 * size) ?? [1000, 's'];
  return `${count(Math.floor(ms / size))} ${unit}`;
}

export function bytes(n) {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
  const power = Math.min(units.length - 1, Math.floor(Math.log2(Math.max(1, n)) / 10));
  return `${(n / 1024 ** power).toLocaleString('en', {maximumFractionDigits: 1})} ${units[power]}`;
}

/** Names the browser's zone at a time by its offset, as in UTC+1 or UTC-03:30. A range of keys takes that form. */
function zone(time) {
  const east = -new Date(time).getTimezoneOffset();
  const [hours, minutes] = [Math.floor(Math.abs(east) / 60), Math.abs(east) % 60];
  return east === 0 ? 'UTC' : `UTC${east > 0 ? '+' : '-'}${minutes === 0 ? hours : [hours, minutes].map(it => String(it).padStart(2, '0')).join(':')}`;
}

export const clock = time => `${new Date(time).toLocaleTimeString('en-GB')} ${zone(time)}`;

export const localTime = time => `${new Date(time).toLocaleDateString('sv')} ${clock(time)}`;

/** Names the day too, unless it is today. */
export const dayAndClock = time => new Date(time).toDateString() === new Date().toDateString() ? clock(time) : localTime(time);
