const ATTEMPTS = 120;
const STATUS = { OPEN: "open", RESERVING: "reserving…", RESERVED: "reserved", PAYING: "paying…", ORDERED: "ordered" };
const $ = id => document.getElementById(id);
const money = cents => (cents / 100).toLocaleString("en", { style: "currency", currency: "EUR" });
const pause = millis => new Promise(done => setTimeout(done, millis));

let items = [];
let cart = null;
let dashboard = null; // of a node that is up
let actions = Promise.resolve();
let version = 0; // grows with each action, so that an older reading does not replace its result

/** Makes an element. Strings become text nodes, and never HTML. */
function el(tag, properties, ...children) {
  const element = Object.assign(document.createElement(tag), properties);
  element.append(...children);
  return element;
}

const button = (text, className, action, more) =>
  el("button", { className, onclick: () => act(action), ...more }, text);
const quiet = text => el("span", { className: "quiet" }, text);
const row = (text, ...rest) => el("li", {}, el("span", {}, text), ...rest);

/** An order has the id of its cart, and links to that entity's page in the dashboard. */
function orderLink(id) {
  const href = `${dashboard}#/entity?${new URLSearchParams({ type: "Cart", id })}`;
  return el("a", { title: `Order ${id}`, ...(dashboard && { href, target: "_blank" }) }, `#${id.slice(0, 8)}`);
}

/** Keeps the elements that have not changed, so that they keep the focus and take clicks. */
function show(id, children) {
  const parent = $(id);
  children.forEach((child, index) => {
    const old = parent.children[index];
    if (!old) parent.append(child);
    else if (!old.isEqualNode(child)) old.replaceWith(child);
  });
  [...parent.children].slice(children.length).forEach(old => old.remove());
}

async function get(path) {
  const response = await fetch(path);
  if (!response.ok) throw new Error((await response.json()).error);
  return response.json();
}

/** Repeats a request with one key until it has an answer. The shop counts it once. */
async function post(path, body = {}) {
  const headers = { "Content-Type": "application/json", "Idempotency-Key": crypto.randomUUID() };
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const response = await fetch(path, { method: "POST", headers, body: JSON.stringify(body) })
      .catch(() => null);
    if (response?.ok) return response.json();
    if (response && response.status < 500) throw new Error((await response.json()).error);
    $("message").textContent = "Waiting for the shop. Your request is repeated, and counts once.";
    await pause(500);
  }
  throw new Error("The shop does not answer. Look at your cart before you try again.");
}

/** Runs the customer's actions one after the other. */
function act(action) {
  actions = actions.then(action).then(() => "", error => error.message).then(message => {
    $("message").textContent = message;
    version++;
    showCart();
    refreshShop().catch(() => {});
  });
}

async function add(sku, quantity) {
  if (!cart || cart.progress.status === "ORDERED") {
    cart = await post("api/carts", { customer: $("customer").value });
  }
  cart = await post(`api/carts/${cart.id}/items`, { sku, quantity });
}

function picture(sku) {
  const [svg, use] = ["svg", "use"].map(tag => document.createElementNS("http://www.w3.org/2000/svg", tag));
  svg.setAttribute("viewBox", "0 0 96 96");
  svg.setAttribute("aria-hidden", "true");
  use.setAttribute("href", `products.svg#${sku}`);
  svg.append(use);
  return svg;
}

function product({ sku, name, cents, stock }) {
  return el("li", { className: "card", id: `item-${sku}` },
    picture(sku),
    el("div", { className: "title" }, el("h3", {}, name), money(cents)),
    quiet(`${stock.available} in stock` + (stock.reserved ? `, ${stock.reserved} reserved` : "")),
    el("div", { className: "actions" },
      button("Add to cart", "primary", () => add(sku, 1)),
      button("Restock", "", () => post(`api/items/${sku}/restock`, { quantity: 10 }))));
}

