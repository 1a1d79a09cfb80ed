export default {
  title: "A manual",
  url: "https://example.org",
  baseUrl: "/project/",
  trailingSlash: true,
  presets: [["classic", { docs: { routeBasePath: "/" }, blog: false }]],
  themeConfig: { colorMode: { defaultMode: "dark" } },
  // THE_SNIPPET
};
