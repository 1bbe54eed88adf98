// Shows the page that the address names. The address is the fragment, so ids reach no log of a proxy through it.

import {byId, el} from './dom.js';
import {failed, may, onRole} from './requests.js';

/** An address keeps the cursors of so many earlier pages of its list. */
const MAX_TRAIL = 10;

const pages = new Map();
const lastFills = new WeakMap();
const lastTexts = new WeakMap();
let shown = null;

/** Leaves out the parameters without a value. */
export const present = query => Object.fromEntries(Object.entries(query).filter(([, value]) => (value ?? '') !== ''));

export const addressOf = (page, query = {}) => `#/${page}?${new URLSearchParams(present(query))}`.replace(/\?$/, '');

export const link = (page, query, ...children) => Object.assign(el('a', 'link', ...children), {href: addressOf(page, query)});

export const isShown = page => shown === page;

/** Has show(query) called for each address of a page, if the caller has the role that the page needs. */
export const onPage = (page, show) => pages.set(page, show);

/** Goes to an address, or reads its page again. */
export function go(page, query) {
  if (location.hash === addressOf(page, query)) showPage();
  else location.hash = addressOf(page, query);
}

/** Shows the elements of a promise, unless a later one was given for the same place. The focus stays in that place. */
export function fill(place, answer) {
  clear(place);
  place.append(el('p', 'note', 'Asking …'));
  return refill(place, answer);
}

/** Does the same, but keeps what the place shows until the answer comes, and for good if its text is the same. */
export async function refill(place, answer) {
  lastFills.set(place, answer);
  place.classList.add('filled');
  const children = await answer.catch(failure => [failed(failure)]);
  const text = children.map(it => it.textContent).join('');
  if (lastFills.get(place) !== answer || lastTexts.get(place) === text) return;
  clear(place);
  lastTexts.set(place, text);
  place.append(...children);
}

export function clear(place) {
  if (place.contains(document.activeElement)) Object.assign(place, {tabIndex: -1}).focus({preventScroll: true});
  lastFills.delete(place);
  lastTexts.delete(place);
  place.replaceChildren();
}

/**
 * Returns the links below a page of a list, whose cursor is the parameter "after". A cursor leads only forward,
 * so the parameter "trail" has the cursors of the pages before, with a dot for the first page.
 */
export function pager(page, query, next) {
  const trail = query.trail?.split(' ') ?? [];
  const to = (text, rel, after, cursors) => Object.assign(link(page, {...query, after, trail: cursors.slice(-MAX_TRAIL).join(' ')}, text), {rel});
  const isSecond = trail.at(-1) === '.';
  return el('p', 'pager',
    query.after && !isSecond ? to('First page', '', null, []) : '',
    trail.length > 0 ? to('Previous page', 'prev', isSecond ? null : trail.at(-1), trail.slice(0, -1)) : '',
    next ? to('Next page', 'next', next, [...trail, query.after ?? '.']) : '');
}

function showPage() {
  const [, path, query] = /^#?\/?([^?]*)\??(.*)$/s.exec(location.hash);
  const all = [...document.querySelectorAll('[data-page]')];
  const page = all.find(it => it.dataset.page === path) ?? byId('no-page');
  const {role, tab = path} = page.dataset;
  const isAllowed = !role || may(role);
  all.forEach(it => { it.hidden = it !== page; });
  document.querySelectorAll('nav a').forEach(it => { it.ariaCurrent = it.hash === `#/${tab}` ? 'page' : null; });
  byId('needs-role').hidden = isAllowed;
  byId('needs-role').textContent = `The data on this page needs a token with the role ${role}.`;
  if (shown !== null && shown !== path) {
    document.querySelector('main').focus({preventScroll: true});
    scrollTo(0, 0);
  }
  shown = path;
  const focused = document.activeElement;
  if (isAllowed) pages.get(path)?.(Object.fromEntries(new URLSearchParams(query)));
  if (focused.closest('[hidden]')) document.querySelector('main').focus({preventScroll: true});
}

export function startPages() {
  addEventListener('hashchange', showPage);
  onRole(() => {
    document.querySelectorAll('.filled').forEach(clear);
    showPage();
  });
  showPage();
}