function showCart() {
  const status = cart?.progress.status;
  const lines = Object.entries(cart?.lines ?? {});
  const disabled = status !== "OPEN";
  show("lines", lines.map(([sku, line]) => {
    const name = items.find(item => item.sku === sku)?.name ?? sku;
    return row(name,
      button("−", "", () => add(sku, -1), { disabled, ariaLabel: `One ${name} less` }),
      el("span", {}, String(line.quantity)),
      button("+", "", () => add(sku, 1), { disabled, ariaLabel: `One ${name} more` }),
      quiet(money(line.quantity * line.cents)));
  }));
  const seconds = Math.max(0, Math.ceil((Date.parse(cart?.progress.until) - Date.now()) / 1000));
  $("cart-status").textContent = status === "RESERVED" ? `reserved for ${seconds} s` : STATUS[status] ?? "";
  $("total").textContent = money(cart?.cents ?? 0);
  $("notice").textContent = cart?.progress.notice ?? "";
  $("checkout").disabled = disabled || lines.length === 0;
  $("checkout").hidden = status === "RESERVED";
  $("pay").hidden = $("card").hidden = status !== "RESERVED";
}

async function refreshShop() {
  const before = version;
  const customer = $("customer").value;
  const [all, popular, mine, current] = await Promise.all([
    get("api/items"),
    get("api/popular"),
    customer.trim() ? get("api/carts?" + new URLSearchParams({ customer })) : { carts: [] },
    cart && get(`api/carts/${cart.id}`),
  ]);
  if (version !== before) return;
  items = all;
  if (current?.id === cart?.id) cart = current;
  show("items", items.map(product));
  show("popular", popular.map(item => row(item.name, quiet(`${item.stock.sold} sold`))));
  show("carts", mine.carts.map(one => row(
    el("span", {}, orderLink(one.id), el("br", {}), new Date(one.created).toLocaleTimeString("en-GB") + " · " + STATUS[one.progress.status]),
    quiet(money(one.cents)),
    button("Show", "", async () => { cart = await get(`api/carts/${one.id}`); }, { value: one.id }))));
  showCart();
}

/** These buttons do not wait for the customer's actions, which may be waiting for a node. */
async function refreshSurroundings() {
  const status = await get("status");
  show("nodes", status.nodes.map(({ name, state }) => {
    const verb = state === "killed" ? "Start" : "Kill";
    const onclick = () => post(`nodes/${name}/${verb.toLowerCase()}`).then(refreshSurroundings);
    return el("li", { id: name }, name, el("span", { className: state }, "● " + state),
      el("button", { onclick }, verb));
  }));
  dashboard = status.nodes.find(node => node.state === "up")?.dashboard;
  Object.assign($("dashboard"), { hidden: !dashboard, href: dashboard ?? "" });
  showSystem("provider", status.provider, "payment");
  show("charges", status.provider.latest.map(charge =>
    row(charge.state, orderLink(charge.payment.split("/")[0]), quiet(money(charge.cents)))));
  showSystem("warehouse", status.warehouse, "order");
  show("orders", status.warehouse.latest.map(order => row(order.customer, orderLink(order.id), quiet(money(order.cents)))));
}

function showSystem(id, { broken, count, requests }, noun) {
  const [state, toggle, summary] = ["h2 span", "button", "p"].map(part => $(id).querySelector(part));
  const some = (number, what) => `${number} ${what}${number === 1 ? "" : "s"}`;
  state.className = broken ? "broken" : "up";
  state.textContent = "● " + state.className;
  toggle.textContent = broken ? "Fix" : "Break";
  toggle.onclick = () => post(`${id}/broken`, { broken: !broken }).then(refreshSurroundings);
  summary.textContent = `${some(count, noun)} from ${some(requests, "request")}`;
}

async function keepCalling(refresh, trouble) {
  for (;;) {
    await refresh().then(
      () => { if ($("message").textContent === trouble) $("message").textContent = ""; },
      () => { $("message").textContent ||= trouble; });
    await pause(700);
  }
}

$("checkout").onclick = () => act(async () => { cart = await post(`api/carts/${cart.id}/checkout`); });
$("pay").onclick = () => act(async () => { cart = await post(`api/carts/${cart.id}/pay`, { card: $("card").value }); });
$("new-cart").onclick = $("customer").oninput = () => act(() => { cart = null; });
showCart();
keepCalling(refreshSurroundings, "The shop has ended.");
keepCalling(refreshShop, "Waiting for the shop. It needs two of its three nodes.");
