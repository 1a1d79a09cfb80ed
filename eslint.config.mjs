// The rules for all JavaScript of this repository. `cargo xtask check` applies them.
// `npx eslint --fix` fixes what it can.

import js from "@eslint/js";
import { defineConfig, globalIgnores } from "eslint/config";
import playwright from "eslint-plugin-playwright";
import globals from "globals";

export default defineConfig([
  globalIgnores(["dist/", "site/", "target/", "**/target/", "e2e/results/", "e2e/screenshots/"]),
  {
    extends: [js.configs.recommended],
    linterOptions: { reportUnusedDisableDirectives: "error" },
    rules: {
      "array-callback-return": "error",
      "consistent-return": "error",
      eqeqeq: "error",
      "no-implicit-coercion": "error",
      "no-self-compare": "error",
      "no-template-curly-in-string": "error",
      "no-unmodified-loop-condition": "error",
      "no-unreachable-loop": "error",
      "no-unused-expressions": "error",
      "no-unused-vars": ["error", { varsIgnorePattern: "^_$" }],
      "no-var": "error",
      "object-shorthand": "error",
      "prefer-const": "error",
      "prefer-promise-reject-errors": "error",
    },
  },
  {
    files: ["web/{clips,experiments,learn,learn/worker,one-file,documents}/*.js", "web/{element,teaching}/**/*.js"],
    languageOptions: { globals: globals.browser },
    rules: {
      "no-restricted-properties": [
        "error",
        { property: "checkVisibility", message: "Safari has it only since 17.4: use `getClientRects()`." },
        { object: "URL", property: "canParse", message: "Chrome has it only since 120: use `originOf` or `new URL`." },
      ],
    },
  },
  {
    // Node runs these files, but the functions that they give to `evaluate` run in the page.
    files: ["**/*.mjs", "e2e/**"],
    languageOptions: { globals: { ...globals.node, ...globals.browser } },
  },
  {
    files: ["crates/raft-trace/**/*.cjs", "web/cli/*.js"],
    languageOptions: { globals: globals.node },
  },
  {
    files: ["e2e/tests/**"],
    extends: [playwright.configs["flat/recommended"]],
    settings: { playwright: { globalAliases: { test: ["isolated", "journey", "withoutBrowser"] } } },
    rules: {
      // One test covers several widths or servers, and what it expects depends on them.
      "playwright/no-conditional-expect": "off",
      "playwright/no-conditional-in-test": "off",
      "playwright/expect-expect": [
        "error",
        { assertFunctionNames: ["stop", "walk"], assertFunctionPatterns: ["^expect"] },
      ],
      "no-restricted-syntax": [
        "error",
        {
          selector: "CallExpression[callee.name='setTimeout'][arguments.1.value>0]",
          message: "Wait for a condition, not for a time.",
        },
      ],
    },
  },
]);
