version: 2
updates:
  - package-ecosystem: cargo
    directory: /
    schedule: { interval: monthly }
    groups:
      compatible: { update-types: [minor, patch] }
    # Its version is also in xtask/tools.toml.
    ignore: [{ dependency-name: "wasm-bindgen*" }, { dependency-name: "wasm_split*" }]
  - package-ecosystem: npm
    directory: /
    schedule: { interval: monthly }
    groups:
      compatible: { update-types: [minor, patch] }
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/setup]
    schedule: { interval: monthly }
