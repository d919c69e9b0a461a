// Keeps the page working under a browser's translator.
//
// A translator replaces text nodes by `font` elements, but Yew still holds the text nodes. Yew would then change text that nobody
// sees, or panic when it inserts a node next to one that is gone. So an element gets its own children back just before the page
// changes it, and the translator translates the new text.

/**
 * The children that each translated element had before the translator changed it.
 *
 * @type {WeakMap<Node, Node[]>}
 */
const ownChildren = new WeakMap();

/**
 * The element from which the translator has taken each node.
 *
 * @type {WeakMap<Node, Node>}
 */
const ownParents = new WeakMap();

let isGuarding = false;

/**
 * Undoes the translation of the children of `element`, if it has one.
 *
 * @param {Node | null | undefined} element
 */
function restore(element) {
  const children = element && ownChildren.get(element);
  if (!children) return;
  ownChildren.delete(element);
  for (const child of [...element.childNodes]) {
    if (!children.includes(child)) child.remove();
  }
  for (const [index, child] of children.entries()) {
    ownParents.delete(child);
    // A child that is moved loses its focus and its scroll position.
    if (element.childNodes[index] !== child) element.insertBefore(child, element.childNodes[index] ?? null);
  }
}

/** Makes the DOM's methods that Yew uses call `restore` first. */
function guard() {
  isGuarding = true;
  for (const name of /** @type {const} */ (["appendChild", "insertBefore", "removeChild"])) {
    Object.defineProperty(Node.prototype, name, { value: new Proxy(Node.prototype[name], { apply: restoreAndApply }) });
  }
  const setValue = Object.getOwnPropertyDescriptor(Node.prototype, "nodeValue")?.set;
  Object.defineProperty(Node.prototype, "nodeValue", {
    set(value) {
      restore(ownParents.get(this));
      setValue?.call(this, value);
    },
  });
}

/**
 * @param {Function} method
 * @param {Node} element
 * @param {unknown[]} parameters
 * @returns {unknown}
 */
function restoreAndApply(method, element, parameters) {
  restore(element);
  return Reflect.apply(method, element, parameters);
}

/**
 * Returns the children that `element` had before these changes to it.
 *
 * @param {Node} element
 * @param {MutationRecord[]} changes
 */
function childrenBefore(element, changes) {
  /** @type {Node[]} */
  const children = [...element.childNodes];
  for (const { previousSibling, addedNodes, removedNodes } of [...changes].reverse()) {
    const start = previousSibling ? children.indexOf(previousSibling) + 1 : 0;
    children.splice(start, addedNodes.length, ...removedNodes);
  }
  return children;
}

/**
 * Remembers the children of each element that the translator has changed. The page itself never makes a `font` element.
 *
 * @param {MutationRecord[]} records The changes of one task, so all are the page's or all are the translator's.
 */
function onChanges(records) {
  if (!records.some(({ addedNodes }) => [...addedNodes].some((node) => node.nodeName === "FONT"))) return;
  if (!isGuarding) guard();
  for (const { target: element } of records) {
    if (element.nodeName === "FONT" || ownChildren.has(element)) continue;
    const changes = records.filter(({ target }) => target === element);
    const children = childrenBefore(element, changes);
    ownChildren.set(element, children);
    for (const child of children) ownParents.set(child, element);
  }
}

/** Starts to watch for a translator. The DOM's methods stay as they are until one has changed the page. */
export function allowTranslation() {
  new MutationObserver(onChanges).observe(document.body, { childList: true, subtree: true });
}
