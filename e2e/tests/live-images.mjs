// One script for each kind of image, for the tests of all three engines.

const HEADER = "version: 2\ntitle: A write\nservers: 3\nleader: S1\n";
const WRITE = "at 0 ms: write k=7 by c1 to S1\n";

export const SCRIPTS = {
  ring: `${HEADER}${WRITE}+200 ms: say: Everybody has it.\n  note on S2: up to date\n`,
  table: `${HEADER}show: logs\n${WRITE}+100 ms: write m=8 by c1 to S1\n+200 ms: say: Two writes.\n`,
  sequence: `${HEADER}show: sequence\n${WRITE}when c1 was told k=7: say: Written.\n`,
};
