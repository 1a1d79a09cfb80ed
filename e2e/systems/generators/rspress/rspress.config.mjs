export default {
  root: "docs",
  title: "A manual",
  base: "/project/",
  route: { cleanUrls: false },
  // THE_SNIPPET
};
