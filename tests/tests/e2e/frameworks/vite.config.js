export default {
  build: { minify: false, rollupOptions: { input: "app.js", treeshake: false, output: { entryFileNames: "app.js" } } },
};
