export default {
  title: "A manual",
  base: "/project/",
  appearance: "dark",
  // THE_SNIPPET
};
