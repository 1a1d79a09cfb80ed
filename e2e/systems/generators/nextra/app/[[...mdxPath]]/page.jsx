import { useMDXComponents } from "nextra-theme-docs";
import { generateStaticParamsFor, importPage } from "nextra/pages";

const { wrapper: Wrapper } = useMDXComponents();

export const generateStaticParams = generateStaticParamsFor("mdxPath");

export default async function Page({ params }) {
  const { default: Content, toc, metadata, sourceCode } = await importPage((await params).mdxPath);
  return (
    <Wrapper toc={toc} metadata={metadata} sourceCode={sourceCode}>
      <Content />
    </Wrapper>
  );
}
