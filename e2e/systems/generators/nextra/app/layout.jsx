import { Layout, Navbar } from "nextra-theme-docs";
import "nextra-theme-docs/style.css";
import { Head } from "nextra/components";
import { getPageMap } from "nextra/page-map";

export default async function RootLayout({ children }) {
  return (
    <html lang="en" dir="ltr" suppressHydrationWarning>
      <Head>THE_SNIPPET</Head>
      <body>
        <Layout navbar={<Navbar logo="A manual" />} pageMap={await getPageMap()} search={null}>
          {children}
        </Layout>
      </body>
    </html>
  );
}
