// Adds a button to each node of the dashboard, which kills it or starts it again.

const POLL_MILLIS = 500;

function newButton(node) {
  const button = document.createElement('button');
  button.className = 'quiet';
  button.addEventListener('click', () =>
    fetch(`/demo/nodes/${node}/${button.dataset.action}`, {method: 'POST'}).then(update, () => {}));
  return button;
}

/** A node that has left the ring has no row. Its button stands below the others. */
function placeOf(node) {
  const row = document.querySelector(`[data-node="${node}"]`);
  if (row) return row;
  if (!outside.isConnected) document.getElementById('gone').after(outside);
  return outside;
}

const buttons = new Map();
const outside = document.createElement('p');
outside.style.cssText = 'display: flex; gap: 8px; margin-top: 8px';

async function update() {
  const running = await fetch('/demo/nodes').then(response => response.json()).catch(() => ({}));
  for (const [node, runs] of Object.entries(running)) {
    if (!buttons.has(node)) buttons.set(node, newButton(node));
    const button = buttons.get(node);
    const place = placeOf(node);
    const verb = runs ? 'Kill' : 'Start';
    const text = place === outside ? `${verb} ${node}` : verb;
    button.id = `${verb.toLowerCase()}-${node}`;
    button.dataset.action = verb.toLowerCase();
    button.setAttribute('aria-label', `${verb} ${node}`);
    if (button.textContent !== text) button.textContent = text;
    if (button.parentNode !== place) place.append(button);
  }
  if (outside.children.length === 0) outside.remove();
  updateSoon();
}

let next;

function updateSoon() {
  clearTimeout(next);
  next = setTimeout(update, POLL_MILLIS);
}

updateSoon();
