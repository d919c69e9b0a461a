// Draws a run of Raft as SVG. With a bundler, import from "quorum-playground".

import { init, start } from "../index.js";

/** @import { Frame, Message, NodeState } from "../index.js" */
/** @typedef {{ x: number, y: number }} Point */

const RING_RADIUS = 140;
const SERVER_RADIUS = 38;

/** @param {string} id */
const element = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * Creates an SVG element.
 *
 * @param {string} tag
 * @param {Record<string, string | number>} attributes
 * @param {(Node | string)[]} children
 */
function svg(tag, attributes, ...children) {
  const created = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) created.setAttribute(name, String(value));
  created.append(...children);
  return created;
}

/**
 * Returns the centre of a server, on a ring.
 *
 * @param {Frame} frame
 * @param {string} name
 * @returns {Point}
 */
function place(frame, name) {
  const angle = (2 * Math.PI * frame.nodes.findIndex((node) => node.name === name)) / frame.nodes.length;
  return { x: RING_RADIUS * Math.sin(angle), y: -RING_RADIUS * Math.cos(angle) };
}

/** @param {Frame} frame */
function drawLinks(frame) {
  const points = frame.nodes.map((node) => place(frame, node.name));
  return points.flatMap((a, index) =>
    points.slice(index + 1).map((b) => svg("line", { class: "link", x1: a.x, y1: a.y, x2: b.x, y2: b.y })),
  );
}

/**
 * Draws a message between the edges of two servers, as far along as its time in flight.
 *
 * @param {Frame} frame
 * @param {Message} message
 */
function drawMessage(frame, message) {
  const [from, to] = [place(frame, message.from), place(frame, message.to)];
  const elapsed = Math.min(1, (frame.timeUs - message.sentUs) / Math.max(1, message.arrivesUs - message.sentUs));
  const margin = (SERVER_RADIUS + 10) / Math.hypot(to.x - from.x, to.y - from.y);
  const share = margin + elapsed * (1 - 2 * margin);
  const centre = { cx: from.x + share * (to.x - from.x), cy: from.y + share * (to.y - from.y) };
  const title = svg("title", {}, `${message.kind} from ${message.from} to ${message.to}: ${message.summary}`);
  return svg("circle", { class: "message", r: 6, ...centre }, title);
}

/**
 * @param {Frame} frame
 * @param {NodeState} node
 */
function drawServer(frame, node) {
  const { x, y } = place(frame, node.name);
  const command = `${node.status === "crashed" ? "restart" : "crash"} ${node.name}`;
  const term = node.headline ? `${node.headline.label} ${node.headline.value}` : "";
  const look = { id: node.name, class: `server ${node.rank} ${node.status}`, transform: `translate(${x} ${y})` };
  const server = svg(
    "g",
    { ...look, role: "button", tabindex: 0, "aria-description": command },
    svg("circle", { r: SERVER_RADIUS }),
    svg("text", { class: "name", y: -10 }, node.name),
    svg("text", { class: "role", y: 6 }, node.role),
    svg("text", { y: 21 }, term),
  );
  server.addEventListener("click", () => act(() => run.play(command)));
  server.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" && event.key !== " ") return;
    event.preventDefault();
    act(() => run.play(command));
    element(node.name).focus();
  });
  return server;
}

function draw() {
  const frame = run.frame();
  element("picture").replaceChildren(
    ...drawLinks(frame),
    ...frame.nodes.map((node) => drawServer(frame, node)),
    ...frame.messages.map((message) => drawMessage(frame, message)),
  );
  element("position").textContent = `step ${frame.step}, ${Math.round(frame.timeUs / 1000)} ms`;
  element("event").textContent = frame.lastStep?.text ?? "Nothing has happened yet.";
  element("explanation").textContent = frame.lastStep?.explanations.map((why) => `${why.text}.`).join(" ") ?? "";
  element("back").toggleAttribute("disabled", frame.step === 0);
  element("step").toggleAttribute("disabled", frame.nextTimeUs === null);
}

/** @param {() => unknown} change Changes the run. */
function act(change) {
  change();
  draw();
}

await init();
const run = start("raft", { params: { clients: 0 } });
run.play("until there is a leader");
element("back").addEventListener("click", () => act(() => run.back()));
element("step").addEventListener("click", () => act(() => run.step()));
draw();
