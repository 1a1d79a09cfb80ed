import nextra from "nextra";

export default nextra({ search: false })({
  output: "export",
  basePath: "/project",
  trailingSlash: true,
  images: { unoptimized: true },
});
