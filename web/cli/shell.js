// Writes paths into the commands that we advise, so that the user's shell passes them on unchanged.

/** Git Bash and its kin set `SHELL`. Without it, a Windows user has PowerShell or cmd, and we cannot tell which. */
const isWindowsShell = () => process.platform === "win32" && !process.env.SHELL;

/** @param {string} path */
export function quoted(path) {
  const word = path.startsWith("-") ? `./${path}` : path;
  if (!isWindowsShell()) return /^[\p{L}\p{N}_./:@+-]+$/u.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;

  if (/^[\p{L}\p{N}_./\\:+-]+$/u.test(word)) return word;
  // Only double quotes work in both shells, but PowerShell, the default one, expands or ends them at these characters.
  return /[$`“”„]/.test(word) ? `'${word.replace(/['‘’‚‛]/g, "$&$&")}'` : `"${word}"`;
}
