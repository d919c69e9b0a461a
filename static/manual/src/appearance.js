// Sets up the manual's look before the first paint: the playground's theme, and no navigation in the frame beside the editor.

document.documentElement.toggleAttribute("data-beside-editor", window.name === "reference");

try {
  document.documentElement.dataset.theme = localStorage.getItem("quorum-playground.theme") ?? "auto";
} catch {
  // Storage is forbidden here, so the system's colours apply.
}
