// The leader's verdict on each VM, and its advice.

import { capital, counted, el, joined, useState } from "../base/dom.js";
import { resourceLink } from "../base/route.js";
import { ago } from "../base/time.js";
import { alertTestButton } from "./alert-test.js";
import { advice, codeTag } from "./offer.js";
import { signed } from "./signs.js";
import { balanceButton } from "./vm-balance.js";

const MAX_NAMED = 5;
const MAX_ITEMS = 5;

/** @type {Record<VerdictResult, Look>} */
const RESULTS = {
  YES: { sign: "ok", words: "yes" },
  NOT_VERIFIED: { sign: "off", words: "not verified" },
  NO: { sign: "doubtful", words: "no" },
};

/** The worst first. @type {VerdictResult[]} */
const GAPS = ["NO", "NOT_VERIFIED"];

/** @param {VerdictAnswer} answer */
const label = ({ question }) => question.toLowerCase();

/** A stopped VM needs no failover. @param {VerdictAnswer} answer */
const applies = ({ reasons }) => !reasons.some(({ code }) => code === "vm-stopped");

/** @param {VerdictReason} reason */
export const explanation = ({ text, code, fixes }) => [
  text,
  " ",
  codeTag(code),
  fixes.map((fix, i) => el("span.aside", i > 0 && "Or: ", advice(fix))),
  code === "alert-delivery-not-tested" && el("span.tools", alertTestButton()),
  code === "vms-unbalanced" && el("span.tools", balanceButton()),
];

/** @param {{ verdict: VmVerdict }} props */
export const VmProtection = ({ verdict }) =>
  el(
    "dl.facts.protection",
    verdict.answers.map((answer) => [
      el("dt", capital(label(answer))),
      el(
        "dd",
        signed(
          RESULTS[answer.result].sign,
          el("strong", capital(RESULTS[answer.result].words)),
          answer.checked && [", checked ", ago(answer.checked)],
          answer.reasons.map((reason, i) => [i ? el("div") : ": ", explanation(reason)]),
        ),
      ),
    ]),
  );

/** @param {{ protection: ClusterProtection, problems: StatusProblem[] }} props */
export function Protection({ protection: { vms, advice: hints }, problems }) {
  const [all, setAll] = useState(false);
  const questions = Map.groupBy(
    vms.flatMap(({ answers }) => answers),
    label,
  );
  const items = [
    ...GAPS.flatMap((result) => gaps(vms, result, problems)),
    ...hints.map((hint) => signed("next", el("strong", "Advice: "), explanation(hint))),
  ];
  return el(
    "div.stack.protection",
    vms.length > 0 &&
      el(
        "div.questions",
        [...questions.values()].map((answers) => summary(answers.filter(applies))),
      ),
    items.length > 0 &&
      el(
        "ul.plain",
        (all ? items : items.slice(0, MAX_ITEMS)).map((item) => el("li", item)),
      ),
    items.length > MAX_ITEMS &&
      el(
        "button.more",
        { "aria-expanded": all, onClick: () => setAll(!all) },
        all ? "Show fewer" : `Show all ${items.length}`,
      ),
  );
}

/** The worst of the answers to one question. @param {VerdictAnswer[]} answers */
function summary(answers) {
  if (!answers.length) return null;
  const result = GAPS.find((gap) => answers.some((answer) => answer.result === gap)) ?? "YES";
  const worst = answers.filter((answer) => answer.result === result);
  return signed(
    RESULTS[result].sign,
    `${capital(label(worst[0]))}: ${RESULTS[result].words}`,
    result === "YES"
      ? [", checked ", ago(Math.min(...worst.map(({ checked }) => Date.parse(checked ?? ""))))]
      : ` for ${counted(worst.length, "VM")}`,
  );
}

/** Each reason once, with its VMs. @param {VmVerdict[]} vms @param {VerdictResult} result @param {StatusProblem[]} problems */
function gaps(vms, result, problems) {
  const entries = vms.flatMap(({ vm, answers }) => {
    const causes = answers
      .filter((answer) => answer.result === result && applies(answer))
      .flatMap((answer) =>
        answer.reasons.map((reason) => ({ answer, reason: shortened(reason, problems) })),
      );
    return groups(causes, ({ reason }) => reason).map((same) => ({
      vm,
      reason: same[0].reason,
      questions: [...new Set(same.map(({ answer }) => label(answer)))],
    }));
  });
  return groups(entries, ({ reason, questions }) => [reason, questions]).map((same) => {
    const { reason, questions } = same[0];
    const title = `${questions.join(" and ")} not ${result === "NO" ? "working" : "verified"}`;
    const more = same.length - MAX_NAMED;
    const names =
      more > 0 && same.length === vms.length
        ? `all ${vms.length} VMs`
        : [
            joined(
              same.slice(0, MAX_NAMED).map(({ vm }) => resourceLink(vm)),
              ", ",
            ),
            more > 0 && ` and ${more} more`,
          ];
    return signed(
      RESULTS[result].sign,
      el("strong", capital(title), " for ", names, ": "),
      explanation(reason),
    );
  });
}

/** @type {<T>(items: T[], key: (item: T) => unknown) => T[][]} */
const groups = (items, key) => [
  ...Map.groupBy(items, (item) => JSON.stringify(key(item))).values(),
];

/** The page already lists the problems. @param {VerdictReason} reason @param {StatusProblem[]} problems */
const shortened = (reason, problems) =>
  problems.some(({ code, node }) => code === reason.code && node === reason.node)
    ? { code: reason.code, node: null, text: "see the problems above", fixes: [] }
    : reason;
